package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.generated.Document.Entry;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.SetupValue;
import dev.anachron.scenario.SetupValue.Rank;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Takes each key out of generated scenarios, and expects another run, a notice or a refusal.
 *
 * <p>A timeout that does not expire changes nothing in one run. So a key fails only if it changes
 * nothing in several scenarios with the same protocol, workload or fault; after its first effect
 * there, it is not tried again. A key with a notice is always tried, and must change nothing. The
 * set-up line has exactly the settings that can have an effect. {@code -Danachron.keys=5000} tries
 * more scenarios.
 */
@Tag("long")
class EveryKeyMattersTest {
    private static final int SCENARIOS = Integer.getInteger("anachron.keys", 500);

    /** A key without an effect in this many scenarios counts as ignored. */
    private static final int TRIES = 8;

    /**
     * Keys that act only in events that few short runs have: overload, a lost answer, a clock that
     * is set.
     */
    private static final List<String> RARE = List.of(
            ".queue",
            ".on-exception",
            ".bugs",
            ".repairs",
            ".deduplicate",
            ".repeats",
            ".speculates",
            ".other-regions",
            ".retransmit",
            ".recovers-alone",
            ".reconnect-every",
            ".retry-failover-after",
            ".tilt-for",
            ".notice-crashes",
            ".clock",
            "cache: cluster.settings.ttl",
            "cache: cluster.settings.fetch-timeout",
            "cache: cluster.settings.serve-stale",
            "lab-store: cluster.settings.connections",
            "lab-store: cluster.settings.read-quorum",
            "lab-store: cluster.settings.write-quorum");

    private static final Map<String, String> LETTERS =
            Map.of("replicas", "N", "read-quorum", "R", "write-quorum", "W");

    private final Set<String> effective = new TreeSet<>();
    private final SortedMap<String, Integer> silent = new TreeMap<>();
    private final List<String> wrongNotices = new ArrayList<>();
    private final List<String> wrongLines = new ArrayList<>();
    private int notices;

    @Test
    void aKeyChangesTheRunOrGetsANoticeOrARefusal() throws InvalidScenarioException {
        for (int number = 1; number <= SCENARIOS; number++) {
            Document scenario = ScenarioGenerator.numbered(number);
            if (scenario.setup() != null) {
                tryKeys(scenario);
            }
        }
        silent.keySet().removeAll(effective);
        silent.values().removeIf(tries -> tries < TRIES);
        assertThat(wrongNotices)
                .as("keys that have an effect in spite of their notice")
                .isEmpty();
        assertThat(wrongLines)
                .as("settings that the set-up line omits without a notice, or has in spite of one")
                .isEmpty();
        assertThat(silent)
                .as("keys without an effect or a notice, and their tries")
                .isEmpty();
        assertThat(effective).hasSizeGreaterThan(200);
        assertThat(notices).isGreaterThan(50);
    }

    private void tryKeys(Document scenario) throws InvalidScenarioException {
        Setup setup = Objects.requireNonNull(scenario.setup());
        Run before = null;
        for (Entry entry : scenario.entries()) {
            if (!isKey(scenario, entry)) {
                continue;
            }
            String key = name(scenario, setup, entry.path());
            String notice = "generated.yaml:" + entry.line() + ":" + entry.firstColumn()
                    + ": notice: '" + entry.path().get(entry.path().size() - 1) + "' has no effect";
            boolean noticed =
                    scenario.load().notices().stream().anyMatch(one -> one.startsWith(notice));
            if (entry.path().size() == 3
                    && entry.path().subList(0, 2).equals(List.of("cluster", "settings"))
                    && !isInLineUnless(noticed, scenario, entry)) {
                wrongLines.add(key + " in\n" + scenario);
            }
            if (!noticed && (effective.contains(key) || RARE.stream().anyMatch(key::endsWith))) {
                continue;
            }
            Document changed = scenario.without(List.of(entry));
            Setup other = changed.setup();
            if (other == null) {
                effective.add(key); // refused
            } else if (!other.equals(setup)) { // otherwise the key repeated its default
                before = before == null ? run(scenario) : before;
                Run after = run(changed);
                if (noticed) {
                    notices++;
                    if (!lookAlike(before, after)) {
                        wrongNotices.add(key + " in\n" + scenario);
                    }
                } else if (!before.trace().hash().equals(after.trace().hash())
                        || !lookAlike(before, after)) {
                    effective.add(key);
                } else if (scenario.load().notices().isEmpty() && !isOfIdleFault(entry, before)) {
                    silent.merge(key, 1, Integer::sum);
                }
            }
        }
    }

    /**
     * N, R or W can stand for a setting. A list is also left out if each of its names has a notice.
     */
    private static boolean isInLineUnless(boolean noticed, Document scenario, Entry setting)
            throws InvalidScenarioException {
        String key = setting.path().get(2).toString();
        Object written = scenario.value(setting.path());
        List<SetupValue> line = scenario.load().scenario().variants().get(0).values().stream()
                .filter(one -> one.party().isEmpty() && one.rank().compareTo(Rank.STATED) <= 0)
                .toList();
        if (line.stream().anyMatch(one -> one.key().equals(key))) {
            return !noticed;
        }
        String notices = String.join("\n", scenario.load().notices());
        return noticed
                || isIdleDefault(scenario, setting)
                || isUsualTiming(scenario, key, written)
                || line.stream()
                        .anyMatch(one -> one.key().equals(LETTERS.get(key))
                                && one.value().equals(String.valueOf(written)))
                || (written instanceof List<?> names
                        && !names.isEmpty()
                        && names.stream()
                                .allMatch(one -> notices.contains("'" + one + "' has no effect")));
    }

    /**
     * A time that only repeats its default decides nothing, so the line has it only if another
     * variant differs.
     */
    private static boolean isUsualTiming(Document scenario, String key, @Nullable Object written)
            throws InvalidScenarioException {
        Setup setup = Objects.requireNonNull(scenario.setup());
        return setup.cluster().protocol().settings().stream()
                        .anyMatch(
                                one -> one.name().equals(key) && one.fallback().equals(written))
                && scenario.load().scenario().variants().getFirst().values().stream()
                        .anyMatch(one ->
                                one.key().equals(key) && one.topic() == SetupValue.Topic.TIMING);
    }

    /**
     * A setting that repeats its default gets no notice. So another value must get it, unless all
     * are refused.
     */
    private static boolean isIdleDefault(Document scenario, Entry setting) {
        Setup setup = Objects.requireNonNull(scenario.setup());
        String key = setting.path().get(2).toString();
        Stream<String> choices = setup.cluster().protocol().settings().stream()
                .filter(one -> one.name().equals(key))
                .flatMap(one -> one.choices().stream());
        List<Loaded> others = Stream.concat(choices, Stream.of("true", "false", "2", "77ms"))
                .flatMap(value -> loaded(scenario, "cluster.settings." + key + "=" + value))
                .filter(one -> !one.scenario().variants().getFirst().setup().equals(setup))
                .toList();
        return setup.equals(scenario.without(List.of(setting)).setup())
                && (others.isEmpty()
                        || others.stream()
                                .flatMap(one -> one.notices().stream())
                                .anyMatch(one -> one.contains("'" + key + "' has no effect")));
    }

    private static Stream<Loaded> loaded(Document scenario, String set) {
        try {
            return Stream.of(ScenarioLoader.load(
                    new Source("generated.yaml", scenario.yaml()),
                    new Overrides(List.of(set), null, List.of())));
        } catch (InvalidScenarioException refused) {
            return Stream.empty();
        }
    }

    /** A key without effect may still draw random numbers, which count in the hash. */
    private static boolean lookAlike(Run one, Run other) {
        return one.history().operations().equals(other.history().operations())
                && one.messages().equals(other.messages());
    }

    /** Whether it is a key with a value, not a section or an item of a list. */
    private static boolean isKey(Document scenario, Entry entry) {
        List<Object> path = entry.path();
        return path.size() > 1
                && path.get(path.size() - 1) instanceof String
                && !path.contains("probe") // its keys are for a measurement after the run
                && (!(scenario.value(path) instanceof Map<?, ?>)
                        || path.get(path.size() - 2).equals("versions"));
    }

    /** The transcript of such a run says that the fault had no effect. */
    private static boolean isOfIdleFault(Entry entry, Run run) {
        return entry.path().get(0).equals("faults")
                && run.faults().stream()
                        .filter(fault -> entry.path().get(1).equals(fault.planned()))
                        .noneMatch(FaultReport::hadEffect);
    }

    /** A key with the code that has to honour it: {@code raft: cluster.settings.lease}. */
    private static String name(Document scenario, Setup setup, List<Object> path) {
        String key = path.stream()
                .filter(String.class::isInstance)
                .map(step -> step.toString().replaceAll("\\b([ncr]\\d+|g|[A-Z]\\w+)\\b", "*"))
                .collect(Collectors.joining("."))
                .replace("versions.new.settings", "settings");
        String protocol = setup.cluster().protocol().name();
        if (key.startsWith("cluster.settings") || key.startsWith("cluster.disk")) {
            return protocol + ": " + key;
        }
        if (!path.get(0).equals("clients") || path.contains("workload")) {
            return key;
        }
        Setup.ClientPlan client = setup.clients().get((Integer) path.get(1));
        boolean session = client.workload() != null
                && client.workload()
                        .factory()
                        .apply(client.workloadSettings(), 1)
                        .needsSessions();
        // Each level is other code.
        return protocol
                + (session ? " with a session: " : ": ")
                + key
                + (path.contains("consistency") ? " " + scenario.value(path) : "");
    }

    private static Run run(Document scenario) throws InvalidScenarioException {
        return Simulation.of(
                        Objects.requireNonNull(scenario.setup()),
                        scenario.load().scenario().seed())
                .withoutTrace()
                .run();
    }
}
