package dev.anachron.generated;

import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.generated.Findings.Count;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.observation.SimulationException;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario.Variant;

import java.util.Arrays;
import java.util.List;

/** Runs a scenario, and gives its result to every judge. */
final class Judges {
    private static final List<Judge> ALL = List.of(
            new PromisesJudge(),
            new HistoryJudge(),
            new HistoryFilesJudge(),
            new ValuesJudge(),
            new SessionsJudge(),
            new QuickProofJudge(),
            new ClientsViewJudge(),
            new BruteForceJudge(),
            new FinalReadsJudge(),
            new NumbersJudge(),
            new LocksJudge(),
            new AccountJudge(),
            new FlushJudge(),
            new CausesJudge(),
            new StalenessJudge(),
            new AvailabilityJudge(),
            new ContradictionsJudge(),
            new PairsJudge(),
            new StoriesJudge(),
            new ReplayJudge());

    /**
     * A generated scenario has a few thousand events. One with this many is in a loop that takes no
     * time.
     */
    private static final long EVENTS_AT_MOST = 2_000_000;

    /**
     * The steps of a checker's search. With the usual budget one hard history takes as long as
     * thousands of others.
     */
    static final long BUDGET = 10_000;

    private Judges() {}

    static Findings of(Document document) {
        Findings findings = new Findings();
        try {
            Result result = run(document);
            findings.ran(result.setup().cluster().protocol().name());
            if (result.judged().findings().stream()
                    .anyMatch(one -> one.verdict().status() == Status.INVALID)) {
                findings.count(Count.VIOLATION);
            }
            // The other judges recount from the history, which may lack the later trials of a
            // probe.
            (result.judged().dossier().isExcerpt() ? List.<Judge>of(new PromisesJudge()) : ALL)
                    .forEach(judge -> judge.judge(result, findings));
        } catch (InvalidScenarioException refused) {
            findings.count(Count.REFUSED);
            refused.problems().stream()
                    .filter(problem -> problem.line() == 0 || problem.text().isBlank())
                    .forEach(problem ->
                            findings.defect("refusal without a place", problem.toString()));
        } catch (RuntimeException | StackOverflowError e) {
            Throwable cause =
                    e instanceof SimulationException && e.getCause() != null ? e.getCause() : e;
            findings.defect("exception in " + place(cause), e.toString());
        }
        return findings;
    }

    static Result run(Document document) throws InvalidScenarioException {
        Loaded loaded = document.load();
        Variant variant = loaded.scenario().variants().get(0);
        Run run = Simulation.of(variant.setup(), loaded.scenario().seed())
                .overseenBy(events -> {
                    if (events > EVENTS_AT_MOST) {
                        throw new IllegalStateException("the run does not end");
                    }
                })
                .run();
        return new Result(document, loaded, Judgement.within(BUDGET, new Simulated(variant, run)));
    }

    private static String place(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("dev.anachron"))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .findFirst()
                .orElse("unknown code");
    }
}
