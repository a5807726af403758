package dev.anachron.page;

import dev.anachron.check.Measures;
import dev.anachron.subject.Promise;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Explains technical terms in a page. It wraps the first occurrence of each in the HTML in a
 * {@code <dfn>} with its meaning, and lists the meanings of the terms in a text.
 */
public final class Glossary {
    /**
     * A term.
     *
     * @param spellings all ways in which it is written, in lower case
     * @param meaning one sentence
     */
    public record Term(List<String> spellings, String meaning) {}

    public static final List<Term> TERMS = List.of(
            term(
                    "A store is linearizable if every operation seems to happen at one instant between"
                            + " its call and its answer, as if there were a single copy.",
                    Promise.LINEARIZABLE.key(),
                    Promise.LINEARIZABLE.noun()),
            term("A term is the time of one leader in Raft; terms are numbered.", "term", "terms"),
            term("An epoch is the time of one leader; epochs are numbered.", "epoch", "epochs"),
            term("A ballot is a numbered attempt to have a value chosen.", "ballot", "ballots"),
            term(
                    "A lease lets a leader or the holder of a lock act alone for a fixed time.",
                    "lease",
                    "leases"),
            term(
                    "A quorum is a group of nodes whose answers are enough for a read, a write or an"
                            + " election.",
                    "quorum",
                    "quorums"),
            term(
                    "N is the number of copies of an object, W the number of copies that must confirm a"
                            + " write, and R the number that must answer a read.",
                    "r + w",
                    "w + r",
                    "w = ",
                    "w=",
                    "r = "),
            term("p50 is the median: half of the values are at most this large.", "p50"),
            term("p99 is the 99th percentile: 99 % of the values are at most this large.", "p99"),
            term(
                    "Virtual time is the time in the simulated world; it has nothing to do with how"
                            + " long the computer takes.",
                    "virtual time"),
            term(
                    "A read is stale if a newer value had been committed or acknowledged before"
                            + " it began.",
                    "stale"),
            term(
                    "Availability is the share of the time in which clients get answers.",
                    Measures.AVAILABILITY.label()),
            term(
                    "A fencing token is a number that grows with each holder of a lock, so that storage"
                            + " can refuse a late one.",
                    "fencing token",
                    "fencing"),
            term(
                    "A tombstone is the mark that a replica keeps in the place of something deleted.",
                    "tombstone",
                    "tombstones"),
            term("With ABD, a replica passes on what it found before it answers a read.", "abd"),
            term(
                    "In Paxos, proposers suggest values and acceptors vote on them.",
                    "proposers",
                    "proposer",
                    "acceptors",
                    "acceptor"),
            term(
                    "A vector clock counts, for each node, the events that came before.",
                    "vector clocks",
                    "vector clock"),
            term(
                    "Transactions are serializable if they take effect as if they had run one after"
                            + " the other.",
                    "serializable",
                    "serializability"),
            term(
                    "With repeatable read, transactions take effect as if they had run one after the"
                            + " other, except that a search may miss new objects.",
                    "repeatable read"),
            term(
                    "With snapshot isolation, each transaction reads what had been committed at one"
                            + " moment, and of two that change the same object at once one aborts.",
                    "snapshot isolation"),
            term(
                    "With cursor stability, no other change comes between a transaction reading an"
                            + " object and overwriting it.",
                    "cursor stability"),
            term("A failover is the replacement of a failed leader by another node.", "failover"));

    /**
     * Elements in which nothing is explained: drawings, code, and elements that react to clicks.
     */
    private static final List<String> SKIPPED =
            List.of("script", "style", "svg", "code", "pre", "a", "button", "summary", "nav", "h1");

    /** The end of the part that a reader sees first, in which some terms are explained visibly. */
    private static final String FIRST_SCREEN = "</header>";

    private final String html;
    private final StringBuilder text;
    private final List<Term> unexplained;

    private Glossary(String html) {
        this.html = html;
        this.text = new StringBuilder(html.length() + 4096);
        String first = html.substring(0, Math.max(0, html.indexOf(FIRST_SCREEN)));
        this.unexplained = new ArrayList<>(
                TERMS.stream().filter(term -> !first.contains(term.meaning())).toList());
    }

    /**
     * The meanings of the terms in a text, in the order of their first appearance. The names of
     * variants, in quotation marks, count too.
     */
    static List<String> meanings(String text) {
        String lowerCase = text.toLowerCase(Locale.ROOT).replace('‘', ' ').replace('’', ' ');
        SortedMap<Integer, String> found = new TreeMap<>();
        for (Term term : TERMS) {
            term.spellings().stream()
                    .mapToInt(spelling -> find(lowerCase, spelling))
                    .filter(place -> place >= 0)
                    .min()
                    .ifPresent(place -> found.put(place, term.meaning()));
        }
        return List.copyOf(found.values());
    }

    /**
     * The meanings of the terms on the variants' cards, each after the name of the first card with
     * it.
     */
    static List<String> ofCards(List<VariantRow> rows, List<String> known) {
        List<String> explained = new ArrayList<>(known);
        List<String> sentences = new ArrayList<>();
        for (VariantRow row : rows) {
            String prefix = "For ‘" + row.name() + "’: ";
            for (String meaning :
                    meanings(row.name() + " " + row.mark().text() + " " + row.brief())) {
                if (!explained.contains(meaning)) {
                    explained.add(meaning);
                    sentences.add(prefix + meaning);
                    prefix = "";
                }
            }
        }
        return sentences;
    }

    private static Term term(String meaning, String... spellings) {
        return new Term(Arrays.asList(spellings), meaning);
    }

    /** The page with an explanation at the first occurrence of each term. */
    static String explained(String html) {
        return new Glossary(html).explained();
    }

    private String explained() {
        int at = 0;
        while (at < html.length() && !unexplained.isEmpty()) {
            int tag = html.indexOf('<', at);
            int end = tag < 0 ? html.length() : tag;
            copyText(html.substring(at, end));
            at = tag < 0 ? end : copyTag(tag);
        }
        return text.append(html, at, html.length()).toString();
    }

    /** Copies a tag, and its whole content if this is skipped; returns the index after it. */
    private int copyTag(int at) {
        int end = endOfTag(at);
        String tag = html.substring(at + 1, Math.min(end, at + 12));
        for (String name : SKIPPED) {
            if (tag.startsWith(name)
                    && tag.length() > name.length()
                    && !Character.isLetterOrDigit(tag.charAt(name.length()))) {
                String close = "</" + name + ">";
                int closed = html.indexOf(close, end);
                end = closed < 0 ? end : closed + close.length();
                break;
            }
        }
        text.append(html, at, end);
        return end;
    }

    /** The value of an attribute may contain a {@code >}. */
    private int endOfTag(int at) {
        boolean quoted = false;
        for (int i = at; i < html.length(); i++) {
            if (html.charAt(i) == '"') {
                quoted = !quoted;
            } else if (html.charAt(i) == '>' && !quoted) {
                return i + 1;
            }
        }
        return html.length();
    }

    private void copyText(String words) {
        if (words.isBlank()) {
            text.append(words);
            return;
        }
        // The lower case of this one letter is longer, which would shift all places.
        String lowerCase = words.replace('İ', 'i').toLowerCase(Locale.ROOT);
        int from = words.length();
        int to = from;
        Term first = null;
        for (Term term : unexplained) {
            for (String spelling : term.spellings()) {
                int place = find(lowerCase, spelling);
                if (place >= 0 && place < from) {
                    from = place;
                    to = place + spelling.strip().length();
                    first = term;
                }
            }
        }
        if (first == null) {
            text.append(words);
            return;
        }
        unexplained.remove(first);
        text.append(words, 0, from)
                .append("<dfn class=\"term\" tabindex=\"0\" data-meaning=\"")
                .append(first.meaning())
                .append("\">")
                .append(words, from, to)
                .append("</dfn>");
        copyText(words.substring(to));
    }

    /** Finds the spelling as a whole word, not within a name such as {@code lease-drift}. */
    private static int find(String text, String spelling) {
        int place = text.indexOf(spelling);
        while (place >= 0) {
            int end = place + spelling.length();
            boolean begins = place == 0 || !isPartOfName(text.charAt(place - 1));
            boolean ends = end >= text.length()
                    || spelling.endsWith(" ")
                    || spelling.endsWith("=")
                    || !isPartOfName(text.charAt(end))
                    || (text.charAt(end) == '.'
                            && (end + 1 == text.length() || text.charAt(end + 1) == ' '));
            if (begins && ends) {
                return place;
            }
            place = text.indexOf(spelling, place + 1);
        }
        return -1;
    }

    private static boolean isPartOfName(char letter) {
        return Character.isLetterOrDigit(letter) || "-_.‘".indexOf(letter) >= 0;
    }
}
