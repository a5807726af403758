package dev.anachron.adapter.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.VoteRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * The findings without Anachron. The build runs these tests with each release, and they assert what
 * it does today.
 */
@SuppressWarnings("FutureReturnValueIgnored")
class FindingsIT {
    private static final boolean EARLIER = Boolean.getBoolean("earlier-release");

    /** Node 1 leads, and has acknowledged the write a. */
    private static Group ledByFirst(int size) {
        Group group = new Group(size);
        group.passes =
                packet -> packet.from() == 1 || !(packet.message() instanceof PreVoteRequest);
        for (int node = size; node >= 1; node--) {
            group.start(node);
        }
        group.run(3_000);
        assertThat(group.write(1, "a")).isEqualTo("a");
        group.passes = packet -> true;
        group.held.clear();
        return group;
    }

    private static void remove(Group group, int leader, int node) {
        group.node(leader)
                .changeMembership(
                        new Group.Id(node),
                        MembershipChangeMode.REMOVE_MEMBER,
                        group.node(leader).getCommittedMembers().getLogIndex());
    }

    @Test
    void removingOneOfFourLosesAnAcknowledgedWrite() {
        Group group = ledByFirst(4);
        group.passes = packet -> !packet.touches(1)
                && !(packet.message() instanceof PreVoteRequest && packet.from() != 4)
                && !(packet.message() instanceof AppendEntriesRequest && packet.to() == 2);
        remove(group, 1, 4);
        group.run(18_000);
        assertThat(group.write(4, "b")).isEqualTo("ab");

        group.passes = packet -> (packet.from() <= 2) == (packet.to() <= 2);
        group.run(30_000);
        assertThat(group.write(1, "c")).isEqualTo("ac");
    }

    @Test
    void aHealthyMajorityElectsNoLeader() {
        Group group = new Group(3);
        group.passes = packet -> packet.message() instanceof PreVoteRequest
                ? packet.from() == 1
                : !(packet.message() instanceof VoteRequest);
        group.start(3, 2, 1);
        group.run(20_000); // 1 stands again and again
        group.crash(1);
        group.passes =
                packet -> packet.from() == 2 || !(packet.message() instanceof PreVoteRequest);
        group.run(5_000);
        assertThat(group.write(2, "a")).isEqualTo("a");

        group.passes = packet -> true;
        group.crash(2);
        group.start(1);
        group.run(600_000);
        assertThat(group.leaders()).isEmpty();
    }

    @Test
    void aRemovedNodeBecomesLeaderWithoutAnAcknowledgedWrite() {
        Group group = ledByFirst(3);
        group.passes =
                packet -> !packet.touches(3) && !(packet.message() instanceof PreVoteRequest);
        remove(group, 1, 3);
        group.run(3_000);
        remove(group, 1, 1);
        group.run(30_000);
        assertThat(group.write(2, "b")).isEqualTo("ab");

        group.passes =
                packet -> !packet.touches(3) && !(packet.message() instanceof AppendEntriesRequest);
        group.start(1);
        group.run(1_000);
        assertThat(group.leaders()).contains(1);
    }

    @Test
    void restartedFollowersNeverStandInTheEarlierRelease() {
        Group group = ledByFirst(3);
        for (int follower : List.of(2, 3)) {
            group.start(follower);
            group.run(10_000);
        }
        group.crash(1);
        group.run(600_000);
        assertThat(group.leaders()).hasSize(EARLIER ? 0 : 1);
    }

    @Test
    void aLateAcknowledgementMakesAQueryStaleInTheEarlierRelease() {
        Group group = ledByFirst(3);
        group.passes = packet -> packet.to() != 1;
        query(group);
        group.node(1).transferLeadership(new Group.Id(2));
        group.run(100);
        assertThat(group.write(2, "b")).isEqualTo("ab");

        group.passes = packet -> !packet.touches(1);
        CompletableFuture<Ordered<String>> late = query(group);
        group.run(1);
        List.copyOf(group.held).stream()
                .filter(packet -> packet.message() instanceof AppendEntriesSuccessResponse)
                .forEach(group::deliver);
        assertThat(group.answer(late)).isEqualTo(EARLIER ? "a" : "none");
    }

    private static CompletableFuture<Ordered<String>> query(Group group) {
        return group.node(1)
                .query("", QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty());
    }
}
