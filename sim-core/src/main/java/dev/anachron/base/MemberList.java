package dev.anachron.base;

import java.util.List;

/**
 * The content of a log entry that sets the members of a cluster. Stories use it to tell whose
 * majority counted.
 */
public interface MemberList {
    List<NodeId> members();
}
