package dev.anachron.cli.run;

import dev.anachron.answer.ShortStory;
import dev.anachron.answer.Story;
import dev.anachron.base.Counts;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.LevelMap;
import dev.anachron.check.measure.FreshAfter;
import dev.anachron.check.measure.FreshReads;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.check.txn.Isolation;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.comparison.Outcome;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.Judged.Met;
import dev.anachron.report.blame.BlameText;
import dev.anachron.report.blame.Odds;
import dev.anachron.report.content.Placement;
import dev.anachron.report.content.Report;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.measure.LoadSummary;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.report.script.Steps;
import dev.anachron.report.script.Steps.StepResult;
import dev.anachron.report.story.Stories;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.text.Texts;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.run.Judgement;
import dev.anachron.scenario.Drawn;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario.Published;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Share;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the results of one variant: verdicts, numbers, expectations, and the stories of its
 * violations. {@link ShortTranscript} uses only some parts.
 */
public record Transcript(Terminal terminal, Layout layout) {
    /** The width of the left column, whose longest text is {@code as expected}. */
    private static final int LABEL_WIDTH = 11;

    /** The steps that have room on one screen. */
    private static final int STEPS_AT_MOST = 10;

    /**
     * Prints all results of a variant. Its main story is among them, even if no expectation names
     * it.
     */
    void variant(Judged judged, RunSummary summary, String settings) {
        layout.line("");
        layout.line(terminal.bold(judged.variant().name()) + changes(judged));
        judged.variant().story().strip().lines().forEach(line -> layout.line("  " + line));
        if (!settings.isEmpty()) {
            field("set-up", settings);
        }
        printDrawn(judged.variant().drawn());
        String placement = Placement.text(judged.run());
        if (!placement.isEmpty()) {
            field("shards", placement);
        }
        verdicts(judged, Status.INVALID);
        verdicts(judged, Status.UNKNOWN);
        verdicts(judged, Status.VALID);
        if (IsolationChecker.judges(judged.run().history())) {
            field("cost", cost(judged));
        }
        field("stale reads", staleReads(judged.measure(Measures.STALE_READS)));
        LoadSummary.load(judged).ifPresent(load -> {
            field("requests", LoadSummary.requests(judged));
            field("load", load);
        });

        freshReads(judged);
        expectations(judged);
        published(judged);
        remarks(judged, summary);
        field("trace", judged.run().trace().hash());
        Set<List<StepResult>> stories = printReasons(judged);
        Story.ofFinding(judged, summary)
                .filter(story -> !stories.contains(asSteps(story.steps())))
                .ifPresent(story -> {
                    layout.line("  ", story.heading());
                    steps(asSteps(story.steps()));
                });
    }

    /** Prints the warnings about a run, and the results of {@code --blame} and {@code --odds}. */
    public void remarks(Judged judged, RunSummary summary) {
        summary.warnings(judged)
                .filter(warning -> !warning.kind().label().isEmpty())
                .forEach(warning ->
                        field(warning.kind().label(), terminal.doubtful(warning.text())));
        if (judged.blame() != null) {
            field("to blame", judged.blame().promise().key() + ": " + BlameText.of(judged.blame()));
        }
        Odds odds = judged.odds();
        if (odds.known()) {
            Share first = odds.points().getFirst().violated();
            field(
                    "chance",
                    odds.promise().key() + ": it happened in " + first.count() + " of "
                            + Counts.of(first.of(), "repetition"));
            odds.turns()
                    .forEach(turn -> field(
                            "decided", SimTime.text(turn.before().atNanos()) + " " + turn.text()));
        }
    }

    /**
     * Prints the reasons for violations, except those that follow from the violation of a weaker
     * model or are undecided for the same reason. Returns the stories that it printed. */
    private Set<List<StepResult>> printReasons(Judged judged) {
        Map<Promise, Verdict> verdicts = judged.verdicts();
        Set<String> undecided = new LinkedHashSet<>();
        Map<Verdict, List<Finding>> alike = new LinkedHashMap<>();
        judged.findings().stream()
                .filter(finding -> needsReason(finding, verdicts, undecided))
                .forEach(finding -> alike.computeIfAbsent(finding.verdict(), _ -> new ArrayList<>())
                        .add(finding));
        Finding first = Stream.concat(
                        alike.values().stream().flatMap(same -> withStory(judged, same).stream()),
                        new Stories(judged).unanswered().stream())
                .findFirst()
                .orElse(null);
        if (first == null) {
            stepByStep(judged);
        }
        Set<List<StepResult>> stories = new LinkedHashSet<>();
        for (List<Finding> same : alike.values()) {
            printReason(same);
            withStory(judged, same)
                    .filter(finding -> stories.add(story(judged, finding)))
                    .ifPresent(finding -> story(judged, finding, finding.equals(first)));
        }
        for (Finding finding : new Stories(judged).unanswered()) {
            printNumberHeading(judged, finding);
            story(judged, finding, finding.equals(first));
            stories.add(story(judged, finding));
        }
        return stories;
    }

    private void printNumberHeading(Judged judged, Finding number) {
        Measured measured = judged.measured(number.subject());
        layout.line("  why "
                + MeasureSentences.clause(measured.measure(), measured.value(), judged.dossier())
                + ":");
    }

    /** Prints why the first expected promise that is undecided could not be decided. */
    void undecided(Judged judged) {
        judged.findings().stream()
                .filter(finding ->
                        finding.verdict().status() == Status.UNKNOWN && judged.isUnmet(finding))
                .limit(1)
                .forEach(finding -> printReason(List.of(finding)));
    }

    /** Of promises that were broken in the same way, finds the promise with a story. */
    private static Optional<Finding> withStory(Judged judged, List<Finding> same) {
        return same.stream().filter(new Stories(judged)::explains).findFirst();
    }

    private static boolean needsReason(
            Finding finding, Map<Promise, Verdict> verdicts, Set<String> undecided) {
        Status status = finding.verdict().status();
        return status == Status.INVALID
                ? !Isolation.map(verdicts).followsFromWeaker(verdicts, finding.subject())
                : status == Status.UNKNOWN && undecided.add(finding.verdict().reason());
    }

    private void printDrawn(Drawn drawn) {
        if (!drawn.isNothing()) {
            field(
                    "drawn",
                    drawn.values().stream()
                            .map(value -> value.name() + " " + value.text())
                            .collect(Collectors.joining("; ")));
        }
    }

    private static String changes(Judged judged) {
        String changes = String.join("; ", judged.variant().changes());
        return changes.isEmpty() ? "" : " (" + changes + ")";
    }

    /** Prints the verdicts, except untested ones and those that follow from others. */
    private void verdicts(Judged judged, Status status) {
        LevelMap map = Isolation.map(judged.verdicts());
        List<Promise> strongest = map.strongest(judged.verdicts(), Verdict::tested);
        List<Subject> all = Findings.subjects(judged.findings(), status).stream()
                .filter(name -> judged.verdict(name).tested())
                .filter(name ->
                        status != Status.VALID || !map.has(name) || strongest.contains(name))
                .toList();
        String names = status == Status.INVALID && map == Isolation.USUAL
                ? weakest(all, judged.verdicts())
                : String.join(", ", Subject.keys(all));
        if (!names.isEmpty()) {
            field(Findings.word(status), terminal.coloured(status, names));
        }
    }

    /** The weakest broken isolation levels, with the number of others, since there are many. */
    private static String weakest(List<Subject> broken, Map<Promise, Verdict> verdicts) {
        List<Subject> levels = broken.stream().filter(Isolation.USUAL::has).toList();
        List<Subject> causes = Stream.concat(
                        broken.stream().filter(name -> !levels.contains(name)), levels.stream())
                .filter(name -> !Isolation.USUAL.followsFromWeaker(verdicts, name))
                .toList();
        int more = broken.size() - causes.size();
        return String.join(", ", Subject.keys(causes))
                + (more == 0 ? "" : " and " + Counts.of(more, "stronger level"));
    }

    /** Prints the time until writes are visible, if it was measured. */
    private void freshReads(Judged judged) {
        if (judged.run().trace().visibility().isEmpty()) {
            return;
        }
        String fresh = judged.setup().probing().freshAtNanos().stream()
                .map(FreshReads::new)
                .map(at -> Judgement.shown(judged.measure(at), "%") + " " + at.when() + ", ")
                .collect(Collectors.joining());
        field(
                "fresh reads",
                fresh + "99.9% after " + Judgement.shown(judged.measure(FreshAfter.P999), "ms"));
    }

    /** The cost of isolation: the latency of transactions and the number of aborted attempts. */
    private static String cost(Judged judged) {
        double aborts = judged.measure(Measures.ABORTS);
        return Judgement.shown(
                        judged.measure(
                                new OperationLatency(false, OperationLatency.Among.PLAIN, null)),
                        "ms")
                + " per transaction, "
                + ShownLatency.of(Measures.WRITE_P99, judged.dossier())
                        .map(ShownLatency::value)
                        .map(p99 -> p99.over() ? p99.text() : Judgement.shown(p99.millis(), "ms"))
                        .orElse(Judgement.NOTHING)
                + " for the slowest 1%"
                + (Double.isNaN(aborts)
                        ? ""
                        : "; " + Counts.of((long) aborts, "attempt") + " aborted");
    }

    private static String staleReads(double count) {
        return Double.isNaN(count) ? Judgement.NOTHING : Long.toString((long) count);
    }

    /** Prints a reason once, with all promises to which it applies. */
    private void printReason(List<Finding> alike) {
        Verdict verdict = alike.getFirst().verdict();
        String word = terminal.coloured(verdict.status(), Findings.word(verdict.status()));
        String names = alike.stream()
                .map(finding -> finding.subject().key())
                .collect(Collectors.joining(", "));
        layout.line("  ", names + " " + word + ": " + verdict.reason());
    }

    /** Prints the steps of a run that has no story. */
    private void stepByStep(Judged judged) {
        List<StepResult> steps = Steps.of(judged);
        if (!steps.isEmpty()) {
            layout.line("  step by step:");
            steps(steps);
        }
    }

    /**
     * Prints how the finding came about. The first story of a run has the author's notes between
     * its sentences.
     */
    public void story(Judged judged, Finding finding, boolean captions) {
        List<StepResult> story = story(judged, finding);
        steps(captions ? Steps.among(story, judged) : story);
    }

    /** Prints a short story, with the author's notes unless they are many. */
    void story(Judged judged, ShortStory story) {
        if (!story.heading().isEmpty()) {
            layout.line("  ", story.heading());
        }
        List<StepResult> storySteps = asSteps(story.steps());
        List<StepResult> noted = Steps.among(storySteps, judged).stream()
                .filter(step -> storySteps.contains(step) || !step.caption().isEmpty())
                .map(step -> noteAlone(step, judged))
                .toList();
        printByMoment(noted.size() > STEPS_AT_MOST ? storySteps : noted);
        if (!story.reruns().isEmpty()) {
            layout.line("  ", story.reruns());
        }
    }

    /**
     * Prints the first steps of a run that has no story. Operations without a note are in the table
     * of its script.
     */
    void fewSteps(Judged judged) {
        List<StepResult> steps = Steps.of(judged).stream()
                .filter(step -> step.operation() < 0 || !step.caption().isEmpty())
                .map(step -> noteAlone(step, judged))
                .toList();
        int shown = steps.size() > STEPS_AT_MOST ? STEPS_AT_MOST - 1 : steps.size();
        printByMoment(steps.subList(0, shown));
        if (shown < steps.size()) {
            layout.line("  " + Counts.grouped(steps.size() - shown, "more step") + " followed.");
        }
    }

    /**
     * Keeps only the author's note of a step if the script is short, since its table shows the
     * step's result.
     */
    private static StepResult noteAlone(StepResult step, Judged judged) {
        return !step.caption().isEmpty() && OfferedLoad.hasShortScript(judged.setup())
                ? step.withoutResult()
                : step;
    }

    /** The steps of one moment share a paragraph. */
    private void printByMoment(List<StepResult> steps) {
        int width = steps.stream()
                .mapToInt(step -> SimTime.moment(step.atNanos()).length())
                .max()
                .orElse(0);
        steps.stream()
                .collect(Collectors.groupingBy(
                        step -> step.operation() == Verdict.Evidence.OTHER_RUNS
                                ? ""
                                : SimTime.moment(step.atNanos()),
                        LinkedHashMap::new,
                        Collectors.mapping(StepResult::text, Collectors.joining(" "))))
                .forEach((moment, text) ->
                        layout.line(" ".repeat(2 + width - moment.length()) + moment + "  ", text));
    }

    private static List<StepResult> story(Judged judged, Finding finding) {
        return asSteps(new Stories(judged).steps(finding));
    }

    private static List<StepResult> asSteps(List<Verdict.Evidence> steps) {
        return steps.stream()
                .map(step -> new StepResult(step.atNanos(), step.operation(), "", step.text()))
                .toList();
    }

    private void steps(List<StepResult> steps) {
        steps.forEach(step -> layout.line(
                step.operation() == Verdict.Evidence.OTHER_RUNS
                        ? "    "
                        : "    " + SimTime.moment(step.atNanos()) + "  ",
                step.text()));
    }

    private void expectations(Judged judged) {
        String met = judged.expectations().stream()
                .filter(expectation -> expectation.met() && !new Vacuity(judged).idle(expectation))
                .map(expectation -> asExpected(judged, expectation))
                .collect(Collectors.joining(", "));
        if (!met.isEmpty()) {
            field("as expected", met);
        }
        unmet(judged);
    }

    public void unmet(Judged judged) {
        for (Met outcome : judged.expectations()) {
            if (outcome.refuted()) {
                String text = "expected " + outcome.expectation().written().infinitive() + ", but "
                        + actualResult(judged, outcome);
                field(
                        Judgement.undecided(judged, outcome) ? "open" : "not met",
                        Judgement.undecided(judged, outcome)
                                ? terminal.doubtful(text)
                                : terminal.bad(text));
            }
        }
    }

    /** Prints published measurements beside the results of this run. */
    private void published(Judged judged) {
        List<Published> published = judged.variant().published();
        for (Published figure : published) {
            Measured measured = judged.measured(figure.measure());
            String deviation = Texts.difference(measured.value(), figure.value());
            String text =
                    figure.measure().key() + " " + Judgement.shown(figure.value(), measured.unit())
                            + ", here " + Judgement.shown(measured.value(), measured.unit());
            field("published", deviation.isEmpty() ? text : text + " (" + deviation + ")");
        }
        published.stream()
                .map(Published::source)
                .distinct()
                .forEach(source -> field("source", source));
    }

    private static String actualResult(Judged judged, Met met) {
        Subject subject = met.expectation().subject();
        if (met.expectation().demand().aboutNumber()) {
            boolean nothing = Double.isNaN(judged.measure(subject));
            // Most authors wrote converge-within, and do not know this measure's name.
            if (!nothing && subject.is(Measures.DIVERGED_FOR)) {
                return "replicas disagreed about a write for " + Judgement.shown(judged, met);
            }
            return (nothing ? "there is " : "it is ")
                    + Judgement.shown(judged, met)
                    + Outcome.whose(judged, subject);
        }
        if (!Findings.is(judged, subject, Status.VALID)) {
            return "it is " + met.measured();
        }
        return Harm.isKept(judged, subject) ? "it " + met.measured() : "it is untested";
    }

    private static String asExpected(Judged judged, Met met) {
        Expectation expectation = met.expectation();
        return expectation.demand().aboutNumber()
                ? expectation.subject().key() + " " + Judgement.shown(judged, met) + " ("
                        + expectation.written().demand() + ")"
                : expectation.subject().key() + " " + met.measured();
    }

    /** How many expectations were met; empty if there were none. */
    Optional<String> conclusion(Report report) {
        List<Met> outcomes = report.variants().stream()
                .flatMap(judged -> judged.expectations().stream())
                .toList();
        long all = outcomes.size();
        if (all == 0) {
            return Optional.empty();
        }
        long untested = report.variants().stream()
                .mapToLong(judged -> new Vacuity(judged).untested().size())
                .sum();
        long met = report.variants().stream()
                .mapToLong(judged -> judged.expectations().stream()
                        .filter(outcome -> outcome.met() && !new Vacuity(judged).idle(outcome))
                        .count())
                .sum();
        long undecided =
                all - met - untested - outcomes.stream().filter(Met::refuted).count();
        String count = met + " of " + all + " expectations of the scenario met"
                + (undecided == 0 ? "" : ", " + undecided + " expected only with some seeds")
                + (untested == 0 ? "" : ", " + untested + " untested");
        return Optional.of(
                switch (Judgement.outcome(report)) {
                    case MET -> terminal.good(count) + ".";
                    case NOT_MET -> terminal.bad(count) + ".";
                    case UNDECIDED ->
                        terminal.doubtful(count)
                                + (met + untested + undecided == all
                                        ? "."
                                        : ", the rest undecided.");
                });
    }

    private void field(String name, String text) {
        layout.line("  " + Layout.padded(name, LABEL_WIDTH) + "  ", text);
    }
}
