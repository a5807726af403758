package dev.anachron.protocol.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.protocol.pbft.PbftMessage.Checkpoint;
import dev.anachron.protocol.pbft.PbftMessage.Commit;
import dev.anachron.protocol.pbft.PbftMessage.PrePrepare;
import dev.anachron.protocol.pbft.PbftMessage.Prepare;
import dev.anachron.protocol.pbft.PbftMessage.ViewChange;
import dev.anachron.protocol.pbft.PbftTimer.Repeat;
import dev.anachron.protocol.pbft.PbftTimer.Timeout;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Request;
import dev.anachron.spi.Requests;
import dev.anachron.spi.Settings;
import dev.anachron.testing.NodeBench;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Claims of Castro and Liskov, 1999, on one replica of four; section numbers are the paper's. */
class PbftPaperTest {
    private static final long T = SimTime.millis(200);
    private static final int CHECKPOINT = 3;

    private static NodeBench replica() {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("timeout", T);
        settings.put("checkpoint-every", (long) CHECKPOINT);
        settings.put("bugs", List.of());
        return new NodeBench(new PbftProtocol(), Settings.of(settings), 4);
    }

    private static Request request(long serial) {
        return Requests.of(
                new NodeId("c1"),
                serial,
                1,
                new Command.Write("x", serial),
                ConsistencyLevel.STRONG,
                Version.NONE);
    }

    private static List<String> wants(NodeBench replica, String from, long view) {
        return replica.hears(from, new ViewChange(view, 0, List.of()));
    }

    @Nested
    @DisplayName("4.2 and 4.3 Water marks")
    class WaterMarks {
        /** The replica n1 leads view 0, so it has to be in view 1 to be a backup. */
        private NodeBench backup() {
            NodeBench n1 = replica();
            List<PbftMessage.Vote> votes = List.of("n2", "n3", "n4").stream()
                    .map(n -> new PbftMessage.Vote(new NodeId(n), new ViewChange(1, 0, List.of())))
                    .toList();
            n1.hears("n2", new PbftMessage.NewView(1, votes, List.of()));
            return n1;
        }

        private List<String> prePrepare(NodeBench backup, long number) {
            Version at = new Version(1, number);
            return backup.hears(
                    "n2", new PrePrepare(new Proposal(at, new Order.Asked(request(1)))));
        }

        @Test
        void aBackupAcceptsNumbersUpToTheHighWaterMark() {
            assertThat(prePrepare(backup(), 2 * CHECKPOINT)).anyMatch(l -> l.contains("Prepare"));
            assertThat(prePrepare(backup(), 2 * CHECKPOINT + 1)).isEmpty();
            assertThat(prePrepare(backup(), Long.MAX_VALUE)).isEmpty();
            assertThat(prePrepare(backup(), 0)).isEmpty();
        }

        @Test
        void thePrimaryWaitsForAStableCheckpointBeforeItGivesHigherNumbers() {
            NodeBench n1 = replica();
            for (int number = 1; number <= 2 * CHECKPOINT; number++) {
                assertThat(n1.hears("c1", request(number)))
                        .anyMatch(line -> line.contains("PrePrepare"));
                decide(n1, number);
            }
            assertThat(n1.hears("c1", request(7))).noneMatch(line -> line.contains("PrePrepare"));

            Checkpoint own = reached(CHECKPOINT);
            n1.hears("n2", own);
            assertThat(n1.hears("n3", own)).anyMatch(line -> line.contains("PrePrepare 7"));
        }

        private void decide(NodeBench n1, int number) {
            Version at = new Version(0, number);
            long digest = new Order.Asked(request(number)).digest();
            List.of("n2", "n3").forEach(n -> n1.hears(n, new Prepare(at, digest)));
            List.of("n2", "n3").forEach(n -> n1.hears(n, new Commit(at, digest)));
        }

        private Checkpoint reached(int number) {
            long digest = 0;
            for (int i = 1; i <= number; i++) {
                digest = RandomStream.splitMix(digest ^ new Order.Asked(request(i)).digest());
            }
            return new Checkpoint(number, digest);
        }
    }

    @Nested
    @DisplayName("4.5.2 Liveness")
    class Liveness {
        @Test
        void theTimerOfANewViewWaitsForAQuorumOfViewChanges() {
            NodeBench n1 = replica();
            n1.hears("c1", request(1));
            assertThat(n1.timer(Timeout.ONLY)).isEqualTo(T);

            n1.fires(Timeout.ONLY);
            wants(n1, "n2", 1);
            assertThat(n1.timer(Timeout.ONLY)).as("two of four want view 1").isNull();
            assertThat(n1.timer(Repeat.ONLY)).isNotNull();

            wants(n1, "n3", 1);
            assertThat(n1.timer(Timeout.ONLY)).as("three of four").isEqualTo(T);
        }

        @Test
        void theNextViewGetsTwiceTheTime() {
            NodeBench n1 = replica();
            n1.hears("c1", request(1));
            for (int view = 1; view <= 3; view++) {
                n1.fires(Timeout.ONLY);
                wants(n1, "n2", view);
                wants(n1, "n3", view);
                assertThat(n1.timer(Timeout.ONLY)).isEqualTo(T << (view - 1));
            }
        }

        @Test
        void aReplicaJoinsWhenOneHonestReplicaWantsALaterView() {
            NodeBench n1 = replica();
            assertThat(wants(n1, "n2", 5)).isEmpty();
            assertThat(wants(n1, "n3", 2)).anyMatch(l -> l.contains("ViewChange view=2"));
        }

        @Test
        void aReplicaAloneStaysInItsNextViewAndRepeatsItsViewChange() {
            NodeBench n1 = replica();
            n1.hears("c1", request(1));
            n1.fires(Timeout.ONLY);
            for (int i = 0; i < 5; i++) {
                assertThat(n1.fires(Repeat.ONLY)).anyMatch(l -> l.contains("ViewChange view=1"));
                assertThat(n1.timer(Timeout.ONLY)).isNull();
            }
        }
    }
}
