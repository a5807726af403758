package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario.Variant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A variant of a scenario in this package's resources, or of one given as text. */
record Case(Variant variant) {
    static final Path FOLDER = Path.of("src/test/resources/dev/anachron/plain");

    static Case of(String file, String variant, String... sets) throws Exception {
        return all(Files.readString(FOLDER.resolve(file + ".yaml")), sets).stream()
                .filter(one -> one.variant.name().equals(variant))
                .findFirst()
                .orElseThrow();
    }

    static List<Case> all(String yaml, String... sets) throws Exception {
        return ScenarioLoader.load(
                        new Source("case.yaml", yaml),
                        new Overrides(List.of(sets), null, List.of()))
                .scenario()
                .variants()
                .stream()
                .map(Case::new)
                .toList();
    }

    /**
     * The rows of a table whose columns are separated by bars. A line that begins with # is a
     * comment.
     */
    static List<List<String>> rows(String table) {
        return rows(table, "\\|");
    }

    static List<List<String>> rows(String table, String separator) {
        return table.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line ->
                        Stream.of(line.split(separator, -1)).map(String::strip).toList())
                .toList();
    }

    /** The seeds of a table's cases. */
    static List<Long> seeds() {
        return Sample.isExhaustive() ? List.of(1L, 2L, 3L) : List.of(1L);
    }

    Run run(long seed) {
        return Simulation.run(variant.setup(), seed);
    }

    Judged judged(long seed) {
        return Judgement.check(List.of(new Simulated(variant, run(seed)))).get(0);
    }

    /** The operations of a client that began between two seconds of a run, and ended. */
    static List<Operation> operations(
            Run run, String client, double fromSeconds, double toSeconds) {
        return run.history().operations().stream()
                .filter(one -> one.client().owner().name().equals(client)
                        && one.returnedNanos() != SimTime.NEVER)
                .filter(one -> one.invokedNanos() >= fromSeconds * SimTime.SECOND
                        && one.invokedNanos() < toSeconds * SimTime.SECOND)
                .toList();
    }

    static double share(List<Operation> operations, Predicate<Operation> which) {
        assertThat(operations).isNotEmpty();
        return operations.stream().filter(which).count() / (double) operations.size();
    }

    static Predicate<Operation> servedBy(String node) {
        return one -> new NodeId(node).equals(one.servedBy());
    }
}
