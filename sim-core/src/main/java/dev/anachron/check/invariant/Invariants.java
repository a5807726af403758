package dev.anachron.check.invariant;

import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Verdict;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.LogStates;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Insight;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The safety properties of a replicated log. They all need the same states of nodes, so one pass
 * over a run checks all of them. If a long trace is in a file, each is checked by itself: the state
 * of each grows with the log, and only one should be in memory at a time.
 */
final class Invariants {
    /** The properties that are checked together; all others are checked alone. */
    static final List<Invariant> TOGETHER = List.of(
            new Agreement(),
            new ElectionSafety(),
            new Integrity(),
            new LeaderAppendOnly(),
            new LeaderCompleteness(),
            new LogMatching(),
            new StateMachineSafety());

    private static final Question<Map<String, Verdict>> VERDICTS = part -> judge(TOGETHER, part);

    private Invariants() {}

    static Verdict verdict(Invariant invariant, Dossier part) {
        Verdict verdict = part.trace().events().inMemory()
                ? part.answer(VERDICTS).get(invariant.name())
                : null;
        return verdict == null
                ? Objects.requireNonNull(judge(List.of(invariant), part).get(invariant.name()))
                : verdict;
    }

    private static Map<String, Verdict> judge(List<Invariant> invariants, Dossier part) {
        if (part.trace().shards().divided()) {
            throw new IllegalArgumentException("several shards have no log in common");
        }
        Guard guard = new Guard(invariants, new LogStates(false));
        if (hasWatchedFacts(invariants, part)) {
            for (Insight event : part.trace().events().insights()) {
                if (event instanceof FaultChanged fault
                        && fault.description().type() == FaultType.BYZANTINE
                        && part.trace().aftermath().hadEffect(fault.fault())) {
                    guard.turnedByzantine(fault.description().parties());
                }
                if (guard.see(event) != null && guard.areAllBroken()) {
                    break;
                }
            }
        }
        return guard.verdicts();
    }

    /** A store without a log notes many facts that no invariant watches. */
    private static boolean hasWatchedFacts(List<Invariant> invariants, Dossier part) {
        return invariants.stream()
                .flatMap(invariant -> invariant.watched().stream())
                .anyMatch(part.trace().events()::hasNoted);
    }
}
