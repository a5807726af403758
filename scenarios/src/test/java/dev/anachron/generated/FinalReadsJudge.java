package dev.anachron.generated;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict.Status;
import dev.anachron.generated.Findings.Count;
import dev.anachron.history.Operation;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.FailureMode;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a run says is lost agrees with {@link FinalReads}. A write is lost if every node lacks it,
 * or if the leader that acknowledged it lacks it in the last read. It is kept if a lasting copy
 * shows it.
 */
final class FinalReadsJudge implements Judge {

    @Override
    public void judge(Result result, Findings findings) {
        List<Operation> reads =
                result.operations().stream().filter(FinalReads::isOne).toList();
        if (reads.isEmpty()
                || findings.exempts(
                        Exemption.NOT_HEALED, !hasHealed(result, reads.get(0).invokedNanos()))) {
            return;
        }
        Set<Integer> lost = new TreeSet<>();
        Set<Operation> kept = new HashSet<>();
        for (Recount object : result.recounted(findings)) {
            List<Operation> last =
                    object.reads().stream().filter(FinalReads::isOne).toList();
            if (findings.exempts(Exemption.UNANSWERED, last.isEmpty())) {
                continue;
            }
            findings.count(Count.FINAL_READS);
            List<Operation> missing = lost(object, last, result);
            findings.compared(Count.LOSS, object.type(), !missing.isEmpty());
            missing.forEach(one -> lost.add(one.id()));
            if (!findings.exempts(Exemption.LIES, result.hasLies())) {
                List<Operation> lasting = last.stream()
                        .filter(read -> !findings.exempts(
                                Exemption.PASSING_COPY, !LastingCopies.serve(read, last, result)))
                        .toList();
                object.changes().stream()
                        .filter(one -> object.type() != Recount.Type.COUNTER
                                && object.isUnique(one)
                                && lasting.stream()
                                        .anyMatch(read -> Recount.shows(read.value(), one)))
                        .forEach(kept::add);
            }
        }
        long notKept = Recount.of(result).stream()
                .flatMap(object -> object.changes().stream())
                .filter(one -> one.ok() && (!kept.contains(one) || lost.contains(one.id())))
                .map(Operation::id)
                .distinct()
                .count();
        long locks = result.operations().stream()
                .filter(one -> one.ok() && one.command().locks())
                .count();
        compare(lost.size(), notKept + locks, result, findings);
        money(reads.get(0), result, findings);
    }

    /** Whether all nodes were up and clients were quiet for long enough. */
    private static boolean hasHealed(Result result, long readNanos) {
        long quietNanos = readNanos - FinalReads.QUIET_NANOS;
        List<NodeId> nodes = result.setup().cluster().nodes();
        Map<NodeId, ProcessChanged> last = new HashMap<>();
        result.run()
                .trace()
                .of(ProcessChanged.class)
                .filter(change -> nodes.contains(change.node()))
                .forEach(change -> last.put(change.node(), change));
        return last.values().stream()
                        .allMatch(change -> change.atNanos() <= quietNanos
                                && (change.change() == ProcessChanged.Change.RESTARTED
                                        || change.change() == ProcessChanged.Change.RESUMED))
                && result.run().faults().stream()
                        .allMatch(fault -> fault.untilNanos() <= quietNanos
                                || (!fault.parties().isEmpty()
                                        && fault.links().isEmpty()
                                        && fault.parties().stream().noneMatch(nodes::contains)))
                && result.operations().stream()
                        .allMatch(one -> FinalReads.isOne(one) || one.invokedNanos() <= quietNanos)
                && result.setup().network().loss() == 0
                && result.setup().network().single().isEmpty();
    }

    private static List<Operation> lost(Recount object, List<Operation> reads, Result result) {
        Operation last = reads.get(reads.size() - 1);
        Shards.Shard shard = result.setup().cluster().shards().of(object.key());
        boolean everywhere = result.transactions()
                || result.setup().cluster().service(shard).answers() > 1
                || reads.stream().map(Operation::servedBy).toList().containsAll(shard.nodes());
        boolean byLeader = !result.run().history().circumstances().leaderless()
                && FinalReads.isStrong(last, result)
                && reads.stream().allMatch(read -> read.equals(last) || Changes.before(read, last));
        List<Operation> missed = object.missed(last).stream()
                .filter(one -> one.returnedNanos()
                        <= reads.get(0).invokedNanos() - FinalReads.QUIET_NANOS / 2)
                .toList();
        if (object.type() == Recount.Type.COUNTER) {
            // A sum does not name its parts, and replicas may have equal sums of different
            // additions.
            boolean oneSum = reads.stream().map(Operation::value).distinct().count() == 1
                    && (result.run().trace().aftermath().finalState() != null
                            || reads.stream().map(Operation::version).distinct().count() == 1);
            boolean ownSum = object.changes().stream()
                    .allMatch(one -> !one.ok() || Objects.equals(one.servedBy(), last.servedBy()));
            return missed.stream()
                    .limit((everywhere && oneSum) || (byLeader && ownSum) ? 1 : 0)
                    .toList();
        }
        List<List<Operation>> byRead = reads.stream().map(object::missed).toList();
        return missed.stream()
                // In a set that merges, a removal concerns only the insertions that its node has.
                .filter(one -> (byLeader && Objects.equals(one.servedBy(), last.servedBy()))
                        || (everywhere
                                && !(one.command() instanceof Command.Remove)
                                && byRead.stream().allMatch(some -> some.contains(one))))
                .toList();
    }

    private static void compare(long atLeast, long atMost, Result result, Findings findings) {
        String protocol = result.setup().cluster().protocol().name();
        double said = result.judged().measure("lost-writes");
        if (atLeast > 0 && !(said >= atLeast)) {
            findings.defect(
                    (result.is("durability", Status.VALID)
                                    ? "durability holds against the final reads with "
                                    : "a loss is not reported with ")
                            + protocol,
                    "lost-writes " + said + ", but reads lack " + atLeast);
        } else if (said > atMost) {
            findings.defect("a loss is invented with " + protocol, result.reason("durability"));
        }
    }

    private static void money(Operation read, Result result, Findings findings) {
        double missing = result.judged().measure("missing-money");
        if (Double.isNaN(missing)
                || !(read.value() instanceof Value.Actions balances)
                || findings.exempts(
                        Exemption.UNANSWERED,
                        !balances.actions().stream()
                                .map(Action::key)
                                .toList()
                                .containsAll(FinalReads.keys(result.operations())))
                || findings.exempts(Exemption.LIES, result.hasLies())
                || findings.exempts(Exemption.DIFFERENT_STARTS, !ValuesJudge.startsAlike(result))
                || findings.exempts(Exemption.OLD_SNAPSHOT, mayReadThePast(result))) {
            return;
        }
        long initial = Changes.number(ValuesJudge.initially(result));
        long gone = balances.actions().stream()
                .mapToLong(one -> initial - Changes.number(one.value()))
                .sum();
        if (missing != gone) {
            findings.defect("missing-money differs", missing + ", but the reads lack " + gone);
        }
    }

    /**
     * A snapshot misses what a node has if the time of commits has gone back, or if nodes do not
     * agree on it.
     */
    private static boolean mayReadThePast(Result result) {
        Setup.Cluster cluster = result.setup().cluster();
        boolean snapshots = Result.versions(cluster)
                .anyMatch(settings -> settings.choice("isolation").startsWith("snapshot-")
                        || (settings.choice("isolation").equals("serializable")
                                && settings.choice("serializable-by").equals("snapshots")));
        Set<FailureMode> failures = result.failures();
        return snapshots
                && cluster.nodes().size() > 1
                && (failures.contains(FailureMode.STORAGE_LOSS)
                        || failures.contains(FailureMode.WRONG_CLOCKS));
    }
}
