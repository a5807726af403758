package dev.anachron.picture.view.timeline;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.report.violation.Focus;
import dev.anachron.report.violation.SimilarViolations;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how an operation timeline shows a violation: the stretch of time to enlarge, and the
 * operations to mark and label.
 */
public final class CloseUp {
    /** The time shown before and after the proof. */
    private static final long MARGIN_NANOS = 300 * SimTime.MILLI;

    /**
     * If the missed operation is further away than this, it is left out, since the bars would be
     * too small.
     */
    private static final long LONGEST_NANOS = 900 * SimTime.MILLI;

    private CloseUp() {}

    /** The stretch to enlarge. */
    public static TimeSpan span(Focus focus, long runNanos) {
        Operation wrong = focus.wrong();
        long atNanos = focus.atNanos();
        long to = wrong == null ? atNanos : Math.min(wrong.returnedNanos(), atNanos + MARGIN_NANOS);
        Operation missedEarlier = focus.missed();
        boolean near =
                missedEarlier != null && atNanos - missedEarlier.invokedNanos() <= LONGEST_NANOS;
        long from = near && missedEarlier != null ? missedEarlier.invokedNanos() : atNanos;
        return new TimeSpan(Math.min(from, to), to).widened(MARGIN_NANOS, runNanos);
    }

    /** The operations that the timelines of a run emphasise. */
    public static Highlights highlights(Dossier dossier, @Nullable Focus focus) {
        SortedSet<Integer> marked = new TreeSet<>(SimilarViolations.of(dossier, focus));
        SortedSet<Integer> stale = SimilarViolations.staleReads(dossier)
                .map(Operation::id)
                .collect(Collectors.toCollection(TreeSet::new));
        SortedMap<Integer, String> labels = new TreeMap<>();
        Highlights.Arrow arrow = null;
        if (focus != null && focus.wrong() != null) {
            Operation wrong = focus.wrong();
            marked.add(wrong.id());
            Operation missed = focus.missed();
            boolean old = missed != null && (stale.contains(wrong.id()) || focus.inverted());
            labels.put(wrong.id(), wrong.textWithoutClient() + (old ? ": old" : ""));
            if (missed != null) {
                if (!missed.client()
                        .owner()
                        .equals(wrong.client().owner())) { // labels in one lane would collide
                    labels.put(missed.id(), missed.textWithoutClient() + ": missed");
                }
                arrow = new Highlights.Arrow(missed.id(), wrong.id());
            }
        }
        return new Highlights(marked, stale, labels, arrow, null);
    }
}
