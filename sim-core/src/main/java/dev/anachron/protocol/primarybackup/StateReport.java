package dev.anachron.protocol.primarybackup;

import dev.anachron.spi.NodeState;
import dev.anachron.spi.NodeState.Fields;
import dev.anachron.spi.NodeState.Lease;
import dev.anachron.spi.Spelling;

import java.util.List;

/**
 * Turns a replica's role, log positions and leases into the {@link NodeState} that reports show and
 * that faults choose their targets by.
 */
record StateReport(Replica replica) {

    NodeState state() {
        Role role = replica.role();
        Fields fields = new Fields().epoch("epoch", replica.epoch());
        if (role instanceof Role.Backup backup && backup.primary() != null) {
            fields.put("primary", backup.primary());
        } else if (role instanceof Role.Candidate candidate) {
            fields.put("wants epoch", candidate.epoch())
                    .put("promises", candidate.promises().keySet());
        }
        fields.put("last entry", replica.log.last().toString())
                .put("done", replica.done())
                .put("applied", replica.applied().toString());
        if (!replica.isOnline()) {
            fields.put("offline", "yes");
        }
        if (role instanceof Primary primary) {
            addPrimaryFields(primary, fields);
        }
        return new NodeState(
                role.text(),
                replica.epoch(),
                role instanceof Primary,
                fields.list(),
                leases(role),
                role.kind());
    }

    private void addPrimaryFields(Primary primary, Fields fields) {
        String waitsFor = Spelling.of(replica.rules.waitsFor());
        fields.put("waits", primary.degraded ? "no longer" : waitsFor);
        primary.backups().forEach((backup, progress) -> {
            fields.match(backup, progress.acknowledged);
            fields.put("next " + backup, progress.next);
        });
        fields.count("clients that wait", primary.clientsWaiting());
        if (primary.successor != null) {
            fields.put("hands over to", primary.successor);
        }
    }

    private List<Lease> leases(Role role) {
        if (replica.rules.fencing() != Rules.Fencing.LEASE || replica.service != null) {
            return List.of();
        }
        if (role instanceof Role.Backup) {
            long untilNanos = replica.trustsUntilNanos();
            return untilNanos == Long.MIN_VALUE
                    ? List.of()
                    : List.of(new Lease("trusts the primary", untilNanos, false, true));
        }
        int others = replica.context.majority() - 1;
        boolean byWatchers = replica.rules.failover() == Rules.Failover.WATCHERS;
        if (!(role instanceof Primary primary) || (others == 0 && !byWatchers)) {
            return List.of();
        }
        long heardNanos = byWatchers ? replica.watchedNanos() : primary.heardByNanos(others);
        return heardNanos == Long.MIN_VALUE
                ? List.of()
                : List.of(new Lease("lease", replica.leaseUntilNanos(heardNanos), false, false));
    }
}
