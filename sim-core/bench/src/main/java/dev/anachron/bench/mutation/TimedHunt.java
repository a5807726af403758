package dev.anachron.bench.mutation;

import com.sun.management.OperatingSystemMXBean;

import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.search.hunt.FailedRun;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.Scope;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Design.Part;

import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.function.Consumer;

/** Hunts until the first failed run, and reports it at once, since the hunt may never return. */
final class TimedHunt implements Hunt.Watcher {

    private final double begunSeconds = now();
    private final Job job;
    private final Consumer<String> report;
    private long runs;
    private boolean reported;
    private Subject promise = Subject.NONE;

    TimedHunt(Job job, Consumer<String> report) {
        this.job = job;
        this.report = report;
    }

    /** Reports one line when the hunt is prepared, and one with its result. */
    void run() throws InterruptedException {
        Hunt hunt = new Hunt(job.scenario().draft(), Scope.OPEN);
        report.accept("prepared");
        Hunt.Budget endless =
                new Hunt.Budget(Hunt.Budget.UNLIMITED, Hunt.Budget.UNLIMITED, Part.WHOLE);
        // A run that the hunt gives up appears only in the result.
        hunt.run(1, endless, new ThisMachine(), null, 1, this).failedRuns().forEach(this::seen);
        end("survived", "-", "-");
    }

    /** The promise that was broken; {@link Subject#NONE} if there is none. */
    synchronized Subject promise() {
        return promise;
    }

    @Override
    public synchronized boolean goesOn() {
        if (reported || now() - begunSeconds >= job.seconds()) {
            return false;
        }
        runs++;
        return true;
    }

    @Override
    public synchronized void seen(FailedRun failedRun) {
        FailureSignature symptom = failedRun.symptom();
        promise = symptom.promise();
        String subject = symptom.subject();
        end("found", symptom.kind().name(), subject.isEmpty() ? symptom.reason() : subject);
    }

    private synchronized void end(String outcome, String kind, String subject) {
        if (!reported) {
            reported = true;
            report.accept(cells(outcome, now() - begunSeconds, Long.toString(runs), kind, subject));
        }
    }

    static String cells(String outcome, double seconds, String runs, String kind, String subject) {
        return String.format(
                Locale.ROOT,
                "%s\t%.2f\t%s\t%s\t%s",
                outcome,
                seconds,
                runs,
                kind,
                subject.replaceAll("\\s+", " "));
    }

    /** The processor time of this process, with Java's compiler and collector. */
    private static double now() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                        .getProcessCpuTime()
                / 1e9;
    }
}
