package dev.anachron.report.harm;

import dev.anachron.report.Judged;
import dev.anachron.report.Known;
import dev.anachron.report.Subject;
import dev.anachron.report.measure.LongestOutage;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the harms that an answer names, for runs and sweeps alike. */
public final class NamedHarms {
    private NamedHarms() {}

    /** The harm that an answer may name: counted errors, the promises of the table, and last a long outage. */
    public static List<Subject> of(Judged judged) {
        return worthNaming(
                Harm.of(judged).stream().map(Harm::subject).toList(),
                judged.brokenPromises(),
                LongestOutage.isLong(judged));
    }

    /** The harms to name for a sweep, in which these errors were counted. */
    public static List<Subject> of(
            List<Subject> counted, Collection<String> violated, boolean longOutage) {
        List<Subject> all = Stream.concat(counted.stream(), violated.stream().map(Subject::named))
                .toList();
        return worthNaming(
                Stream.concat(Harm.ORDER.stream().filter(all::contains), all.stream())
                        .distinct()
                        .toList(),
                violated,
                longOutage);
    }

    /** The harms worth naming. Lasting harm says more than the broken rules that led to it. */
    private static List<Subject> worthNaming(
            List<Subject> all, Collection<String> violated, boolean longOutage) {
        List<String> promises = BrokenPromises.named(violated);
        boolean lasting = all.stream().anyMatch(Harm.LASTING::contains);
        Stream<Subject> named = all.stream()
                .filter(subject -> subject.countsErrors() || promises.contains(subject.key()))
                .filter(subject -> !(lasting && Harm.NODE_RULES.contains(subject)));
        return (longOutage ? Stream.concat(named, Stream.of(Known.OUTAGE)) : named).toList();
    }
}
