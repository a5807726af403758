package dev.anachron.check.invariant;

import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.subject.Promise;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.LogStates;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Insight;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Judges a finished run by one {@link Invariant}. The safety properties of a replicated log all
 * need the same states of nodes, so one pass over a run checks all of them. If a long trace is in a
 * file, each is checked by itself: the state of each grows with the log, and only one should be in
 * memory at a time.
 */
public final class InvariantChecker extends TraceChecker {

    private static final Question<Map<Promise, Verdict>> VERDICTS =
            part -> verdicts(Guard.INVARIANTS, part);

    private final Invariant invariant;

    public InvariantChecker(Invariant invariant) {
        super(invariant.promise, invariant.definition);
        this.invariant = invariant;
    }

    @Override
    public Verdict check(Dossier part) {
        Verdict verdict =
                part.trace().events().inMemory() ? part.answer(VERDICTS).get(promise()) : null;
        return verdict == null
                ? Objects.requireNonNull(verdicts(List.of(invariant), part).get(promise()))
                : verdict;
    }

    private static Map<Promise, Verdict> verdicts(List<Invariant> invariants, Dossier part) {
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
                .flatMap(invariant -> invariant.watched.stream())
                .anyMatch(part.trace().events()::hasNoted);
    }
}
