package dev.anachron.report.harm;

import dev.anachron.check.Measures;
import dev.anachron.report.Judged;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.subject.Gravity;
import dev.anachron.subject.Subject;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the harms that an answer names, for runs and sweeps alike. */
public final class NamedHarms {
    private NamedHarms() {}

    /**
     * The harm that an answer may name: counted errors, the promises of the table, and last a long
     * outage.
     */
    public static List<Subject> of(Judged judged) {
        return worthNaming(
                Harm.of(judged).stream().map(Harm::subject).toList(),
                judged.brokenPromises(),
                LongestOutage.isLong(judged));
    }

    /** The harms to name for a sweep, in which these errors were counted. */
    public static List<Subject> of(
            List<Subject> counted, Collection<Subject> violated, boolean longOutage) {
        List<Subject> all = Stream.concat(counted.stream(), violated.stream()).toList();
        return worthNaming(
                Stream.concat(Harm.ORDER.stream().filter(all::contains), all.stream())
                        .distinct()
                        .toList(),
                violated,
                longOutage);
    }

    /** The harms worth naming. Lasting harm says more than the broken rules that led to it. */
    private static List<Subject> worthNaming(
            List<Subject> all, Collection<Subject> violated, boolean longOutage) {
        List<Subject> promises = BrokenPromises.named(violated);
        boolean lasting = all.stream().map(Harm::new).anyMatch(Harm::isLasting);
        Stream<Subject> named = all.stream()
                .filter(subject -> subject.countsErrors() || promises.contains(subject))
                .filter(subject ->
                        !(lasting && subject.gravity().extent() == Gravity.Extent.NODE_RULE));
        return (longOutage ? Stream.concat(named, Stream.of(Measures.OUTAGE)) : named).toList();
    }
}
