package dev.anachron.answer;

import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.warning.Warning;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Sentence;
import dev.anachron.scenario.Told;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The answer to a scenario's question, for the terminal and the page. {@link #of} takes the
 * author's sentences if the run confirms them, and otherwise derives sentences from the results.
 *
 * @param word {@code Yes.}, {@code No.}, {@code Not always.} or similar; empty if the sentence does
 *     not begin with one
 * @param parts the sentence in pieces
 * @param more additional sentences, such as {@linkplain Warning caveats}; often empty
 */
public record Answer(String word, List<Part> parts, String more) {

    private static final int LONGEST_WORD = 24;

    public Answer {
        parts = List.copyOf(parts);
    }

    /**
     * A piece of a sentence.
     *
     * @param role {@code wrong} for the extent of an error, {@code second} for a derived second
     *     sentence, {@link #TABLE} for the facts of the table, otherwise empty
     */
    public record Part(String text, String role) {
        /** The role of sentences that only repeat the table, for readers who do not see it. */
        public static final String TABLE = "table";

        /**
         * The role of the answer to one of several questions, which gets a line of its own before
         * the rest.
         */
        public static final String LINE = "line";
    }

    /** The answer without its additional sentences. */
    public String text() {
        return (word + " " + parts.stream().map(Part::text).collect(Collectors.joining())).strip();
    }

    /**
     * The answer without the parts that repeat the table above; empty if the table is the whole
     * answer.
     */
    public String belowTable() {
        return textWithout(Part.TABLE);
    }

    /** The {@link #text} without the parts that have this role. */
    public String textWithout(String role) {
        List<Part> kept = parts.stream().filter(part -> !part.role.equals(role)).toList();
        return new Answer(word, kept, "").text();
    }

    /**
     * The answer of the scenario's author if the run confirms it; otherwise one derived from the
     * runs.
     */
    public static Answer of(Report report) {
        if (report.variants().isEmpty()) {
            return new Answer("", List.of(new Part("Nothing ran.", "")), "");
        }
        List<Part> authorParts = AuthorTemplates.of(report);
        Answer reply = authorParts.isEmpty()
                ? derivedAnswer(report)
                : withWordApart(withResult(authorParts, report));
        return new Answer(
                reply.word,
                reply.parts,
                (reply.more + " "
                                + String.join(" ", report.summary().sentences(Warning.Kind.ANSWER)))
                        .strip());
    }

    /** An answer that no expectation checks may be false, so the result of the run follows it. */
    private static List<Part> withResult(List<Part> authorParts, Report report) {
        List<Part> result =
                AuthorTemplates.areChecked(report) ? List.of() : new RunAnswer(report).parts();
        List<Part> all = new ArrayList<>(authorParts);
        if (!result.isEmpty()) {
            all.add(new Part(
                    " Result of this run: " + new Answer("", result, "").text(), "second"));
        }
        return all;
    }

    /** Separates {@code Yes.} or another short answer from the rest. */
    private static Answer withWordApart(List<Part> authorParts) {
        String first = authorParts.getFirst().text();
        int end = first.indexOf(". ") + 1;
        if (end == 0 || end > LONGEST_WORD) {
            return new Answer("", authorParts, "");
        }
        List<Part> rest = new ArrayList<>(authorParts);
        rest.set(0, new Part(first.substring(end).stripLeading(), ""));
        return new Answer(first.substring(0, end), rest, "");
    }

    private static Answer derivedAnswer(Report report) {
        VariantHeadline headline =
                VariantHeadline.of(report.variants().getFirst(), report.summary());
        String word = openingWord(report, headline);
        Told told = report.scenario().told();
        boolean withheld = !told.answer().isEmpty() && told.unanswered().contains("");
        return new Answer(
                word,
                new RunAnswer(report).parts(),
                withheld
                        ? "The author's answer is left out: it was written for another set-up or seed."
                        : "");
    }

    /**
     * The word that opens a derived answer; usually empty. It is "Yes." only if the author claims
     * that an error can happen and this run has that error, since one run proves no more than that.
     */
    private static String openingWord(Report report, VariantHeadline headline) {

        Judged first = report.variants().getFirst();
        boolean demonstrates = first.variant().expectations().stream()
                .anyMatch(expectation -> expectation.demand() instanceof Expectation.Violated);
        if (!demonstrates || !claimsPossibility(report.scenario())) {
            return "";
        }
        if (headline.wrong()) {
            return report.scenario().told().unanswered().contains("") ? "" : "Yes.";
        }
        return headline.good() && report.summary().main() == 0 ? "Not in this run." : "";
    }

    /**
     * Whether the author claims that something can happen, which a single run can prove. The format
     * has no key for this: the question begins with {@code Can}, and the answer with {@code Yes.}
     */
    private static boolean claimsPossibility(Scenario scenario) {
        return scenario.question().toLowerCase(Locale.ROOT).startsWith("can ")
                && !scenario.told().answer().isEmpty()
                && scenario.told().answer().getFirst().parts().getFirst()
                        instanceof Sentence.Words words
                && words.text().startsWith("Yes.");
    }
}
