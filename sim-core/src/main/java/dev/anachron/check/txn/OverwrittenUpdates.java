package dev.anachron.check.txn;

import dev.anachron.base.Action;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.lock.LostUpdate;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the updates that transactions lost. A write builds on the version that its transaction
 * read, and a blind write on the one that it replaces. An update is lost if the last version of its
 * object does not build on it, directly or through others.
 */
public final class OverwrittenUpdates {
    private static final Dossier.Retained<List<LostUpdate>> QUESTION =
            run -> List.copyOf(new OverwrittenUpdates(run).lost.values());

    private final Dossier run;
    private final SortedMap<Integer, LostUpdate> lost = new TreeMap<>();

    /**
     * The writes of one transaction to one object.
     *
     * @param read its last read of the object before them; null for none
     */
    private record Update(Operation transaction, @Nullable Action read, Action first, Action last) {
        /**
         * Whether this update ignored a write, by reading an older version. A dirty read may show a
         * reused version, so the writer counts, too.
         */
        boolean skipped(Action write) {
            return read != null
                    && (write.version() > read.version()
                            || (write.version() == read.version()
                                    && !write.writer().equals(read.writer())));
        }
    }

    /**
     * One entry for each acknowledged transaction with a lost update, in the order of their calls.
     */
    public static List<LostUpdate> of(Dossier run) {
        return IsolationChecker.judges(run.history()) ? run.answer(QUESTION) : List.of();
    }

    private OverwrittenUpdates(Dossier run) {
        this.run = run;
        FinalState state = run.trace().aftermath().finalState();
        if (state == null) {
            return;
        }
        Map<String, NavigableMap<Long, Update>> byObject = new LinkedHashMap<>();
        for (Operation transaction : CommittedHistory.of(run).operations()) {
            updates(transaction).forEach((key, update) -> {
                FinalState.Content content = state.objects().get(key);
                // A commit that a crash has undone is a lost write, and its version is given again.
                if (content != null && content.writers().contains(update.last.writer())) {
                    byObject.computeIfAbsent(key, _ -> new TreeMap<>())
                            .put(update.last.version(), update);
                }
            });
        }
        byObject.forEach((key, updates) -> {
            if (updates.values().stream()
                    .allMatch(update -> update.last.kind() == Action.Kind.APPEND)) {
                followList(updates, state.values(key).getFirst());
            } else {
                followReads(updates);
            }
        });
    }

    private static Map<String, Update> updates(Operation transaction) {
        Map<String, Action> reads = new LinkedHashMap<>();
        Map<String, Update> updates = new LinkedHashMap<>();
        for (Action action : TransactionContents.actions(transaction)) {
            if (action.kind().writes()) {
                Action read = action.kind() == Action.Kind.WRITE ? reads.get(action.key()) : null;
                updates.merge(
                        action.key(),
                        new Update(transaction, read, action, action),
                        (earlier, later) ->
                                new Update(transaction, earlier.read, earlier.first, action));
            } else {
                reads.put(action.key(), action);
            }
        }
        return updates;
    }

    private void followReads(NavigableMap<Long, Update> updates) {
        Update kept = updates.lastEntry().getValue();
        for (Update earlier :
                updates.headMap(updates.lastKey(), false).descendingMap().values()) {
            if (kept.skipped(earlier.last)) {
                add(earlier, kept);
            }
            if (!kept.skipped(earlier.first)) {
                kept = earlier;
            }
        }
    }

    /**
     * An append does not say which version it builds on, but the last list shows which items were
     * kept.
     */
    private void followList(NavigableMap<Long, Update> updates, Value last) {
        Set<Value> items = new LinkedHashSet<>(Value.items(last));
        Update kept = updates.lastEntry().getValue();
        for (Update earlier : updates.descendingMap().values()) {
            if (items.contains(earlier.last.value())) {
                kept = earlier;
            } else if (last instanceof Value.Listing) {
                add(earlier, kept);
            }
        }
    }

    private void add(Update update, Update overwriter) {
        Operation asSeen = run.history().operation(update.transaction.id());
        if (asSeen.ok()) {
            lost.putIfAbsent(
                    asSeen.id(),
                    new LostUpdate(asSeen, run.history().operation(overwriter.transaction.id())));
        }
    }
}
