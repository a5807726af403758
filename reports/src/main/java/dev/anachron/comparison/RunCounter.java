package dev.anachron.comparison;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.check.requests.RequestWaits;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.comparison.RunCounts.InPhase;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.trace.LoadCounts;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Counts the requests of one run by client group and phase, and returns them as {@link RunCounts}.
 */
final class RunCounter {
    private final Dossier run;
    private final Phases phases;
    private final boolean exact;

    RunCounter(Judged judged, List<Variant> rivals, boolean exact) {
        this.run = judged.dossier();
        this.phases = new Phases(judged, rivals);
        this.exact = exact;
    }

    /**
     * The counts for these rows; none if the run kept only an excerpt of its requests, which would
     * mislead.
     */
    RunCounts count(List<String> clients) {
        return new RunCounts(
                run.isExcerpt()
                        ? List.of()
                        : clients.stream().flatMap(this::count).toList(),
                phases.types(),
                IsolationChecker.judges(run.history()),
                Losses.areKnown(run));
    }

    private Stream<InPhase> count(String name) {
        Predicate<NodeId> clients = run.load().measuring().clients(name);
        Map<Phase, Draft> drafts = new HashMap<>();
        Function<Phase, Draft> draft = phase -> drafts.computeIfAbsent(phase, _ -> new Draft());
        for (RequestAccount account : phases.accounts(name).toList()) {
            Function<Operation, WaitsDraft> waits =
                    operation -> draft.apply(phases.of(operation)).kind(account.kind());
            account.answered()
                    .forEach(
                            operation -> waits.apply(operation).answered.add(waitNanos(operation)));
            account.refused()
                    .forEach(operation -> waits.apply(operation).refused.add(waitNanos(operation)));
            account.unanswered()
                    .forEach(operation ->
                            waits.apply(operation).unanswered.add(waitNanos(operation)));
            if (account.pending() > 0 && account.kind() != OperationKind.LOCK) {
                draft.apply(phases.of(run.endNanos() - 1, run.endNanos() - 1)).pending +=
                        account.pending();
            }
        }
        Staleness.measured(run, name)
                .forEach(read -> draft.apply(phases.of(read.read())).judged.add(read));
        for (LoadCounts.Skipped skipped : run.load().skipped()) {
            if (clients.test(skipped.client())
                    && !skipped.command().locks()
                    && run.load().measuring().window().contains(skipped.atNanos())) {
                draft.apply(phases.of(skipped.atNanos(), skipped.atNanos())).unsent++;
            }
        }
        for (Operation lost : Losses.areKnown(run) ? Losses.writes(run) : List.<Operation>of()) {
            if (clients.test(lost.client())) {
                draft.apply(phases.of(lost.returnedNanos(), lost.returnedNanos())).lostWrites++;
            }
        }
        return phases.all().stream()
                .filter(drafts::containsKey)
                .map(phase -> draft.apply(phase).counted(name, phase));
    }

    private long waitNanos(Operation request) {
        return RequestWaits.waitNanos(request, run.endNanos());
    }

    private record WaitsDraft(
            LongStream.Builder answered,
            LongStream.Builder refused,
            LongStream.Builder unanswered) {}

    /** Collects the counts of one phase. */
    private final class Draft {
        private final Map<OperationKind, WaitsDraft> kinds = new EnumMap<>(OperationKind.class);
        private final List<ReadStaleness> judged = new ArrayList<>();
        private long unsent;
        private long pending;
        private long lostWrites;

        WaitsDraft kind(OperationKind kind) {
            return kinds.computeIfAbsent(
                    kind,
                    _ -> new WaitsDraft(
                            LongStream.builder(), LongStream.builder(), LongStream.builder()));
        }

        InPhase counted(String clients, Phase phase) {
            return new InPhase(
                    clients,
                    phase,
                    waits(kind(OperationKind.READ)),
                    waits(kind(OperationKind.WRITE)),
                    waits(kind(OperationKind.LOCK)),
                    judged.size(),
                    Durations.of(
                            judged.stream()
                                    .filter(ReadStaleness::stale)
                                    .mapToLong(ReadStaleness::staleNanos),
                            exact),
                    unsent,
                    pending,
                    lostWrites);
        }

        private RunCounts.Waits waits(WaitsDraft waits) {
            return new RunCounts.Waits(
                    Durations.of(waits.answered.build(), exact),
                    Durations.of(waits.refused.build(), exact),
                    Durations.of(waits.unanswered.build(), exact));
        }
    }
}
