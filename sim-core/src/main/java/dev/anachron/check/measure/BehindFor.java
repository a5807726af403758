package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.subject.Family;
import dev.anachron.trace.AppliedEntries;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;

/**
 * For how long a node has not caught up when the run ends. It is measured only where a scenario
 * names it.
 */
public record BehindFor() implements Measure {
    @Override
    public String key() {
        return "behind-for";
    }

    @Override
    public Family family() {
        return Family.NONE;
    }

    @Override
    public MeasureWording words() {
        return MeasureWording.amount("time behind", "a node stayed behind for #");
    }

    @Override
    public String summary() {
        return "For how long after the last fault a running node has lacked an entry that another had applied, when the run ends, in milliseconds. It is measured only if `expect` names it.";
    }

    @Override
    public String unit() {
        return "ms";
    }

    @Override
    public double measure(Dossier run) {
        long calmNanos = run.trace().lastEffectiveFaultNanos().orElse(0);
        long endNanos = run.trace().endNanos();
        double longest = Double.NaN;
        for (Dossier part : run.parts()) {
            AppliedEntries entries = entries(part.trace());
            AppliedEntries.Behind behind = entries.behind();
            double millis = behind == null
                    ? 0
                    : SimTime.toMillis(endNanos - Math.max(calmNanos, behind.sinceNanos()));
            if (!entries.isEmpty() && (Double.isNaN(longest) || millis > longest)) {
                longest = millis;
            }
        }
        return longest;
    }

    /** How far the nodes of one shard had applied its log in the end. */
    public static AppliedEntries entries(Trace trace) {
        AppliedEntries entries = new AppliedEntries();
        trace.of(TraceEvent.Insight.class).forEach(event -> {
            if (event instanceof TraceEvent.Noted noted) {
                entries.noted(noted.atNanos(), noted.node(), noted.fact());
            } else if (event instanceof TraceEvent.ProcessChanged changed) {
                entries.processChanged(changed.node(), changed.change());
            }
        });
        return entries;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return run.parts().size() > 1 ? Violation.Plain.NONE : Violation.Plain.LAG;
    }
}
