package dev.anachron.base;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens the text of a message, a saved state or a value for traces and pages, since logs and
 * sets may grow without limit. An omitted part leaves its size and checksum, so different objects
 * still have different texts: {@code [a, b, c, … 4092 items #1f3a9c2e …, z]}.
 */
public final class BriefText {
    /** A list of up to this many items stays whole. */
    static final int ITEMS_AT_MOST = 16;

    /** A longer list shows this many items, and its last one. */
    static final int FIRST_ITEMS = 3;

    /**
     * The limit for one object without its parts, such as a set. More words have too many
     * characters in any case.
     */
    static final int WORDS_AT_MOST = 500;

    /** The limit for all else, such as a text or a program's JSON. */
    private static final int CHARACTERS_AT_MOST = 1000;

    private static final int FIRST_CHARACTERS = 200;
    private static final int LAST_CHARACTERS = 100;
    private static final Pattern OMISSION =
            Pattern.compile("… ([0-9]{1,9}) (items|words|characters) #[0-9a-f]+ …");

    private BriefText() {}

    /** In the spelling of {@link StoredText}. */
    public static String stored(Described described) {
        return cut(
                WordCount.hasLongPart(described)
                        ? Wording.briefStored(described)
                        : StoredText.of(described));
    }

    /** In the spelling of {@link ShownText}. */
    public static String shown(Described described) {
        return cut(
                WordCount.hasLongPart(described)
                        ? Wording.briefShown(described)
                        : ShownText.of(described));
    }

    /**
     * Whether {@code brief} can be a shortened form of {@code whole}, a line of a stored trace
     * without omissions. Of the omitted part, only the size is compared.
     */
    public static boolean abbreviates(String brief, String whole) {
        Matcher omission = OMISSION.matcher(brief);
        if (!omission.find() || OMISSION.matcher(whole).find()) {
            return false;
        }
        String head = brief.substring(0, brief.indexOf('…'));
        String tail = brief.substring(brief.lastIndexOf('…') + 1);
        int end = whole.length() - tail.length();
        if (end < head.length() || !whole.startsWith(head) || !whole.endsWith(tail)) {
            return false;
        }
        String omitted = whole.substring(head.length(), end);
        int size = switch (omission.group(2)) {
            case "items" -> omitted.split(", ", -1).length;
            case "words" -> omitted.strip().split(" ", -1).length;
            default -> omitted.length();
        };
        return size >= Integer.parseInt(omission.group(1));
    }

    /** The placeholder for omitted items, with their number and checksum. */
    static String omission(List<? extends Described> items) {
        return omission(items.size(), "items", Fingerprint.wordByWord().take(to -> to.list(items)));
    }

    static String omission(int size, String unit, long hash) {
        return "… " + size + " " + unit + " #" + Integer.toHexString(Long.hashCode(hash)) + " …";
    }

    /** Omits the middle of a text that is too long. */
    public static String cut(String text) {
        if (text.length() <= CHARACTERS_AT_MOST) {
            return text;
        }
        int from = boundary(text, FIRST_CHARACTERS);
        int to = boundary(text, text.length() - LAST_CHARACTERS);
        return text.substring(0, from)
                + omission(to - from, "characters", Fnv.hash(text))
                + text.substring(to);
    }

    /** Half of a surrogate pair cannot be written as UTF-8. */
    private static int boundary(String text, int at) {
        return Character.isLowSurrogate(text.charAt(at)) ? at - 1 : at;
    }
}
