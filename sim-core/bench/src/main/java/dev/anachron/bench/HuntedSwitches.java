package dev.anachron.bench;

import dev.anachron.search.hunt.FailedRun;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.Scope;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.sweep.Design.Part;

import java.util.List;

/**
 * Ends with exit code 1 unless a hunt finds each bug switch, except those that the manual names as
 * missed.
 */
public final class HuntedSwitches {
    private static final List<String> MISSED = List.of(
            "raft refuse-pre-vote-while-leader-is-known",
            "raft pre-vote-restarts-timer",
            "raft reset-timer-on-any-request",
            "raft check-quorum-by-ticks",
            "raft add-before-caught-up",
            "raft token-without-epoch",
            "pbft any-progress",
            "pbft same-timeout",
            "primary-backup token-without-epoch",
            "lock release-any-holder");
    private static final long RUNS = 40_000;

    private HuntedSwitches() {}

    public static void main(String[] args) throws Exception {
        boolean all = true;
        for (Mistake row : Mistake.all()) {
            if (!row.isCorrect()
                    && !MISSED.contains(row.name())
                    && (args.length == 0 || row.name().matches(args[0]))) {
                List<FailedRun> found = new Hunt(row.scenario(), Scope.OPEN)
                        .run(
                                1,
                                new Hunt.Budget(RUNS, Hunt.Budget.UNLIMITED, Part.WHOLE),
                                new ThisMachine(),
                                null,
                                null,
                                new Hunt.Watcher() {
                                    @Override
                                    public boolean pursuesRules() {
                                        return false;
                                    }
                                })
                        .failedRuns();
                System.out.println(row.name() + ": "
                        + (found.isEmpty() ? "missed" : "run " + found.get(0).run()));
                all &= !found.isEmpty();
            }
        }
        System.exit(all ? 0 : 1);
    }
}
