package dev.anachron.check.coordination;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.base.ZnodeRequest.Verb;
import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Store;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * ZooKeeper's single system image: whichever server answers a client, it sees the tree as the log
 * made it, and no older state than before. The checker executes the log by itself and compares.
 */
public final class SingleSystemImage extends TraceChecker {
    private static final String NOTHING = "Nothing to judge: no client read the tree.";

    public SingleSystemImage() {
        super(
                Promise.SINGLE_SYSTEM_IMAGE,
                "A client of a coordination service sees its tree as the log made it, and never an older state than"
                        + " before, whichever server answers.");
    }

    /** The tree after each entry of the log. */
    private static final class Replay {
        private final Store store = new Store();
        private long applied;
        /** By parent, the names below it from each position on. */
        private final SortedMap<String, NavigableMap<Long, Value>> names = new TreeMap<>();
        /** By object, its value from each position on. */
        private final SortedMap<String, NavigableMap<Long, Value>> values = new TreeMap<>();

        void take(Fact.Apply apply) {
            Version entry = apply.entry();
            if (entry.position() != applied + 1) {
                return; // another server has executed it before
            }
            applied++;
            if (apply.effective() && apply.command() instanceof ZnodeRequest command) {
                store.apply(command, entry);
                remember(parent(command.key()), entry);
                store.znodes().gone().forEach(node -> remember(node.parent(), entry));
            } else if (apply.effective() && apply.command() != null) {
                Value value = store.apply(apply.command(), entry).cell().value();
                values.computeIfAbsent(apply.command().key(), _ -> new TreeMap<>())
                        .put(entry.position(), value);
            }
        }

        private void remember(String parent, Version entry) {
            names.computeIfAbsent(parent, _ -> new TreeMap<>())
                    .put(entry.position(), names(parent));
        }

        private Value names(String parent) {
            return store.znodes().look(new ZnodeRequest(Verb.CHILDREN, parent, ""));
        }

        Value names(String parent, long position) {
            NavigableMap<Long, Value> known = names.get(parent);
            var entry = known == null ? null : known.floorEntry(position);
            return entry == null ? new Value.Listing(List.of()) : entry.getValue();
        }

        /** The right answer to what a client asked. */
        Value answer(Fact.Informed informed) {
            long position = informed.at().position();
            if (informed.children()) {
                return names(informed.path(), position);
            }
            if (!(informed.seen() instanceof Value.Flag)) { // it asked what the node holds
                var known = values.getOrDefault(informed.path(), new TreeMap<>());
                var entry = known.floorEntry(position);
                return entry == null ? Value.NIL : entry.getValue();
            }
            Value name =
                    new Value.Word(informed.path().substring(informed.path().lastIndexOf('/') + 1));
            return Value.of(
                    Value.items(names(parent(informed.path()), position)).contains(name));
        }
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    @Override
    public Verdict check(Dossier run) {
        if (!Wakings.possible(run)) {
            return Verdict.untested(NOTHING);
        }
        Replay replay = new Replay();
        SortedMap<NodeId, Noted> latest = new TreeMap<>();
        long answers = 0;
        for (Insight event : run.trace().events().insights()) {
            if (!(event instanceof Noted noted)) {
                continue;
            }
            if (noted.fact() instanceof Fact.Apply apply) {
                replay.take(apply);
            } else if (noted.fact() instanceof Fact.Informed informed && !informed.isNews()) {
                Verdict wrong = judge(informed, noted, latest.put(noted.node(), noted), replay);
                if (wrong != null) {
                    return wrong;
                }
                answers++;
            }
        }
        return answers == 0
                ? Verdict.untested(NOTHING)
                : Verdict.validFor(
                        answers,
                        "answer",
                        "was the tree as the log had made it, and no client saw an older state after"
                                + " a newer one.");
    }

    private static @Nullable Verdict judge(
            Fact.Informed informed, Noted noted, @Nullable Noted before, Replay replay) {
        String sighting = noted.node() + " saw the state of entry "
                + informed.at().position() + " at " + SimTime.moment(noted.atNanos());
        if (before != null
                && before.fact() instanceof Fact.Informed earlier
                && earlier.at().position() > informed.at().position()) {
            return Verdict.invalid(
                    sighting + ", although it had seen that of entry "
                            + earlier.at().position() + " at " + SimTime.moment(before.atNanos())
                            + ".",
                    List.of(Evidence.of(before), Evidence.of(noted)));
        }
        Value expected = replay.answer(informed);
        Value seen = Objects.requireNonNull(informed.seen());
        return expected.equals(seen)
                ? null
                : Verdict.invalid(
                        sighting + " as " + Value.brief(seen) + ", but by the log it was "
                                + Value.brief(expected) + ".",
                        List.of(Evidence.of(noted)));
    }
}
