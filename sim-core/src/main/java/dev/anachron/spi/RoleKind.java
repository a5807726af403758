package dev.anachron.spi;

/**
 * The function of a role, whatever a protocol calls it. Checkers and pictures use this, not the
 * role's word.
 */
public enum RoleKind {
    /**
     * The role that takes writes. A node in it may not lead yet, or may be one of several
     * primaries.
     */
    LEADER,
    /** Asks for votes in an epoch of its own. */
    CANDIDATE,
    /** Asks who would vote for it, before it begins an epoch. */
    PRE_CANDIDATE,
    /** Knows of no leader, and exchanges votes to find one, which may be another node. */
    LOOKING,
    /** Asks acceptors to choose a value. */
    PROPOSER,
    /** Keeps a copy of the data. */
    REPLICA,
    /** A single server that is not replicated, such as a lock service. */
    SERVICE,
    OTHER;

    /** Whether a node in such a role asks others to let it lead, as long as it does not. */
    public boolean stands() {
        return this == CANDIDATE || this == PRE_CANDIDATE || this == LOOKING || this == PROPOSER;
    }

    /**
     * The kind for a node that names its role by a word alone, as users' protocols, programs and
     * hosted libraries do.
     */
    static RoleKind of(String role) {
        return switch (role) {
            case "candidate" -> CANDIDATE;
            case "pre-candidate" -> PRE_CANDIDATE;
            case "looking" -> LOOKING;
            case "proposer" -> PROPOSER;
            case "replica", "follower", "backup" -> REPLICA;
            default -> ofPart(role);
        };
    }

    private static RoleKind ofPart(String role) {
        if (role.contains("leader") || role.contains("primary") || role.contains("distinguished")) {
            return LEADER;
        }
        return role.contains("service") || role.contains("storage") ? SERVICE : OTHER;
    }
}
