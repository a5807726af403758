package dev.anachron.report.harm;

import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.txn.Isolation;
import dev.anachron.report.Known;
import dev.anachron.report.Subject;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the broken promises that a table names, for runs and sweeps alike. */
public final class BrokenPromises {

    /** The promises that readers ask about first, of a store, of transactions and of logical clocks. */
    private static final List<Subject> ALWAYS_NAMED =
            List.of(Known.LINEARIZABLE, Known.SERIALIZABLE, Known.CLOCK_CONDITION);

    /** These promises forbid the stale reads of a register, for which a table names linearizability. */
    private static final List<String> REGISTER_PROMISES = List.of("regular", "safe");

    private BrokenPromises() {}

    /** The violated promises to name, gravest first. One is left out if a weaker one that it implies is violated too, unless it is always named. */
    public static List<String> named(Collection<String> violated) {
        List<String> all = violated.stream()
                .filter(name -> !REGISTER_PROMISES.contains(name)
                        || !violated.contains(Known.LINEARIZABLE.key()))
                .toList();
        return all.stream()
                .filter(name -> ALWAYS_NAMED.contains(Subject.named(name))
                        || Stream.of(Lattice.MAP, Isolation.MAP)
                                .filter(map -> map.has(name))
                                .noneMatch(
                                        map -> map.implied(name).stream().anyMatch(all::contains)))
                .sorted(gravestFirst())
                .toList();
    }

    /** Orders the main promises of different runs, the gravest first. */
    public static Comparator<String> gravestFirst() {
        return Comparator.comparingInt((String promise) -> Harm.rank(Subject.named(promise)))
                .thenComparing(Comparator.naturalOrder());
    }
}
