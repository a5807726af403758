package dev.anachron.teach.grade;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.observation.SimulationException;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.story.Stories;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.scenario.Setup;
import dev.anachron.search.hunt.FailedRun;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.search.shrink.Shrink;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.spi.Protocol;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a task gave no points. Each kind of failure makes its own hint for the student, if possible
 * from a shrunk scenario.
 */
sealed interface TaskFailure {
    /** The number of smaller scenarios that are tried for a hint. */
    int SMALLER = 50;

    /** The cause in words, as far as it is known without a further run. */
    String cause();

    Grade.Hint hint(TraceStores stores) throws InvalidScenarioException;

    /** The scenario that shows the failure; null for none. */
    default @Nullable EditableScenario draft() {
        return null;
    }

    /**
     * A hint with only the cause and the scenario, for when the run cannot be repeated. {@code why}
     * is its last line.
     */
    default Grade.Hint untold(String why) {
        EditableScenario draft = draft();
        return new Grade.Hint(
                Stream.concat(cause().lines(), Stream.of(why)).toList(),
                null,
                draft == null ? "" : namedAsHint(draft).yaml());
    }

    /** A failure that no single run shows. */
    record Plain(String cause) implements TaskFailure {
        @Override
        public Grade.Hint hint(TraceStores stores) {
            return new Grade.Hint(cause.lines().toList(), null);
        }
    }

    /**
     * A node threw an exception, or a program misbehaved. It is not shrunk here, since each run may
     * hang for seconds.
     */
    record Thrown(String cause, EditableScenario draft, SimulationException failure)
            implements TaskFailure {
        @Override
        public Grade.Hint hint(TraceStores stores) throws InvalidScenarioException {
            return new Grade.Hint(
                    cause.lines().toList(),
                    Specimen.crashing(namedAsHint(draft), failure, stores).orElse(null));
        }
    }

    /**
     * A promise was broken, or expectations about numbers were not met.
     *
     * @param promise {@link Subject#NONE} for none
     * @param events the number of events of the run
     */
    record Unmet(String cause, Subject promise, EditableScenario draft, long events)
            implements TaskFailure {
        /** All smaller scenarios together get about this many events. */
        private static final long SHRINK_EVENTS = 200_000;

        Unmet(FailureCause why, Loaded loaded) {
            this(
                    why.text(),
                    why.promise(),
                    asRun(why.judged(), loaded),
                    why.judged().run().events());
        }

        /**
         * The scenario cut off where the graded run ended at a wrong step, unless that would move
         * the final reads.
         */
        private static EditableScenario asRun(Judged judged, Loaded loaded) {
            Setup setup = judged.setup();
            String name = judged.variant().name();
            EditableScenario whole = EditableScenario.of(loaded.variantYaml(name));
            if (!Grading.breaksRule(judged) || setup.endsWithReads()) {
                return whole;
            }
            EditableScenario shorter = EditableScenario.of(
                            loaded.drawnYamls().getOrDefault(name, whole.yaml()))
                    .until(setup, judged.simulatedNanos());
            return shorter.setup().isPresent() ? shorter : whole;
        }

        @Override
        public Grade.Hint hint(TraceStores stores) throws InvalidScenarioException {
            Specimen whole = Specimen.of(
                    namedAsHint(
                            promise.is(Subject.NONE)
                                    ? draft
                                    : draft.withText("expect." + promise.key(), "holds")),
                    stores);
            if (promise.is(Subject.NONE)) {
                Stream<String> story = Limits.brokenIn(whole.judged()).stream()
                        .limit(1)
                        .flatMap(limit -> steps(whole, limit));
                return new Grade.Hint(Stream.concat(cause.lines(), story).toList(), whole);
            }
            int most = Grading.breaksRule(whole.judged()) ? SMALLER : 6 * SMALLER;
            Shrink.Budget budget = new Shrink.Budget(
                    (int) Math.min(most, SHRINK_EVENTS / Math.max(1, events)),
                    SimTime.seconds(Grading.HINT_SECONDS / 2),
                    jobs(whole.judged().setup()));
            List<NodeId> nodes = whole.judged().setup().cluster().nodes();
            Shrink.Shrunk shrunk = Shrink.of(
                    whole.loaded(),
                    whole.judged(),
                    whole.finding(promise),
                    budget,
                    (runs, found) -> {},
                    setup -> setup.cluster().nodes().equals(nodes));
            EditableScenario smallest = EditableScenario.of(shrunk.yaml());
            Specimen example = Specimen.of(namedAsHint(smallest), stores);
            return new Grade.Hint(story(example, example.finding(promise)), example);
        }
    }

    /** A failure that a hunt has found. */
    record Hunted(Hunt hunt, FailedRun run, int jobs) implements TaskFailure {
        @Override
        public EditableScenario draft() {
            return EditableScenario.of(run.yaml());
        }

        @Override
        public String cause() {
            return "In a hunt, " + run.symptom().title() + ": " + run.symptom().reason();
        }

        @Override
        public Grade.Hint hint(TraceStores stores) throws InvalidScenarioException {
            Subject promise = run.symptom().promise();
            EditableScenario smallest = namedAsHint(
                    hunt.smallest(run, shrinkTries(promise), jobs, (runs, found) -> {}));
            // Blaming faults would take many more runs.
            Specimen example = List.of(FailureSignature.Kind.RULE, FailureSignature.Kind.VIOLATION)
                            .contains(run.symptom().kind())
                    ? Specimen.of(smallest, stores)
                    : hunt.told(run, smallest, stores).orElse(null);
            if (example == null) {
                return new Plain(cause()).hint(stores);
            }
            List<String> lines = new ArrayList<>(Stream.concat(
                            example.judged().findings().stream()
                                    .filter(finding -> finding.subject().equals(promise)),
                            Limits.brokenIn(example.judged()).stream())
                    .findFirst()
                    .map(finding -> story(example, finding))
                    .orElse(List.of(cause())));
            hunt.firstWrongStep(run, smallest)
                    .ifPresent(step -> lines.add("The first wrong step violates the rule "
                            + step.getKey().text() + ". " + step.getValue().reason()));
            return new Grade.Hint(lines, example);
        }
    }

    /** Runs of a protocol in Java may share static fields, so only programs run in parallel. */
    static int jobs(Setup setup) {
        return setup.cluster().protocol().repeatability() == Protocol.Repeatability.LIKELY
                ? ThisMachine.jobs(null)
                : 1;
    }

    /**
     * The number of smaller scenarios to try; fewer for a storm of messages or a stall, whose runs
     * are long.
     */
    private static int shrinkTries(Subject promise) {
        return promise.is(Promise.NO_STORMS, Promise.LIVENESS) ? SMALLER / 10 : SMALLER;
    }

    private static EditableScenario namedAsHint(EditableScenario draft) {
        return draft.withText("name", Grade.Hint.SCENARIO);
    }

    private static String headline(Finding finding) {
        return finding.subject().noun() + " is violated: " + finding.verdict().reason();
    }

    private static List<String> story(Specimen run, Finding finding) {
        return Stream.concat(Stream.of(headline(finding)), steps(run, finding)).toList();
    }

    private static Stream<String> steps(Specimen run, Finding finding) {
        return new Stories(run.judged())
                .steps(finding).stream()
                        .map(step -> "  " + SimTime.moment(step.atNanos()) + "  " + step.text());
    }
}
