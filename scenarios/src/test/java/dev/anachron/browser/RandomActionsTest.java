package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.protocol.Protocols;
import dev.anachron.scenario.Scenario;
import dev.anachron.teach.course.Playground;
import dev.anachron.teach.takeover.TakenOver;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Sent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Random sequences of the actions that a page offers: on idle clusters of all protocols, and on
 * runs with workloads and faults.
 */
@Tag("long")
class RandomActionsTest {
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final int ACTIONS = 5;
    private static final long HORIZON_NANOS = SimTime.SECOND;

    static IntStream sequences() {
        return IntStream.range(0, Integer.getInteger("anachron.sequences", 200));
    }

    @ParameterizedTest
    @MethodSource("sequences")
    void thePastStaysAndTheSavedScenarioHasThePagesHash(int number, @TempDir Path folder)
            throws Exception {
        Random random = new Random(number * 7919L);
        String start = start(number);
        List<String> changes = new ArrayList<>();
        Run before = run(start, changes);
        long atNanos = random.nextInt(400) * SimTime.MILLI;
        for (int i = 0; i < ACTIONS; i++) {
            JsonNode moment =
                    ask(start, changes, "moment", Long.toString(later(before, atNanos, random)));
            if (moment.get("offers").isEmpty()) {
                break;
            }
            String change = action(moment, random);
            changes.add(change);
            Run after = run(start, changes);
            long seenNanos = moment.get("atNanos").asLong();
            List<String> seen = events(before, seenNanos);
            atNanos = moment.get("actionNanos").asLong();

            assertThat(events(after, seenNanos).subList(0, seen.size()))
                    .as("%s%s", start, changes)
                    .isEqualTo(seen);
            assertThat(after.trace().hash())
                    .as("%s%s", start, changes)
                    .isNotEqualTo(before.trace().hash());
            if (change.matches("faults\\.\\+.*(intercept|timeout|restart|crash):.*")) {
                int last = TakenOver.of(start, changes).setup().faults().size() - 1;
                assertThat(after.faults())
                        .as("%s%s", start, changes)
                        .anyMatch(one -> one.planned() == last && one.hadEffect());
            }
            before = after;
        }
        JsonNode page = ask(start, changes, "run", "");
        Path saved =
                Files.writeString(folder.resolve("saved.yaml"), page.get("yaml").asString());

        Ran ran = Ran.of(
                "run",
                saved.toString(),
                "--no-report",
                "--json",
                "--out",
                folder.resolve("out").toString());
        assertThat(ran.out()).as(ran.err()).contains(page.get("hash").asString());
    }

    /** Every fifth sequence begins with a generated scenario. */
    private static String start(int number) throws Exception {
        if (number % 5 == 2) {
            String yaml = generated(number);
            String start = ask(yaml, List.of(), "begin", "base").asString();
            assertThat(run(start, List.of()).trace().hash())
                    .isEqualTo(run(yaml, List.of()).trace().hash());
            return start;
        }
        String protocol = Protocols.ALL.get(number % Protocols.ALL.size()).name();
        return ask(Playground.idleClusters().text(), List.of("duration=1500ms"), "begin", protocol)
                .asString();
    }

    private static String generated(int number) {
        try {
            return ScenarioGenerator.numbered(number).load().resolvedYaml();
        } catch (InvalidScenarioException e) {
            return generated(number + 1); // the generator cannot repair every scenario
        }
    }

    /** The same moment, a later one, or exactly that of the next message. */
    private static long later(Run run, long atNanos, Random random) {
        long next = run.trace()
                .of(Sent.class)
                .mapToLong(Sent::atNanos)
                .filter(nanos -> nanos > atNanos && nanos < HORIZON_NANOS)
                .findFirst()
                .orElse(atNanos);
        return switch (random.nextInt(4)) {
            case 0 -> atNanos;
            case 1 -> atNanos + random.nextInt(200) * SimTime.MILLI;
            default -> (next + SimTime.MICRO - 1) / SimTime.MICRO * SimTime.MICRO;
        };
    }

    /** Each kind of action is as likely as each other. */
    private static String action(JsonNode moment, Random random) {
        Map<String, List<String>> byKind = new TreeMap<>();
        moment.get("offers")
                .forEach(offer -> byKind.computeIfAbsent(
                                offer.get("kind") + " " + offer.get("ends"), _ -> new ArrayList<>())
                        .add(offer.get("change").asString()));
        for (JsonNode links : moment.get("links")) {
            if (!links.get("to").isEmpty()) {
                String groups = random.nextBoolean()
                        ? links.toString()
                        : "[[" + links.get("from") + "], " + links.get("to") + "]";
                byKind.computeIfAbsent("cut", _ -> new ArrayList<>())
                        .add("faults.+={ at: " + moment.get("actionAt") + ", partition: " + groups
                                + " }");
            }
        }
        List<String> some = List.copyOf(byKind.values()).get(random.nextInt(byKind.size()));
        return some.get(random.nextInt(some.size()));
    }

    private static List<String> events(Run run, long untilNanos) {
        return run.trace()
                .of(TraceEvent.class)
                .takeWhile(one -> one.atNanos() <= untilNanos)
                .map(one -> one.atNanos() + " " + one.place() + " " + one.text())
                .toList();
    }

    private static Run run(String yaml, List<String> changes) throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Source("start.yaml", yaml), new Overrides(changes, null, List.of()))
                .scenario();
        return Simulation.run(scenario.variants().get(0).setup(), scenario.seed());
    }

    private static JsonNode ask(
            String yaml, List<String> changes, String question, String argument) {
        return MAPPER.readTree(new Workbench(Workbench.EVENTS_AT_MOST)
                .takeOver(
                        new Request(yaml, "", "test", changes, null, List.of()),
                        List.of(question, argument, "")));
    }
}
