package dev.anachron.bench;

import com.sun.management.OperatingSystemMXBean;

import dev.anachron.base.Digits;
import dev.anachron.search.hunt.FailedRun;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.Scope;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.sweep.Design.Part;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Measures the processor time until a hunt finds each bug switch, by a promise or by a rule. It
 * prints a row of a table for each.
 *
 * <p>Arguments: the seconds for each hunt, and a pattern for rows of {@code mistakes.txt} such as
 * {@code 'raft .*'}. The correct set-ups of a protocol ({@code 'raft none'}) share the seconds; a
 * finding in one of them ends with exit code 1.
 */
public final class Hunting {

    private static final int SEEDS = 5;
    private static final double WARM_SECONDS = 15;

    private static final String MISSED = "missed";

    private Hunting() {}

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

    /** Lets Java compile the hunt first. */
    private static void warmUp(List<Mistake> switches) throws Exception {
        double end = now() + WARM_SECONDS;
        for (int i = 0; now() < end; i++) {
            Mistake row = switches.get(i % switches.size());
            hunt(row, -1 - i, 1);
        }
    }

    /** The seconds for each seed. After two misses, four of five are out of reach. */
    private static String measured(Mistake row, double limit) throws InterruptedException {
        List<String> times = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS && Collections.frequency(times, MISSED) < 2; seed++) {
            double begun = now();
            boolean missed = hunt(row, seed, limit).failedRuns().isEmpty();
            times.add(missed ? MISSED : Digits.text(now() - begun, 2));
        }
        return "| " + row.protocol() + " | `" + row.bug() + "` | " + String.join(" | ", times)
                + " |";
    }

    static Hunt.Result hunt(Mistake row, long seed, double seconds) throws InterruptedException {
        double end = now() + seconds;
        Hunt.Watcher watcher = new Hunt.Watcher() {
            private volatile boolean found;

            @Override
            public boolean goesOn() {
                return !found && now() < end;
            }

            @Override
            public void seen(FailedRun failedRun) {
                found = true;
            }
        };
        Hunt.Budget endless =
                new Hunt.Budget(Hunt.Budget.UNLIMITED, Hunt.Budget.UNLIMITED, Part.WHOLE);
        return new Hunt(row.scenario(), Scope.OPEN)
                .run(seed, endless, new ThisMachine(), null, 1, watcher);
    }

    /** The processor time of this process, with Java's compiler and collector. */
    private static double now() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                        .getProcessCpuTime()
                / 1e9;
    }
}
