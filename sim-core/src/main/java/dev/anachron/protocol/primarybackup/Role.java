package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.RoleKind;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The role of a node.
 *
 * <ul>
 *   <li>Backup to Candidate: it has not heard the primary for {@code failover-after}.
 *   <li>Candidate to Primary: a majority no longer hears the primary, and this node has the most
 *       up-to-date log among them.
 *   <li>Candidate to Backup: another node has a more up-to-date log, or a primary was heard after
 *       all.
 *   <li>Primary to Backup: it hears of a later epoch, with fencing; or it hands over.
 * </ul>
 */
sealed interface Role permits Role.Backup, Role.Candidate, Primary {
    /** The role's name in facts, fault targets and reports. */
    String text();

    RoleKind kind();

    /** Follows a primary, null while it does not know of one. */
    record Backup(@Nullable NodeId primary) implements Role {
        @Override
        public String text() {
            return "backup";
        }

        @Override
        public RoleKind kind() {
            return RoleKind.REPLICA;
        }
    }

    /**
     * Wants to begin an epoch.
     *
     * @param planned whether the primary itself wanted it
     * @param promises the nodes that have promised to follow, and the ends of their logs
     */
    record Candidate(long epoch, boolean planned, Map<NodeId, Version> promises) implements Role {
        Candidate(long epoch, boolean planned) {
            this(epoch, planned, new LinkedHashMap<>());
        }

        @Override
        public String text() {
            return "candidate";
        }

        @Override
        public RoleKind kind() {
            return RoleKind.CANDIDATE;
        }
    }
}
