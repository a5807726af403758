package dev.anachron.report;

import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Violation;
import dev.anachron.scenario.Expectation;
import dev.anachron.subject.Promise;
import dev.anachron.trace.Storm;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that a run did not end in a storm, in which nodes keep themselves busy with messages or
 * timers. Every run makes this promise, even unnamed.
 */
public final class NoStorms extends AbstractChecker {
    public static final Checker CHECKER = new NoStorms();

    /** What a scenario expects unless it names this promise. */
    public static final Expectation EXPECTED = new Expectation(
            Promise.NO_STORMS, new Expectation.Holds(), Promise.NO_STORMS.key() + ": holds");

    private NoStorms() {
        super(
                Promise.NO_STORMS,
                "Nodes do not keep themselves busy with a storm of messages or timers.");
    }

    /** The checkers that users can name. */
    public static List<Checker> withAllCheckers() {
        return Stream.concat(Checkers.all().stream(), Stream.of(CHECKER)).toList();
    }

    /**
     * The verdicts, with each "holds" changed to "undecided" if a storm stopped the run, since the
     * rest of the run might have broken the promise.
     */
    public static Map<Promise, Verdict> qualified(Map<Promise, Verdict> verdicts, Dossier run) {
        Storm storm = run.trace().aftermath().storm();
        if (storm == null || !storm.stoppedRun()) {
            return verdicts;
        }
        Map<Promise, Verdict> qualifiedVerdicts = new LinkedHashMap<>();
        verdicts.forEach((promise, verdict) -> qualifiedVerdicts.put(
                promise,
                verdict.status() == Verdict.Status.VALID
                        ? Verdict.unknown("A storm stopped the run before its end.")
                        : verdict));
        return qualifiedVerdicts;
    }

    @Override
    public boolean needsTrace() {
        return true;
    }

    @Override
    public Verdict judge(Dossier run) {
        return check(run);
    }

    @Override
    public Verdict check(Dossier part) {
        Storm storm = part.trace().aftermath().storm();
        if (storm == null) {
            return Verdict.valid("The run did not end in a storm.");
        }
        var evidence = new Verdict.Evidence(
                -1, storm.fromNanos(), storm.sentence(), List.of(storm.node()));
        return Verdict.invalid(storm.sentence(), List.of(evidence)).with(Violation.Plain.STORM);
    }
}
