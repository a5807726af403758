package dev.anachron.adapter.jgroupsraft;

import dev.anachron.spi.Deployment;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;

import java.util.List;

/** JGroups-raft 1.1.4, unmodified: its protocols {@code RAFT} and {@code ELECTION}. */
public final class JGroupsRaftProtocol implements Protocol {
    static {
        // The library catches its own failed assertions and skips work, which production does not.
        JGroupsRaftProtocol.class.getClassLoader().setPackageAssertionStatus("org.jgroups", false);
    }

    @Override
    public String name() {
        return "jgroups-raft";
    }

    @Override
    public String summary() {
        return "The library JGroups-raft, with registers as its state machine.";
    }

    @Override
    public Node create(NodeContext context) {
        return new JGroupsRaftNode(context);
    }

    @Override
    public Service service(Deployment deployment) {
        return Service.BY_LEADER;
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.majority(deployment).catchingUp();
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                Setting.choice(
                        "reads", "get", List.of("get", "set"), "Reads use getAsync or setAsync."),
                Setting.flag("flush-votes", "false", "Unlike FileBasedLog, the log flushes votes."),
                Setting.flag(
                        "keep-term", "false", "Unlike FileBasedLog, it never lowers its term."),
                Setting.duration("vote-timeout", "600ms", "Its vote_timeout."),
                Setting.duration("resend-interval", "1s", "Its resend_interval."),
                Setting.flag("send-commits-immediately", "false", "Its send_commits_immediately."),
                Setting.duration(
                        "heartbeat", "300ms", "A member leaves the view after four without one."));
    }
}
