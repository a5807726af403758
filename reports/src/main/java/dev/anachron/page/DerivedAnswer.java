package dev.anachron.page;

import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.check.Measure;
import dev.anachron.check.measure.Waits;
import dev.anachron.explain.Claim;
import dev.anachron.explain.copy.QuorumSets;
import dev.anachron.explain.text.Narrator;
import dev.anachron.explain.transaction.TransactionStories;
import dev.anachron.page.Reply.Part;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.Report;
import dev.anachron.report.RerunSentences;
import dev.anachron.scenario.Setup;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The answer without an author: what happened in one variant, the decisive steps of its story, and a sentence on the others. */
final class DerivedAnswer {

    private final Report report;
    private final Subject subject;
    private final Judged main;
    private final VariantHeadline mark;
    private final String asked;
    private final ComparisonSentences others;

    DerivedAnswer(Report report, Subject subject) {
        this.report = report;
        this.subject = subject;
        this.main = report.variants().get(mainVariant(report, subject));
        this.mark = VariantHeadline.of(main, subject, report);
        this.asked = subject.in(main).name();
        this.others = new ComparisonSentences(report, subject, main);
    }

    /**
     * The index of the variant to tell: the first that goes wrong; else the scenario as written, if it shows a number that
     * it was meant to; else that with the worst number, or one with a story.
     */
    static int mainVariant(Report report, Subject subject) {
        List<Judged> all = report.variants();
        List<VariantHeadline> marks = all.stream()
                .map(one -> VariantHeadline.of(one, subject, report))
                .toList();
        List<Integer> indexes = IntStream.range(0, all.size()).boxed().toList();
        Comparator<Integer> worstFirst = Comparator.comparingDouble(
                        (Integer i) -> merit(all.get(i), subject))
                .thenComparing(i -> Focus.of(all.get(i), subject, marks.get(i)).isEmpty())
                .thenComparing(i -> i);
        return indexes.stream()
                .filter(i -> marks.get(i).wrong())
                .findFirst()
                .or(() -> all.get(0).unanswered().stream()
                        .filter(limit -> limit.checker().equals(subject.name()))
                        .findFirst()
                        .map(limit -> 0))
                .or(() -> indexes.stream().min(worstFirst))
                .orElseThrow();
    }

    /** The greater, the better; NaN, which sorts last, if the subject has no number. */
    private static double merit(Judged judged, Subject subject) {
        double value = Findings.compared(judged, subject.name());
        return Limits.measure(subject.name()).filter(Measure::moreIsBetter).isPresent()
                ? value
                : -value;
    }

    List<Part> parts() {
        return finding().map(this::told).or(this::ofLatency).orElseGet(this::uneventful);
    }

    /** Without a question or any harm, the latency is what tells variants apart. */
    private Optional<List<Part>> ofLatency() {
        return others.cost()
                .filter(cost -> Waits.isLatency(cost) && asked.equals(Subject.OUTCOME))
                .map(cost -> new DerivedAnswer(report, Subject.named(cost)).parts());
    }

    /** A question about a cost is not answered by a violation that its author did not ask about. */
    private Optional<Finding> finding() {
        boolean cost = Findings.measured(main, asked).isPresent() && !Phrases.counts(asked);
        return Focus.of(main, subject, mark)
                .map(Focus::finding)
                .filter(one -> !cost || one.checker().equals(asked) || Focus.isAboutMain(main))
                .or(() -> cost || mark.wrong() ? main.explainedNumber(asked) : Optional.empty());
    }

    private List<Part> told(Finding finding) {
        List<Claim> story = main.claims(finding);
        Narrator narrator = new Narrator(main.dossier());
        boolean direct = finding.checker().equals(asked)
                || finding.checker().equals(Phrases.promiseOf(asked));
        Optional<String> outcome = narrator.outcome(story);
        String what = outcome.orElseGet(
                () -> ResultSentences.clause(main, direct ? asked : finding.checker()) + ".");
        String reasons = narrator.reasons(story);
        String why = report.variants().size() > 1 && !reasons.isEmpty()
                ? reasons
                : (reasons + " " + new RerunSentences(main, finding).ofRemedy()).strip();
        boolean answered = direct
                ? outcome.isEmpty() || !addsNumber()
                : List.of(Subject.OUTCOME, Subject.PROMISES).contains(asked);
        // Beside other variants, an error needs no more room: its card has the count and further
        // harm.
        boolean brief = (direct || finding.checker().equals(Phrases.toldBy(asked)))
                && mark.wrong()
                && report.variants().size() > 1
                && !others.isOneNumber();
        boolean reserved = ResultSentences.reservation(main, subject, mark).isPresent();
        return sentences(what, why, others.clauses(!brief && (!answered || reserved)));
    }

    /** Whether the subject's number says more than the story of one case. */
    private boolean addsNumber() {
        double number = Findings.number(main, asked);
        return !asked.equals(Subject.OUTAGE)
                && !asked.equals("elections")
                && !Double.isNaN(number)
                && number != 0
                && number != 1;
    }

    /** Without a story, the answer is the result, the faults that it withstood, and its price. */
    private List<Part> uneventful() {
        Optional<String> price =
                report.variants().size() == 1 && mark.good() ? price() : Optional.empty();
        if (price.isEmpty() && ResultSentences.reservation(main, subject, mark).isPresent()) {
            return sentences(
                    ResultSentences.qualified(main, subject, mark) + ".",
                    "",
                    others.clauses(false));
        }
        List<String> faults = main.run().faults().stream()
                .filter(fault -> mark.good() && fault.hadEffect())
                .map(fault -> Texts.definite(fault.label()))
                .distinct()
                .toList();
        return sentences(
                ResultSentences.clause(main, asked)
                        + (faults.isEmpty() ? "" : ", despite " + few(faults)) + ".",
                price.orElseGet(() -> mark.good()
                        ? new Narrator(main.dossier()).paragraph(QuorumSets.overlap(main.dossier()))
                        : ""),
                others.clauses(false));
    }

    /** The outage or the abort with which the store kept its promise. */
    private Optional<String> price() {
        Narrator narrator = new Narrator(main.dossier());
        return Focus.incident(main, Subject.named(Subject.OUTCOME))
                .or(() -> VariantHeadline.silenceNanos(main) > 0
                        ? main.explainedNumber(Subject.OUTAGE)
                        : Optional.empty())
                .map(main::claims)
                .or(() -> Optional.of(TransactionStories.ofScript(main.dossier())))
                .flatMap(story -> narrator.outcome(story)
                        .map(what ->
                                ("On the way, " + what + " " + narrator.reasons(story)).strip()));
    }

    private static String few(List<String> faults) {
        return faults.size() <= 3 ? Enumerations.all(faults) : faults.get(0) + " and other faults";
    }

    private List<Part> sentences(String what, String why, String second) {
        String where = report.variants().size() > 1
                ? Texts.capital(others.where(List.of(main))) + ", "
                : "";
        return Stream.of(
                        new Part(where, ""),
                        new Part(
                                where.isEmpty() ? opening(what) : what,
                                mark.wrong() ? "wrong" : ""),
                        new Part(why.isEmpty() ? "" : " " + why, "second"),
                        new Part(second.isEmpty() ? "" : " " + Texts.sentence(second), "second"))
                .filter(part -> !part.text().isEmpty())
                .toList();
    }

    /** A name keeps its spelling at the beginning of a sentence. */
    private String opening(String clause) {
        Setup setup = main.variant().setup();
        boolean named = Stream.of(
                        setup.cluster().nodes().stream().map(NodeId::name),
                        setup.clients().stream()
                                .map(client -> client.settings().id().name()),
                        main.run().history().operations().stream()
                                .map(one -> one.command().key() + "="))
                .flatMap(names -> names)
                .anyMatch(name -> clause.startsWith(name)
                        && clause.length() > name.length()
                        && (name.endsWith("=")
                                || !Character.isLetter(clause.charAt(name.length()))));
        return named ? clause : Texts.capital(clause);
    }
}
