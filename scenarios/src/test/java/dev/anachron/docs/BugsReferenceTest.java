package dev.anachron.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.protocol.Protocols;
import dev.anachron.protocol.raft.Bug;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Spelling;
import dev.anachron.workload.coordination.WatchBug;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The page on bug switches is made from the switches and from the scenarios that set them. The
 * transcripts of these scenarios show that the expectations named there are met.
 */
@Tag("long")
class BugsReferenceTest {
    private static final List<Scenario> SCENARIOS = new ArrayList<>();

    /** By protocol, each switch with what a node does that has it. */
    private static final Map<String, Map<String, String>> SWITCHES = switches();

    /** The clients of a coordination service, whose switches are settings of their workload. */
    private static final String RECIPES = "workload: election, lock-queue";

    /** Those that keep a copy of what they watch. */
    private static final String COPIES = "workload: configuration, discovery";

    /** By switch, the products in which the mistake was found. */
    private static final Map<String, String> SEEN = seen();

    /** A variant that breaks a rule, and what is expected of it and not of those that keep it. */
    private record Exposure(Scenario scenario, Variant variant) {
        String caught() {
            List<Expectation> usual = scenario.variants().get(0).expectations();
            String caught = variant.expectations().stream()
                    .filter(expectation -> expectation.demand() instanceof Expectation.Violated
                            || !usual.contains(expectation))
                    .map(expectation -> "`" + expectation.text() + "`")
                    .filter(text -> !text.endsWith(": holds`"))
                    .collect(Collectors.joining(", "));
            boolean inNoRun = caught.isEmpty() && scenario.tags().contains("explore");
            return inNoRun ? "`anachron explore`" : caught;
        }
    }

    /** A mistake that a setting makes. */
    private record Choice(String harm, String setting, String scenario) {
        String name() {
            return setting.substring(0, setting.indexOf(':'));
        }
    }

    private static final List<Choice> CHOICES = List.of(
            new Choice(
                    "A leader answers reads from its own state, and may have been voted out.",
                    "reads: local",
                    "dethroned-leader"),
            new Choice(
                    "A lease is checked, and the answer comes after a pause.",
                    "lease-check: on-arrival",
                    "dethroned-leader"),
            new Choice(
                    "A lease goes by a clock that can be set.",
                    "lease-clock: wall",
                    "clock-jump-lease"),
            new Choice(
                    "Election timeouts are drawn once, or hardly differ: votes are split for ever.",
                    "election-timeout: 200ms",
                    "split-vote"),
            new Choice(
                    "A server that was away, or cannot hear, deposes a healthy leader by its higher term.",
                    "pre-vote: false",
                    "rejoining-node"),
            new Choice(
                    "Servers that do not all reach each other change leaders without end.",
                    "pre-vote: false",
                    "flapping-leader"),
            new Choice(
                    "A leader without a majority keeps the others from electing one.",
                    "check-quorum: false",
                    "useless-leader"),
            new Choice(
                    "A leader that can send and not hear suppresses elections and commits nothing.",
                    "check-quorum: false",
                    "one-way-link"));

    @BeforeAll
    static void load() throws Exception {
        Library library = new Library();
        SCENARIOS.clear();
        for (String name : library.names()) {
            SCENARIOS.add(
                    ScenarioLoader.load(library.find(name), Overrides.NONE).scenario());
        }
    }

    @Test
    void whatIsSaidOfASettingItsScenarioCompares() {
        for (Choice choice : CHOICES) {
            assertThat(SCENARIOS)
                    .as("%s in %s", choice.setting(), choice.scenario())
                    .anyMatch(scenario -> scenario.name().equals(choice.scenario())
                            && scenario.variants().stream()
                                    .flatMap(variant -> variant.changes().stream())
                                    .anyMatch(change -> change.startsWith(
                                            "cluster.settings." + choice.name() + ":")));
        }
    }

    @Test
    void everySwitchOfEveryProtocolIsInThePage() {
        for (Protocol protocol : Protocols.ALL) {
            List<String> bugs = protocol.settings().stream()
                    .filter(setting -> setting.name().equals("bugs"))
                    .findFirst()
                    .map(Setting::choices)
                    .orElse(List.of());
            assertThat(SWITCHES.getOrDefault(protocol.name(), Map.of()).keySet())
                    .as(protocol.name())
                    .containsExactlyInAnyOrderElementsOf(bugs);
        }
    }

    @Test
    void everySwitchOfRaftHasAScenarioThatExposesIt() {
        for (Bug bug : Bug.values()) {
            assertThat(exposures("raft", Spelling.of(bug)))
                    .as(Spelling.of(bug))
                    .isNotEmpty()
                    .noneMatch(exposure -> exposure.caught().isEmpty());
        }
    }

    @Test
    void everySwitchOfTransactionsHasAScenarioThatExposesIt() {
        for (var bug : dev.anachron.protocol.transactions.Bug.values()) {
            assertThat(exposures("transactions", Spelling.of(bug)))
                    .as(Spelling.of(bug))
                    .isNotEmpty()
                    .noneMatch(exposure -> exposure.caught().isEmpty());
        }
    }

    @Test
    void everySwitchOfTheseProtocolsHasAScenarioThatExposesIt() {
        for (String protocol : List.of("cache", "generals", "gossip", RECIPES, COPIES)) {
            SWITCHES.getOrDefault(protocol, Map.of())
                    .keySet()
                    .forEach(bug -> assertThat(exposures(protocol, bug))
                            .as(bug)
                            .isNotEmpty()
                            .noneMatch(exposure -> exposure.caught().isEmpty()));
        }
    }

    @Test
    void thePageIsWhatSwitchesAndScenariosSay() throws Exception {
        Generated.check("bugs.md", page());
    }

    private static Map<String, Map<String, String>> switches() {
        Map<String, Map<String, String>> all = new LinkedHashMap<>();
        all.put("raft", switches(Bug.values(), Spelling::of, Bug::mistake));
        all.put(
                "paxos",
                switches(
                        dev.anachron.protocol.paxos.Bug.values(),
                        Spelling::of,
                        dev.anachron.protocol.paxos.Bug::mistake));
        all.put(
                "zab",
                switches(
                        dev.anachron.protocol.zab.Bug.values(),
                        Spelling::of,
                        dev.anachron.protocol.zab.Bug::mistake));
        all.put(
                "pbft",
                switches(
                        dev.anachron.protocol.pbft.Bug.values(),
                        Spelling::of,
                        dev.anachron.protocol.pbft.Bug::mistake));
        all.put(
                "primary-backup",
                switches(
                        dev.anachron.protocol.primarybackup.Bug.values(),
                        Spelling::of,
                        dev.anachron.protocol.primarybackup.Bug::mistake));
        all.put(
                "clocks",
                switches(
                        dev.anachron.protocol.clocks.Bug.values(),
                        Spelling::of,
                        dev.anachron.protocol.clocks.Bug::mistake));
        all.put(
                "transactions",
                switches(
                        dev.anachron.protocol.transactions.Bug.values(),
                        Spelling::of,
                        dev.anachron.protocol.transactions.Bug::mistake));
        all.put(
                "gossip",
                switches(
                        dev.anachron.protocol.gossip.Bug.values(),
                        Spelling::of,
                        dev.anachron.protocol.gossip.Bug::mistake));
        all.put(
                RECIPES,
                switches(
                        dev.anachron.workload.coordination.Bug.values(),
                        Spelling::of,
                        dev.anachron.workload.coordination.Bug::mistake));
        all.put(COPIES, switches(WatchBug.values(), Spelling::of, WatchBug::mistake));
        all.put(
                "cache",
                switches(
                        dev.anachron.protocol.cache.Bug.values(),
                        Spelling::of,
                        dev.anachron.protocol.cache.Bug::mistake));
        all.put(
                "generals",
                switches(
                        dev.anachron.protocol.generals.Bug.values(),
                        Spelling::of,
                        dev.anachron.protocol.generals.Bug::mistake));
        all.put(
                "lock",
                Map.of(
                        "release-any-holder",
                        "A release frees the lock, whoever holds it by then: the lock does not compare tokens."));
        return all;
    }

    /** Without the numbers of reports, which say nothing to a reader. */
    private static Map<String, String> seen() {
        Map<String, String> seen = new LinkedHashMap<>();
        for (Bug bug : Bug.values()) {
            seen.put(Spelling.of(bug), bug.seen().replaceAll(" (#|PR )\\d+", ""));
        }
        for (var bug : dev.anachron.protocol.paxos.Bug.values()) {
            seen.put(Spelling.of(bug), bug.seen().replaceAll(" (#|PR )\\d+", ""));
        }
        return seen;
    }

    private static <B> Map<String, String> switches(
            B[] bugs, Function<B, String> name, Function<B, String> mistake) {
        return Arrays.stream(bugs)
                .collect(Collectors.toMap(name, mistake, (a, b) -> a, LinkedHashMap::new));
    }

    private static String page() {
        StringBuilder page = new StringBuilder("""
                # Bug switches

                Rules of a protocol can be broken on purpose: `cluster.settings.bugs: [commit-old-term]`. The scenario
                beside a switch runs with the rule and, in the variant that sets the switch, without it. *Caught by* is the
                result that differs, *seen in* names products that had the same mistake.
                """);
        SWITCHES.forEach((protocol, switches) -> {
            page.append("\n## `" + protocol + "`\n\n")
                    .append(
                            "| switch | what a node does | scenario | caught by | seen in |\n|---|---|---|---|---|\n");
            switches.forEach((name, mistake) -> {
                List<Exposure> exposures = exposures(protocol, name);
                page.append("| `" + name + "` | " + mistake + " | " + scenarios(exposures) + " | "
                        + exposures.stream()
                                .flatMap(exposure -> Stream.of(exposure.caught().split(", ")))
                                .filter(caught -> !caught.isEmpty())
                                .distinct()
                                .collect(Collectors.joining(", "))
                        + " | " + SEEN.getOrDefault(name, "") + " |\n");
            });
        });
        page.append("""

                ## Settings of Raft that invite mistakes

                Some mistakes break no rule of the paper. They are settings, and the scenario compares their values.

                | what goes wrong | setting | scenario |
                |---|---|---|
                """);
        for (Choice choice : CHOICES) {
            page.append("| " + choice.harm() + " | `" + choice.setting() + "` | `"
                    + choice.scenario() + "` |\n");
        }
        return page.append("""

                Disks that fail below the protocol (torn, rotten or missing entries) are [faults](catalogue.md#disk), no switches.
                """).toString();
    }

    private static String scenarios(List<Exposure> exposures) {
        return exposures.stream()
                .map(exposure -> "`" + exposure.scenario().name() + "`")
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static List<Exposure> exposures(String protocol, String bug) {
        List<Exposure> exposures = new ArrayList<>();
        for (Scenario scenario : SCENARIOS) {
            for (Variant variant : scenario.variants()) {
                var cluster = variant.setup().cluster();
                boolean ofNodes = cluster.protocol().name().equals(protocol)
                        && cluster.settings().names("bugs").equals(List.of(bug));
                boolean ofClients = variant.setup().clients().stream()
                        .anyMatch(client -> client.workload() != null
                                && List.of(protocol.split("[:,]? "))
                                        .contains(client.workload().name())
                                && client.workloadSettings().has("bugs")
                                && client.workloadSettings().names("bugs").contains(bug));
                if (ofNodes || ofClients) {
                    exposures.add(new Exposure(scenario, variant));
                }
            }
        }
        return exposures;
    }
}
