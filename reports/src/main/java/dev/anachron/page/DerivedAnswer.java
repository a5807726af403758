package dev.anachron.page;

import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.copy.QuorumSets;
import dev.anachron.explain.text.Narrator;
import dev.anachron.explain.transaction.TransactionStories;
import dev.anachron.page.Reply.Part;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Phrases;
import dev.anachron.report.Report;
import dev.anachron.report.RerunSentences;
import dev.anachron.report.Subjects;
import dev.anachron.report.Texts;
import dev.anachron.scenario.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The answer without an author: the reason in one variant, its result, and that of the others. */
final class DerivedAnswer {
    private static final int SENTENCES_AT_MOST = 3;

    private final Report report;
    private final Subject subject;
    private final Judged main;
    private final VariantHeadline mark;
    private final String asked;
    private final ComparisonSentences others;

    DerivedAnswer(Report report, Subject subject) {
        this.report = report;
        this.subject = subject;
        this.main = report.main();
        this.mark = VariantHeadline.of(main, subject, report);
        this.asked = subject.in(main).name();
        this.others = new ComparisonSentences(report, subject, main);
    }

    List<Part> parts() {
        return finding().map(this::told).orElseGet(this::uneventful);
    }

    private Optional<Finding> finding() {
        return Optional.ofNullable(report.summary().variant(main).finding());
    }

    private List<Part> told(Finding finding) {
        List<Claim> story = main.claims(finding);
        Narrator narrator = new Narrator(main.dossier());
        boolean direct = finding.checker().equals(asked)
                || finding.checker().equals(Phrases.promiseOf(asked));
        AnswerReasons why = new AnswerReasons(main, new Claims(story), narrator);
        List<String> reasons = why.sentences();
        Optional<String> outcome = narrator.outcome(story);
        String what = outcome.orElseGet(
                () -> ResultSentences.clause(main, direct ? asked : finding.checker()) + ".");

        boolean answered = direct
                ? outcome.isEmpty() || !addsNumber()
                : List.of(Subjects.OUTCOME, Subjects.PROMISES).contains(asked);
        // Beside other variants, an error needs no more room: its card has the count and further
        // harm.
        boolean brief = (direct || finding.checker().equals(Phrases.toldBy(asked)))
                && mark.wrong()
                && report.variants().size() > 1
                && !others.isOneNumber();
        boolean reserved = ResultSentences.reservation(main, subject, mark).isPresent();
        boolean withNumber = !brief && (!answered || reserved);
        String numbers = others.clauses(withNumber);
        long toldNanos = new Claims(story)
                .last(OutageClaim.Outage.class)
                .map(one -> one.atNanos() - one.fromNanos())
                .orElse(0L);
        String outage = withNumber && mark.good() ? "" : outageBeyond(toldNanos);
        // The number replaces its example, unless that is the outage which the reason explains.
        boolean replaced = direct
                && withNumber
                && !reasons.isEmpty()
                && (!outage.isEmpty()
                        || (toldNanos == 0
                                ? reasons.size() > 1 || !mark.wrong()
                                : VariantHeadline.outageNanos(main) == 0));
        List<Part> results = new ArrayList<>();
        if (!replaced) {
            results.add(new Part(
                    outage.isEmpty() ? what : joined(what, outage), mark.wrong() ? "wrong" : ""));
        }
        if (replaced && !outage.isEmpty()) {
            results.add(new Part(outage, ""));
        }
        if (!numbers.isEmpty()) {
            results.add(new Part(
                    Texts.sentence(numbers), replaced && mark.wrong() ? "wrong" : "second"));
        }
        return withReasons(finding, reasons, why.isFailover(), results);
    }

    /** The decisive fault gets a sentence if there is room, and otherwise a few words before the reason. */
    private List<Part> withReasons(
            Finding finding, List<String> reasons, boolean faultNamed, List<Part> results) {
        List<String> first = new ArrayList<>(reasons);
        RerunSentences reruns = new RerunSentences(main, finding);
        boolean room =
                report.variants().size() == 1 && first.size() + results.size() < SENTENCES_AT_MOST;
        while (first.size() + results.size() > SENTENCES_AT_MOST) {
            first.add(0, joined(first.remove(0), first.remove(0)));
        }
        if (!room && !faultNamed && !first.isEmpty()) {
            ShortAnswer.reasons(main.claims(finding)).stream()
                    .findFirst()
                    .flatMap(step -> reruns.decisiveBefore(step.atNanos()))
                    .ifPresent(fault ->
                            first.set(0, "After " + fault + ", " + continuing(first.get(0))));
        }
        List<Part> all = new ArrayList<>();
        first.forEach(one -> all.add(new Part(one, "")));
        all.addAll(results);
        all.add(new Part(room ? reruns.ofRemedy() : "", "second"));
        return sentences(all);
    }

    /** The sentence about a long outage; empty if there is none, or one as long is told. */
    private String outageBeyond(long toldNanos) {
        long nanos = VariantHeadline.outageNanos(main);
        return nanos > toldNanos && !List.of(Subjects.OUTAGE, Subjects.OUTCOME).contains(asked)
                ? "a client got no answer in time for "
                        + main.measured(Subjects.OUTAGE).result().marked(Texts.span(nanos)) + "."
                : "";
    }

    private String joined(String sentence, String next) {
        return sentence.substring(0, sentence.length() - 1) + "; " + continuing(next);
    }

    /** Whether the subject's number says more than the story of one case. */
    private boolean addsNumber() {
        double number = Findings.number(main, asked);
        return !asked.equals(Subjects.OUTAGE)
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
                    mark.good() ? "" : outageBeyond(0),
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
                        : outageBeyond(0)),
                others.clauses(false));
    }

    /** The outage or the abort with which the store kept its promise. */
    private Optional<String> price() {
        Narrator narrator = new Narrator(main.dossier());
        return main.explainedNumber("aborts")
                .or(() -> VariantHeadline.silenceNanos(main) > 0
                        ? main.explainedNumber(Subjects.OUTAGE)
                        : Optional.empty())
                .map(main::claims)
                .or(() -> Optional.of(TransactionStories.ofScript(main.dossier())))
                .flatMap(story -> narrator.outcome(story)
                        .map(what -> ("On the way, " + what + " " + reasonOfPrice(story, narrator))
                                .strip()));
    }

    /** A short outage is no answer to the question, so it needs no reason. */
    private String reasonOfPrice(List<Claim> story, Narrator narrator) {
        Claims all = new Claims(story);
        return all.has(OutageClaim.Outage.class) && VariantHeadline.outageNanos(main) == 0
                ? ""
                : new AnswerReasons(main, all, narrator)
                        .sentences().stream().reduce(this::joined).orElse("");
    }

    private static String few(List<String> faults) {
        return faults.size() <= 3 ? Enumerations.all(faults) : faults.get(0) + " and other faults";
    }

    private List<Part> sentences(String what, String why, String second) {
        return sentences(List.of(
                new Part(what, mark.wrong() ? "wrong" : ""),
                new Part(why, "second"),
                new Part(second.isEmpty() ? "" : Texts.sentence(second), "second")));
    }

    private List<Part> sentences(List<Part> sentences) {
        List<Part> parts = new ArrayList<>();
        for (Part one : sentences) {
            if (parts.isEmpty() && report.variants().size() > 1) {
                parts.add(new Part(Texts.capital(others.where(List.of(main))) + ", ", ""));
                parts.add(new Part(continuing(one.text()), one.role()));
            } else if (!one.text().isEmpty()) {
                parts.add(new Part((parts.isEmpty() ? "" : " ") + opening(one.text()), one.role()));
            }
        }
        return parts;
    }

    private String opening(String clause) {
        return beginsWithName(clause) ? clause : Texts.capital(clause);
    }

    private String continuing(String sentence) {
        return beginsWithName(sentence) || Character.isDigit(sentence.charAt(1))
                ? sentence
                : Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1);
    }

    /** A name keeps its spelling anywhere in a sentence. */
    private boolean beginsWithName(String clause) {
        Setup setup = main.variant().setup();
        return Stream.of(
                        setup.cluster().nodes().stream().map(NodeId::name),
                        setup.clients().stream()
                                .map(client -> client.settings().id().name()),
                        main.run().history().operations().stream()
                                .map(one -> one.command().key())
                                .filter(clause::startsWith)
                                .map(key -> key + "="))
                .flatMap(names -> names)
                .anyMatch(name -> clause.startsWith(name)
                        && clause.length() > name.length()
                        && (name.endsWith("=")
                                || !Character.isLetter(clause.charAt(name.length()))));
    }
}
