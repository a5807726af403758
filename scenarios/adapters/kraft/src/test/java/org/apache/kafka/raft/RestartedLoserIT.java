package org.apache.kafka.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asserts a fault of kafka-raft 4.2.0, without Anachron. */
class RestartedLoserIT {
    @Test
    void theLoserOfAnElectionRestartsAsCandidateAndThrows(@TempDir Path folder) {
        List<Integer> voters = List.of(1, 2, 3);
        Replica loser = new Replica(1, voters, folder);
        Replica winner = new Replica(2, voters, folder);
        Replica third = new Replica(3, voters, folder);

        loser.elapse(2_000);
        winner.elapse(2_000);
        loser.ask(third); // pre-vote
        winner.ask(third); // pre-vote
        winner.ask(third); // vote
        assertThat(loser.quorum().isCandidate()).isTrue();
        assertThat(winner.quorum().isLeader()).isTrue();

        winner.ask(loser); // begin of the epoch
        loser.ask(winner); // fetch
        assertThat(loser.quorum().isFollower()).isTrue();

        loser.restart();
        assertThat(loser.quorum().isCandidate()).isTrue();
        assertThatIllegalStateException()
                .isThrownBy(() -> loser.ask(third))
                .withMessage("Received unexpected invalid request error");
    }
}
