package dev.anachron.picture.view.chart;

import static dev.anachron.picture.view.chart.SampleParts.Beat;
import static dev.anachron.picture.view.chart.SampleParts.N1;
import static dev.anachron.picture.view.chart.SampleParts.N2;
import static dev.anachron.picture.view.chart.SampleParts.N3;
import static dev.anachron.picture.view.chart.SampleParts.change;
import static dev.anachron.picture.view.chart.SampleParts.judged;
import static dev.anachron.picture.view.chart.SampleParts.role;
import static dev.anachron.picture.view.chart.SampleParts.setup;
import static dev.anachron.picture.view.chart.SampleRuns.report;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.measure.ElectionTime;
import dev.anachron.engine.Run;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.scenario.Drawn;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Published;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.Visibility;
import dev.anachron.trace.Visibility.Trial;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Made-up runs whose elections and measures are compared. */
public final class SampleElections {
    private SampleElections() {}

    /** In the first second n1 and n2 split the votes of two terms; n2 wins the third. */
    public static Judged votes() {
        return judged(
                "base",
                List.of(),
                List.of(
                        role(0, N1, "follower", 0),
                        role(200, N1, "candidate", 1),
                        role(210, N2, "candidate", 1),
                        role(400, N1, "candidate", 2),
                        role(600, N2, "candidate", 3),
                        role(604, N2, "leader", 3)),
                List.of());
    }

    /** Elections of 170, 250 and 190 ms in one variant and of 120 and 900 ms in the other. */
    public static Report elections() {
        return report(
                elections("wide", published(180, 230, 188), List.of(170L, 250L, 190L)),
                elections("narrow", published(130, 800, 500), List.of(120L, 900L)));
    }

    /** Of one variant's reads a thousandth is stale for 10 ms, of the other's none at all. */
    public static Report probed() {
        return report(
                probed(
                        "partial",
                        LongStream.rangeClosed(1, 1000)
                                .map(i -> i < 990 ? SimTime.millis(i) / 100 : SimTime.millis(10))
                                .toArray(),
                        List.of(
                                new Published(SubjectNames.parse("fresh-at.1ms"), 12, "a paper"),
                                new Published(
                                        SubjectNames.parse("fresh-after.p999.swept"),
                                        9,
                                        "a paper"))),
                probed("strict", new long[] {-1, 0}, List.of()));
    }

    private static Judged probed(String name, long[] freshFromNanos, List<Published> published) {
        Judged judged = judged(name, List.of(), List.of(), List.of());
        List<Trial> trials = Collections.nCopies(10, new Trial(SimTime.MILLI / 3, 1, false));
        Visibility visibility =
                new Visibility(freshFromNanos, new long[] {1}, new long[] {1}, trials, 1, 0);
        Run run = judged.run();
        Run probed = new Run(
                run.seed(),
                run.simulatedNanos(),
                run.events(),
                run.history(),
                run.trace().with(visibility),
                run.messages(),
                run.faults(),
                run.draws());
        return new Judged(
                new Scenario.Variant(
                        name,
                        "",
                        List.of(),
                        setup(),
                        List.of(),
                        published,
                        Drawn.NOTHING,
                        List.of(),
                        List.of()),
                probed,
                List.of(),
                List.of(number("latency.read.p50", 2), number("latency.write.p50", 3)),
                List.of());
    }

    /** Elections in ten variants, more than there are colours. */
    public static Report manyElections() {
        return report(IntStream.rangeClosed(1, 10)
                .mapToObj(i -> elections(
                        "variant " + i,
                        published(100 + 20 * i, 300 + 20 * i, 200),
                        List.of(90 + 20L * i, 110 + 20L * i, 290 + 20L * i)))
                .toArray(Judged[]::new));
    }

    /**
     * A variant without anything in it but numbers, in milliseconds, each expected to be more than
     * 0.
     */
    public static Judged measured(String name, SortedMap<String, Double> numbers) {
        Judged run = judged(name, List.of(), List.of(), List.of());
        List<Expectation> expected = numbers.keySet().stream()
                .map(measure -> new Expectation(
                        SubjectNames.parse(measure),
                        new Expectation.Compares(Expectation.Relation.MORE, 0),
                        measure + ": > 0"))
                .toList();
        return new Judged(
                new Scenario.Variant(name, "", List.of(), setup(), expected),
                run.run(),
                List.of(),
                numbers.entrySet().stream()
                        .map(one -> number(one.getKey(), one.getValue()))
                        .toList(),
                List.of());
    }

    private static Judged.Measured number(String key, double value) {
        return new Judged.Measured(
                Measures.named(key).orElseThrow(), "", Measurement.exactly(value));
    }

    private static List<Published> published(double median, double longest, double mean) {
        return List.of(
                new Published(SubjectNames.parse("election-time.p50"), median, "a paper"),
                new Published(SubjectNames.parse("election-time.max"), longest, "a paper"),
                new Published(SubjectNames.parse("election-time.mean"), mean, "a paper"));
    }

    private static Judged elections(String name, List<Published> published, List<Long> millis) {
        List<TraceEvent> events = new ArrayList<>();
        List.of(N1, N2, N3).forEach(node -> events.add(role(0, node, "follower", 0)));
        NodeId leader = N1;
        events.add(role(10, leader, "leader", 1));
        long at = 0;
        for (long took : millis) {
            at += 2000;
            events.add(change(at, leader, ProcessChanged.Change.CRASHED));
            NodeId next = leader.equals(N1) ? N2 : N1;
            events.add(role(at + took - 10, next, "leader", at));
            beat(events, at + took, next, N3);
            events.add(change(at + 1500, leader, ProcessChanged.Change.RESTARTED));
            events.add(role(at + 1500, leader, "follower", at));
            leader = next;
        }
        Judged run = judged(name, List.of(), events, List.of());
        Expectation expected = new Expectation(
                SubjectNames.parse("election-time.p50"),
                new Expectation.Near(180, 0.06),
                "election-time.p50: 180ms ± 6%");
        Scenario.Variant variant = new Scenario.Variant(
                name,
                "What " + name + " teaches.",
                List.of(),
                setup(),
                List.of(expected),
                published,
                Drawn.NOTHING,
                List.of(),
                List.of());
        List<Judged.Measured> measures = ElectionTime.ALL.stream()
                .map(measure -> new Judged.Measured(
                        measure,
                        measure.measure(
                                new Dossier(run.run().history(), run.run().trace()))))
                .toList();
        return new Judged(variant, run.run(), List.of(), measures, List.of());
    }

    private static void beat(List<TraceEvent> events, long atMillis, NodeId from, NodeId to) {
        long at = SimTime.millis(atMillis);
        events.add(new TraceEvent.Sent(at, at, from, to, new Beat()));
        events.add(new TraceEvent.Delivered(at, at, at, from, to, new Beat()));
    }
}
