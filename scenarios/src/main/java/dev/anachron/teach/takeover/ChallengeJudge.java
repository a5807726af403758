package dev.anachron.teach.takeover;

import dev.anachron.base.SimTime;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.engine.Run;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.course.ActionKind;
import dev.anachron.load.course.Challenge;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.scenario.Setup;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Judges both halves of a "Break it" exercise: whether a reader's actions do the harm that is its
 * goal, and whether the reader's settings withstand these actions.
 *
 * @param start the scenario with which it begins
 * @param actions the reader's actions, each as {@code path=value}
 */
public record ChallengeJudge(
        Challenge challenge, String start, List<String> actions, LongConsumer overseer) {
    /** The state of an exercise. */
    public enum Result {
        NOT_ALLOWED("The exercise does not allow these actions."),
        NOT_REACHED("The goal is not reached so far."),
        UNAVOIDABLE(
                "That does harm, but none of the exercise's settings could prevent it. Undo, and find another way."),
        UNTESTABLE(
                "That does harm, but with the settings that prevent it, one of your actions has no effect. Undo, and find another way."),
        REACHED("You broke it. Now find the settings that withstand the same actions."),
        STILL_BROKEN("With these settings, the same actions still break it."),
        NOT_SERVING(
                "That prevents the harm, but the cluster stops serving: another client would get no result for 2 s. Find settings with which it goes on."),
        MISSED(
                "With these settings, one of your actions has no effect, so the run proves nothing."),
        COUNTERED("Your setting stops your attack, but not every attack."),
        SOLVED(
                "Solved: these settings withstand your attack and all others that were tried, and the cluster still serves.");

        private final String sentence;

        Result(String sentence) {
            this.sentence = sentence;
        }

        public String sentence() {
            return sentence;
        }
    }

    /**
     * Whether the actions have reached the goal by this moment, in a way that some setting
     * withstands.
     */
    public Result attack(long atNanos) throws InvalidScenarioException {
        return attack(List.of(), atNanos);
    }

    /** Judges the actions against a cluster with these settings. */
    Result attack(List<String> chosen, long atNanos) throws InvalidScenarioException {
        if (!isAllowed()) {
            return Result.NOT_ALLOWED;
        }
        TakenOver attacked = with(chosen);
        Run attack = attacked.until(atNanos, overseer).run();
        if (!attacked.judge(attack).met()) {
            return Result.NOT_REACHED;
        }
        boolean missed = false;
        for (List<String> settings : challenge.combinations()) {
            Result result = challenge.isBeaten(settings)
                    ? Result.COUNTERED
                    : trySettings(settings, attacked, attack, atNanos);
            if (result == Result.SOLVED) {
                return Result.REACHED;
            }
            missed |= result == Result.MISSED;
        }
        return missed ? Result.UNTESTABLE : Result.UNAVOIDABLE;
    }

    /** Whether the actions reach the goal with a stale read, whatever other settings would do. */
    boolean reachesByStaleRead(List<String> chosen, long atNanos) {
        try {
            TakenOver attacked = with(chosen);
            Judged judged = attacked.judge(attacked.until(atNanos, overseer).run());
            return judged.met()
                    && Staleness.of(judged.dossier()).stream().anyMatch(read -> read.stale());
        } catch (InvalidScenarioException e) {
            return false; // some values exclude each other
        }
    }

    private Result trySettings(
            List<String> settings, TakenOver attacked, Run attack, long atNanos) {
        try {
            return compare(with(settings), attacked, attack, atNanos);
        } catch (InvalidScenarioException e) {
            return Result.NOT_ALLOWED; // some values exclude each other
        }
    }

    /**
     * Whether settings withstand the actions to the end of the run.
     *
     * @param atNanos a moment by which the actions had reached the goal
     */
    public Result defence(List<String> settings, long atNanos) throws InvalidScenarioException {
        TakenOver attacked = with(List.of());
        Run attack = attacked.until(atNanos, overseer).run();
        if (!isAllowed()
                || challenge.combinations().stream()
                        .noneMatch(combination -> combination.containsAll(settings))) {
            return Result.NOT_ALLOWED;
        } else if (!attacked.judge(attack).met()) {
            return Result.NOT_REACHED;
        }
        Result result = compare(with(settings), attacked, attack, atNanos);
        return result == Result.SOLVED && challenge.isBeaten(settings) ? Result.COUNTERED : result;
    }

    /**
     * Compares a scenario with changed settings to the run in which the actions reached the goal.
     */
    private Result compare(TakenOver defended, TakenOver attacked, Run attack, long atNanos) {
        if (!avoidsGoal(defended, defended.until(atNanos, overseer).run())) {
            return Result.STILL_BROKEN;
        }
        Run fullRun = defended.until(SimTime.LAST, overseer).run();
        if (!avoidsGoal(defended, fullRun)) {
            return Result.STILL_BROKEN;
        }
        for (long nanos : probeMoments(attack, attacked.setup())) {
            if (commandsServed(defended, nanos) < commandsServed(attacked, nanos)) {
                return Result.NOT_SERVING;
            }
        }
        List<Integer> missed = attack.faults().stream()
                .filter(fault -> fault.hadEffect()
                        && fullRun.faults().stream()
                                .noneMatch(report ->
                                        report.planned() == fault.planned() && report.hadEffect()))
                .map(FaultReport::planned)
                .toList();
        if (missed.isEmpty()) {
            return Result.SOLVED;
        }
        // A setting may send another type of message for the same purpose, as a blocking read
        // repair does.
        TakenOver widened = defended.interceptingAnyType(missed);
        return widened.setup().faults().equals(defended.setup().faults())
                ? Result.MISSED
                : compare(widened, attacked, attack, atNanos);
    }

    private static boolean avoidsGoal(TakenOver scenario, Run run) {
        Judged judged = scenario.judge(run);
        return judged.expectations().stream()
                .noneMatch(met -> met.met() || Judgement.undecided(judged, met));
    }

    /**
     * The moments at which to probe whether the cluster serves: each step and fault so far, and the
     * end of the attack.
     */
    private static List<Long> probeMoments(Run attack, Setup setup) {
        return Stream.of(
                        setup.script().stream().map(Setup.ScriptStep::atNanos),
                        setup.faults().stream().map(Setup.PlannedFault::atNanos),
                        Stream.of(attack.simulatedNanos()))
                .flatMap(some -> some)
                .filter(nanos -> nanos <= attack.simulatedNanos())
                .distinct()
                .toList();
    }

    private long commandsServed(TakenOver scenario, long atNanos) {
        return ProbeClient.served(
                ProbeClient.run(scenario.setup(), scenario.seed(), atNanos, overseer));
    }

    private boolean isAllowed() {
        int count = 0;
        for (String action : actions) {
            Tree.Entry change = SetOption.parse(action, new Problems());
            if (change == null || !challenge.actions().contains(ActionKind.of(change.value()))) {
                return false;
            }
            // A stored solution may begin and end a fault in one line.
            count += change.key().endsWith("+") && Tree.keysOf(change.value()).contains("for")
                    ? 2
                    : 1;
        }
        return count <= challenge.atMost();
    }

    /** The scenario with these settings and the actions, which expects the goal. */
    public TakenOver with(List<String> settings) throws InvalidScenarioException {
        List<String> changes = new ArrayList<>(settings);
        changes.addAll(actions);
        changes.add("expect=" + challenge.goal());
        return TakenOver.of(start, changes);
    }
}
