package dev.anachron.check.why;

import dev.anachron.base.Digits;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;

import java.util.List;
import java.util.regex.Pattern;

/** The notation of one story. Each notation is explained where it first occurs. */
public final class Words {
    private static final Pattern MANY =
            Pattern.compile("\\b(\\p{L}+\\d+)(?: \\p{L}+\\d+){7,} (\\p{L}+\\d+)\\b");

    private final String era;
    private boolean explained;

    /**
     * Prepares the notation of a new story.
     *
     * @param era the protocol's word for an epoch
     */
    public Words(String era) {
        this.era = era;
    }

    /** {@code entry 9@1}, the first time with its meaning. */
    String entry(Version entry) {
        String meaning = meaning(entry);
        return "entry " + entry + (meaning.isEmpty() ? "" : " (" + meaning + ")");
    }

    /** {@code entry 9@1} for use within parentheses. */
    String enclosed(Version entry) {
        String meaning = meaning(entry);
        return "(entry " + entry + (meaning.isEmpty() ? "" : ": " + meaning) + ")";
    }

    private String meaning(Version entry) {
        if (explained || entry.epoch() == 0) {
            return "";
        }
        explained = true;
        return "the " + ordinal(entry.position()) + " entry, made in " + era + " " + entry.epoch();
    }

    /** {@code term}, or another word for it. */
    String era() {
        return era;
    }

    /** {@code once}, {@code twice}, {@code 3 times}. */
    static String times(long count) {
        return count == 1 ? "once" : count == 2 ? "twice" : Digits.grouped(count) + " times";
    }

    /** {@code n1, n2 and n3}. */
    static String list(List<NodeId> nodes) {
        return NodeId.list(nodes);
    }

    /** The sentence without the middle of long lists of numbered parties: {@code s1 … s60}. */
    static String brief(String sentence) {
        return MANY.matcher(sentence).replaceAll("$1 … $2");
    }

    static String ordinal(long number) {
        long tens = number % 100;
        if (tens >= 11 && tens <= 13) {
            return number + "th";
        }
        return number
                + switch ((int) (number % 10)) {
                    case 1 -> "st";
                    case 2 -> "nd";
                    case 3 -> "rd";
                    default -> "th";
                };
    }
}
