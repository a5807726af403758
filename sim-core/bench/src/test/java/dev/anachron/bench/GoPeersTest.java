package dev.anachron.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.anachron.base.SimTime;
import dev.anachron.bench.RegisterHistories.Size;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Peers in Go do the same work as ours. Without Go, only what becomes of their output is tested.
 */
class GoPeersTest {
    private static final Path BENCH = Path.of("");

    @Test
    void withoutGoThereAreNone() {
        assertThat(GoPeers.build(BENCH, "no-such-go")).isNull();
    }

    @Test
    void aSimulationIsALine() {
        GoPeers.Simulated simulated =
                GoPeers.Simulated.of("commits 200 messages 2000 events 2200 runs 4 nanos 5000");
        assertThat(simulated.done()).isEqualTo(new RaftLoad.Done(200, 2000, 2200));
        assertThat(simulated.runs()).isEqualTo(4);
        assertThat(simulated.nanosPerCommit()).isEqualTo(25);
    }

    @Test
    void aJudgementIsALine() {
        assertThat(GoPeers.Judged.of("legal true nanos 12"))
                .isEqualTo(new GoPeers.Judged(true, 12));
        assertThat(GoPeers.Judged.of("legal false nanos 9"))
                .isEqualTo(new GoPeers.Judged(false, 9));
        assertThat(GoPeers.Judged.of("gave up")).isNull();
        assertThatThrownBy(() -> GoPeers.Judged.of("panic")).hasMessageEndingWith("not: panic");
    }

    @Test
    void anOperationIsALine() {
        String lines = RegisterHistories.of(new Size(6, 1, 2, 3, true)).operations().stream()
                .map(RegisterLines::line)
                .collect(Collectors.joining());
        assertThat(lines).isEqualTo("""
                cas 1 0 2 0 961 483717
                cas 1 2 2 0 484040 630774
                read 0 -1 -1 -1 631653 1360121
                write 0 -1 0 -1 1360326 3336264
                cas 1 0 1 0 3336307 4791725
                cas 0 0 0 1 4792235 6108478
                """);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 64})
    void etcdCommitsAsMuch(int clients) throws IOException {
        long nanos = SimTime.seconds(2);
        GoPeers.Simulated etcd = built().raft(clients, nanos, 1);
        RaftLoad.Done ours = new RaftLoad(Contender.OURS, clients, nanos).run(7);
        assertThat((double) etcd.done().commits() / etcd.runs() / ours.commits())
                .isCloseTo(1, within(0.1));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "3, true"})
    void porcupineAgreesWithTheGenerator(int swaps, boolean legal) throws IOException {
        GoPeers.Judged judged =
                built().check(RegisterHistories.of(new Size(500, 5, 2, swaps, legal)));
        assertThat(judged).isNotNull().extracting(GoPeers.Judged::legal).isEqualTo(legal);
    }

    private static GoPeers built() {
        GoPeers peers = GoPeers.build(BENCH, "go");
        assumeThat(peers).isNotNull();
        return Objects.requireNonNull(peers);
    }
}
