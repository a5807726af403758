package dev.anachron.check.invariant;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.check.invariant.LogCopy.Executed;
import dev.anachron.check.order.version.ByVersion;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.OmittedFacts;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link Durability} whether an acknowledged write survives in a replicated log at the end of
 * a run. It rebuilds each node's copy, also from the disks of nodes that are down. A write survives
 * if some copy has it and will not give it up for the leading copy, which has the latest epoch.
 */
final class LogRemains implements Remains {
    private final SortedMap<NodeId, LogCopy> copies = new TreeMap<>();
    /** The copy that was needed last, since a node usually notes several facts in a row. */
    private @Nullable LogCopy lastUsedCopy;

    private final Map<Version, Executed> snapshots = new LinkedHashMap<>();
    /**
     * By entry, the facts of its execution by any node. There are different ones if the number of
     * an entry was used twice.
     */
    private final ByVersion<List<Noted>> executed = new ByVersion<>();
    /** Whether decisions are final: no entry is replaced by one of a later epoch. */
    private boolean decisionsAreFinal;

    private final OmittedFacts omitted = new OmittedFacts();

    private boolean anyApplied;
    private boolean anySnapshot;

    /** The copies that the others follow. Only a split brain within one epoch has several. */
    private final List<LogCopy> leading;

    private final Trace trace;
    /** By entry, the facts of its appending; null until it is needed. */
    private @Nullable ByVersion<List<Noted>> appended;
    /** By content, the entries that were appended; null until it is needed. */
    private @Nullable Map<Described, Set<Version>> attempts;

    LogRemains(Trace trace) {
        this.trace = trace;
        trace.events().insights().forEach(this::see);
        trace.aftermath().onDisks().forEach(this::see);
        // Drop the copies of Byzantine nodes, but only if an honest node has noted entries.
        if (copies.values().stream()
                .anyMatch(copy ->
                        !copy.isSilent() && !trace.aftermath().liars().contains(copy.node))) {
            copies.keySet().removeAll(trace.aftermath().liars());
        }
        leading = copies.values().stream()
                .max(Comparator.comparingLong(LogCopy::epoch)
                        .thenComparingLong(LogCopy::leads)
                        .thenComparingLong(LogCopy::length))
                .map(this::withRivals)
                .orElse(List.of());
    }

    /** Neither of two leaders of the same epoch deposes the other, so both go on serving. */
    private List<LogCopy> withRivals(LogCopy latest) {
        return latest.leads() < Math.max(1, latest.epoch())
                ? List.of(latest)
                : copies.values().stream()
                        .filter(copy -> copy.leads() == latest.leads())
                        .toList();
    }

    private void see(Insight event) {
        if (event instanceof Noted noted) {
            if (!(noted.fact() instanceof Fact.Served)) {
                LogCopy copy = copyOf(noted.node());
                omitted.before(noted).forEach(copy::take);
                copy.take(noted.fact());
            }
            if (noted.fact() instanceof Fact.Apply apply) {
                remember(noted, apply.entry(), executed);
            }
            anyApplied |= noted.fact() instanceof Fact.Apply;
            anySnapshot |= noted.fact() instanceof Fact.Snapshot snapshot
                    && snapshot.last().position() > 0;
            decisionsAreFinal |= noted.fact() instanceof Fact.Chosen;
        } else if (event instanceof ProcessChanged changed) {
            copyOf(changed.node()).take(changed.change());
        }
    }

    private LogCopy copyOf(NodeId node) {
        if (lastUsedCopy == null || !lastUsedCopy.node.equals(node)) {
            lastUsedCopy = copies.computeIfAbsent(node, _ -> new LogCopy(node, snapshots));
        }
        return lastUsedCopy;
    }

    @Override
    public boolean isUnknown() {
        // Only what was applied tells what a snapshot holds.
        return (anySnapshot && !anyApplied) || copies.values().stream().allMatch(LogCopy::isSilent);
    }

    @Override
    public String without(Operation lost) {
        Fact.Append change = entryOf(lost);
        List<NodeId> keepers = copies.values().stream()
                .filter(copy -> change != null && copy.has(change))
                .map(copy -> copy.node)
                .toList();
        return " as entry " + lost.version()
                + (!keepers.isEmpty() && !leading.isEmpty()
                        ? ", but " + leading.getFirst().node
                                + ", whose log the others follow in the end, does not have it. It survives only on "
                                + NodeId.list(keepers) + "."
                        : ", and in the end no replica has it.");
    }

    @Override
    public boolean has(Operation write) {
        Fact.Append change = entryOf(write);
        if (change == null || leading.isEmpty()) {
            return false;
        }
        return decisionsAreFinal
                ? copies.values().stream().anyMatch(copy -> copy.hasExecuted(change))
                        || (copies.values().stream().noneMatch(copy -> copy.hasAnother(change))
                                && isUnderWay(change))
                : isKept(change)
                        || attempts().getOrDefault(change.content(), new LinkedHashSet<>()).stream()
                                .anyMatch(version ->
                                        isKept(new Fact.Append(version, change.content())));
    }

    private boolean isKept(Fact.Append change) {
        for (LogCopy leader : leading) {
            if (isKept(change, leader)) {
                return true;
            }
        }
        return false;
    }

    private boolean isKept(Fact.Append change, LogCopy leading) {
        // A leader that has lost an entry of its own epoch does not get it back from a follower.
        if (leading.leads() == change.entry().epoch() && !leading.has(change)) {
            return false;
        }
        for (LogCopy copy : copies.values()) {
            if (copy.has(change) && !copy.givesUp(change, leading)) {
                return true;
            }
        }
        return false;
    }

    /**
     * By content, all entries that a request became. If a client sent it several times, any of them
     * may last.
     */
    private Map<Described, Set<Version>> attempts() {
        if (attempts == null) {
            Map<Described, Set<Version>> all = new LinkedHashMap<>();
            for (Noted noted : trace.events().noted(Fact.Append.class)) {
                Fact.Append append = (Fact.Append) noted.fact();
                all.computeIfAbsent(append.content(), _ -> new LinkedHashSet<>())
                        .add(append.entry());
            }
            attempts = all;
        }
        return attempts;
    }

    /** Whether a majority may have accepted the entry. The next proposer will then find it. */
    private boolean isUnderWay(Fact.Append change) {
        return copies.values().stream()
                .max(Comparator.comparingLong(copy -> copy.accepted(change)))
                .filter(copy -> copy.has(change))
                .isPresent();
    }

    /** The entry that a write became; null if no node recorded it. */
    private Fact.@Nullable Append entryOf(Operation write) {
        Described content = latestContent(executed.get(write.version()), write);
        if (content == null) {
            content = latestContent(appended().get(write.version()), write); // not executed yet
        }
        return content == null ? null : new Fact.Append(write.version(), content);
    }

    /**
     * The content that was recorded last before the client got its answer. After a power cut, the
     * number of an entry may be used again.
     */
    private static @Nullable Described latestContent(@Nullable List<Noted> all, Operation write) {
        Described content = null;
        for (Noted noted : all == null ? List.<Noted>of() : all) {
            boolean another = noted.fact() instanceof Fact.Apply apply
                    && !write.command().equals(apply.command());
            if (!another && noted.atNanos() <= write.returnedNanos()) {
                content = content(noted.fact());
            }
        }
        return content;
    }

    private static Described content(Fact fact) {
        return fact instanceof Fact.Apply apply ? apply.content() : ((Fact.Append) fact).content();
    }

    private ByVersion<List<Noted>> appended() {
        if (appended == null) {
            appended = new ByVersion<>();
            for (Noted noted : trace.events().noted(Fact.Append.class)) {
                remember(noted, ((Fact.Append) noted.fact()).entry(), appended);
            }
        }
        return appended;
    }

    private static boolean hasContent(List<Noted> all, Described content) {
        for (int i = 0; i < all.size(); i++) {
            if (content(all.get(i).fact()).equals(content)) {
                return true;
            }
        }
        return false;
    }

    private static void remember(Noted noted, Version entry, ByVersion<List<Noted>> byEntry) {
        List<Noted> known = byEntry.get(entry);
        if (known == null) {
            byEntry.put(entry, List.of(noted));
        } else if (!hasContent(known, content(noted.fact()))) {
            List<Noted> more = new ArrayList<>(known);
            more.add(noted);
            byEntry.put(entry, more);
        }
    }
}
