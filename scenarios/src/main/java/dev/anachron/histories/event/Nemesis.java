package dev.anachron.histories.event;

import dev.anachron.base.SimTime;
import dev.anachron.observation.FaultReport;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Turns the events of a Jepsen nemesis, the process that injects faults, into faults with a
 * beginning and an end, for reports. Their names are free, so it pairs them by their words:
 * {@code :stop-partition} ends {@code :start-partition}. The words that both share, here
 * "partition", are the <i>subject</i>.
 */
public final class Nemesis {
    private final List<Seen> events = new ArrayList<>();

    /** An event of the nemesis; {@code place} is the number of clients' events before it. */
    private record Seen(Event event, long nanos, int place) {}

    /**
     * A fault that a later operation may end.
     *
     * @param number its index among all faults
     * @param left the nodes that it still affects
     * @param lasts whether it goes on if nothing ends it; otherwise it ended with its operation
     */
    private record Open(
            int number, NemesisOperation began, FaultType type, Set<String> left, boolean lasts) {}

    public void take(Event event, long nanos, int place) {
        events.add(new Seen(event, nanos, place));
    }

    /** The faults; one that never ends lasts until {@link SimTime#NEVER}. */
    public List<FaultReport> faults(Moments moments) {
        List<NemesisOperation> operations = operations(moments);
        Set<String> servers = servers(
                operations.stream().filter(operation -> !operation.saysWhole()).toList());
        List<FaultReport> faults = new ArrayList<>();
        List<Open> open = new ArrayList<>();
        Set<List<String>> endedNames = new HashSet<>();
        for (NemesisOperation operation : operations) {
            boolean isServerAction = operation.type() == FaultType.OTHER
                    && !operation.saysWhole()
                    && servers.contains(operation.subject())
                    && (operation.saysBegin() || operation.words().contains("stop"));
            FaultType type = isServerAction ? FaultType.CRASH : operation.type();
            if (!(isServerAction ? operation.saysBegin() : operation.saysEnd())) {
                boolean lasts =
                        operation.saysLasting() || isServerAction || isEnded(operation, operations);
                Open fault = new Open(
                        faults.size(), operation, type, operation.value().nodes(), lasts);
                faults.add(report(fault, lasts ? SimTime.NEVER : operation.toNanos()));
                if (lasts || (type != FaultType.OTHER && !operation.saysWhole())) {
                    open.add(fault);
                }
                continue;
            }
            List<Open> meant = faultsMeantBy(operation, type, open);
            List<Open> candidates = lastingOrAll(meant);
            open.removeIf(fault -> meant.contains(fault) && !candidates.contains(fault));
            if (candidates.isEmpty() && operation.words().contains("restart")) {
                faults.add(report(
                        new Open(faults.size(), operation, FaultType.RESTART, Set.of(), false),
                        operation.toNanos()));
            }
            for (Open fault : endedAmong(operation, candidates)) {
                faults.set(fault.number(), report(fault, operation.toNanos()));
                open.remove(fault);
                endedNames.add(fault.began().words());
            }
        }
        // If such faults needed an end before, the last ones need one, too.
        open.stream()
                .filter(fault -> endedNames.contains(fault.began().words()))
                .forEach(fault -> faults.set(fault.number(), report(fault, SimTime.NEVER)));
        return faults;
    }

    /**
     * Joins each call with its completion, and drops operations that failed, did nothing or only
     * check.
     */
    private List<NemesisOperation> operations(Moments moments) {
        List<NemesisOperation> operations = new ArrayList<>();
        NemesisOperation called = null;
        for (Seen seen : events) {
            NemesisOperation next =
                    NemesisOperation.of(seen.event(), moments.between(seen.place(), seen.nanos()));
            if (called != null && called.isCompletedBy(next)) {
                operations.set(operations.size() - 1, called.completed(next));
                called = null;
            } else {
                operations.add(next);
                called = next;
            }
            if (seen.event().typeKeyword().equals(":fail")) {
                operations.removeLast();
                called = null;
            }
        }
        operations.removeIf(operation -> operation.value().isRefusal()
                || operation.words().isEmpty()
                || operation.words().contains("check"));
        return operations;
    }

    /**
     * The subjects whose {@code start} starts a server and not a fault: {@code :start} after
     * {@code :kill}, and {@code :start-node} after {@code :stop-node}.
     */
    private static Set<String> servers(List<NemesisOperation> operations) {
        Set<String> stopped = operations.stream()
                .filter(NemesisOperation::saysEnd)
                .map(NemesisOperation::subject)
                .collect(Collectors.toSet());
        boolean bareStop = operations.stream()
                .anyMatch(operation -> operation.words().equals(List.of("stop")));
        Set<String> down = new HashSet<>();
        Set<String> started = new HashSet<>();
        Set<String> servers = new HashSet<>();
        for (NemesisOperation action : operations) {
            String subject = action.subject();
            if (action.type() == FaultType.CRASH && !action.saysBegin() && !action.saysEnd()) {
                down.add(String.join(
                        " ", action.words().subList(1, action.words().size())));
                if (!bareStop) {
                    servers.add("");
                }
            } else if (action.words().contains("stop")
                    && !action.value().nodes().isEmpty()) {
                down.add(subject);
            } else if (action.saysBegin()
                    && !subject.isEmpty()
                    && started.add(subject)
                    && down.contains(subject)) {
                servers.add(subject);
            }
        }
        down.stream().filter(subject -> !stopped.contains(subject)).forEach(servers::add);
        return servers;
    }

    private static boolean isEnded(NemesisOperation operation, List<NemesisOperation> operations) {
        return operations.stream()
                .anyMatch(other -> other.saysEnd() && other.subject().equals(operation.subject()));
    }

    /** An end that has a beginning of its own says nothing about the other faults. */
    private static List<Open> lastingOrAll(List<Open> candidates) {
        List<Open> lasting = candidates.stream().filter(Open::lasts).toList();
        return lasting.isEmpty() ? candidates : lasting;
    }

    /** The open faults that an ending operation is about. */
    private static List<Open> faultsMeantBy(NemesisOperation end, FaultType type, List<Open> open) {
        List<Open> ofType = open.stream()
                .filter(fault -> type == FaultType.OTHER || fault.type() == type)
                .toList();
        String subject = end.subject();
        List<Open> named = ofType.stream()
                .filter(fault -> fault.began().subject().equals(subject)
                        || (!end.isSimulated() && fault.began().subject().endsWith(" " + subject)))
                .toList();
        if (type == FaultType.PARTITION || (named.isEmpty() && type != FaultType.OTHER)) {
            return ofType;
        }
        if (!named.isEmpty()) {
            return named;
        }
        return end.words().contains("heal")
                        && open.stream().anyMatch(fault -> fault.type() == FaultType.PARTITION)
                ? faultsMeantBy(end, FaultType.PARTITION, open)
                : subject.isEmpty() ? ofType : List.of();
    }

    /**
     * The candidates that this operation ends. If it names some of their nodes, it ends only the
     * faults that then affect no other node.
     */
    private static List<Open> endedAmong(NemesisOperation end, List<Open> candidates) {
        Set<String> nodes = end.value().nodes();
        if (candidates.stream().allMatch(fault -> Collections.disjoint(fault.left(), nodes))) {
            return candidates;
        }
        candidates.forEach(fault -> fault.left().removeAll(nodes));
        return candidates.stream().filter(fault -> fault.left().isEmpty()).toList();
    }

    private static FaultReport report(Open fault, long untilNanos) {
        long atNanos = fault.began().fromNanos();
        return new FaultReport(
                atNanos,
                Math.max(atNanos, untilNanos),
                fault.began().text(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                List.of(),
                fault.number(),
                fault.number(),
                fault.type(),
                fault.began().text(),
                List.of());
    }
}
