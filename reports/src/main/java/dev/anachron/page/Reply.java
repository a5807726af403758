package dev.anachron.page;

import dev.anachron.report.Caveat;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Sentence;
import dev.anachron.scenario.Told;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The answer to a scenario's question as a sentence.
 *
 * @param word {@code Yes.}, {@code No.}, {@code Not always.} or similar; empty if the sentence does
 *     not begin with one
 * @param parts the sentence in pieces
 * @param more additional sentences, such as {@linkplain Caveat caveats}; often empty
 */
public record Reply(String word, List<Part> parts, String more) {
    /** For a page of an earlier version. */
    public static final Reply NONE = new Reply("", List.of(), "");

    private static final int LONGEST_WORD = 24;

    public Reply {
        parts = List.copyOf(parts);
    }

    /**
     * A piece of a sentence.
     *
     * @param role {@code wrong} for the extent of an error, {@code second} for a derived second sentence, otherwise empty
     */
    public record Part(String text, String role) {}

    /** The main sentence, without the first word and the additional sentence. */
    public String sentence() {
        return parts.stream().map(Part::text).collect(Collectors.joining());
    }

    /** The whole answer. */
    public String text() {
        return List.of(word, sentence(), more).stream()
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /**
     * The answer of the scenario's author if the run confirms it; otherwise one derived from the
     * runs.
     */
    public static Reply of(Report report, Subject subject) {
        if (report.variants().isEmpty()) {
            return new Reply("", List.of(new Part("Nothing ran.", "")), "");
        }
        List<Part> spoken = AuthorTemplates.of(report);
        Reply reply = spoken.isEmpty() ? derived(report, subject) : apart(spoken);
        return new Reply(
                reply.word,
                reply.parts,
                (reply.more + " " + String.join(" ", Caveat.sentences(report))).strip());
    }

    /** Separates {@code Yes.} or another short answer from the rest. */
    private static Reply apart(List<Part> spoken) {
        String first = spoken.get(0).text();
        int end = first.indexOf(". ") + 1;
        if (end == 0 || end > LONGEST_WORD) {
            return new Reply("", spoken, "");
        }
        List<Part> rest = new ArrayList<>(spoken);
        rest.set(0, new Part(first.substring(end).stripLeading(), ""));
        return new Reply(first.substring(0, end), rest, "");
    }

    private static Reply derived(Report report, Subject subject) {
        VariantHeadline written = VariantHeadline.of(report.variants().get(0), subject, report);
        Told told = report.scenario().told();
        boolean withheld = !told.answer().isEmpty() && told.unanswered().contains("");
        return new Reply(
                word(report, written),
                new DerivedAnswer(report, subject).parts(),
                withheld
                        ? "The author's answer is left out: it was written for another set-up or seed."
                        : "");
    }

    /**
     * The author's own Yes, if this run errs like the one that the author knew. Without an author, a question may be about
     * something good. One run in which something happens answers only the question whether it can happen.
     */
    private static String word(Report report, VariantHeadline written) {

        Judged first = report.variants().get(0);
        boolean demonstrates = first.variant().expectations().stream()
                .anyMatch(one -> one.demand() instanceof Expectation.Violated);
        if (!demonstrates || !claimsPossibility(report.scenario())) {
            return "";
        }
        return switch (written.style()) {
            case "bad" -> report.scenario().told().unanswered().contains("") ? "" : "Yes.";
            case "good" ->
                report.variants().size() > 1
                        ? "Not in ‘" + first.variant().name() + "’."
                        : "Not in this run.";
            default -> "";
        };
    }

    /**
     * Whether the author claims that something can happen, which a single run can prove. The format has no key for this: the
     * question begins with {@code Can}, and the answer with {@code Yes.}
     */
    private static boolean claimsPossibility(Scenario scenario) {
        return scenario.question().toLowerCase(Locale.ROOT).startsWith("can ")
                && !scenario.told().answer().isEmpty()
                && scenario.told().answer().get(0).parts().get(0) instanceof Sentence.Words words
                && words.text().startsWith("Yes.");
    }
}
