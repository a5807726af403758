package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.systems.ConsistencyKeys;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.scenario.Setup;
import dev.anachron.text.SourcePosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every system, with each of its levels and of its own settings, runs and serves its clients. */
@Tag("long")
class SystemsTest {
    private static final List<String> SYSTEMS = SystemProfile.NAMES;
    private static final SourcePosition HERE = SourcePosition.option("here");

    private static SystemProfile profile(String system) {
        return SystemProfile.named(system, HERE);
    }

    /** A system, what its client asks for, and its settings. */
    static Stream<List<String>> everyLevel() {
        List<List<String>> all = new ArrayList<>();
        for (String system : SYSTEMS) {
            all.add(List.of(system, "", "{}"));
            for (String kind : ConsistencyKeys.KEYS) {
                for (String level : profile(system).levels(kind)) {
                    String asked = profile(system).tree().find("account") != null
                            ? "consistency: " + level + ","
                            : "consistency: { " + kind + ": '" + level + "' },";
                    all.add(List.of(system, asked, "{}"));
                }
            }
            for (Entry option : profile(system).part("options").entries()) {
                for (Entry value : ((Mapping) option.value()).entries()) {
                    String needs = option.key().equals("appendfsync") ? "appendonly: yes, " : "";
                    String set = "{ " + needs + option.key() + ": '" + value.key() + "' }";
                    if (!value.key().equals("*")) { // it needs a single standby
                        all.add(List.of(system, "", set));
                    }
                }
            }
        }
        return all.stream();
    }

    private static String scenario(String system, String asked, String settings) {
        // DynamoDB's usual table is in one region.
        String regions = system.equals("dynamodb")
                ? ""
                : "regions: { eu: [n1, n2, n3, c1], us: [n4, n5, n6] }, between: { eu-us: 40ms }";
        return """
            name: one-level
            duration: 30s
            cluster: { system: %s, nodes: 6, settings: %s }
            network: { latency: 1ms, %s }
            clients:
              - { name: c1, %s workload: register, rate: 10/s }
            """.formatted(system, settings, regions, asked);
    }

    private static Setup setup(String yaml) throws InvalidScenarioException {
        Source source = new Source("s.yaml", yaml);
        return ScenarioLoader.load(source, Overrides.NONE)
                .scenario()
                .variants()
                .get(0)
                .setup();
    }

    @Test
    void aLevelThatTheModelLeavesOutIsNotDenied() {
        String yaml =
                "duration: 1s\ncluster: { system: cassandra, nodes: 3 }\nclients: [{ name: c, consistency: { reads: LOCAL_SERIAL } }]";
        assertThatThrownBy(() -> setup(yaml))
                .hasMessageContaining(
                        "cassandra has the level 'LOCAL_SERIAL', but the model leaves it out; expected one of ONE,");
        assertThatThrownBy(() -> setup(yaml.replace("LOCAL_", "REMOTE_")))
                .hasMessageContaining("cassandra offers no level 'REMOTE_SERIAL'");
    }

    @ParameterizedTest
    @MethodSource("everyLevel")
    void aLevelServesReadsAndWrites(List<String> given) throws Exception {
        // Overlapping serial reads of one object outbid each other at this distance.
        String asked = given.get(1) + (given.get(1).contains("SERIAL") ? " arrivals: closed," : "");
        Run run = Simulation.run(setup(scenario(given.get(0), asked, given.get(2))), 1);
        List<Operation> done =
                run.history().operations().stream().filter(Operation::ok).toList();
        assertThat(done).filteredOn(Operation::isRead).hasSizeGreaterThan(20);
        assertThat(done).filteredOn(operation -> !operation.isRead()).hasSizeGreaterThan(20);
    }

    /** Nothing in a profile is without its source, and each says what it leaves out. */
    @ParameterizedTest
    @FieldSource("SYSTEMS")
    void everyLineSaysWhereItIsFrom(String system) {
        SystemProfile profile = profile(system);
        List<Tree> lines =
                new ArrayList<>(List.of(profile.part("protocol"), profile.part("default")));
        for (String part : List.of(
                "settings",
                "nodes-have",
                "single-node",
                "levels",
                "isolation",
                "isolation-settings",
                "transactions")) {
            profile.part(part).entries().forEach(line -> lines.add(line.value()));
        }
        profile.part("options")
                .entries()
                .forEach(option -> ((Mapping) option.value())
                        .entries()
                        .forEach(value -> lines.add(value.value())));
        for (Entry level : profile.part("account").entries()) {
            Tree.entriesOf(level.value()).forEach(line -> lines.add(line.value()));
        }
        lines.add(profile.part("driver"));
        lines.addAll(profile.refused());
        if (profile.tree().find("isolation-driver") != null) {
            lines.add(profile.part("isolation-driver"));
        }
        assertThat(lines)
                .allSatisfy(line -> assertThat(Tree.textOf(((Mapping) line).value("source")))
                        .as(TreeWriter.flow(line))
                        .hasSizeGreaterThan(10));
        assertThat(Tree.itemsOf(profile.tree().value("left-out")))
                .as("a note has no conditions, since it changes no conclusion")
                .allSatisfy(
                        note -> assertThat(Tree.keysOf(note)).isSubsetOf("is", "source", "levels"));
        assertThat(profile.tree().entries())
                .extracting(Entry::key)
                .isSubsetOf(
                        "title",
                        "as-of",
                        "protocol",
                        "settings",
                        "nodes-have",
                        "single-node",
                        "options",
                        "account",
                        "levels",
                        "default",
                        "isolation",
                        "isolation-settings",
                        "transactions",
                        "pacelc",
                        "measured",
                        "driver",
                        "isolation-driver",
                        "refused",
                        "left-out");
    }

    @Test
    void whatTheScenarioSaysComesBeforeWhatTheSystemSays() throws Exception {
        Setup setup = setup("""
            name: own
            duration: 5s
            cluster:
              system: postgresql
              nodes: 3
              settings: { synchronous_commit: off, fencing: told }
              disk: { sync: 7ms }
            clients:
              - { name: c1, workload: register, consistency: standby, routing: sticky }
            """);
        assertThat(setup.cluster().protocol().name()).isEqualTo("primary-backup");
        assertThat(setup.cluster().settings().choice("replication")).isEqualTo("async");
        assertThat(setup.cluster().settings().choice("fencing")).isEqualTo("told");
        assertThat(setup.cluster().settings().choice("failover")).isEqualTo("none");
        assertThat(setup.cluster().work().flushEveryNanos()).isEqualTo(7_000_000);
        assertThat(setup.clients().get(0).settings().policy().name()).isEqualTo("sticky");
        assertThat(setup.clients().get(0).settings().levels().reads().text()).isEqualTo("eventual");
    }

    @Test
    void oneWordIsForReadsAndWritesWhereThereIsSuchAWrite() throws Exception {
        String cluster = "name: s\nduration: 5s\ncluster: { system: %s, nodes: 3 }\nclients:"
                + " [{ name: c1, consistency: %s }]\nscript: [{ at: 1s, client: c1, %s }]";
        Setup cassandra = setup(cluster.formatted("cassandra", "QUORUM", "write: { x: 1 }"));
        assertThat(cassandra.clients().get(0).settings().levels().toString())
                .isEqualTo("Levels[reads=ConsistencyLevel[text=quorum],"
                        + " writes=ConsistencyLevel[text=quorum]]");
        Setup dynamo = setup(cluster.formatted("dynamodb", "eventual", "write: { x: 1 }"));
        assertThat(dynamo.clients().get(0).settings().levels().toString())
                .isEqualTo("Levels[reads=ConsistencyLevel[text=eventual],"
                        + " writes=ConsistencyLevel[text=strong]]");
        Setup step = setup(cluster.formatted("cassandra", "ONE", "read: x, consistency: ALL"));
        assertThat(String.valueOf(step.script().get(0).level())).contains("all");
    }

    /** The engine for pages has files only if its compiler names them. */
    @Test
    void everyProfileIsInTheEngineForPages() throws IOException {
        String compiler = Files.readString(
                Path.of("browser/src/main/java/dev/anachron/browser/compile/Redirection.java"));
        assertThat(SystemProfile.NAMES)
                .allSatisfy(name -> assertThat(compiler).contains("\"systems/" + name + ".yaml\""));
    }
}
