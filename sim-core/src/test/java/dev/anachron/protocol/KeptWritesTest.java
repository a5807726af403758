package dev.anachron.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.lost.Losses;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.fault.disk.PowerCut;
import dev.anachron.fault.process.Crash;
import dev.anachron.history.Operation;
import dev.anachron.protocol.cache.CacheProtocol;
import dev.anachron.protocol.gossip.GossipProtocol;
import dev.anachron.protocol.labstore.LabProtocol;
import dev.anachron.testing.Setups;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Durability of stores without a log. Some of their nodes do not note what their disks have kept,
 * and checkers must know it nevertheless.
 */
class KeptWritesTest {
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    private static Setups store(String protocol) {
        return switch (protocol) {
            case "cache" ->
                Setups.of(new CacheProtocol(), 3)
                        .set("ttl", SimTime.seconds(5))
                        .set("layers", false)
                        .set("fetch-timeout", SimTime.millis(500))
                        .set("serve-stale", false)
                        .set("invalidate", false)
                        .set("gossip", 0L)
                        .set("bugs", List.of());
            case "lab-store" ->
                Setups.of(new LabProtocol(), 3)
                        .set("heartbeat", SimTime.millis(100))
                        .set("election-timeout", SimTime.millis(300))
                        .set("peer-timeout", SimTime.millis(100))
                        .set("write-quorum", 2L)
                        .set("read-quorum", 2L)
                        .set("repairs", List.of());
            default ->
                Setups.of(new GossipProtocol(), 3)
                        .set("interval", SimTime.millis(100))
                        .set("partners", 1L)
                        .set("style", "push")
                        .set("counters", "pn-counter")
                        .set("sets", "or-set")
                        .set("bugs", List.of());
        };
    }

    private static Verdict durability(Setups setups) {
        Run run = Simulation.run(setups.seconds(3).build(), 1);
        return new Durability().check(new Dossier(run.history(), run.trace()));
    }

    /** Disks are flushed every ten seconds, so a power cut loses the write and a crash does not. */
    @ParameterizedTest(name = "{0}, down for {1} ms")
    @CsvSource({"cache, 300", "cache, -1", "gossip, 300", "gossip, -1"})
    void aCrashLosesNothingAndAPowerCutDoes(String protocol, long downMillis) {
        Setups crashed = written(protocol).fault(1000, downMillis, new Crash(ALL));
        assertThat(durability(crashed))
                .isEqualTo(Verdict.validFor(1, "acknowledged write", "was kept."));
        Setups cut = written(protocol).fault(1000, downMillis, new PowerCut(ALL));
        assertThat(durability(cut).status()).isEqualTo(Status.INVALID);
    }

    private static Setups written(String protocol) {
        return store(protocol)
                .flushEvery(SimTime.seconds(10))
                .scriptedClient("c1")
                .step(500, "c1", new Command.Write("x", 1));
    }

    /**
     * After a power cut, the origin of a cache gives the number of a lost write to the next one.
     */
    @Test
    void aWriteWithTheNumberOfALostOneIsAnotherWrite() {
        Setups cut = written("cache")
                .fault(1000, 300, new PowerCut(ALL))
                .step(2000, "c1", new Command.Write("y", 2));
        Run run = Simulation.run(cut.seconds(3).build(), 1);
        assertThat(run.history().operations())
                .extracting(Operation::version)
                .containsOnly(new Version(1, 1));
        assertThat(Losses.writes(new Dossier(run.history(), run.trace())))
                .extracting(Operation::command)
                .containsExactly(new Command.Write("x", 1));
    }

    /** The node that takes an addition adds to the sum that it has. */
    @ParameterizedTest
    @ValueSource(strings = {"cache", "gossip", "lab-store"})
    void aLaterSumIncludesTheEarlierAdditions(String protocol) {
        Verdict verdict = durability(store(protocol).counterClient("c1", 20, 0));
        assertThat(verdict.status()).as(verdict.reason()).isEqualTo(Status.VALID);
        assertThat(verdict.tested()).isTrue();
    }
}
