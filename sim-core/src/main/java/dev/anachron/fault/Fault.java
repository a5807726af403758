package dev.anachron.fault;

import dev.anachron.base.NodeId;
import dev.anachron.spi.FailureMode;
import dev.anachron.trace.FaultType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A failure that a scenario injects, such as a crash or a partition. It is an immutable value; each
 * injection returns a {@link Strike} that can heal.
 */
public interface Fault {
    /** Begins the fault, and resolves its targets. */
    Strike inject(World world);

    /** The type of the fault, which has its noun and its traits. */
    FaultType type();

    /**
     * Whether the fault divides parties into groups that cannot reach each other in either
     * direction.
     */
    default boolean splits() {
        return false;
    }

    /**
     * The lists of targets that may name clients. The fault treats the parties of one list alike.
     */
    default List<List<String>> sides() {
        return List.of();
    }

    /** The failures that the fault causes. */
    default List<FailureMode> failureModes() {
        return type().failureModes();
    }

    /** Whether the fault lasts until it heals. A fault without duration is over at once. */
    default boolean lasts() {
        return type().lasts();
    }

    /**
     * A fault that has begun.
     *
     * @param what its notation in the trace and the hash, with the resolved targets:
     *     {@code partition n1 | n2 n3}
     * @param parties the nodes and clients that it affects, for pictures
     * @param heal ends the fault; null if it is already over
     * @param narration the sentences for stories
     */
    record Strike(
            String what, List<NodeId> parties, @Nullable Runnable heal, Narration narration) {
        /** A strike whose sentence is its description. */
        public Strike(String what, List<NodeId> parties, @Nullable Runnable heal) {
            this(
                    what,
                    parties,
                    heal,
                    new Narration(
                            what,
                            "A fault began: " + what + ".",
                            "A fault ended: " + what + ".",
                            false));
        }

        public Strike withSentences(String began, String ended) {
            return with(new Narration(narration.label(), began, ended, narration.falsifies()));
        }

        /** This strike with a {@link Narration#label}. */
        public Strike labelled(String label) {
            return with(new Narration(
                    label, narration.began(), narration.ended(), narration.falsifies()));
        }

        /**
         * A strike that only stops or starts processes. The trace has these changes, so it needs no
         * sentence.
         */
        public Strike withoutSentences() {
            return withSentences("", "");
        }

        /** A strike that falsifies messages or disks. */
        public Strike markedAsFalsifying() {
            return with(
                    new Narration(narration.label(), narration.began(), narration.ended(), true));
        }

        private Strike with(Narration words) {
            return new Strike(what, parties, heal, words);
        }

        /** A strike that is over at once, like a restart. */
        public static Strike instant(String what, List<NodeId> parties) {
            return new Strike(what, parties, null);
        }
    }

    /**
     * How stories and pictures put a strike into words.
     *
     * @param label the fault in words: {@code messages to n3 delayed by 80 ms}. It never begins
     *     with a name, so its first letter may become a capital.
     * @param began the sentence for the beginning; empty if the changes of processes tell it
     * @param ended the sentence for the end
     * @param falsifies whether the strike falsifies messages or disks
     */
    record Narration(String label, String began, String ended, boolean falsifies) {}
}
