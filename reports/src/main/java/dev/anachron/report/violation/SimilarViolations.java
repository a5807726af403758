package dev.anachron.report.violation;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.CountedErrors;
import dev.anachron.check.Dossier;
import dev.anachron.check.Effect;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.Violation;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.order.version.VersionOrder;
import dev.anachron.check.session.MonotonicReads;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.txn.OverwrittenUpdates;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds all operations with the same kind of error, so that pictures can mark each of them. */
public final class SimilarViolations {

    private SimilarViolations() {}

    /**
     * The numbers of the operations with the error of the focus: lost writes or updates, reads that
     * went back in time, or else reads that returned an old value.
     */
    public static List<Integer> of(Dossier dossier, @Nullable Focus focus) {
        if (focus == null) {
            return stale(dossier);
        }
        if (focus.finding().verdict().violation() instanceof Violation.LostWrite) {
            return Losses.writes(dossier).stream().map(Operation::id).toList();
        }
        if (!OverwrittenUpdates.of(dossier).isEmpty()) {
            return OverwrittenUpdates.of(dossier).stream()
                    .map(update -> update.lost().id())
                    .toList();
        }
        Operation wrong = focus.wrong();
        boolean isClaim = wrong != null && wrong.command() instanceof Command.PutIfAbsent;
        Set<Integer> counted = counted(
                dossier, isClaim ? Measures.DOUBLE_CLAIMS : focus.finding().subject());
        if (!counted.isEmpty()) {
            return List.copyOf(counted);
        }
        if (back(dossier, focus)) {
            Set<Integer> ofOneClient = MonotonicReads.wentBack(dossier);
            if (focus.finding().subject().is(Promise.MONOTONIC_READS)) {
                return List.copyOf(ofOneClient);
            }
            Set<Integer> all = new TreeSet<>(ofOneClient);
            dossier.parts().forEach(part -> all.addAll(inversions(part)));
            return List.copyOf(all);
        }
        return stale(dossier);
    }

    /** The operations that a measure of errors counts; none for other measures and for promises. */
    public static Set<Integer> counted(Dossier dossier, Subject measure) {
        return counting(measure)
                .flatMap(errors -> errors.errors(dossier).stream())
                .map(Operation::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** What led to the first error that the measure counts. */
    public static Optional<List<Evidence>> example(Dossier dossier, Subject measure) {
        return counting(measure).map(errors -> errors.example(dossier)).findFirst();
    }

    private static Stream<CountedErrors> counting(Subject measure) {
        return measure instanceof CountedErrors errors ? Stream.of(errors) : Stream.empty();
    }

    private static List<Integer> stale(Dossier dossier) {
        return staleReads(dossier).map(Operation::id).toList();
    }

    public static Stream<Operation> staleReads(Dossier dossier) {
        return Staleness.of(dossier).stream().filter(ReadStaleness::stale).map(ReadStaleness::read);
    }

    public static Optional<Operation> oldestRead(Dossier dossier) {
        return Staleness.measured(dossier, "").stream()
                .filter(ReadStaleness::stale)
                .max(Comparator.comparingLong(ReadStaleness::staleNanos))
                .map(ReadStaleness::read);
    }

    /** Whether the error is about reads that went back, not about lost writes. */
    public static boolean back(Dossier dossier, Focus focus) {
        return focus.finding().subject().is(Promise.MONOTONIC_READS)
                || (focus.inverted() && stale(dossier).isEmpty());
    }

    /**
     * The reads that returned an older value than a read of any client that had ended before they
     * began.
     */
    private static List<Integer> inversions(Dossier part) {
        VersionOrder order = VersionOrder.of(part);
        List<Operation> reads = part.history().operations().stream()
                .filter(operation -> operation.ok() && operation.isRead())
                .filter(operation -> !operation.version().equals(Version.NONE)
                        || operation.value().equals(Value.NIL))
                .toList();
        List<Operation> ended = reads.stream()
                .sorted(Comparator.comparingLong(Operation::returnedNanos))
                .toList();
        SortedMap<String, Operation> newest = new TreeMap<>();
        List<Integer> inverted = new ArrayList<>();
        int endedIndex = 0;
        for (Operation read : reads) {
            while (ended.get(endedIndex).returnedNanos() <= read.invokedNanos()
                    && ended.get(endedIndex).id() != read.id()) {
                Operation before = ended.get(endedIndex);
                newest.merge(
                        before.command().key(),
                        before,
                        (kept, other) ->
                                kept.version().compareTo(other.version()) < 0 ? other : kept);
                endedIndex++;
            }
            Operation known = newest.get(read.command().key());
            if (known != null && !Effect.remains(known, read)) {
                Version version = order.seen(known);
                if (order.precedes(order.seenAfter(version, read), version)) {
                    inverted.add(read.id());
                }
            }
        }
        return inverted;
    }

    /**
     * The reads that went back, as the verdict on monotonic reads counts them. If only a search has
     * found the violation, it is the stale read that the story is about.
     */
    public static Set<Integer> backwards(Judged judged) {
        Finding finding = Findings.named(judged, Promise.MONOTONIC_READS).orElse(null);
        if (finding == null || finding.status() != Status.INVALID) {
            return Set.of();
        }
        Set<Integer> counted = MonotonicReads.wentBack(judged.dossier());
        if (!counted.isEmpty()) {
            return counted;
        }
        Focus focus = Focus.of(finding, judged);
        Operation wrong = focus.wrong();
        return wrong != null
                        && focus.inverted()
                        && staleReads(judged.dossier()).anyMatch(wrong::equals)
                ? Set.of(wrong.id())
                : Set.of();
    }
}
