package dev.anachron.report.warning;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.lost.Losses;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Setup;
import dev.anachron.storage.Buffer;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes warnings that explain why a crash lost no write, although a reader may have expected a
 * loss: a node that stayed down still has it, the page cache survived, or messages outlived their
 * sender.
 */
record SurvivingWrites(Judged judged) {

    /**
     * Some message is under way at almost every crash; only a slow one suggests that a loss was
     * meant.
     */
    private static final long SLOW_NANOS = SimTime.millis(50);

    /** Each crash takes a pass through the trace. */
    private static final int CRASHES_AT_MOST = 10;

    private record Crash(NodeId node, long atNanos) {}

    /**
     * The explanations as warnings; none if a variant lost writes, if all expectations on losses
     * were met, or if the question is another.
     */
    static Stream<Warning> of(List<Judged> runs) {
        if (runs.stream().anyMatch(run -> !Losses.writes(run.dossier()).isEmpty())) {
            return Stream.empty();
        }
        boolean withoutExpectations =
                runs.stream().allMatch(run -> run.expectations().isEmpty());
        // The author of a power cut in any variant knows that fault already.
        boolean cutsPower = runs.stream()
                .flatMap(run -> run.faults().stream())
                .anyMatch(fault -> fault.type() == FaultType.POWER_CUT);
        return runs.stream()
                .filter(run ->
                        !run.dossier().clientsOnly() && run.variant().drawn().isNothing())
                .filter(run -> withoutExpectations ? mayAskForLosses(run) : missesLosses(run))
                .flatMap(run -> new SurvivingWrites(run)
                        .clues(cutsPower)
                        .map(text -> Warning.besideAnswer(text).in(run)));
    }

    private static boolean mayAskForLosses(Judged judged) {
        return judged.asked().is(Subject.NONE) || judged.asked().has(Trait.SHOWS_LOSSES);
    }

    private static boolean missesLosses(Judged judged) {
        return judged.expectations().stream()
                .anyMatch(met ->
                        met.refuted() && met.expectation().subject().has(Trait.SHOWS_LOSSES));
    }

    private Stream<String> clues(boolean cutsPower) {
        Optional<String> stranded = crashes(FaultType::takesDown)
                .filter(crash -> restartAfter(crash) == SimTime.NEVER)
                .flatMap(this::lastWrites)
                .distinct()
                .flatMap(write -> StrandedWrite.sentence(write, judged.dossier()).stream())
                .findFirst();
        Optional<String> unsynced = crashes(FaultType.CRASH::equals)
                .filter(crash -> !cutsPower && keptUnsyncedWrites(crash))
                .findFirst()
                .map(crash -> "The crash at " + SimTime.moment(crash.atNanos)
                        + " kept the writes that were not synced, because it stops only the process."
                        + " The fault 'power-cut' loses them.");
        Optional<String> delivered = crashes(FaultType::takesDown)
                .filter(this::deliveredAfterwards)
                .findFirst()
                .map(crash -> "Messages outlive their sender: those of " + crash.node
                        + " still arrived after it crashed at " + SimTime.moment(crash.atNanos)
                        + ". To lose them, use 'loss' with 'share: 100%',"
                        + " or a partition, before the crash.");
        return Stream.of(stranded, unsynced, delivered).flatMap(Optional::stream);
    }

    /**
     * The writes that had the least time to spread: the last one of the crashed node, and the last
     * one of all.
     */
    private Stream<Operation> lastWrites(Crash crash) {
        Optional<Operation> ofAll =
                acknowledgedBefore(crash).max(Comparator.comparingLong(Operation::invokedNanos));
        return Stream.concat(lastWriteOfNode(crash).stream(), ofAll.stream());
    }

    private Optional<Operation> lastWriteOfNode(Crash crash) {
        return acknowledgedBefore(crash)
                .filter(write -> crash.node.equals(write.servedBy()))
                .max(Comparator.comparingLong(Operation::invokedNanos));
    }

    private Stream<Crash> crashes(Predicate<FaultType> ofType) {
        return judged.faults().stream()
                .filter(fault -> ofType.test(fault.type()))
                .flatMap(fault ->
                        fault.parties().stream().map(node -> new Crash(node, fault.atNanos())))
                .limit(CRASHES_AT_MOST);
    }

    private Stream<Operation> acknowledgedBefore(Crash crash) {
        return judged.operations().stream()
                .filter(operation -> operation.ok()
                        && !operation.command().readsOnly()
                        && operation.returnedNanos() <= crash.atNanos);
    }

    /**
     * Whether the last acknowledged write was not synced, and only nodes that were down can have
     * had it.
     */
    private boolean keptUnsyncedWrites(Crash crash) {
        Setup.Work work = judged.setup().cluster().work();
        long everyNanos = work.flushEveryNanos();
        long restartNanos = restartAfter(crash);
        if (everyNanos == 0
                || !work.buffer().equals(Buffer.PAGE_CACHE)
                || restartNanos == SimTime.NEVER) {
            return false;
        }
        long flushNanos = (crash.atNanos - 1) / everyNanos * everyNanos;
        long writtenNanos = acknowledgedBefore(crash)
                .mapToLong(Operation::invokedNanos)
                .max()
                .orElse(flushNanos);
        if (writtenNanos <= flushNanos) {
            return false;
        }
        List<NodeId> down = crashes(FaultType.CRASH::equals)
                .filter(earlier ->
                        earlier.atNanos <= crash.atNanos && restartAfter(earlier) > crash.atNanos)
                .map(Crash::node)
                .toList();
        // Whatever a node saved since the write may be a copy, also from a message that arrived
        // after the crash.
        List<NodeId> holders = judged.trace()
                .of(TraceEvent.Saved.class)
                .filter(saved -> saved.atNanos() >= writtenNanos && saved.atNanos() < restartNanos)
                .map(TraceEvent.Saved::node)
                .distinct()
                .toList();
        return holders.contains(crash.node) && down.containsAll(holders);
    }

    private long restartAfter(Crash crash) {
        return judged.trace()
                .of(TraceEvent.ProcessChanged.class)
                .filter(process -> process.node().equals(crash.node)
                        && process.change() == TraceEvent.ProcessChanged.Change.RESTARTED
                        && process.atNanos() >= crash.atNanos)
                .map(TraceEvent.ProcessChanged::atNanos)
                .findFirst()
                .orElse(SimTime.NEVER);
    }

    /**
     * Whether the node's last acknowledged write could reach the others only after the crash, and
     * slow messages then did.
     */
    private boolean deliveredAfterwards(Crash crash) {
        Optional<Operation> last = lastWriteOfNode(crash);
        if (last.isEmpty()) {
            return false;
        }
        long fromNanos = last.get().invokedNanos();
        List<NodeId> nodes = judged.setup().cluster().nodes();
        Map<Long, Long> sentNanos = new TreeMap<>();
        boolean slow = false;
        for (TraceEvent event : judged.trace().events()) {
            if (event instanceof TraceEvent.Sent sent
                    && sent.from().equals(crash.node)
                    && !sent.to().equals(crash.node)
                    && nodes.contains(sent.to())
                    && sent.atNanos() >= fromNanos
                    && sent.atNanos() <= crash.atNanos) {
                sentNanos.put(sent.id(), sent.atNanos());
            } else if (event instanceof TraceEvent.Delivered delivered) {
                Long departureNanos = sentNanos.get(delivered.id());
                if (departureNanos != null) {
                    if (delivered.arrivedNanos() <= crash.atNanos) {
                        return false;
                    }
                    slow |= delivered.disturbance() != null
                            || delivered.arrivedNanos() - departureNanos >= SLOW_NANOS;
                }
            }
        }
        return slow;
    }
}
