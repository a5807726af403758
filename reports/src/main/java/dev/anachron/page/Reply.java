package dev.anachron.page;


import dev.anachron.explain.Claim;
import dev.anachron.explain.Narrator;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Sentence;
import dev.anachron.scenario.Told;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The answer to a scenario's question as a sentence.
 *
 * @param word {@code Yes.}, {@code No.}, {@code Not always.} or similar; empty if the sentence does
 *     not begin with one
 * @param parts the sentence in pieces
 * @param more an additional sentence; often empty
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
     * @param role {@code wrong} for the extent of an error, otherwise empty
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
     * variants' marks.
     */
    public static Reply of(Report report, Subject subject) {
        if (report.variants().isEmpty()) {
            return new Reply("", List.of(new Part("Nothing ran.", "")), "");
        }
        List<Part> spoken = AuthorTemplates.of(report, subject);
        return spoken.isEmpty() ? derived(report, subject) : apart(spoken);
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

    /** Variants with the same outcome. */
    private record Group(VariantHeadline mark, String text, boolean wrong, List<String> names) {}

    /**
     * One sentence for each result, with the variants that had it. Variants with errors come first.
     */
    private static Reply derived(Report report, Subject subject) {
        ReportSummary summary = new ReportSummary(report);
        Judged main = summary.mainVariant();
        List<Claim> story = summary.story(main).map(one -> main.claims(one.finding())).orElse(List.of());
        Narrator narrator = new Narrator(main.dossier());
        Optional<String> outcome = narrator.outcome(story);
        if (outcome.isPresent()) {
            String cause = narrator.cause(story).map(clause -> ", because " + clause).orElse("");
            return new Reply("", List.of(new Part(outcome.get() + cause + ".", "")), "");
        }
        Map<String, Group> groups = new LinkedHashMap<>();
        for (Judged judged : report.variants()) {
            VariantHeadline mark = VariantHeadline.of(judged, subject, report);
            String harm = harm(judged, subject, mark);
            boolean wrong = mark.wrong() || !harm.isEmpty();
            groups.computeIfAbsent(
                            mark.brief() + harm,
                            text -> new Group(mark, text, wrong, new ArrayList<>()))
                    .names()
                    .add(judged.variant().name());
        }
        List<Group> ordered = groups.values().stream()
                .sorted(Comparator.comparing(group -> !group.wrong()))
                .toList();
        boolean counts = Phrases.counts(subject.name());
        List<Part> parts = new ArrayList<>();
        for (Group group : ordered) {
            VariantHeadline mark = group.mark();
            boolean first = parts.isEmpty();
            boolean none = !first && counts && !group.wrong() && mark.value().equals("0");
            parts.add(new Part(first ? "" : "; ", ""));
            parts.add(new Part(
                    first ? Texts.capital(group.text()) : none ? "none" : group.text(),
                    group.wrong() ? "wrong" : ""));
            if (report.variants().size() > 1) {
                parts.add(new Part(" in " + Texts.names(group.names()), ""));
            }
        }
        parts.add(new Part(".", ""));
        VariantHeadline written = VariantHeadline.of(report.variants().get(0), subject, report);
        return new Reply(word(report, written), parts, more(report, subject));
    }

    /** The clause for grave harm that the mark's first words leave out; empty if there is none. */
    private static String harm(Judged judged, Subject subject, VariantHeadline mark) {
        Subject asked = subject.in(judged);
        Optional<Harm> other = subject.name().equals(Subject.OUTCOME)
                ? Harm.of(judged).stream()
                        .filter(harm -> harm.isLasting() && !harm.isAbout(asked.name()))
                        .findFirst()
                : VariantHeadline.besides(judged, asked, mark).filter(Harm::isGrave);
        if (other.isPresent()) {
            return (mark.wrong() ? " and " : ", but ") + VariantHeadline.words(judged, other.get());
        }
        boolean hidden = mark.wrong() && mark.value().equals("0") && !mark.but().isEmpty();
        boolean qualified = mark.style().equals("open")
                && !judged.vacuity().isEmpty()
                && !mark.but().isEmpty();
        return hidden || qualified ? ", but " + mark.but() : "";
    }

    /** The evidence for an outcome that was not expected, or the reason for a missing answer of the author. */
    private static String more(Report report, Subject subject) {
        Told told = report.scenario().told();
        if (!told.answer().isEmpty() && told.unanswered().contains("")) {
            return "The author's answer is left out: it was written for another set-up or seed.";
        }
        if (!subject.name().equals(Subject.OUTCOME) || report.variants().size() > 1) {
            return "";
        }
        Judged judged = report.variants().get(0);
        List<Harm> all = Harm.of(judged);
        return all.isEmpty()
                ? TwoHolders.of(judged).map(TwoHolders::sentence).orElse("")
                : Findings.named(judged, all.get(0).promise())
                        .filter(finding -> finding.verdict().status() == Status.INVALID)
                        .map(finding -> Texts.closed(finding.verdict().reason()))
                        .orElse("");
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
