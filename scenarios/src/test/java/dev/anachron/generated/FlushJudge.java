package dev.anachron.generated;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.Fact;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.trace.TraceEvent;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * No message of a handler leaves its node before the handler's saves are flushed, except a leader's
 * replication with {@code parallel-flush}. And no leader commits an entry before it has flushed it.
 */
final class FlushJudge implements Judge {
    static final String EARLY_COMMIT = "a leader committed an entry before its flush";

    private static final Set<String> REPLICATION = Set.of(
            "raft.RaftMessage$AppendEntries",
            "zab.ZabMessage$Propose",
            "zab.ZabMessage$Commit",
            "zab.ZabMessage$Ping",
            "paxos.PaxosMessage$Accept",
            "paxos.PaxosMessage$Heartbeat");

    @Override
    public void judge(Result result, Findings findings) {
        boolean parallel = Result.versions(result.setup().cluster()).anyMatch(ParallelFlush::isOn);
        BitSet sentFor = new BitSet();
        // Facts appear when their flush ends, so these leaders have their role on the disk.
        Map<NodeId, Long> commitOfLeader = new HashMap<>();
        for (TraceEvent event : result.run().trace().events()) {
            if (event instanceof TraceEvent.Sent sent && sent.cause() > TraceEvent.NO_INPUT) {
                if (!(parallel && commitOfLeader.containsKey(sent.from()) && replicates(sent))) {
                    sentFor.set(sent.cause());
                }
            } else if (event instanceof TraceEvent.Saved saved
                    && saved.cause() > TraceEvent.NO_INPUT
                    && sentFor.get(saved.cause())) {
                findings.defect("a message left before its flush", place(event));
                return;
            } else if (event instanceof TraceEvent.Noted noted) {
                if (noted.fact() instanceof Fact.Role role) {
                    commitOfLeader.compute(noted.node(), (node, old) -> role.leads() ? 0L : null);
                } else if (noted.fact() instanceof Fact.Commit commit) {
                    commitOfLeader.replace(noted.node(), commit.index());
                } else if (parallel
                        && noted.fact() instanceof Fact.Append append
                        && append.entry().position()
                                <= commitOfLeader.getOrDefault(noted.node(), 0L)) {
                    findings.defect(EARLY_COMMIT, place(event));
                    return;
                }
            }
        }
    }

    private static boolean replicates(TraceEvent.Sent sent) {
        return REPLICATION.stream().anyMatch(sent.message().getClass().getName()::endsWith);
    }

    private static String place(TraceEvent event) {
        return event.place() + " at " + SimTime.moment(event.atNanos());
    }
}
