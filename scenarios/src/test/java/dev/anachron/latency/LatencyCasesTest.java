package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.base.Distribution;
import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.cli.Ran;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands whose numbers flattered, or whose runs went wrong under load or far apart. */
@Tag("long")
class LatencyCasesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            worse-looks-better                                              | 1 | 573 of 1,505 reads had not succeeded & but it is infinite & the p99 read latency was over 1 s
            worse-looks-better --set expect={latency.read.sent.p99:_'<9s'}  | 1 | 1 of 2 expectations of the scenario met
            worse-looks-better --set expect={latency.read.answered.p99:_'<10ms'} | 1 | but it is at least 5
            p99-of-survivors                                                | 0 | over 20 ms (219 of 1,611 reads timed out
            frozen-half --set about=latency.read.p99 --details               | 1 | 4.9 s in a pause of n1 & The p99 read latency was 4.9 s
            frozen-half --set clients.c.arrivals=closed --set expect={latency.read.offered.p99:_'4.9s±2%'}  | 0 | 1 of 1 expectations of the scenario met
            frozen-half --set clients.c.waits=false                         | 1 | 478 of 964 reads got no result & but it is infinite
            open-load --variant one-client --details                        | 0 | Not sent: 45 % & 8,010 offered, 3,574 skipped
            etcd-no-group-commit --set duration=4300ms                      | 0 | 1 of 1 expectations of the scenario met
            local-read-repairs-abroad                                       | 0 | Stale reads 2
            consul-empty-read                                               | 0 | 1 of 1 expectations of the scenario met
            consul-empty-read --set cluster.settings.read-after-contact=false | 1 | 127
            mongodb-own-write                                               | 0 | 1 of 1 expectations of the scenario met
            pings                                                           | 2 | pings.csv:2:21: '0.52' has no unit
            pings --set network.latency={empirical:_{file:_pings.csv,_unit:_ms,_round-trips:_true}} | 0 | linearizability
            pings --set network.latency={empirical:_{file:_pings.csv,_column:_rt}} | 2 | did you mean 'rtt'
            preferred-far                                                   | 0 | 2 of 2 expectations of the scenario met
            preferred-far --set variants.same={cluster.nodes:_[n1,n2,n3]}   | 0 | The variants base and same ran identically
            client-forgets-leader                                           | 0 | 4 of 4 expectations of the scenario met
            warm-up --variant base --set network.latency=100ms              | 0 | Lost writes 0, no outage
            warm-up --variant base --set about=latency.write.p50@d          | 2 | unknown client, group or region
            warm-up --variant base --set measure={from:_2s,_until:_1s}      | 2 | the window ends before it begins
            preferred-far --variant base --set clients=[{name:_c,_workload:_register,_rate:_9000/s}] --set duration=1s | 1 | the farthest follower gets at most 1,067 entries per second
            pipelining-off                                                  | 0 | 101 ms
            one-request-whole-run                                           | 3 | longest outage 1.2 s (ann) & too few requests
            open-load --variant one-client --set clients.c.arrivals=open --set clients.c.rate=1500/s --set duration=2s | 0 | the queue kept growing & had not succeeded when the run ended
            """)
    void aRun(String command, int code, String said) {
        List<String> words =
                new ArrayList<>(List.of("run", "--no-report", "--out", folder.toString()));
        Stream.of((Experiment.FOLDER + command.replaceFirst("^\\S+", "$0.yaml")).split(" "))
                .forEach(word -> words.add(word.replace('_', ' ')));
        Ran ran = Ran.of(words.toArray(String[]::new));
        assertThat((ran.err() + ran.out()).replaceAll("\\s+", " "))
                .contains(said.split(" & "))
                .doesNotContain("storm");
        assertThat(ran.code()).isEqualTo(code);
    }

    @Test
    void aHistoryWithoutASuccessIsUndecided() {
        Ran ran = Ran.of("check", Experiment.FOLDER + "nothing-succeeded.edn");
        assertThat(ran.out()).startsWith("Undecided").contains("No operation succeeded");
        assertThat(ran.code()).isEqualTo(3);
    }

    @Test
    void freshAtAgreesWithTheReadsOfTheRun() throws Exception {
        Experiment.Numbers run = Experiment.of("probe-slow-disk", "base").run(1);
        assertThat(run.of("fresh-at.0ms"))
                .isCloseTo(100 - run.of("stale-share"), within(1.0))
                .isCloseTo(53.2, within(1.0));
    }

    @Test
    void faultsOfAnOpenClientStrikeAllItsConnections() throws Exception {
        Experiment.Numbers run = Experiment.ofText("""
        duration: 3s
        cluster: { protocol: gossip, nodes: 1 }
        network: { links: { c-n1: 50ms } }
        clients: [ { name: c, workload: register, rate: 200/s, arrivals: open } ]
        faults: [ { at: 1s, for: 500ms, pause: c }, { at: 2s, partition: [[c], [n1]] } ]
        """).run(1);
        assertThat(run.dossier().history().reads())
                .anyMatch(read -> read.client().name().equals("c~10"))
                .allMatch(read -> read.latencyNanos() >= SimTime.millis(100)
                        && read.invokedNanos() < SimTime.seconds(2))
                .noneMatch(read -> new Interval(SimTime.SECOND, SimTime.millis(1500))
                        .contains(read.returnedNanos()));
    }

    @Test
    void aLargeFileKeepsItsMeanAndItsTail() throws Exception {
        Files.write(
                folder.resolve("rtt.txt"),
                IntStream.rangeClosed(1, 47_348)
                        .mapToObj(i -> "host  " + i + " " + (i % 100 == 0 ? 9000 : 50))
                        .toList());
        Path file = Files.writeString(folder.resolve("a.yaml"), """
        duration: 1s
        cluster: { protocol: gossip, nodes: 1 }
        network: { latency: { empirical: { file: rtt.txt, unit: us, column: 3, round-trips: false } } }
        """);
        Loaded loaded =
                ScenarioLoader.load(Source.read(file.toString(), "a scenario"), Overrides.NONE);
        List<Double> values = ((Distribution.Empirical) loaded.scenario()
                        .variants()
                        .get(0)
                        .setup()
                        .network()
                        .topology()
                        .standard()
                        .nanos())
                .values();
        assertThat(values.stream().mapToDouble(one -> one).average().orElseThrow())
                .isCloseTo(50_000 + 8_950_000.0 * 473 / 47_348, within(1.0));
        assertThat(values).endsWith(9e6);
        assertThat(loaded.notices()).singleElement().asString().contains("47,348 values");
    }

    @Test
    void aRegisterWorkloadClaimsNoNames() throws Exception {
        assertThat(Experiment.of("busy-quorum", "base", "duration=1s").measure("double-claims"))
                .isNaN();
    }

    @Test
    void aNarrowLinkIsOverloadedButADeadNodeIsNot() throws Exception {
        String yaml = """
                duration: 20s
                cluster: { protocol: gossip, nodes: 1 }
                clients: [ { name: c, workload: register, rate: 200/s, arrivals: open, retry: 30s, timeout: 30s } ]
                """;
        Experiment.Numbers narrow = Experiment.ofText(
                        yaml + "faults: [{ at: 0s, bandwidth: { rate: 5KB/s } }]")
                .run(1);
        assertThat(narrow.of("queue-growth"))
                .isPositive()
                .isCloseTo(200 - narrow.of("throughput"), within(25.0));
        assertThat(Experiment.ofText(yaml + "faults: [{ at: 1s, crash: n1 }]")
                        .measure("queue-growth"))
                .isZero();
    }
}
