package dev.anachron.answer;

import dev.anachron.answer.Answer.Part;
import dev.anachron.base.ControlCharacters;
import dev.anachron.base.Enumerations;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.Waits;
import dev.anachron.check.words.MeasureWords;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.text.Narrator;
import dev.anachron.report.Findings;
import dev.anachron.report.Harm;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Report;
import dev.anachron.report.RerunSentences;
import dev.anachron.report.SimilarViolations;
import dev.anachron.report.Subjects;
import dev.anachron.report.Texts;
import dev.anachron.report.TwoHolders;
import dev.anachron.report.VariantSummary;
import dev.anachron.scenario.Told;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer without an author: the main variant's result, then its cause. */
final class GeneratedAnswer {
    private static final int WORDS_AT_MOST = 40;

    /** Nodes word their own reasons, which may use notation that only the story explains. */
    private static final Pattern NOTATION = Pattern.compile(";|\\d@\\d|(entry|index|slot) \\d");

    private final Report report;
    private final Judged main;
    private final VariantSummary shown;

    GeneratedAnswer(Report report) {
        this.report = report;
        this.main = report.main();
        this.shown = report.summary().variant(main);
    }

    /** The sentences after an opening such as "Yes."; none if nothing was asked and nothing broke, since the table is then the answer. */
    List<Part> parts(String opening) {
        if (isUnasked() && !shown.wrong() && shown.violations().isEmpty()) {
            return List.of();
        }
        String result = result();
        String rest = Stream.concat(
                        Stream.concat(
                                        ResultSentences.otherHarm(main, shown)
                                                .map(Harm::subject)
                                                .stream(),
                                        sessionAnomalies())
                                .distinct()
                                .map(harm -> ResultSentences.clause(main, harm)),
                        ResultSentences.reservation(main, shown).stream())
                .reduce((harm, more) -> harm + ", and " + more)
                .map(clause -> (shown.wrong() ? " Also, " : " But ") + clause + ".")
                .filter(text -> fits(opening + " " + result + text))
                .orElse("");
        String cause = cause(opening + " " + result + rest);
        return Stream.of(new Part(result, shown.wrong() ? "wrong" : ""), new Part(cause + rest, ""))
                .filter(part -> !part.text().isEmpty())
                .toList();
    }

    /** The answer of a report in which nothing broke, for a reader who does not see the table. */
    List<Part> goodNews() {
        String subject = isUnasked() ? Subjects.OUTCOME : shown.subject();
        String result = isUnasked() ? "No violation was found." : result();
        TableFacts facts = new TableFacts(report);
        boolean alone = report.variants().size() == 1;
        String rest = Stream.of(
                        facts.promises(),
                        facts.staleReads()
                                .filter(text -> !(alone && subject.equals("stale-reads"))),
                        facts.lostWrites()
                                .filter(text -> !(alone && subject.equals("lost-writes"))),
                        facts.outages().skip(alone && subject.equals(Subjects.OUTAGE) ? 1 : 0),
                        facts.idleFaults())
                .flatMap(sentences -> sentences)
                .map(sentence -> " " + sentence)
                .collect(Collectors.joining());
        return List.of(
                isUnasked()
                        ? new Part(result + rest, Part.TABLE)
                        : new Part(result + cause(result) + rest, ""));
    }

    private boolean isUnasked() {
        Told told = report.scenario().told();
        return told.about().isEmpty() && told.answer().isEmpty();
    }

    private String result() {
        // An author's name for a variant, such as 'read-committed', may no longer describe it.
        String changed =
                report.sets().isEmpty() || report.scenario().told().changed().isEmpty()
                        ? ""
                        : " with your change";
        String where =
                report.variants().size() > 1 ? "in ‘" + shown.name() + "’" + changed + ", " : "";
        return Texts.sentence(where + ResultSentences.clause(main, shown.subject()));
    }

    /** The fullest wording of the cause that fits beside the other sentences. */
    private String cause(String others) {
        return causes().filter(one -> !NOTATION.matcher(one).find())
                .map(one -> " " + ControlCharacters.escaped(one))
                .filter(one -> fits(others + one))
                .findFirst()
                .orElse("");
    }

    /** A read that went backwards, or missed its client's own write, is more than stale. */
    private Stream<String> sessionAnomalies() {
        boolean ofReads = MeasureWords.isOfStaleness(shown.subject())
                || shown.subject().equals("linearizable");
        return Harm.OF_SESSIONS.stream()
                .filter(promise -> ofReads && Findings.is(main, promise, Status.INVALID));
    }

    private static boolean fits(String answer) {
        return answer.strip().split(" +", -1).length <= WORDS_AT_MOST;
    }

    /** The wordings of the cause, the fullest first; none if the story is about something else than the result. */
    private Stream<String> causes() {
        Finding finding = shown.finding();
        if (shown.subject().equals(Subjects.OUTCOME)) {
            return TwoHolders.of(main).map(two -> two.clause() + ".").stream();
        } else if (finding == null || !explainsResult(finding)) {
            return Stream.empty();
        }
        Claims story = new Claims(main.claims(finding));
        Narrator narrator = new Narrator(main.dossier());
        RerunSentences reruns = new RerunSentences(main, finding);
        List<String> wordings = narrator.causes(story, reruns::mayBlame).toList();
        List<String> decisive = reruns.decisiveFaults();
        Optional<String> fault = Optional.of(decisive)
                .filter(names -> !names.isEmpty() && names.size() <= 2)
                .map(names -> Enumerations.all(names) + ".");
        String opening =
                decisive.size() == 1 ? "The decisive fault was " : "The decisive faults were ";
        // One rerun has other timing, so it cannot tell a fault's stale reads from ordinary lag.
        boolean stale = story.has(Conclusion.Stale.class);
        if (fault.isPresent() && !narrator.causesNameFault(story, reruns::mayBlame)) {
            // A rule, such as the period of gossip, would seem to explain an age that the fault
            // caused.
            wordings = stale
                    ? wordings.stream().skip(Math.max(0, wordings.size() - 1)).toList()
                    : Stream.concat(
                                    wordings.stream().map(one -> one + " " + opening + fault.get()),
                                    wordings.stream())
                            .toList();
        }
        String scope = scope(finding, reruns);
        return Stream.of(
                        new AnswerReasons(main, story, narrator).sentence().stream(),
                        wordings.stream(),
                        fault
                                .filter(names -> !stale)
                                .map(names -> scope.isEmpty() ? opening + names : names)
                                .stream())
                .flatMap(some -> some)
                .map(one -> scope + one);
    }

    /** If stale reads may have several causes, the sentence says which read it explains. */
    private String scope(Finding finding, RerunSentences reruns) {
        if (!MeasureWords.isOfStaleness(shown.subject())
                || Findings.number(main, "stale-reads") < 2
                || main.run().faults().isEmpty()
                || reruns.oneFaultExplainsAll()) {
            return "";
        }
        boolean oldest = main.wrong(finding).equals(SimilarViolations.oldestRead(main.dossier()));
        return oldest ? "Cause of the oldest: " : "Cause of one stale read: ";
    }

    private boolean explainsResult(Finding finding) {
        String subject = shown.subject();
        String told = finding.checker();
        if (shown.wrong()) {
            return MeasureWords.toldBy(told).equals(MeasureWords.toldBy(subject)) || main.met();
        }
        return told.equals(subject)
                || (shown.status() == Status.UNKNOWN
                        && Waits.isAbout(told)
                        && !MeasureWords.isOfStaleness(subject));
    }
}
