package dev.anachron.adapter.jgroupsraft;

import static dev.anachron.adapter.jgroupsraft.Server.elect;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.jgroups.raft.filelog.MetadataStorage;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The findings without Anachron. Each test asserts the faulty behaviour of release 1.1.4. */
@SuppressWarnings("FutureReturnValueIgnored") // some clients never get an answer
final class FindingsIT {
    private Path folder;
    private Server a;
    private Server b;
    private Server c;

    @BeforeEach
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        a = new Server("A", folder);
        b = new Server("B", folder);
        c = new Server("C", folder);
        elect(1, a, b, c);
    }

    @AfterEach
    void stop() {
        a.close();
        b.close();
        c.close();
    }

    @Test
    void aReadCommitsAWriteThatNoFollowerHas() throws Exception {
        CompletableFuture<byte[]> write = a.write("x=1");
        assertThat(write).isNotDone();

        a.read();

        assertThat(write).isCompleted();
        assertThat(b.lastAppended()).isZero();
        assertThat(c.lastAppended()).isZero();
    }

    @Test
    void aDeposedLeaderAnswersARead() throws Exception {
        elect(2, b, c);
        CompletableFuture<byte[]> write = b.write("x=1");
        b.exchangeWith(c);
        assertThat(write).isCompleted();

        assertThat(a.read().getNow(new byte[0])).asString(UTF_8).isEqualTo("[]");
    }

    @Test
    void anEmptyAppendCommitsAnEntryThatTheLeaderLacks() throws Exception {
        a.write("x=1");
        elect(2, b, c);
        b.write("x=2");
        b.exchangeWith(c);

        elect(2, b, c, a);
        b.read();
        b.deliverTo(a);

        assertThat(b.applied).containsExactly("x=2");
        assertThat(a.applied).containsExactly("x=1");
    }

    @Test
    void anEntryOfAnEarlierTermIsCommittedAndThenReplaced() throws Exception {
        a.write("x=1");
        elect(2, b, c);
        b.write("x=2");

        elect(3, a, c);
        a.flushCommitTable();
        a.exchangeWith(c);
        assertThat(a.applied).containsExactly("x=1");

        // B wins, since its last entry has term 2 and that of C has term 1.
        elect(4, b, c);
        b.flushCommitTable();
        b.exchangeWith(c);
        assertThat(b.applied).containsExactly("x=2");
    }

    @Test
    void aFollowerAcknowledgesAnEntryThatItLacks() throws Exception {
        a.write("x=1");
        a.exchangeWith(b);
        a.write("x=2");

        elect(2, b, c);
        elect(2, b, c, a);
        b.flushCommitTable();
        b.deliverTo(a); // A has entry 1, and answers with the index of its own last entry
        CompletableFuture<byte[]> write = b.write("x=3");
        a.deliverTo(b);

        assertThat(write).isCompleted();
        assertThat(a.log().get(2).command()).asString(UTF_8).isEqualTo("x=2");
        assertThat(c.lastAppended()).isZero();
    }

    @Test
    void aConflictDeletesAnAcknowledgedEntry() throws Exception {
        CompletableFuture<byte[]> write = a.write("x=1");
        a.exchangeWith(c);
        a.write("x=2");
        assertThat(write).isCompleted();
        // A power cut loses the commit index, which FileBasedLog does not flush.
        a.close();
        MetadataStorage disk = new MetadataStorage(folder.resolve("A.log").toFile(), true);
        disk.open();
        disk.setCommitIndex(0);
        disk.close();
        a = new Server("A", folder);

        elect(2, c, b);
        c.write("x=3");
        elect(2, c, b, a);
        c.write("x=4");
        c.deliverTo(a);

        assertThat(a.lastAppended()).isZero();
        assertThat(b.lastAppended()).isZero();
    }

    @Test
    void aRestartLowersTheTermAfterCatchingUp() throws Exception {
        a.write("x=1");
        a.exchangeWith(c);
        elect(2, a, b);
        a.flushCommitTable();
        a.exchangeWith(b);
        assertThat(b.currentTerm()).isEqualTo(2);

        b.close();
        b = new Server("B", folder);

        assertThat(b.currentTerm()).isEqualTo(1);
    }

    @Test
    void aMajorityStaysWithoutALeaderAfterAnAbandonedElection() throws Exception {
        ELECTION election = new ELECTION();
        election.raft(b).setAddress(b.getAddress()).setUpProtocol(b);
        b.setUpProtocol(new Protocol() {
            @Override
            public @Nullable Object up(Event event) {
                return null;
            }
        });
        elect(2, b, c, a);
        View all = View.create(a.getAddress(), 3, a.getAddress(), b.getAddress(), c.getAddress());
        election.up(new Event(Event.VIEW_CHANGE, all));

        c.currentTerm(3); // only C gets the VoteRequest of A, which then crashes
        View rest = View.create(b.getAddress(), 4, b.getAddress(), c.getAddress());
        election.up(new Event(Event.VIEW_CHANGE, rest));
        CompletableFuture<byte[]> write = b.write("x=1");
        b.flushCommitTable();
        b.exchangeWith(c);

        assertThat(write).isNotDone();
        assertThat(b.isLeader()).isTrue();
        assertThat(election.isVotingThreadRunning()).isFalse();
    }

    @Test
    void votesOfAnEarlierTermElectALeader() {
        List<Address> members = List.of(a.getAddress(), b.getAddress(), c.getAddress());
        var election = new ELECTION() {
            void vote() {
                view = View.create(a.getAddress(), 2, members);
                runVotingProcess();
            }

            @Override
            protected void sendVoteRequest(long term) {
                for (Address voter : members) {
                    VoteResponse late = new VoteResponse(term - 1, 0, 0);
                    up(new EmptyMessage().setSrc(voter).putHeader(id, late));
                }
            }

            @Override
            protected void sendLeaderElectedMessage(Address leader, long term) {}
        };
        election.raft(a).setId((short) 520);

        election.vote();

        assertThat(a.isLeader()).isTrue();
        assertThat(List.of(a.currentTerm(), b.currentTerm(), c.currentTerm()))
                .containsExactly(2L, 1L, 1L);
    }

    @Test
    void aRemovedMemberHelpsToCommitTheNextRemoval() throws Exception {
        a.remove("A");
        a.exchangeWith(b);
        assertThat(a.members()).containsExactlyInAnyOrder("B", "C");

        elect(2, b, a, c);
        CompletableFuture<byte[]> removal = b.remove("B");
        b.exchangeWith(a);

        assertThat(removal).isCompleted();
        assertThat(b.members()).containsExactly("C");
        assertThat(c.lastAppended()).isZero();
    }

    @Test
    void aBusyLeaderDoesNotResendAMissedEntry() throws Exception {
        a.write("x=0");
        a.exchangeWith(c);

        for (int i = 1; i <= 100; i++) {
            assertThat(a.write("x=" + i)).isNotDone();
            a.exchangeWith(b);
        }

        assertThat(b.lastAppended()).isZero();
    }
}
