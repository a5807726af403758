package dev.anachron.check.invariant;

import dev.anachron.base.NodeId;
import dev.anachron.base.ShownText;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.cluster.Watch;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Agreement: no two nodes decide differently, in any instance of consensus. Byzantine nodes do not
 * count (Lamport, Shostak and Pease, 1982, condition IC1). A node that changes its own mind breaks
 * {@link Integrity}.
 */
public final class Agreement extends Invariant {
    static final String NO_DECISION = "no node noted a decision";

    public Agreement() {
        super(
                Promise.AGREEMENT,
                "No two nodes decide differently: one value is chosen for an instance.",
                List.of(Fact.Chosen.class),
                NO_DECISION);
    }

    @Override
    Watch watch() {
        return new Decisions();
    }

    /** The decisions of the loyal nodes, by instance. */
    private static final class Decisions implements Watch {
        private final SortedMap<Long, List<Noted>> byInstance = new TreeMap<>();
        private final SortedSet<NodeId> byzantine = new TreeSet<>();

        @Override
        public @Nullable Verdict see(Noted noted, LogState replica) {
            return noted.fact() instanceof Fact.Chosen chosen && !byzantine.contains(noted.node())
                    ? compare(
                            noted,
                            chosen,
                            byInstance.computeIfAbsent(
                                    chosen.proposal().position(), instance -> new ArrayList<>()))
                    : null;
        }

        @Override
        public void turnedByzantine(NodeId node) {
            if (byzantine.add(node)) {
                byInstance
                        .values()
                        .forEach(all -> all.removeIf(noted -> noted.node().equals(node)));
            }
        }
    }

    private static @Nullable Verdict compare(
            Noted noted, Fact.Chosen chosen, List<Noted> ofInstance) {
        for (Noted other : ofInstance) {
            if (!other.node().equals(noted.node())
                    && other.fact() instanceof Fact.Chosen rival
                    && !rival.value().equals(chosen.value())) {
                return broken(
                        noted.node() + " decided " + decisionText(chosen) + " at "
                                + SimTime.moment(noted.atNanos()) + ", but " + other.node()
                                + " had decided \"" + ShownText.of(rival.value()) + "\" at "
                                + SimTime.moment(other.atNanos()) + ".",
                        Evidence.of(other),
                        Evidence.of(noted));
            }
        }
        ofInstance.add(noted);
        return null;
    }

    /** {@code "write x=7" for instance 5}. */
    static String decisionText(Fact.Chosen chosen) {
        return "\"" + ShownText.of(chosen.value()) + "\" for instance "
                + chosen.proposal().position();
    }
}
