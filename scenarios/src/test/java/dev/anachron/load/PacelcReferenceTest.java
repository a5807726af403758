package dev.anachron.load;

import dev.anachron.base.SimTime;
import dev.anachron.docs.Generated;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.library.Library;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Tree;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.text.SourcePosition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/reference/pacelc.md} is measured in the scenario {@code pacelc-card}.
 * {@code -Danachron.golden=rewrite} rewrites it.
 */
@Tag("long")
class PacelcReferenceTest {

    /**
     * When the clients at c are cut off, and a message from another site takes this long at least.
     */
    private static final long CUT_NANOS = SimTime.seconds(12);

    private static final long HEALED_NANOS = SimTime.seconds(28);
    private static final long ELSEWHERE_NANOS = SimTime.millis(20);

    @Test
    void theLettersAreThoseThatWereMeasured() throws Exception {
        Scenario scenario = ScenarioLoader.load(new Library().find("pacelc-card"), Overrides.NONE)
                .scenario();
        StringBuilder page = new StringBuilder("""
                # PACELC, measured

                The letters of each system at one of its levels, from `./anachron run pacelc-card`: three sites that are
                20 ms apart, and clients at one of them, which is cut off for 16 s. The rule:

                - **PA** if more than 90 percent of a client's operations succeed while its site is cut off, **PC** if fewer than
                  25 percent do, **PA, then PC** in between;
                - **EL** if the median answer before that takes less than a message from another site, **EC** otherwise.

                The published letters are those of a system's defaults, and say nothing about a level.

                | system and level | reads | writes | published |
                |---|---|---|---|
                """);
        Set<String> sources = new LinkedHashSet<>();
        for (Variant variant : scenario.variants()) {
            List<Operation> operations =
                    Simulation.run(variant.setup(), scenario.seed()).history().operations();
            SystemProfile system = system(variant.name());
            page.append("| ")
                    .append(variant.name())
                    .append(" | ")
                    .append(letters(operations, Operation::isRead, "reader"))
                    .append(" | ")
                    .append(letters(operations, operation -> !operation.isRead(), "writer"))
                    .append(" | ")
                    .append(text(SystemProfile.is(system.tree(), "pacelc")))
                    .append(" |\n");
            sources.add(source(system));
        }
        sources.remove("");
        page.append("\nPublished: ").append(String.join("; ", sources)).append(".\n");
        Generated.check("pacelc.md", page.toString());
    }

    private static SystemProfile system(String variant) {
        String name = SystemProfile.NAMES.stream()
                .filter(variant::startsWith)
                .findFirst()
                .orElseThrow();
        return SystemProfile.named(name, SourcePosition.option(name));
    }

    private static String source(SystemProfile system) {
        return system.tree().value("pacelc") instanceof Tree.Mapping line
                ? text(line.value(SystemProfile.SOURCE))
                : "";
    }

    private static String text(@Nullable Tree tree) {
        return tree == null ? "" : Objects.requireNonNull(Tree.textOf(tree));
    }

    private static String letters(List<Operation> all, Predicate<Operation> kind, String client) {
        List<Operation> own = all.stream()
                .filter(operation -> operation.client().name().equals(client))
                .filter(kind)
                .toList();
        List<Operation> cutOff = own.stream()
                .filter(operation -> operation.invokedNanos() >= CUT_NANOS
                        && operation.invokedNanos() < HEALED_NANOS)
                .toList();
        double served = cutOff.stream().filter(Operation::ok).count() / (double) cutOff.size();
        long[] latencies = own.stream()
                .filter(operation -> operation.ok() && operation.returnedNanos() < CUT_NANOS)
                .mapToLong(Operation::latencyNanos)
                .sorted()
                .toArray();
        String partition = served > 0.9 ? "PA" : served < 0.25 ? "PC" : "PA, then PC";
        return partition + (latencies[latencies.length / 2] < ELSEWHERE_NANOS ? "/EL" : "/EC");
    }
}
