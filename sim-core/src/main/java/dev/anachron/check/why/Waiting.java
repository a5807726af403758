package dev.anachron.check.why;

import dev.anachron.base.Digits;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.invariant.Roles;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Saved;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A client or a node waited during a stretch of time, from {@code atNanos} to {@code untilNanos}.
 */
public sealed interface Waiting extends Claim {
    /** The end of the stretch. */
    long untilNanos();

    /** The fate of a request without an answer. */
    enum Fate {
        /** It did not arrive. */
        LOST,
        /** A node did not execute it, and gave a reason. */
        PUT_OFF,
        /** The answer did not arrive. */
        ANSWER_LOST,
        /** It arrived, and was not answered by the end of the stretch. */
        OPEN
    }

    /**
     * Requests of a client with the same fate.
     *
     * @param nodes the nodes that were asked
     * @param why the cause of the loss, or the reason that the nodes gave; empty if there is none
     */
    record Requests(
            NodeId client,
            long atNanos,
            long untilNanos,
            Fate fate,
            List<NodeId> nodes,
            long count,
            String why)
            implements Waiting {
        public Requests {
            nodes = List.copyOf(nodes);
            why = Words.brief(why);
        }

        @Override
        public String text(Words words) {
            String all = Digits.grouped(count);
            String until = " until " + SimTime.moment(untilNanos);
            return switch (fate) {
                case LOST ->
                    all + (count == 1 ? " request" : " requests") + " of " + client + " to "
                            + Words.list(nodes) + (count == 1 ? " was" : " were") + " lost" + until
                            + " (" + why + ").";
                case PUT_OFF ->
                    Words.list(nodes) + " answered " + client + " " + Words.times(count) + until
                            + ": " + why + ".";
                case ANSWER_LOST ->
                    all + (count == 1 ? " answer" : " answers") + " of " + Words.list(nodes)
                            + " to "
                            + client + (count == 1 ? " was" : " were") + " lost" + until + " ("
                            + why
                            + ").";
                case OPEN ->
                    Words.list(nodes) + " took up " + all
                            + (count == 1 ? " request" : " requests") + " of " + client + until
                            + ", and had not answered " + (count == 1 ? "it" : "them")
                            + " by then.";
            };
        }
    }

    /**
     * Messages between nodes took much longer than before.
     *
     * @param tookNanos the mean of those that were sent and arrived in this time
     * @param usualNanos the mean before; 0 if there were none
     */
    record LongWay(long atNanos, long untilNanos, long tookNanos, long usualNanos)
            implements Waiting {
        @Override
        public String text(Words words) {
            return "Messages between nodes took " + SimTime.length(tookNanos) + " on average until "
                    + SimTime.moment(untilNanos)
                    + (usualNanos == 0 ? "." : ", and " + SimTime.length(usualNanos) + " before.");
        }
    }

    /**
     * Only messages of one type took long between nodes.
     *
     * @param tookNanos the mean of those that were sent and arrived in this time
     * @param othersNanos the mean of all others
     */
    record SlowType(long atNanos, long untilNanos, String type, long tookNanos, long othersNanos)
            implements Waiting {
        @Override
        public String text(Words words) {
            return type + " messages between nodes took " + SimTime.length(tookNanos)
                    + " on average until " + SimTime.moment(untilNanos) + ", and others "
                    + SimTime.length(othersNanos) + ".";
        }
    }

    /**
     * A node was sent many more messages of one type than before the outage.
     *
     * @param beforeNanos the end of the time before, which was as long
     */
    record More(
            NodeId node,
            long atNanos,
            long untilNanos,
            String type,
            long count,
            long beforeNanos,
            long before)
            implements Waiting {
        /** The messages in words. */
        String messages() {
            return type.equals("Request") ? "requests" : type + " messages";
        }

        @Override
        public String text(Words words) {
            return Digits.grouped(count) + " " + messages() + " were sent to " + node + " until "
                    + SimTime.moment(untilNanos) + ", and " + Digits.grouped(before)
                    + " in the same time before " + SimTime.moment(beforeNanos) + ".";
        }
    }

    /**
     * Nodes had lost what they kept in memory, and they keep nothing on disk.
     *
     * @param startedNanos when the last of them had started again
     * @param source the node from which they get it
     */
    record Emptied(
            List<NodeId> nodes, long atNanos, long untilNanos, long startedNanos, NodeId source)
            implements Waiting {
        public Emptied {
            nodes = List.copyOf(nodes);
        }

        @Override
        public String text(Words words) {
            return Words.list(nodes) + " had started again at " + SimTime.moment(startedNanos)
                    + " with an empty memory, and had to ask " + source + " for everything.";
        }
    }

    /**
     * No node led.
     *
     * @param shard the name of the shard; empty in an undivided cluster
     */
    record Leaderless(long atNanos, long untilNanos, String shard) implements Waiting {
        @Override
        public String text(Words words) {
            return "No node " + (shard.isEmpty() ? "" : "of " + shard + " ")
                    + "led from here on until " + SimTime.moment(untilNanos) + ".";
        }
    }

    /**
     * A node wanted to lead.
     *
     * @param count how often it took a role in which it asks for votes
     * @param last the last such change of its role
     * @param voters the number of other nodes that voted for it
     */
    record Stood(NodeId node, long atNanos, long untilNanos, long count, Noted last, int voters)
            implements Waiting {
        @Override
        public String text(Words words) {
            Fact.Role role = (Fact.Role) last.fact();
            if (role.role().equals(Roles.PROPOSER)) {
                return node + " began " + Digits.grouped(count) + " " + role.era()
                        + (count == 1 ? "" : "s") + " until " + SimTime.moment(untilNanos)
                        + ", at last " + Roles.reign(role) + ".";
            }
            return node + " stood for election "
                    + Words.times(count) + " until "
                    + SimTime.moment(untilNanos) + (count == 1 ? ", in " : ", at last in ")
                    + Roles.reign(role)
                    + (voters == 0
                            ? "; no other node voted for it."
                            : "; " + voters + " other " + (voters == 1 ? "node" : "nodes")
                                    + " voted for it at some time.");
        }
    }

    /** A leader asked another node to take over. Until that leads, it serves no client. */
    record HandedOver(Sent asked, long untilNanos) implements Waiting {
        @Override
        public long atNanos() {
            return asked.atNanos();
        }

        @Override
        public String text(Words words) {
            return asked.from() + " asked " + asked.to()
                    + " to take over as the leader, and to stand for election at once.";
        }
    }

    /** A node heard nothing from the previous leader. */
    record Unheard(NodeId node, long atNanos, long untilNanos, NodeId leader) implements Waiting {
        @Override
        public String text(Words words) {
            return node + " heard nothing from " + leader + ", the leader, until "
                    + SimTime.moment(untilNanos) + ".";
        }
    }

    /**
     * The network lost messages that the node with the request had sent to other nodes.
     *
     * @param why the cause of the loss
     */
    record CutShort(
            NodeId node, long atNanos, long untilNanos, List<NodeId> to, long count, String why)
            implements Waiting {
        public CutShort {
            to = List.copyOf(to);
            why = Words.brief(why);
        }

        @Override
        public String text(Words words) {
            return Digits.grouped(count) + (count == 1 ? " message" : " messages") + " of " + node
                    + " to " + Words.list(to) + (count == 1 ? " was" : " were") + " lost until "
                    + SimTime.moment(untilNanos) + " (" + why + ").";
        }
    }

    /**
     * A node heard too few others for a majority.
     *
     * @param heard the other members from which messages came
     * @param members the nodes of which a majority is needed
     * @param some whether these are not all nodes
     * @param leads whether it was the leader all that time
     */
    record Alone(
            NodeId node,
            long atNanos,
            long untilNanos,
            List<NodeId> heard,
            List<NodeId> members,
            boolean some,
            boolean leads)
            implements Waiting {
        public Alone {
            heard = List.copyOf(heard);
            members = List.copyOf(members);
        }

        @Override
        public String text(Words words) {
            List<NodeId> others =
                    members.stream().filter(one -> !one.equals(node)).toList();
            String all = others.size() == members.size()
                    ? " nodes with a vote"
                    : some ? " others with a vote" : " other nodes";
            return node + (leads ? ", the leader," : "")
                    + (others.size() == 1
                            ? " heard nothing from " + others.get(0)
                            : " heard " + (heard.isEmpty() ? "none" : "only " + Words.list(heard))
                                    + " of the " + others.size() + all)
                    + " until " + SimTime.moment(untilNanos) + ".";
        }
    }

    /**
     * Nodes voted for one node, which some of them did not hear.
     *
     * @param voters the nodes that voted for it more often than for any other but themselves
     * @param deaf the nodes that heard nothing from it
     */
    record Wanted(
            NodeId candidate, long atNanos, long untilNanos, List<NodeId> voters, List<NodeId> deaf)
            implements Waiting {
        public Wanted {
            voters = List.copyOf(voters);
            deaf = List.copyOf(deaf);
        }

        @Override
        public String text(Words words) {
            return Words.list(voters) + " asked for " + candidate + " as the leader"
                    + (deaf.isEmpty() ? "" : ", which " + Words.list(deaf) + " did not hear")
                    + ".";
        }
    }

    /**
     * A node could not vote for another one, because its own log was more up-to-date.
     *
     * @param end the last entry of the voter's log
     * @param behind the last entry of the candidate's log; null if it was empty
     */
    record Ahead(
            NodeId voter,
            long atNanos,
            long untilNanos,
            NodeId candidate,
            Version end,
            @Nullable Version behind)
            implements Waiting {
        @Override
        public String text(Words words) {
            return voter + " could not vote for " + candidate + ": its own log ended at "
                    + words.entry(end) + ", that of " + candidate
                    + (behind == null ? " was empty." : " at " + behind + ".");
        }
    }

    /**
     * A node could not vote for another one, because it was in a later term (Raft, section 5.1).
     *
     * @param own its role then
     * @param role the role with which the other one asked
     */
    record LaterTerm(NodeId voter, long atNanos, long untilNanos, Fact.Role own, Noted role)
            implements Waiting {
        @Override
        public String text(Words words) {
            return voter + " could not vote for " + role.node() + ": it was in "
                    + Roles.reign(own) + ", " + role.node() + " in "
                    + Roles.reign((Fact.Role) role.fact()) + ".";
        }
    }

    /**
     * The nodes that promote a primary agreed that it was missing, and promoted none.
     *
     * @param old the node that had led
     * @param end the last entry of its log
     * @param best the other node with the longest log
     * @param behind the last entry of that log; null if it was empty
     */
    record NotPromoted(
            List<NodeId> watchers,
            long atNanos,
            long untilNanos,
            long count,
            NodeId old,
            Version end,
            NodeId best,
            @Nullable Version behind)
            implements Waiting {
        public NotPromoted {
            watchers = List.copyOf(watchers);
        }

        @Override
        public String text(Words words) {
            return Words.list(watchers) + " agreed "
                    + Words.times(count)
                    + " that a new primary was needed, and promoted none. The log of " + old
                    + " had gone up to " + words.entry(end) + ", that of " + best
                    + (behind == null ? " was empty." : " only to " + behind + ".");
        }
    }

    /**
     * A leader heard too few of the nodes that may promote another one.
     *
     * @param heard those that it heard
     */
    record Unwatched(
            NodeId node, long atNanos, long untilNanos, List<NodeId> heard, List<NodeId> watchers)
            implements Waiting {
        public Unwatched {
            heard = List.copyOf(heard);
            watchers = List.copyOf(watchers);
        }

        @Override
        public String text(Words words) {
            return node + ", the primary, heard "
                    + (heard.isEmpty() ? "none" : "only " + Words.list(heard)) + " of the watchers "
                    + Words.list(watchers) + " until " + SimTime.moment(untilNanos) + ".";
        }
    }

    /**
     * A node lacked the entry after which the leader's entries belong (Raft, section 5.3).
     *
     * @param previous that entry
     * @param end the last entry of the node's log; null if the log was empty
     */
    record Gap(
            NodeId node,
            long atNanos,
            long untilNanos,
            NodeId leader,
            Version previous,
            @Nullable Version end)
            implements Waiting {
        @Override
        public String text(Words words) {
            return node + " could not take what " + leader + " sent: it belonged after "
                    + words.entry(previous) + ", which " + node + " did not have. Its log "
                    + (end == null ? "was empty." : "ended at " + end + ".");
        }
    }

    /**
     * Nodes decided on a value that no client had asked for.
     *
     * @param count the number of instances
     */
    record Decided(List<NodeId> nodes, long atNanos, long untilNanos, long count, String value)
            implements Waiting {
        public Decided {
            nodes = List.copyOf(nodes);
        }

        @Override
        public String text(Words words) {
            return Words.list(nodes) + " decided on \"" + value + "\" "
                    + Words.times(count) + " until "
                    + SimTime.moment(untilNanos) + ".";
        }
    }

    /** A client of a coordination service was told of no change after what it had seen. */
    record LastSeen(Noted seen, long untilNanos) implements Waiting {
        @Override
        public long atNanos() {
            return seen.atNanos();
        }

        @Override
        public String text(Words words) {
            Fact.Informed informed = (Fact.Informed) seen.fact();
            return seen.node() + " saw "
                    + (informed.children() ? "the children of /" : "/") + informed.path()
                    + (informed.children()
                            ? ", " + Value.brief(Objects.requireNonNull(informed.seen())) + ","
                            : ",")
                    + " and was told of no change until " + SimTime.moment(untilNanos) + ".";
        }
    }

    /** A node did not have the latest configuration, which was in the logs of others. */
    record OldConfiguration(NodeId node, long atNanos, long untilNanos, Noted latest)
            implements Waiting {
        @Override
        public String text(Words words) {
            return node + " did not know the latest "
                    + ((Fact.Append) latest.fact()).content().text()
                    + ", which " + latest.node() + " had since "
                    + SimTime.moment(latest.atNanos()) + ".";
        }
    }

    /** Nodes heard the same leader all the time, so they did not elect another one. */
    record Content(List<NodeId> nodes, long atNanos, long untilNanos, NodeId leader)
            implements Waiting {
        public Content {
            nodes = List.copyOf(nodes);
        }

        @Override
        public String text(Words words) {
            return Words.list(nodes) + " went on hearing " + leader + " until "
                    + SimTime.moment(untilNanos) + ", and elected no other leader.";
        }
    }

    /**
     * Requests waited at a busy node.
     *
     * @param waiting the number of messages that waited at the first moment
     * @param longestNanos the time for which one of them waited
     * @param taken the number of requests that the node handled until the last moment
     * @param outdated the number of these that the client had repeated or replaced by then
     */
    record Queue(
            NodeId node,
            long atNanos,
            long untilNanos,
            long waiting,
            long longestNanos,
            long taken,
            long outdated)
            implements Waiting {
        @Override
        public String text(Words words) {
            return (waiting == 1 ? "A message" : Digits.grouped(waiting) + " messages")
                    + " waited at " + node + (waiting == 1 ? " for " : ", one of them for ")
                    + SimTime.length(longestNanos) + "."
                    + (outdated == 0
                            ? ""
                            : taken == 1
                                    ? " The only request that it took up until "
                                            + SimTime.moment(untilNanos)
                                            + " was outdated: its client had asked again by then."
                                    : " Of the " + Digits.grouped(taken)
                                            + " requests that it took up until "
                                            + SimTime.moment(untilNanos) + ", "
                                            + Digits.grouped(outdated)
                                            + (outdated == 1
                                                    ? " was outdated: its client"
                                                    : " were outdated: their clients")
                                            + " had asked again by then.");
        }
    }

    /**
     * A node needed a long time for one piece of work.
     *
     * @param end the first event that it caused
     * @param tookNanos its duration
     * @param leads whether the node was the leader
     */
    record SlowWork(NodeId node, long untilNanos, TraceEvent end, long tookNanos, boolean leads)
            implements Waiting {
        @Override
        public long atNanos() {
            return end.atNanos();
        }

        /** Whether the work included a write to the disk. */
        public boolean wrote() {
            return end instanceof Saved;
        }

        @Override
        public String text(Words words) {
            return node + (leads ? ", the leader," : "") + " had needed "
                    + SimTime.length(tookNanos)
                    + (wrote() ? " for one write to its disk." : " for one piece of work.");
        }
    }
}
