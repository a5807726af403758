package dev.anachron.lab;

import dev.anachron.base.SimTime;
import dev.anachron.check.Checkers;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.load.Loaded;
import dev.anachron.load.section.ExpectReader;
import dev.anachron.observation.SimulationException;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.NoStorms;
import dev.anachron.report.content.Report;
import dev.anachron.report.story.Stories;
import dev.anachron.report.vacuity.IdleFaults;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Rendering;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.ResultWriter;
import dev.anachron.run.Runs;
import dev.anachron.run.bounded.Assessment;
import dev.anachron.run.bounded.BoundedRun;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.run.bounded.Promises;
import dev.anachron.run.bounded.Recording;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.run.bounded.RunResult;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.text.Nearest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Runs the scenarios of a {@link Trial}, and fails the test if a promise is violated or was never
 * tested. The message has the run's story and page.
 */
final class TrialRunner {
    private static final RunLimits LIMITS = RunLimits.ofEvents(RunLimits.USUAL_EVENTS);

    private final List<Promise> promises;
    /** The reason why each promise has not been tested so far. */
    private final Map<Subject, String> untested = new LinkedHashMap<>();

    /** The first run in which each promise neither held nor broke. */
    private final Map<Subject, Loaded> undecided = new LinkedHashMap<>();

    TrialRunner(String... promises) {
        needOne(promises);
        this.promises = Arrays.stream(promises).map(TrialRunner::parse).toList();
        this.promises.forEach(promise -> untested.put(promise, "there was no run"));
    }

    /** Refuses a test without promises, since it would always pass. */
    static void needOne(String... promises) {
        if (promises.length == 0) {
            throw new IllegalArgumentException(
                    "nothing is to hold; expected a promise, for example linearizable");
        }
    }

    private static Promise parse(String promise) {
        List<String> known = NoStorms.withAllCheckers().stream()
                .map(checker -> checker.promise().key())
                .toList();
        if (!known.contains(promise)) {
            throw new IllegalArgumentException(
                    "there is no promise '" + promise + "'" + Nearest.expectation(promise, known));
        }
        return Promise.named(promise).orElseThrow();
    }

    /** Fails if a promise is broken or undecided. */
    void judge(Loaded loaded) {
        judged(loaded).forEach((promise, verdict) -> {
            if (verdict.status() != Status.VALID) {
                throw new AssertionError(failureMessage(loaded, promise));
            }
        });
    }

    /** The verdicts of a run. It notes which promises the run has tested or left undecided. */
    private Map<Subject, Verdict> judged(Loaded loaded) {
        Assessment assessed = assessed(loaded);
        IdleFaults faults = new IdleFaults(
                assessed.run(), loaded.scenario().variants().getFirst().setup());
        assessed.verdicts().forEach((promise, verdict) -> {
            if (verdict.status() == Status.UNKNOWN) {
                undecided.putIfAbsent(promise, loaded);
            } else if (verdict.tested() && !faults.areAll()) {
                untested.remove(promise);
            } else {
                untested.computeIfPresent(
                        promise,
                        (name, before) -> verdict.tested() ? faults.reason() : verdict.reason());
            }
        });
        return assessed.verdicts();
    }

    boolean isBroken(Loaded loaded) {
        return judged(loaded).values().stream()
                .anyMatch(verdict -> verdict.status() == Status.INVALID);
    }

    /** Fails if a run could not decide a promise, as when it does not apply to the cluster. */
    void allDecided() {
        undecided.forEach((promise, loaded) -> {
            throw new AssertionError(failureMessage(loaded, promise));
        });
    }

    void allTested() {
        if (!untested.isEmpty()) {
            throw new AssertionError(untested.entrySet().stream()
                    .map(entry -> entry.getKey().key() + " was never put to the test: "
                            + entry.getValue())
                    .collect(Collectors.joining("\n")));
        }
    }

    /** Fails if the run does not end, or ends in a storm that the test is not about. */
    private Assessment assessed(Loaded loaded) {
        Variant variant = loaded.scenario().variants().getFirst();
        for (Promise promise : promises) {
            if (variant.setup().usesLogs() && !Checkers.appliesToLogs(promise)) {
                throw new IllegalArgumentException(ExpectReader.notOfLogs(promise));
            } else if (variant.setup().measuring().omits(promise)) {
                throw new IllegalArgumentException(
                        variant.setup().measuring().omitted().get(promise.key()));
            }
        }
        long seed = loaded.scenario().seed();
        try (TraceStores stores = TraceStores.temporary()) {
            RunResult result = new BoundedRun(
                            variant.setup(), seed, LIMITS, Promises.named(promises))
                    .run(Recording.whole(stores));
            if (result instanceof RunResult.OutOfBudget over && over.limit() != null) {
                throw new AssertionError("The run with seed " + seed + " is undecided: "
                        + LIMITS.exceeded(over.limit()));
            } else if (result instanceof RunResult.Failed failed) {
                if (failed.thrown() instanceof SimulationException e) {
                    throw e.withSeed(seed);
                } else if (failed.thrown() instanceof StackOverflowError e) {
                    throw e;
                } else if (failed.thrown() != null) {
                    throw new AssertionError(
                            failed.symptom().reason() + " (an assertion of a node, seed " + seed
                                    + ")",
                            failed.thrown());
                } else if (failed.symptom().kind() == FailureSignature.Kind.STORM
                        && !promises.equals(List.of(Promise.NO_STORMS))) {
                    throw new AssertionError(failureMessage(loaded, Promise.NO_STORMS));
                }
            }
            return Objects.requireNonNull(result.assessment());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The story of the broken promise, with the path of the run's page. */
    private static String failureMessage(Loaded loaded, Subject promise) {
        long seed = loaded.scenario().seed();
        try (TraceStores stores = TraceStores.temporary()) {
            Report report = Runs.shown(Runs.report(
                    loaded.scenario(),
                    Runs.Simulator.keeping(stores),
                    Progress.NONE,
                    judged -> judged,
                    new Runs.Maker("", "a test")));
            Judged judged = Judgement.asking(promise, report.variants().getFirst());
            Finding finding = Findings.named(judged, promise)
                    .orElseThrow(() -> new AssertionError(
                            promise.key() + " does not apply to this cluster and its clients"));
            Path folder = folder().resolve(loaded.scenario().name()).resolve(Long.toString(seed));
            ResultWriter.write(report, loaded, folder, Rendering.PAGE);
            String steps = new Stories(judged).explains(finding)
                    ? new Stories(judged)
                            .steps(finding).stream()
                                    .map(step -> "\n  " + SimTime.moment(step.atNanos()) + "  "
                                            + step.text())
                                    .collect(Collectors.joining())
                    : "";
            return promise.key() + " " + Findings.word(finding.verdict().status()) + " with seed "
                    + seed
                    + ": " + finding.verdict().reason() + steps + "\nThe run as a page: "
                    + folder.resolve("report.html").toUri();
        } catch (IOException | CannotWriteException e) {
            return promise.key() + " is violated with seed " + seed
                    + "; the page cannot be written: " + e.getMessage();
        }
    }

    /** The build folder of Maven or Gradle, if there is one, since these tools clean it up. */
    static Path folder() {
        for (String built : List.of("target", "build")) {
            if (Files.isDirectory(Path.of(built))) {
                return Path.of(built, "anachron").toAbsolutePath();
            }
        }
        return Path.of("out").toAbsolutePath();
    }
}
