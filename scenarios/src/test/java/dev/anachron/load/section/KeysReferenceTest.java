package dev.anachron.load.section;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.docs.Generated;
import dev.anachron.fault.Faults;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.measured.RoundTrips;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Syntax;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/keys.md} is made from the keys that the readers declare. */
class KeysReferenceTest {
    private final StringBuilder page = new StringBuilder("""
            # Keys of a scenario

            Examples and rules are on the pages about [scenarios](scenario.md), [clusters](cluster.md),
            [clients](clients.md) and [faults](faults.md). `*` is a name that you choose.
            """);

    @Test
    void thePageIsWhatTheReadersDeclare() throws IOException {
        table("## Top level", ScenarioReader.DECLARED);
        ScenarioReader.DECLARED.forEach(key -> section("##", key.name(), key.value()));
        faults();
        table("## Latencies", LatencyReader.DECLARED);
        LatencyReader.DECLARED.forEach(key -> section("###", key.name(), key.value()));
        page.append("\n## Measured regions\n\n| `network.between` | regions |\n|---|---|\n");
        RoundTrips.NAMES.forEach(
                name -> row(code(name), code(RoundTrips.named(name).regions())));
        Generated.check("keys.md", page.toString());
    }

    /** The settings of each kind are left to the catalogue. */
    private void faults() {
        List<Key> keys = keys(FaultsReader.syntax(Faults.ALL));
        table("## `faults`", named(keys, FaultsReader.TIMES));
        row(
                Faults.ALL.stream()
                        .map(kind ->
                                "[" + code(kind.name()) + "](catalogue.md#" + kind.name() + ")")
                        .collect(Collectors.joining(", ")),
                "",
                "The kind of the fault.");
        Faults.ALL.forEach(kind -> assertThat(kind.summary()).as(kind.name()).isNotBlank());
        table("### Triggers", keys(TriggerReader.syntax()));
        Key loss = named(keys, List.of("loss")).get(0);
        table("### Selecting messages", named(keys(loss.value()), FaultsReader.FILTER));
    }

    private void section(String level, String path, Syntax value) {
        List<Key> keys = keys(value);
        if (keys.isEmpty()) {
            return;
        }
        String name = value instanceof Syntax.MapOf ? path + ".*" : path;
        table(level + " " + code(name), keys);
        // The ranges of a kind have nothing to explain but their names, which this table has.
        if (!path.equals("nemesis.kinds")) {
            keys.forEach(key -> section("###", name + "." + key.name(), key.value()));
        }
    }

    private void table(String heading, List<Key> keys) {
        page.append('\n').append(heading).append("\n\n| key | values | meaning |\n|---|---|---|\n");
        for (Key key : keys) {
            assertThat(key.meaning()).as("the meaning of " + key.name()).isNotBlank();
            row(code(key.name()), values(key.value()), key.meaning());
        }
    }

    private void row(String... cells) {
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    private static String values(Syntax syntax) {
        return forms(syntax)
                .map(KeysReferenceTest::value)
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(", or "));
    }

    private static String value(Syntax form) {
        switch (form) {
            case Syntax.Single single
            when single.only() -> {
                return code(single.words());
            }
            case Syntax.Keys map -> {
                return map.keys().size() > 3
                        ? "more keys"
                        : code("{ " + String.join(", ", Key.names(map.keys())) + " }");
            }
            case Syntax.Defined defined -> {
                return switch (defined) {
                    case LATENCY -> "[latencies](#latencies)";
                    case PROTOCOL -> "[protocols](catalogue.md#protocols)";
                    case SETTINGS -> "[settings](catalogue.md#protocols)";
                    case WORKLOAD -> "[workloads](catalogue.md#workloads)";
                    case FAULT -> "[faults](#faults)";
                    case EXPECT, PUBLISHED -> "[example](scenario.md#expect)";
                    case VARIANT -> "[paths](scenario.md#variants-and-paths)";
                };
            }
            default -> {}
        }
        return "";
    }

    private static List<Key> keys(Syntax syntax) {
        return forms(syntax)
                .flatMap(form ->
                        form instanceof Syntax.Keys map ? map.keys().stream() : Stream.<Key>empty())
                .distinct()
                .toList();
    }

    /** The alternatives, without the lists and maps around them. */
    private static Stream<Syntax> forms(Syntax syntax) {
        switch (syntax) {
            case Syntax.Either either -> {
                return either.forms().stream().flatMap(KeysReferenceTest::forms);
            }
            case Syntax.ListOf list -> {
                return forms(list.item());
            }
            case Syntax.MapOf map -> {
                return forms(map.value());
            }
            default -> {}
        }
        return Stream.of(syntax);
    }

    private static List<Key> named(List<Key> keys, List<String> names) {
        return keys.stream().filter(key -> names.contains(key.name())).toList();
    }

    private static String code(List<String> words) {
        return code(String.join("`, `", words));
    }

    private static String code(String word) {
        return "`" + word + "`";
    }
}
