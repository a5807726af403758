package dev.anachron.run;

import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.engine.Simulation;
import dev.anachron.page.HighlightSelector;
import dev.anachron.page.PageView;
import dev.anachron.player.RecordingWindows;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Derived;
import dev.anachron.report.content.JarChecksum;
import dev.anachron.report.content.Report;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.scenario.AimedSlide;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.store.TraceStores;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * Turns a scenario into a report: simulates its variants, has {@link Judgement} judge them, adds
 * causes, and composes the result. No step writes a file, so a browser can use them, too.
 * {@link ResultWriter} writes the report.
 */
public final class Runs {
    private Runs() {}

    /** Simulates a set-up with a seed. */
    public interface Simulator {
        Run run(Setup setup, long seed);

        /** Simulates, and now and then tells the listener the time that the run has reached. */
        default Run run(Setup setup, long seed, LongConsumer listener) {
            return run(setup, seed);
        }

        /** Keeps the events, which can be read until the stores are closed. */
        static Simulator keeping(TraceStores stores) {
            return new Prepared(simulation -> simulation.into(stores.store()));
        }

        /**
         * Keeps the events, and for a page of this many variants also the states of nodes, unless
         * the page cannot show the whole run.
         */
        static Simulator watching(TraceStores stores, int variants) {
            return new Prepared(simulation ->
                    simulation.into(stores.store()).watchedUpTo(PageView.eventsOfEach(variants)));
        }

        /** As {@link #watching}, but it watches only short runs, and none after a longer one. */
        static Simulator watchingShort(TraceStores stores, int variants) {
            return new WatchingShort(stores, PageView.eventsOfEach(variants));
        }
    }

    /**
     * Records the nodes' states during short runs, so that these need no repetition. After one long
     * run, it stops recording.
     */
    private static final class WatchingShort implements Simulator {
        private static final long EVENTS_AT_MOST = 20_000;

        private final TraceStores stores;
        private long events;

        WatchingShort(TraceStores stores, long eventsInPage) {
            this.stores = stores;
            this.events = Math.min(eventsInPage, EVENTS_AT_MOST);
        }

        @Override
        public Run run(Setup setup, long seed) {
            return run(setup, seed, nanos -> {});
        }

        @Override
        public Run run(Setup setup, long seed, LongConsumer listener) {
            Run run = Simulation.of(setup, seed)
                    .into(stores.store())
                    .watchedUpTo(events)
                    .telling(listener)
                    .run();
            if (run.trace().events().size() > events) {
                events = 0;
            }
            return run;
        }
    }

    /** Simulates with some options. */
    private record Prepared(UnaryOperator<Simulation> options) implements Simulator {
        @Override
        public Run run(Setup setup, long seed) {
            return options.apply(Simulation.of(setup, seed)).run();
        }

        @Override
        public Run run(Setup setup, long seed, LongConsumer listener) {
            return options.apply(Simulation.of(setup, seed)).telling(listener).run();
        }
    }

    /**
     * Takes all steps up to the report. A page also needs {@link #shown}.
     *
     * @param simulator runs each variant
     * @param explain adds explanations that need more runs
     * @param maker the version and the command
     */
    public static Report report(
            Scenario scenario,
            Simulator simulator,
            Progress progress,
            UnaryOperator<Judged> explain,
            Maker maker) {
        return report(scenario, simulate(scenario, simulator, progress), progress, explain, maker);
    }

    /** Takes the steps after the simulation. */
    public static Report report(
            Scenario scenario,
            List<Simulated> simulated,
            Progress progress,
            UnaryOperator<Judged> explain,
            Maker maker) {
        progress.judges();
        try {
            List<Judged> checked = Judgement.check(simulated, maker.selectsVariants());
            RunSummary summary = RunSummary.of(scenario, checked);
            progress.blames();
            List<Judged> judged = summary.applyTo(checked).parallelStream()
                    .map(variant -> StoryCauses.of(variant, scenario))
                    .toList();
            return compose(scenario, judged.stream().map(explain).toList(), summary, maker);
        } finally {
            progress.judged();
        }
    }

    /**
     * The report with the states of nodes, which its page shows. This repeats the runs that were
     * not watched.
     */
    public static Report shown(Report report) {
        return new Report(
                report.scenario(),
                report.seed(),
                report.version(),
                report.command(),
                report.commandOfAll(),
                watched(report.variants(), report.scenario().told().slides()),
                report.whole(),
                report.sets(),
                report.jars(),
                report.summary(),
                report.derived());
    }

    /**
     * Runs all variants, one after the other, with the scenario's seed.
     *
     * @param simulator runs a variant, and decides what happens to its events
     */
    public static List<Simulated> simulate(
            Scenario scenario, Simulator simulator, Progress progress) {
        int count = scenario.variants().size();
        List<Simulated> runs = new ArrayList<>();
        progress.begins(scenario);
        for (Scenario.Variant variant : scenario.variants()) {
            int index = runs.size();
            progress.starts(index, count, variant);
            runs.add(new Simulated(
                    variant,
                    simulator.run(
                            variant.setup(),
                            scenario.seed(),
                            nanos -> progress.reached(index, count, variant, nanos))));
            progress.ended(index, count, runs.get(index));
        }
        return runs;
    }

    /**
     * Adds the states of nodes at the moments that the report shows. This repeats the runs that
     * were not watched.
     */
    public static List<Judged> watched(List<Judged> variants) {
        return watched(variants, List.of());
    }

    private static List<Judged> watched(List<Judged> variants, List<AimedSlide> slides) {
        return variants.parallelStream()
                .map(judged -> judged.run().states().isEmpty()
                        ? watched(judged, HighlightSelector.shown(judged, variants.size(), slides))
                        : judged)
                .toList();
    }

    private static Judged watched(Judged judged, RecordingWindows shown) {
        return judged.with(
                SecondLook.watched(judged.run(), judged.setup(), shown::contain, shown.endNanos()));
    }

    /**
     * Creates the report.
     *
     * @param maker the version and the command
     */
    public static Report compose(Scenario scenario, List<Judged> variants, Maker maker) {
        return compose(scenario, variants, RunSummary.of(scenario, variants), maker);
    }

    private static Report compose(
            Scenario scenario, List<Judged> variants, RunSummary summary, Maker maker) {
        return new Report(
                scenario,
                scenario.seed(),
                maker.version(),
                maker.command(),
                maker.commandOfAll(),
                variants,
                scenario.variants(),
                List.of(),
                maker.jars(),
                summary,
                new Derived<>());
    }

    /**
     * The origin of a report: Anachron's version, and the command that repeats it.
     *
     * @param commandOfAll the same command without its selection of variants
     */
    public record Maker(
            String version, String command, String commandOfAll, List<JarChecksum> jars) {
        /** The command of this origin selects no variants and has no jars. */
        public Maker(String version, String command) {
            this(version, command, command, List.of());
        }

        boolean selectsVariants() {
            return !command.equals(commandOfAll);
        }
    }
}
