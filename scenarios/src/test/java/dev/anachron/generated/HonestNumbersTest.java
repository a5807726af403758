package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Statement;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.scenario.Scenario;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three properties of all measures, on generated scenarios. {@code -Danachron.numbers=2000} tries
 * more of them.
 */
@Tag("long")
class HonestNumbersTest {
    private static final List<Measure> MEASURES = Measures.with(
            Measures.ALL,
            Stream.of(Measures.OK_FRACTION, Measures.BEHIND_FOR, Measures.DIVERGED_FOR));

    /** A time is much worse if it doubles, and grows by more than the least deadline. */
    private static final double SLACK_MILLIS = 150;

    static LongStream numbers() {
        return LongStream.rangeClosed(1, Long.getLong("anachron.numbers", 40))
                .filter(number -> ScenarioGenerator.numbered(number).setup() != null);
    }

    private static Dossier run(Document document) throws InvalidScenarioException {
        Scenario scenario = document.load().scenario();
        Run run = Simulation.run(scenario.variants().get(0).setup(), scenario.seed());
        return new Dossier(run.history(), run.trace());
    }

    private static SortedMap<String, Measurement> measured(Dossier run) {
        SortedMap<String, Measurement> all = new TreeMap<>();
        MEASURES.forEach(one -> all.put(one.key(), one.measurement(run)));
        return all;
    }

    /** With regions, the client joins the first one. */
    private static Document withClient(Document plain, String name) {
        Document more = plain.adding("clients", List.of(Map.of("name", name)));
        if (!(plain.value(List.of("network")) instanceof Map<?, ?> network)
                || !(network.get("regions") instanceof Map<?, ?> regions)) {
            return more;
        }
        Map.Entry<?, ?> first = regions.entrySet().iterator().next();
        Map<Object, Object> places = new LinkedHashMap<>(regions);
        places.put(
                first.getKey(),
                Stream.concat(((List<?>) first.getValue()).stream(), Stream.of(name))
                        .toList());
        Map<Object, Object> changed = new LinkedHashMap<>(network);
        changed.put("regions", places);
        return more.with("network", changed);
    }

    /** Process numbers depend on the number of clients. */
    private static List<Object> answers(Dossier run) {
        return run.history().operations().stream()
                .<Object>map(one ->
                        List.of(one.client(), one.invokedNanos(), one.returnedNanos(), one.value()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void anIdleClientAndAFaultWithoutEffectChangeNoNumber(long number) throws Exception {
        Document plain = ScenarioGenerator.numbered(number);
        Dossier before = run(plain);
        Dossier after = run(withClient(plain, "unused")
                .adding(
                        "faults",
                        List.of(Map.of(
                                "at",
                                before.endNanos() / 3 + 1 + "ns",
                                "for",
                                "100ms",
                                "pause",
                                "unused"))));
        assumeTrue(
                answers(before).equals(answers(after)),
                "a fault that draws among all parties struck another one");
        assertThat(measured(after).entrySet())
                .filteredOn(one -> !one.getValue()
                        .equals(Measures.named(one.getKey()).orElseThrow().measurement(before)))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void noExactTimeTurnsOutMuchWorseInALongerRun(long number) throws Exception {
        Scenario scenario = ScenarioGenerator.numbered(number).load().scenario();
        long endNanos = scenario.variants().get(0).setup().durationNanos() / 2;
        Document windowed = ScenarioGenerator.numbered(number)
                .with("measure", Map.of("until", endNanos + "ns"));
        Run cut = Simulation.run(
                Objects.requireNonNull(windowed.setup()).lasting(endNanos), scenario.seed());
        SortedMap<String, Measurement> shorter = measured(new Dossier(cut.history(), cut.trace()));
        Dossier longer = run(windowed);
        List<String> flattering = new ArrayList<>();
        measured(longer).forEach((name, later) -> {
            Measurement sooner = Objects.requireNonNull(shorter.get(name));
            Subject measure = SubjectNames.parse(name);
            if ((measure.isIn(Family.LATENCY) || measure.equals(Measures.OUTAGE))
                    && !sooner.atLeast()
                    && later.value() > 2 * sooner.value() + SLACK_MILLIS
                    && hadWaitedLong(cut, measure, sooner)) {
                flattering.add(name + ": " + sooner.value() + ", later " + later.value());
            }
        });
        assertThat(flattering).isEmpty();
    }

    private static long ownPausesNanos(Operation operation) {
        return operation.command() instanceof Command.Transaction transaction
                ? transaction.statements().stream()
                        .mapToLong(one -> one instanceof Statement.Wait wait ? wait.nanos() : 0)
                        .sum()
                : 0;
    }

    /**
     * No run can foresee the fate of a request that is merely under way, so one must already have
     * waited twice the number.
     */
    private static boolean hadWaitedLong(Run cut, Subject measure, Measurement sooner) {
        return cut.history().operations().stream()
                .anyMatch(one -> one.returnedNanos() == SimTime.NEVER
                        && OperationLatency.of(measure)
                                .map(latency -> latency.reads() == one.isRead())
                                .orElse(true)
                        && SimTime.toMillis(cut.simulatedNanos()
                                        - one.invokedNanos()
                                        - ownPausesNanos(one))
                                > 2 * sooner.value()
                                        + (measure.isIn(Family.LATENCY)
                                                ? SLACK_MILLIS
                                                : SimTime.toMillis(ClientDeadline.nanos(
                                                        one,
                                                        new Dossier(cut.history(), cut.trace())
                                                                .load()))));
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void aStoreThatAnswersNothingHasNoUnmarkedNumber(long number) throws Exception {
        Document plain = ScenarioGenerator.numbered(number);
        Dossier dead = run(plain.with(
                "faults", List.of(Map.of("at", "0ms", "loss", Map.of("share", "100%")))));
        assumeFalse(dead.history().operations().isEmpty(), "no client asked for anything");
        assumeTrue(dead.history().count(Outcome.OK) == 0, "an optimistic client answered itself");
        assertThat(measured(dead).entrySet())
                .filteredOn(one -> Double.isFinite(one.getValue().value())
                        && !one.getValue().failures().areAll())
                .isEmpty();
    }
}
