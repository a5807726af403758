package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A doubtful scenario runs, with a notice. */
class NoticesTest {
    private static final String RAFT = "cluster: { protocol: raft, nodes: 3 }\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            question: Does issue #7 hold?    | 4:11: notice: 'Does issue' has no question mark
            network: { loss: 1 }             | 4:18: notice: the share '1' is read as 100%
            expect: { availability: 50% ± 1 }   | 4:25: notice: the share '1' is read as 100%
            expect: { availability: "< 101%" }  | 4:25: notice: '101%' is outside the bounds
            faults: [{ at: 0s, loss: { share: 1 } }] | 4:35: notice: the share '1' is read as 100%
            variants: { a: { network.loss: 5%, network: {} } } | 4:36: notice: network replaces the earlier change of network.loss
            variants: { a: { network: { loss: 5% }, network.loss: 0% } } | 4:41: notice: network.loss replaces a part of the earlier change of network
            """)
    void itRunsWithOneNotice(String line, String notice) throws Exception {
        assertThat(load(RAFT + line).notices())
                .singleElement()
                .asString()
                .startsWith("s.yaml:" + notice);
    }

    @Test
    void aShareOfOneIsAll() throws Exception {
        assertThat(load(RAFT + "network: { loss: 1 }")
                        .scenario()
                        .variants()
                        .get(0)
                        .setup())
                .isEqualTo(load(RAFT + "network: { loss: 100% }")
                        .scenario()
                        .variants()
                        .get(0)
                        .setup());
    }

    @Test
    void theLaterChangeOfTheCommandLineCounts() throws Exception {
        Loaded loaded = load(RAFT, "network.loss=5%", "network={ latency: 2ms }");
        assertThat(loaded.scenario())
                .isEqualTo(load(RAFT + "network: { latency: 2ms }").scenario());
        assertThat(loaded.notices()).singleElement().asString().contains("replaces the earlier");
    }

    @Test
    void anEscapedQuoteDoesNotEndATextInQuotes() throws Exception {
        assertThat(load(RAFT + "question: \"Is it &quot;safe&quot;?\"")
                        .scenario()
                        .question())
                .isEqualTo("Is it &quot;safe&quot;?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect: { availability: '< 99' }",
                "faults: [{ at: 0s, timeout: { on: n1, timer: Foo } }]"
            })
    void whatWouldBeMisreadIsRefused(String line) {
        assertThatThrownBy(() -> load(RAFT + line)).isInstanceOf(InvalidScenarioException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ", settings: { snapshot-every: 10 } }",
                " }\nfaults: [{ at: 0s, loss: { share: 5%, type: AppendEntries } }]",
                " }\nfaults: [{ at: 0s, timeout: { on: n1, timer: ElectionTimeout } }]"
            })
    void zooKeeperWithPartsOfRaftIsRefused(String rest) {
        assertThatThrownBy(() -> load("cluster: { system: zookeeper, nodes: 3" + rest))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("unknown");
    }

    @Test
    void aMistakeInZooKeeperIsReportedForZab() {
        assertThatThrownBy(() -> load(
                        "cluster: { system: zookeeper, nodes: 3, settings: { sync-limt: 1s } }"))
                .hasMessageContaining("did you mean 'sync-limit'?");
    }

    private static Loaded load(String lines, String... sets) throws InvalidScenarioException {
        return ScenarioLoader.load(
                new Source("s.yaml", "name: s\nduration: 1s\n" + lines + "\n"),
                new Overrides(List.of(sets), null, List.of()));
    }
}
