package dev.anachron.bench;

import com.sun.management.OperatingSystemMXBean;

import dev.anachron.base.SimTime;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.Scope;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.search.sweep.Grid;
import dev.anachron.search.sweep.Task;
import dev.anachron.search.sweep.Trials;
import dev.anachron.sweep.Design.Part;
import dev.anachron.sweep.RunLine;

import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Measures the processor time until a hunt finds each bug switch, and for Raft until a sweep with random faults does. It prints
 * a row of a table for each.
 *
 * <p>Arguments: the seconds for each hunt, and a pattern for rows of {@code mistakes.txt} such as {@code 'raft .*'}. The correct
 * set-ups of a protocol ({@code 'raft none'}) share the seconds; a finding in one of them ends with exit code 1.
 */
public final class Hunting {

    private static final int SEEDS = 5;
    private static final double WARM_SECONDS = 15;

    /** A sweep ends when it has taken this many times as long as the hunt, or this many seconds. */
    private static final int LEAD = 20;

    private static final double SWEEP_SECONDS = 30;

    private static final double NOT_FOUND = Double.POSITIVE_INFINITY;

    private Hunting() {}

    /** A search with some seed. */
    @FunctionalInterface
    interface SeededSearch {
        /** The seconds until its first finding; infinite if there is none within the limit. */
        double seconds(long seed, double limit) throws Exception;
    }

    public static void main(String[] args) throws Exception {
        if (args.length != 2) {
            System.err.println(
                    "Usage: Hunting SECONDS PATTERN, for example Hunting 60 'raft (?!none).*'");
            System.exit(2);
        }
        double seconds = Double.parseDouble(args[0]);
        List<Mistake> rows = Mistake.all().stream()
                .filter(row -> row.name().matches(args[1]))
                .toList();
        List<Mistake> switches = rows.stream().filter(row -> !row.isCorrect()).toList();
        if (!switches.isEmpty()) {
            warmUp(switches);
        }
        for (Mistake row : switches) {
            System.out.println(measured(row, seconds));
        }
        boolean alarm = false;
        for (Mistake row : rows.stream().filter(Mistake::isCorrect).toList()) {
            long sharing = rows.stream()
                    .filter(other -> other.name().equals(row.name()))
                    .count();
            Hunt.Result result = hunt(row, 1, seconds / sharing);
            System.out.println("| " + row.name() + " | " + row.settings() + " | "
                    + result.statistics().runs() + " runs, "
                    + result.statistics().undecided()
                    + " undecided | " + result.failedRuns().size() + " findings |");
            result.failedRuns()
                    .forEach(found -> System.err.println(
                            "# " + found.symptom().reason() + "\n" + found.yaml()));
            alarm |= !result.failedRuns().isEmpty();
        }
        System.exit(alarm ? 1 : 0);
    }

    /** Lets Java compile both searches first. */
    private static void warmUp(List<Mistake> switches) throws Exception {
        double end = now() + WARM_SECONDS;
        for (int i = 0; now() < end; i++) {
            Mistake row = switches.get(i % switches.size());
            hunt(row, -1 - i, 1);
            if (row.protocol().equals("raft")) {
                sweep(row, -1 - i, 0.5);
            }
        }
    }

    private static String measured(Mistake row, double limit) throws Exception {
        double hunt = median(limit, (seed, seconds) -> {
            double begun = now();
            return hunt(row, seed, seconds).failedRuns().isEmpty() ? NOT_FOUND : now() - begun;
        });
        String cells =
                "| " + row.protocol() + " | `" + row.bug() + "` | " + text(hunt, limit) + " |";
        if (!row.protocol().equals("raft") || hunt == NOT_FOUND) {
            return cells + " | |";
        }
        double most = Math.min(SWEEP_SECONDS, LEAD * hunt);
        double sweep = median(most, (seed, seconds) -> sweep(row, seed, seconds));
        return cells + " " + text(sweep, most) + " | " + text(sweep / hunt, most / hunt) + " |";
    }

    private static String text(double value, double limit) {
        return (value == NOT_FOUND ? "> " : "")
                + new BigDecimal(value == NOT_FOUND ? limit : value)
                        .round(new MathContext(2))
                        .toPlainString();
    }

    /** The median of five seeds. A search ends when it can no longer change the median. */
    static double median(double limit, SeededSearch search) throws Exception {
        List<Double> times = new ArrayList<>();
        for (int seed = 1;
                seed <= SEEDS && Collections.frequency(times, NOT_FOUND) <= SEEDS / 2;
                seed++) {
            times.add(search.seconds(
                    seed,
                    times.size() > SEEDS / 2 ? Math.min(limit, times.get(SEEDS / 2)) : limit));
            Collections.sort(times);
        }
        return times.size() < SEEDS ? NOT_FOUND : times.get(SEEDS / 2);
    }

    static Hunt.Result hunt(Mistake row, long seed, double seconds) throws InterruptedException {
        double end = now() + seconds;
        Hunt.Watcher watcher = new Hunt.Watcher() {
            @Override
            public boolean goesOn() {
                return now() < end;
            }
        };
        Hunt.Budget endless =
                new Hunt.Budget(Hunt.Budget.UNLIMITED, Hunt.Budget.UNLIMITED, Part.WHOLE);
        return new Hunt(row.scenario(), Scope.OPEN)
                .run(seed, endless, new ThisMachine(), null, 1, watcher);
    }

    private static double sweep(Mistake row, long seed, double limit)
            throws InvalidScenarioException {
        double begun = now();
        Trials trials = Trials.of(
                new Source("blind.yaml", row.blind().yaml()),
                Grid.of(List.of()),
                List.of(),
                new RunLimits(Long.MAX_VALUE, SimTime.seconds(60)));
        for (long next = seed * 1_000_000; now() - begun < limit; next++) {
            if (!(trials.result(new Task(0, next)).get(0) instanceof RunLine.Ran ran)
                    || !ran.violated().isEmpty()
                    || !ran.unmet().isEmpty()) {
                return now() - begun;
            }
        }
        return NOT_FOUND;
    }

    /** The processor time of this process, with Java's compiler and collector. */
    private static double now() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                        .getProcessCpuTime()
                / 1e9;
    }
}
