package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.anachron.base.BriefText;
import dev.anachron.base.Description;
import dev.anachron.base.StoredText;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.crdt.Rga;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.PageView;
import dev.anachron.player.Film;
import dev.anachron.report.content.Report;
import dev.anachron.result.TraceLine;
import dev.anachron.scenario.Scenario;
import dev.anachron.trace.TraceEvent;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Texts, sets and lists grow as long as a run lasts, but their words in traces and pages do not.
 */
class GrowingValuesTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int LONGEST = 1100;

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        gossip       | text: { reads: 20% }
        gossip       | cart: { reads: 10%, removals: 0% }
        quorum       | text: { reads: 20% }
        transactions | list-append: { keys: 1 }
        """)
    void linesAreBoundedAndCompareWithWholeOnes(String protocol, String workload)
            throws InvalidScenarioException {
        Report report = report(protocol, workload, "2s");

        int shortened = 0;
        for (TraceEvent event : report.variants().get(0).run().trace().events()) {
            TraceLine line = TraceLine.of(event);
            TraceLine whole =
                    new TraceLine(event.atNanos(), event.place(), event.text(StoredText::of));
            assertThat(line.isSameEvent(whole)).as(line.text()).isTrue();
            if (!(event instanceof TraceEvent.Completed)) {
                assertThat(line.text()).hasSizeLessThan(LONGEST);
            }
            shortened += line.equals(whole) ? 0 : 1;
        }
        assertThat(shortened).isPositive();
        assertThat(film(report).words())
                .filteredOn(word -> !word.matches("[0-9@ …]+")) // versions have their own limit
                .allMatch(word -> word.length() < LONGEST);
    }

    @Test
    void theOmittedPartOfAStateIsNeverSpelled() {
        Rga text = Rga.EMPTY.with(
                new Version(1, 1),
                Version.NONE,
                Rga.elementsOf(new Value.Text("a".repeat(50_000))));
        BriefText.stored(text);

        long before = THREADS.getCurrentThreadAllocatedBytes();
        String brief = BriefText.stored(text);

        assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThan(50_000);
        assertThat(brief)
                .startsWith("\"a\" 1@1 after 0@0 ")
                .contains("… 199944 words #")
                .endsWith("\"a\" 50000@1 after 49999@1");
    }

    @Test
    void itemsHaveTheSameTextTogetherAndOneByOne() {
        List<Value> items = LongStream.range(0, 600).mapToObj(Value::of).toList();

        assertThat(BriefText.stored(to -> to.word("has").values(items).put("of", 7)))
                .isEqualTo(BriefText.stored(to -> oneByOne(items, to)))
                .containsPattern(" 37 38 … 546 words #\\w+ … 585 586 ");
    }

    private static void oneByOne(List<Value> items, Description to) {
        to.word("has");
        items.forEach(to::value);
        to.put("of", 7);
    }

    @Test
    void longSiblingsAreNotShownAsASum() {
        Value list =
                new Value.Listing(LongStream.range(0, 600).mapToObj(Value::of).toList());
        Value both = new Value.Siblings(List.of(list, Value.of(1)));

        assertThat(BriefText.shown(both)).endsWith("599 ] | 1");
        assertThat(BriefText.stored(both)).endsWith("599 ] + 1");
    }

    @Test
    void theCardsOfATextSayWhetherItHasTheWordOfTheStory() throws InvalidScenarioException {
        Film film = film(report("gossip", "text: { reads: 20% }", "600ms"));

        assertThat(film.briefs().stream()
                        .map(one -> film.words().get(one.brief()).split(" ")[0]))
                .containsOnly("…", "no");
    }

    private static Report report(String protocol, String workload, String duration)
            throws InvalidScenarioException {
        String yaml = """
                duration: %s
                cluster: { protocol: %s, nodes: %d }
                network: { latency: 200us }
                clients: [{ name: c, count: 3, rate: 80/s, workload: { %s } }]
                """.formatted(
                        duration, protocol, protocol.equals("transactions") ? 1 : 3, workload);
        Scenario scenario = ScenarioLoader.load(
                        new Source("growing", yaml), new Overrides(List.of(), null, List.of()))
                .scenario();
        List<Simulated> runs = Runs.simulate(
                scenario, (setup, seed) -> Simulation.of(setup, seed).run(), Progress.NONE);
        return Runs.report(
                scenario, runs, Progress.NONE, UnaryOperator.identity(), new Runs.Maker("", ""));
    }

    private static Film film(Report report) {
        List<Film> films = new CopyOnWriteArrayList<>();
        PageView.of(Runs.shown(report), film -> {
            films.add(film);
            return "";
        });
        return films.get(0);
    }
}
