package dev.anachron.load;

import dev.anachron.docs.Generated;
import dev.anachron.load.systems.ConsistencyKeys;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.text.SourcePosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/reference/systems.md} is made from the systems' profiles.
 * {@code -Danachron.golden=rewrite} writes it anew.
 */
class SystemsReferenceTest {

    private final StringBuilder page = new StringBuilder();

    @Test
    void thePageIsWhatTheProfilesSay() throws IOException {
        line("# Systems");
        line("");
        line(
                "A profile describes a real system with Anachron's protocols. `cluster: { system: cassandra,");
        line(
                "nodes: 6 }` selects the protocol and settings below. Clients can use the system's own levels, such as `LOCAL_QUORUM`.");
        line("Your own settings override the profile ([cluster.md](cluster.md#systems)).");
        line(
                "A profile is a model: each says what it refuses and what it leaves out, and whether it was measured against the real system.");
        line(
                "Figures are medians, with the range in brackets; those of the model come from ten seeds. The real servers ran on loopback,");
        line(
                "on two shared x86-64 cores. Failover is the time from the fault until a write succeeds again.");
        line(
                "“Here” is the simulation, “there” the real system, and “ours” marks a choice of the profile.");
        SystemProfile.NAMES.forEach(this::system);
        Generated.check("systems.md", page.toString());
    }

    private void system(String name) {
        SystemProfile profile = SystemProfile.named(name, SourcePosition.option(name));
        line("");
        line("## `" + name + "`: " + Tree.textOf(profile.tree().value("title")));
        line("");
        line("As of " + Tree.textOf(profile.tree().value("as-of")) + ".");
        measured(profile);
        table("cluster", "source");
        row("`protocol: " + profile.protocol() + "`", profile.part("protocol"));
        for (String part : List.of("settings", "nodes-have")) {
            Mapping lines = profile.part(part);
            lines.entries()
                    .forEach(line -> row(
                            "`" + line.key() + ": " + flow(SystemProfile.is(lines, line.key()))
                                    + "`",
                            line.value()));
        }
        options(profile);
        table("level", "of reads", "of writes", "source");
        profile.part("levels")
                .entries()
                .forEach(level -> row(
                        "`" + level.key() + "`"
                                + here(profile.level(level.key(), ConsistencyKeys.READS))
                                + here(profile.level(level.key(), ConsistencyKeys.WRITES)),
                        level.value()));
        line("");
        line("Without `consistency`: `" + flow(SystemProfile.is(profile.tree(), "default")) + "` ("
                + source(profile.part("default")) + ").");
        line("");
        line("Without `sees` or `routing`: `" + flow(SystemProfile.is(profile.tree(), "driver"))
                + "` (" + source(profile.part("driver")) + ").");
        account(profile);
        isolation(profile);
        if (!profile.refused().isEmpty()) {
            table("refused", "why", "source");
            for (Mapping refused : profile.refused()) {
                Tree unless = refused.value("unless");
                row(
                        "`" + flow(refused.value("if")) + "`"
                                + (unless == null ? "" : " unless `" + flow(unless) + "`") + " | "
                                + Tree.textOf(refused.value("is")),
                        refused);
            }
        }
        if (!profile.leftOut().isEmpty()) {
            line("");
            line("Left out or simplified:");
            line("");
        }
        for (Tree what : Tree.itemsOf(profile.tree().value("left-out"))) {
            if (what instanceof Mapping more) {
                line("- " + Tree.textOf(more.value("is"))
                        + (more.find("source") == null ? "" : " (" + source(more) + ")"));
            } else {
                line("- " + Tree.textOf(what));
            }
        }
    }

    private void measured(SystemProfile profile) {
        Mapping measured = profile.part("measured");
        line("");
        if (measured.entries().isEmpty()) {
            line("**No table of measurements.** The profile follows the system's documents.");
            return;
        }
        line("**Measured** against " + Tree.textOf(measured.value("against")) + ". "
                + Tree.textOf(measured.value("method")));
        table("figure", "real", "simulated", "deviation");
        for (Tree figure : Tree.itemsOf(Objects.requireNonNull(measured.value("figures")))) {
            line(Tree.itemsOf(figure).stream()
                    .map(Tree::textOf)
                    .collect(Collectors.joining(" | ", "| ", " |")));
        }
    }

    private void account(SystemProfile profile) {
        List<Entry> levels = profile.part("account").entries();
        if (levels.isEmpty()) {
            return;
        }
        line("");
        line(
                "The account has the weakest level that a writing client names, which replaces that default. Stronger reads are refused.");
        table("account", "setting", "source");
        for (Entry level : levels) {
            Mapping lines = (Mapping) level.value();
            for (Entry line : lines.entries()) {
                row(
                        "`" + level.key() + "` | `" + line.key() + ": "
                                + flow(SystemProfile.is(lines, line.key())) + "`",
                        line.value());
            }
        }
    }

    private void options(SystemProfile profile) {
        for (Entry option : profile.part("options").entries()) {
            table("`" + option.key() + "`", "here", "source");
            Mapping values = (Mapping) option.value();
            values.entries()
                    .forEach(value -> row(
                            "`" + value.key() + "` | `"
                                    + flow(SystemProfile.is(values, value.key())) + "`",
                            value.value()));
        }
    }

    private void isolation(SystemProfile profile) {
        Mapping levels = profile.part("isolation");
        if (levels.entries().isEmpty()) {
            return;
        }
        line("");
        line(
                "With `isolation` in its `settings`, the system runs [`transactions`](cluster.md#transactions):");
        table("`isolation`", "here", "source");
        levels.entries()
                .forEach(level -> row(
                        "`" + level.key() + "` | `" + flow(SystemProfile.is(levels, level.key()))
                                + "`",
                        level.value()));
        for (String part : List.of("isolation-settings", "transactions")) {
            Mapping cluster = profile.part(part);
            cluster.entries()
                    .forEach(line -> row(
                            "any | `" + line.key() + ": "
                                    + flow(SystemProfile.is(cluster, line.key())) + "`",
                            line.value()));
        }
        Tree driver = SystemProfile.is(profile.tree(), "isolation-driver");
        if (driver != null) {
            row("any | clients: `" + flow(driver) + "`", profile.part("isolation-driver"));
        }
    }

    private static String here(@Nullable Tree level) {
        return level == null ? " |" : " | `" + flow(level) + "`";
    }

    private static String flow(@Nullable Tree tree) {
        return TreeWriter.flow(Objects.requireNonNull(tree));
    }

    private static String source(Tree line) {
        return Tree.textOf(((Mapping) line).value(SystemProfile.SOURCE));
    }

    private void table(String... columns) {
        List<String> rules = new ArrayList<>();
        for (int i = 0; i < columns.length; i++) {
            rules.add("---");
        }
        line("");
        line("| " + String.join(" | ", columns) + " |");
        line("|" + String.join("|", rules) + "|");
    }

    private void row(String left, Tree line) {
        line("| " + left + " | " + source(line).replace("|", "\\|") + " |");
    }

    private void line(String text) {
        page.append(text).append('\n');
    }
}
