package dev.anachron.check.order;


import dev.anachron.base.Counts;

import dev.anachron.check.Verdict;

import org.jspecify.annotations.Nullable;

/** The questions about reads that several checkers ask. */
public final class Reads {
    private Reads() {}

    /**
     * The operations of all sessions of which it is certain which single change they saw, if any.
     */
    public static int[] binding(Dependencies on) {
return on.select(on::binds);
    }

    /** The operations that tell all that they saw: no change, one or several. */
    public static int[] telling(Dependencies on) {
return on.select(i -> on.binds(i) || on.shows(i));
    }

    /**
     * The operations of one session of which it is certain which single change they saw, if any.
     */
    public static int[] binding(Dependencies on, int session) {
return on.select(session, on::binds);
    }

    /** {@code 1 read}, {@code 2 reads}. */
    public static String count(int[] reads) {
        return Counts.of(reads.length, "read");
    }

    /**
     * The breach that every model forbids: a read of a value that was never written. Null if there
     * is none.
     */
    public static @Nullable Verdict thinAir(Dependencies on) {
        for (int i = 0; i < on.size(); i++) {
            if (on.source(i) == Dependencies.THIN_AIR) {
                return Witness.thinAir(on, i);
            }
        }
        return null;
    }

    /**
     * The verdict if no breach was found. It is certain only if all answers tell what was seen.
     *
     * @param tested whether the history could have shown a breach
     */
    public static Verdict kept(Dependencies on, boolean tested, String reason) {
        return kept(on.knowledge().doubt(), tested, reason);
    }

    /**
     * The verdict if no breach was found, for a model to which only some doubts matter.
     *
     * @param doubt why the verdict is not certain, as a sentence; null if it is
     */
    public static Verdict kept(@Nullable String doubt, boolean tested, String reason) {
        if (doubt != null) {
            return Verdict.unknown("No breach was found, but not everything is known: " + doubt);
        }
        return tested ? Verdict.valid(reason) : Verdict.untested("Nothing to judge: " + reason);
    }
}
