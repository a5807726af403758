package dev.anachron.docs;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ReadPolicies;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.Faults;
import dev.anachron.fault.partition.Shaped;
import dev.anachron.picture.view.chart.Charts;
import dev.anachron.picture.view.chart.Comparisons;
import dev.anachron.protocol.Protocols;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.SessionMessage;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Timer;
import dev.anachron.workload.Workloads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/catalogue.md} is made from the catalogues that the program itself uses. */
@Tag("long")
class CatalogueReferenceTest {
    /** Of one number there are several: its largest value, its mean, its percentiles. */
    private static final Pattern STATISTIC = Pattern.compile("(.+)\\.(max|mean|p\\d+)");

    private static final Pattern WHICH =
            Pattern.compile("The (?:maximum|mean|median|[0-9.]+th percentile) of the (.*)");

    private final StringBuilder page = new StringBuilder();

    @Test
    void thePageIsWhatTheCataloguesSay() throws IOException {
        write();
        Generated.check("catalogue.md", page.toString());
    }

    private void write() {
        line("# The catalogue");
        line("");
        line("What scenarios can name. How a scenario is written is described in");
        line(
                "[scenario files](scenario.md), and each switch of `bugs` in [bug switches](bugs.md).");
        line("");
        line("## Protocols");
        Protocols.ALL.forEach(this::protocol);
        line("");
        line("### Clients");
        line("");
        line(
                "Messages between clients and nodes, and timers of clients, can be named with every protocol.");
        names(
                "Messages",
                Stream.of(Request.class, Response.class, SessionMessage.class)
                        .flatMap(CatalogueReferenceTest::records)
                        .sorted()
                        .toList());
        names("Timers", timers(ClientSettings.class));
        line("");
        line("## Workloads");
        Workloads.ALL.forEach(kind -> section(kind.name(), kind.summary(), kind.settings()));
        line("");
        line("## Faults");
        Faults.ALL.forEach(this::fault);
        table("## Where a client's reads go (`routing`)", "routing", "meaning");
        ReadPolicies.ALL.forEach(policy -> row(policy.name(), policy.summary()));
        table("## Promises (`holds` or `violated`)", "name", "promise");
        Checkers.GENERAL.forEach(this::promise);
        table("## Promises about transactions", "name", "promise");
        Checkers.OF_TRANSACTIONS.forEach(this::promise);
        table("## Promises about coordination services", "name", "promise");
        Checkers.OF_COORDINATION.forEach(this::promise);
        table("## Promises of workloads", "name", "promise");
        Checkers.OF_WORKLOADS.forEach(this::promise);
        table("## Numbers (compared, for example `\"> 0\"`)", "name", "meaning");
        numbers()
                .forEach((meaning, names) ->
                        line("| `" + String.join("`, `", names) + "` | " + meaning + " |"));
        table("## Charts", "file", "how to read it");
        Charts.ALL.forEach(
                chart -> row(chart.name() + ".png", chart.title() + ". " + chart.caption()));
        table("## Charts of all variants together", "file", "how to read it");
        row(
                "comparison.png",
                "The variants before, during and after the faults. Each dot is a number of the table of requests.");
        Comparisons.ALL.forEach(
                chart -> row(chart.name() + ".png", chart.title() + ". " + chart.caption()));
    }

    /** What the numbers mean, with the names of those that say the same of one thing. */
    private static Map<String, List<String>> numbers() {
        Map<String, List<String>> numbers = new LinkedHashMap<>();
        for (Measure measure : Measures.with(
                Measures.ALL,
                Stream.of(Measures.BEHIND_FOR, Measures.DIVERGED_FOR, Measures.OK_FRACTION))) {
            Matcher which = WHICH.matcher(measure.summary());
            boolean one = STATISTIC.matcher(measure.key()).matches() && which.matches();
            String meaning = (one ? "Of the " + which.group(1) : measure.summary())
                    .replace(", in milliseconds", "")
                    .replace(" (nearest rank)", "")
                    .replaceFirst(
                            "as soon as it is acknowledged|\\d+ ms after it was acknowledged",
                            "this long after it was acknowledged")
                    .replaceFirst(
                            "the version committed last|one of the \\d+ versions committed last",
                            "one of this many versions committed last");
            String unit = measure.unit().isEmpty() ? "" : " In " + measure.unit() + ".";
            numbers.computeIfAbsent(meaning + unit, same -> new ArrayList<>()).add(measure.key());
        }
        return numbers;
    }

    private void promise(Checker checker) {
        row(checker.promise().key(), checker.definition());
    }

    private void protocol(Protocol protocol) {
        section(protocol.name(), protocol.summary(), protocol.settings());
        names(
                "Messages",
                protocol.messages().stream()
                        .flatMap(CatalogueReferenceTest::records)
                        .sorted()
                        .toList());
        names("Timers", timers(protocol.getClass()));
    }

    private void names(String what, List<String> names) {
        if (!names.isEmpty()) {
            line("");
            line(what + ": `" + String.join("`, `", names) + "`.");
        }
    }

    private static Stream<String> records(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses())
                        .flatMap(CatalogueReferenceTest::records)
                : Stream.of(type.getSimpleName());
    }

    /** By the first word that a timer says of itself, which is the name of its class. */
    private static List<String> timers(Class<?> neighbour) {
        return new ClassFileImporter()
                .importPackagesOf(neighbour).stream()
                        .filter(type -> type.isAssignableTo(Timer.class) && !type.isInterface())
                        .map(JavaClass::getSimpleName)
                        .sorted()
                        .toList();
    }

    private void fault(FaultKind kind) {
        String role = List.of("timeout", "transfer").contains(kind.name()) ? "follower" : "leader";
        String shape = switch (kind.shape()) {
            case TARGETS ->
                "`" + kind.name() + ": " + role + "` or `" + kind.name() + ": [n1, n2]`";
            case PARTIES ->
                "`" + kind.name() + ": " + role + "`, `" + kind.name() + ": [n1, c1]` or `"
                        + kind.name() + ": { on: " + role + ", … }`";
            case GROUPS ->
                "`" + kind.name() + ": [[leader], [others]]`; one way: `" + kind.name()
                        + ": { from: [n1], to: [n2] }`; single links: `" + kind.name()
                        + ": { links: [n1-n3, n2->n4] }`; or a shape: `"
                        + String.join("`, `", Shaped.SHAPES) + "`";
            case ADD_OR_REMOVE ->
                "`" + kind.name() + ": { add: n4 }` or `" + kind.name() + ": { remove: leader }`";
            case ON_TARGETS, ON_TARGETS_TO -> "`" + kind.name() + ": { on: leader, … }`";
            case LINKS ->
                "`" + kind.name()
                        + ": { … }`, with [`from:`, `type:` and so on](keys.md#selecting-messages) for"
                        + " some messages only";
        };
        String lasting = kind.lasting() ? "" : " It is over at once and takes no `for`.";
        section(
                kind.name(),
                kind.summary() + lasting + "\n\nWritten " + shape + ".",
                kind.settings());
    }

    private void section(String name, String summary, List<Setting> settings) {
        line("");
        line("### `" + name + "`");
        line("");
        line(summary);
        if (!settings.isEmpty()) {
            line("");
            line("| setting | default | values | meaning |");
            line("|---|---|---|---|");
            settings.forEach(setting -> line("| `" + setting.name() + "` | "
                    + (setting.fallback().isEmpty() ? "none" : "`" + setting.fallback() + "`")
                    + " | "
                    + values(setting) + " | " + setting.meaning() + " |"));
        }
    }

    private static String values(Setting setting) {
        return switch (setting.kind()) {
            case DURATION -> "a duration";
            case DURATION_RANGE -> "a duration or a range";
            case DURATIONS -> "a list of durations";
            case CHOICE -> "`" + String.join("`, `", setting.choices()) + "`";
            case FLAG -> "`true` or `false`";
            case NUMBER -> "a number up to a million";
            case NODES -> "a number of nodes";
            case PEERS -> "a number of nodes, at most all but one";
            case DECIMAL -> "a number from 0 to 1000";
            case SHARE -> "a share";
            case SIGNED_DURATION -> "a duration, also a negative one";
            case LATENCY -> "a duration or a distribution of durations";
            case SIZE -> "a size such as `64KB`";
            case BANDWIDTH -> "a bandwidth such as `1MB/s`";
            case WORD -> "a word";
            case NAMES -> "a list of `" + String.join("`, `", setting.choices()) + "`";
        };
    }

    private void table(String title, String left, String right) {
        line("");
        line(title);
        line("");
        line("| " + left + " | " + right + " |");
        line("|---|---|");
    }

    private void row(String name, String text) {
        line("| `" + name + "` | " + text + " |");
    }

    private void line(String text) {
        page.append(text).append('\n');
    }
}
