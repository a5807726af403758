package dev.anachron.picture.view.summary;

import dev.anachron.base.SimTime;

import java.util.List;
import java.util.stream.Stream;

/**
 * A short stretch of a run with its caption, from which {@link Panels} makes a panel. Times are in
 * nanoseconds.
 *
 * @param place the end of the caption, such as {@code " at n1"}; often empty
 * @param cry the words that name its error, such as "old!"; empty for none
 * @param who the clients of its transactions, which share a caption
 */
record Moment(
        long from,
        long to,
        Weight weight,
        String caption,
        String place,
        String cry,
        List<String> who) {
    /** The beginning and the end of a longer stretch get separate panels. */
    static final long LONG_NANOS = 40 * SimTime.MILLI;

    /** If there are too many moments, the least important ones are omitted. */
    enum Weight {
        /** The strip or the label of an arrow also shows such a moment. */
        EXTRA,
        MESSAGE,
        STEP,
        DECISION,
        PROOF
    }

    Moment(long from, long to, Weight weight, String caption, String cry) {
        this(from, to, weight, caption, "", cry, List.of());
    }

    /** A moment without length and without an error. */
    static Moment at(long nanos, Weight weight, String caption) {
        return new Moment(nanos, nanos, weight, caption, "");
    }

    Moment ending(String end) {
        return new Moment(from, to, weight, caption, end, cry, who);
    }

    /**
     * The caption or, for transactions, only their clients, since the picture shows their values.
     */
    String title() {
        return who.isEmpty()
                ? caption
                : who.size() == 1 ? who.getFirst() + "’s transaction" : String.join(" and ", who);
    }

    String endOfTitle() {
        return who.size() > 1 ? " at the same time" : place;
    }

    /**
     * Joins two moments in one panel, with the caption of the error, or else of the more important
     * one.
     */
    Moment with(Moment other) {
        Moment heavier = weight.compareTo(other.weight) >= 0 ? this : other;
        Moment captioned =
                cry.isEmpty() == other.cry.isEmpty() ? heavier : cry.isEmpty() ? other : this;
        boolean both = !who.isEmpty() && !other.who.isEmpty();
        return new Moment(
                Math.min(from, other.from),
                Math.max(to, other.to),
                heavier.weight,
                both ? caption + "; " + other.caption : captioned.caption,
                captioned.place,
                captioned.cry,
                both ? Stream.concat(who.stream(), other.who.stream()).toList() : captioned.who);
    }
}
