package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.HighlightSelector;
import dev.anachron.page.PageView;
import dev.anachron.player.Film;
import dev.anachron.player.FilmRecorder;
import dev.anachron.player.HeldValues;
import dev.anachron.protocol.Protocols;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Scenario;
import dev.anachron.trace.States;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The value in a film is the one that the node holds, and that a read of its copy returns. */
@Tag("long")
class DrawnValuesTest {
    private static final int SCENARIOS = 150;
    private static final int MOMENTS = 8;

    @Test
    void inGeneratedScenariosOfEveryProtocol() {
        Set<String> protocols = new TreeSet<>();
        for (int number = 1; number <= SCENARIOS; number++) {
            Scenario scenario;
            try {
                scenario = ScenarioGenerator.numbered(number).load().scenario();
            } catch (InvalidScenarioException refused) {
                continue;
            }
            Run run = watched(scenario);
            Film film = film(scenario, run);
            for (int moment = 1; moment <= MOMENTS; moment++) {
                long atNanos = run.simulatedNanos() * moment / MOMENTS;
                Map<String, States.LocalValue> held = new TreeMap<>();
                run.states().values().stream()
                        .filter(one -> one.atNanos() <= atNanos)
                        .forEach(one -> held.put(one.node() + " " + one.key(), one));
                for (States.LocalValue one : held.values()) {
                    Value value = one.value();
                    String drawn = drawn(film, one.node().name(), one.key(), atNanos);
                    if (Value.NIL.equals(value)) {
                        assertThat(drawn)
                                .as("%s: %s", number, one)
                                .isIn("", "deleted", Value.NIL.text());
                    } else if (value != null) {
                        assertThat(drawn)
                                .as("%s: %s", number, one)
                                .isEqualTo(new HeldValues(
                                                value instanceof Value.Siblings all
                                                        ? all.values()
                                                        : List.of(value))
                                        .text());
                        protocols.add(scenario.variants()
                                .get(0)
                                .setup()
                                .cluster()
                                .protocol()
                                .name());
                    }
                }
            }
        }
        protocols.add("clocks"); // it stores nothing
        assertThat(protocols).hasSameSizeAs(Protocols.ALL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip",
                "raft",
                "paxos",
                "zab",
                "pbft",
                "quorum",
                "primary-backup",
                "multi-primary",
                "lab-store",
                "generals",
                "transactions"
            })
    void anOverwrittenValueIsGone(String protocol) throws Exception {
        boolean database = protocol.equals("transactions");
        String write = database ? "transaction: [write x=%s]" : "write: { x: %s }";
        Scenario scenario = ScenarioLoader.load(
                        new Source("two.yaml", """
    duration: 20s
    cluster: { protocol: %s, nodes: 4 }
    clients: [{ name: c1 }]
    script: [{ at: 10s, client: c1, %s }, { at: 12s, client: c1, %s }]
    """.formatted(
                                        protocol, write.formatted(1), write.formatted(2))),
                        Overrides.NONE)
                .scenario();
        Film film = film(scenario, watched(scenario));
        assertThat(Stream.of("n1", "n2", "n3", "n4")
                        .map(node -> drawn(film, node, "x", film.endNanos()))
                        .collect(Collectors.joining()))
                .isEqualTo(database ? "2" : "2222");
    }

    private static Run watched(Scenario scenario) {
        return Simulation.of(scenario.variants().get(0).setup(), scenario.seed())
                .watchedUpTo(PageView.eventsOfEach(1))
                .run();
    }

    private static Film film(Scenario scenario, Run run) {
        Judged judged =
                new Judged(scenario.variants().get(0), run, List.of(), List.of(), List.of());
        return FilmRecorder.record(
                        judged,
                        HighlightSelector.withoutVerdicts(judged, 0, PageView.eventsOfEach(1)))
                .film();
    }

    private static String drawn(Film film, String node, String key, long atNanos) {
        return film.interior().holdings().stream()
                .filter(one -> !one.hint()
                        && one.object().equals(key)
                        && film.parties().get(one.party()).name().equals(node))
                .mapToLong(one -> one.value().get(atNanos, one.at()))
                .filter(word -> word >= 0)
                .mapToObj(word -> film.words().get((int) word))
                .findFirst()
                .orElse("");
    }
}
