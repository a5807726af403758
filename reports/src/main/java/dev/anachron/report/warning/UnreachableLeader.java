package dev.anachron.report.warning;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ReadPolicies;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Service;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.RoleSpan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns of a client whose requests failed because its settings ({@code sees} or {@code routing})
 * did not let it ask the node that led at that time.
 */
record UnreachableLeader(Judged judged, Service service) {
    Optional<Warning> caveat() {
        Setup setup = judged.setup();
        return service.writesAnywhere() || !setup.cluster().shards().routers().isEmpty()
                ? Optional.empty()
                : setup.clients().stream()
                        .flatMap(client -> caveatFor(client.settings()).stream())
                        .findFirst();
    }

    private Optional<Warning> caveatFor(ClientSettings client) {
        boolean strong = !service.readsAnywhere(client.levels().reads());
        boolean sticky = strong
                && client.policy().equals(ReadPolicies.STICKY)
                && client.sees().size() > 1;
        List<NodeId> allowed = sticky ? client.sees().subList(0, 1) : client.sees();
        if (allowed.size() == judged.setup().cluster().nodes().size()) {
            return Optional.empty();
        }
        String barred = "The client " + client.id() + " may not ask the leader";
        String reason = ": its '" + (sticky ? "routing" : "sees") + "' allows only "
                + NodeId.list(allowed) + ".";
        return judged.dossier().byClient().getOrDefault(client.id(), List.of()).stream()
                .filter(operation -> operation.isRead() ? strong : !sticky)
                .filter(operation -> !operation.ok()
                        && operation.returnedNanos() != SimTime.NEVER
                        && !isCutOff(operation))
                .flatMap(operation -> leaderAtEnd(operation).stream())
                .filter(leader -> !allowed.contains(leader))
                .reduce((earlier, later) -> later)
                .map(leader ->
                        Warning.besideAnswer(barred + " " + leader + reason, barred + reason));
    }

    /**
     * Whether a partition of the client may explain the failure, since the request was not even
     * refused.
     */
    private boolean isCutOff(Operation request) {
        return request.outcome() != Outcome.FAIL
                && judged.faults().stream()
                        .anyMatch(fault -> fault.type() == FaultType.PARTITION
                                && fault.overlaps(request)
                                && fault.parties().contains(request.client().owner()));
    }

    private Optional<NodeId> leaderAtEnd(Operation request) {
        List<NodeId> shard =
                judged.setup().cluster().shards().of(request.command().key()).nodes();
        return shard.stream()
                .flatMap(node ->
                        Stream.ofNullable(judged.timeline().role(node, request.returnedNanos())))
                .filter(RoleSpan::leads)
                .max(Comparator.comparingLong(RoleSpan::epoch))
                .map(RoleSpan::node);
    }
}
