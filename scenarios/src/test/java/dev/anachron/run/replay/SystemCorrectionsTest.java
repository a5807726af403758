package dev.anachron.run.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.scenario.Setup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code replay} names a correction only for the clusters that it changes. */
@Tag("slow")
class SystemCorrectionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        system: postgresql, nodes: 1, settings: { isolation: read committed }  | (?s)PostgreSQL now waits.*
        system: spanner, nodes: 3, settings: { isolation: serializable }       | a shard now replicates.*
        system: postgresql, nodes: 2                                           | writes that wait now share a flush.*
        system: cockroachdb, nodes: 3, settings: { isolation: serializable }   | writes that wait now share a flush.*
        protocol: transactions, nodes: 2, settings: { serializable-by: snapshots, timestamps: clocks } | ''
        """)
    void aClusterGetsItsOwnCorrections(String cluster, String sentences) throws Exception {
        Source source =
                new Source("s.yaml", "name: s\nduration: 1s\ncluster: { " + cluster + " }\n");
        Setup setup = ScenarioLoader.load(source, Overrides.NONE)
                .scenario()
                .variants()
                .get(0)
                .setup();
        assertThat(String.join("\n", SystemCorrections.of(setup))).matches(sentences);
    }
}
