package dev.anachron.cli.bench;

import dev.anachron.base.Digits;
import dev.anachron.cli.bench.SweepTiming.Scaling;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.ProgressLine;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.result.MadeBy;
import dev.anachron.run.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code anachron bench}: measures the speed of the simulation on this machine. */
@Command(
        name = "bench",
        description = {
            "Measures the speed of three fixed scenarios on this machine, on one thread.",
            "All times are processor time. Speeds differ from machine to machine; to compare two,"
                    + " use the ratio to a plain Java PriorityQueue with 100 entries, which is"
                    + " measured alternately. The trace is the same everywhere."
        })
public final class BenchCommand extends Subcommand {
    private static final int SECONDS = 5;
    private static final int TURNS = 36;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Processor time for each scenario, ${DEFAULT-VALUE} by default; 0 for a"
                    + " first impression. With --sweep it scales the number of runs instead.")
    int seconds = SECONDS;

    @Option(
            names = "--sweep",
            description = "Measure a sweep instead: the runs of " + SweepTiming.SCENARIO
                    + " per second, on one thread and on one thread per processor.")
    boolean sweep;

    @Option(names = "--json", description = "Print a JSON object.")
    boolean json;

    @Override
    public Integer call() throws Exception {
        if (seconds < 0) {
            throw usage("--seconds is 0 or more, not " + seconds);
        }
        if (sweep) {
            return sweep();
        }
        List<Measured> all = new ArrayList<>();
        if (!json) {
            line("Anachron " + Version.text() + " · " + machine());
        }
        List<Benchmark> benchmarks = Benchmark.all();
        ProgressLine progress = new ProgressLine(terminal());
        for (Benchmark benchmark : benchmarks) {
            progress.starts(all.size(), benchmarks.size(), benchmark.name());
            Measured measured = new Timing(seconds).measure(benchmark);
            progress.erase();
            all.add(measured);
            if (!json) {
                print(measured);
            }
        }
        if (json) {
            line(json(all));
        }
        return Exit.OK;
    }

    /**
     * Measures and prints the speed of a sweep on one thread and on all. With the default, each
     * turn takes about 1/20 s per thread.
     */
    private int sweep() throws Exception {
        int processors = Runtime.getRuntime().availableProcessors();
        Scaling scaling = new SweepTiming(TURNS, Math.max(1, seconds)).measure(processors);
        if (json) {
            line(json(scaling));
            return Exit.OK;
        }
        line("Anachron " + Version.text() + " · " + machine());
        line("");
        line(terminal().bold(SweepTiming.SCENARIO) + " from many seeds, simulated and judged");
        line("  1 thread   " + decimal(scaling.alone()) + " runs a second, "
                + decimal(scaling.aloneAtBest()) + " in the quickest turn");
        line("  " + scaling.threads() + " threads  " + decimal(scaling.together())
                + " runs a second, " + decimal(scaling.togetherAtBest())
                + " in the quickest turn; " + decimal(scaling.gain())
                + " times as many as one (a plain PriorityQueue on each: "
                + decimal(scaling.plainGain()) + " times)");
        return Exit.OK;
    }

    private static String machine() {
        return "Java " + Runtime.version().feature() + " · " + System.getProperty("os.name") + " "
                + System.getProperty("os.arch") + " · "
                + Runtime.getRuntime().availableProcessors() + " processors";
    }

    private void print(Measured measured) {
        Benchmark benchmark = measured.benchmark();
        String operations = measured.operations() == 0
                ? ""
                : ", " + millions(measured.operationsPerSecond()) + " committed operations";
        line("");
        line(terminal().bold(benchmark.name()) + " · " + benchmark.what());
        line("  a run     " + measured.run().events() + " events, "
                + measured.run().messages().sent() + " messages, " + measured.operations()
                + " operations");
        line("  trace     " + measured.run().trace().hash());
        line("  a second  "
                + terminal().bold(millions(measured.eventsPerSecond()) + " events")
                + ", " + millions(measured.messagesPerSecond()) + " messages"
                + operations);
        line("  that is   " + decimal(measured.plainQueues())
                + " times the events of a plain PriorityQueue");
    }

    private static String millions(double number) {
        return decimal(number / 1e6) + " million";
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, number < 10 ? "%.2f" : "%.1f", number);
    }

    private static String json(Scaling scaling) {
        JsonObject document = new JsonObject();
        MadeBy.put(document, Version.text());
        document.put("java", Runtime.version().toString());
        document.put("processors", Runtime.getRuntime().availableProcessors());
        document.put("scenario", SweepTiming.SCENARIO);
        document.put("threads", scaling.threads());
        document.put("runsPerSecondOnOne", Math.round(scaling.alone()));
        document.put("runsPerSecondOnOneAtBest", Math.round(scaling.aloneAtBest()));
        document.put("runsPerSecondOnAll", Math.round(scaling.together()));
        document.put("runsPerSecondOnAllAtBest", Math.round(scaling.togetherAtBest()));
        document.put("gain", Digits.rounded(scaling.gain(), 3));
        document.put("plainGain", Digits.rounded(scaling.plainGain(), 3));
        return document.line();
    }

    private static String json(List<Measured> all) {
        JsonObject document = new JsonObject();
        MadeBy.put(document, Version.text());
        document.put("java", Runtime.version().toString());
        document.put("os", System.getProperty("os.name"));
        document.put("arch", System.getProperty("os.arch"));
        document.put("processors", Runtime.getRuntime().availableProcessors());
        JsonArray scenarios = document.putArray("scenarios");
        all.forEach(measured -> fill(scenarios.addObject(), measured));
        return document.line();
    }

    private static void fill(JsonObject json, Measured measured) {
        json.put("name", measured.benchmark().name());
        json.put("seed", measured.benchmark().seed());
        json.put("traceHash", measured.run().trace().hash());
        json.put("events", measured.run().events());
        json.put("messages", measured.run().messages().sent());
        json.put("operations", measured.operations());
        json.put("eventsPerSecond", Math.round(measured.eventsPerSecond()));
        json.put("messagesPerSecond", Math.round(measured.messagesPerSecond()));
        json.put("operationsPerSecond", Math.round(measured.operationsPerSecond()));
        json.put("plainQueues", Digits.rounded(measured.plainQueues(), 3));
    }
}
