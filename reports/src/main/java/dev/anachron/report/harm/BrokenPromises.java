package dev.anachron.report.harm;

import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.txn.Isolation;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the broken promises that a table names, for runs and sweeps alike. */
public final class BrokenPromises {

    private BrokenPromises() {}

    /**
     * The violated promises to name, gravest first. One is left out if a weaker one that it implies
     * is violated too, unless it is always named.
     */
    public static List<Subject> named(Collection<Subject> violated) {
        List<Subject> all = violated.stream()
                .filter(promise -> !promise.has(Trait.OF_REGISTERS)
                        || !violated.contains(Promise.LINEARIZABLE))
                .toList();
        return all.stream()
                .filter(promise -> promise.has(Trait.ALWAYS_NAMED)
                        || Stream.of(Lattice.MAP, Isolation.MAP)
                                .filter(map -> map.has(promise))
                                .noneMatch(map ->
                                        map.implied(promise).stream().anyMatch(all::contains)))
                .sorted(gravestFirst())
                .toList();
    }

    /** Orders the main promises of different runs, the gravest first. */
    public static Comparator<Subject> gravestFirst() {
        return Comparator.comparingInt(Harm::rank).thenComparing(Subject.BY_KEY);
    }
}
