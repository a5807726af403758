package dev.anachron.check.invariant;

import dev.anachron.base.NodeId;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A safety property of Raft (Ongaro and Ousterhout, 2014, figure 3) or of consensus. It is checked
 * at every event, by a small state machine that stops at the first fact that breaks it.
 */
public abstract class Invariant {

    final Promise promise;
    final String definition;

    /** The kinds of facts that the property needs. A search does not compare this constant. */
    final transient List<Class<? extends Fact>> watched;

    /** Why nothing can be judged without such facts: {@code no node became leader}. */
    final transient String nothingToSee;

    Invariant(
            Promise promise,
            String definition,
            List<Class<? extends Fact>> watched,
            String nothingToSee) {
        this.promise = promise;
        this.definition = definition;
        this.watched = watched;
        this.nothingToSee = nothingToSee;
    }

    /** The state of the property during one run. */
    interface Watch {
        /**
         * Checks a fact.
         *
         * @param replica the node that recorded it, in its state before the fact
         * @return the breach; null if there is none
         */
        @Nullable
        Verdict see(Noted noted, LogState replica);

        /** The node is Byzantine from now on. */
        default void turnedByzantine(NodeId node) {}
    }

    /** Whether the property relies on logs as facts describe them. */
    boolean readsLogs() {
        return false;
    }

    /** A new watch for a run. */
    abstract Watch watch();

    /** Whether a fact is a test of the property. Some facts are only needed to judge later ones. */
    boolean concerns(Fact fact) {
        return true;
    }

    /** The verdict on a broken property. The evidence ends with the fact that broke it. */
    static Verdict broken(String reason, Evidence... evidence) {
        return Verdict.invalid(reason, List.of(evidence));
    }
}
