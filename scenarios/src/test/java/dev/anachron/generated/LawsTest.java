package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The same experiment gives the same result. {@code -Danachron.laws=1000} tests each law on that
 * many scenarios.
 */
@Tag("long")
class LawsTest {
    private static final int SCENARIOS =
            Integer.getInteger("anachron.laws", Sample.isExhaustive() ? 1000 : 30);

    /** A client that sends nothing and receives nothing. */
    private static final String IDLE = "idle";

    private static final List<Map<String, Object>> HARMLESS = List.of(
            map("loss", map("share", "0%")),
            map("delay", map("by", "50ms", "to", IDLE)),
            map("duplicate", map("from", IDLE)),
            map("partition", List.of(List.of(IDLE), List.of("all"))),
            map("pause", IDLE));

    private static final List<Map<String, Object>> RANDOM = List.of(
            map("crash", "one"),
            map("pause", "minority"),
            map("partition", List.of(List.of("one"), List.of("others"))),
            map("loss", map("share", "30%")),
            map("gc", map("on", "all", "pause", "30ms", "every", "100ms")));

    private static final Map<String, Object> OPEN =
            map("name", "open", "workload", "register", "rate", "50/s", "arrivals", "open");

    private static final List<Document> VALID = IntStream.iterate(1, number -> number + 1)
            .mapToObj(number -> ScenarioGenerator.numbered(number)
                    .adding("clients", List.of(map("name", IDLE))))
            .filter(document -> document.setup() != null)
            .limit(SCENARIOS)
            .toList();

    static IntStream scenarios() {
        return IntStream.range(0, SCENARIOS);
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aFaultThatTouchesNothingChangesNoVerdictAndNoNumber(int number) throws Exception {
        Document plain = VALID.get(number);
        Draws draws = draws(number);
        long lastMillis = lastMillis(plain);
        long atMillis = draws.oneOf(List.of(
                0L, lastMillis / 10, lastMillis, (long) draws.between(0, (int) lastMillis)));
        Map<String, Object> fault = at(atMillis + "ms", draws.oneOf(HARMLESS));
        if (draws.percent(50)) {
            fault.put("for", draws.between(1, 1000) + "ms");
        }
        // It comes last, since a scenario as written numbers the random streams of a moment in
        // order.
        Document faulty = plain.adding("faults", List.of(fault));

        // The generated faults that had no effect go, too. A nemesis numbers its own after them.
        Run run = run(load(plain));
        String[] idle = IntStream.range(0, ((List<?>) plain.value(List.of("faults"))).size())
                .filter(i ->
                        run.faults().stream().noneMatch(one -> one.planned() == i && touches(one)))
                .mapToObj(i -> "faults." + (i + 1) + "=none")
                .toArray(String[]::new);

        assertSame(results(load(faulty)), results(load(plain, idle)), faulty);
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aVariantWithoutOneFaultLeavesTheRandomChoicesOfTheOthers(int number) throws Exception {
        Document plain = VALID.get(number);
        Draws draws = draws(number);
        String moment = draws.oneOf(List.of(0, draws.between(1, (int) lastMillis(plain)))) + "ms";
        // The removed fault touches nothing, so the whole run must stay as it is.
        Map<String, Object> removed = at(
                moment,
                draws.percent(50)
                        ? draws.oneOf(HARMLESS)
                        : map(
                                "for",
                                "1us",
                                "gc",
                                map("on", "one", "pause", "1ms", "every", "1000s")));
        Document without = plain.adding("faults", List.of(at(moment, draws.oneOf(RANDOM))));
        List<?> others = (List<?>) without.value(List.of("faults"));
        Document with = without.with("faults", List.of(removed)).adding("faults", others);

        List<?> expected = choices(run(load(with)), 1);
        for (Map<String, Object> change : List.of(map("faults.1", "none"), map("faults", others))) {
            Document varied = with.with("variants", map("without", change));
            assertSame(choices(run(load(varied)), 0), expected, varied);
        }
        assertSame(choices(run(load(with, "faults.1=none")), 0), expected, with);
        Setup rerun = setup(load(with)).withOnly(fault -> fault > 0);
        assertSame(choices(Simulation.run(rerun, load(with).seed()), 0), expected, with);
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aLongerRunBeginsLikeTheShorterOne(int number) throws Exception {
        // Open clients wait for the first leader, and the generator draws few of them.
        Document open = VALID.get(number).adding("clients", List.of(OPEN));
        Document plain = open.setup() == null ? VALID.get(number) : open;
        Scenario scenario = load(plain);
        long nanos = setup(scenario).durationNanos();
        Run longer = run(load(plain.with("duration", 2 * nanos + "ns")));
        long electedNanos = new ClusterTimeline(longer.trace())
                .elections().stream().mapToLong(RoleSpan::fromNanos).findFirst().orElse(0);

        for (long endNanos : List.of(nanos, electedNanos + SimTime.MILLI)) {
            Run shorter = Simulation.run(setup(scenario).lasting(endNanos), scenario.seed());
            assertSame(before(endNanos, shorter), before(endNanos, longer), plain);
        }
    }

    private static boolean touches(FaultReport fault) {
        return switch (fault.type()) {
            // An instruction is a message, which the leader handles even if it declines.
            case TRANSFER, MEMBERSHIP, REMOVAL -> true;
            default -> fault.hadEffect();
        };
    }

    private static Draws draws(int number) {
        return new Draws(new Random(new SplittableRandom(-number).nextLong()));
    }

    /** The last moment at which a fault may begin. */
    private static long lastMillis(Document document) throws InvalidScenarioException {
        Setup setup = setup(document.load().scenario());
        return Math.min(setup.durationNanos(), setup.finalReads().healNanos()) / SimTime.MILLI - 1;
    }

    private static Map<String, Object> at(String moment, Map<String, Object> fault) {
        Map<String, Object> timed = map("at", moment);
        timed.putAll(fault);
        return timed;
    }

    private static Scenario load(Document document, String... sets)
            throws InvalidScenarioException {
        return ScenarioLoader.load(
                        new Source("generated.yaml", document.yaml()),
                        new Overrides(List.of(sets), null, List.of()))
                .scenario();
    }

    private static Scenario.Variant lastVariant(Scenario scenario) {
        return scenario.variants().get(scenario.variants().size() - 1);
    }

    private static Setup setup(Scenario scenario) {
        return lastVariant(scenario).setup();
    }

    private static Run run(Scenario scenario) {
        return Simulation.run(setup(scenario), scenario.seed());
    }

    private static List<String> results(Scenario scenario) {
        Judged judged = Judgement.within(
                Judges.BUDGET, new Simulated(lastVariant(scenario), run(scenario)));
        return Stream.concat(
                        judged.findings().stream()
                                .map(one -> one.subject().key() + ": " + one.status()
                                        + (one.verdict().tested() ? "" : ", untested")),
                        judged.measures().stream()
                                .map(one -> one.measure().key() + ": " + one.result()))
                .toList();
    }

    /** What the faults from this number on did, and what the clients saw. */
    private static List<?> choices(Run run, int fromFault) {
        List<Object> seen = new ArrayList<>();
        run.faults().stream()
                .filter(one -> one.planned() >= fromFault)
                .forEach(one -> seen.add(List.of(one.atNanos(), one.what(), one.effects())));
        seen.addAll(run.history().operations());
        return seen;
    }

    private static List<String> before(long nanos, Run run) {
        return run.trace().events().stream()
                .filter(one -> one.atNanos() < nanos)
                .map(TraceEvent::line)
                .toList();
    }

    /** Shows only the first difference, since the lists are long. */
    private static void assertSame(List<?> actual, List<?> expected, Document scenario) {
        for (int i = 0; i < Math.min(actual.size(), expected.size()); i++) {
            assertThat((Object) actual.get(i)).as(scenario::yaml).isEqualTo(expected.get(i));
        }
        assertThat(actual.size()).as(scenario::yaml).isEqualTo(expected.size());
    }
}
