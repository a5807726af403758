package dev.anachron.answer;

import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.txn.Isolation;
import dev.anachron.check.words.PromiseNouns;
import dev.anachron.report.Known;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The promises that the rows of a table name, in runs and sweeps alike. Readers compare rows, so a promise that one row names must
 * not seem to have fared otherwise in another.
 *
 * @param asked the promises of expectations
 * @param rows the main one first
 */
record NamedPromises(String subject, List<String> asked, List<Row> rows) {
    /** The promises that most readers know, the strongest first. */
    static final List<String> USUAL = List.of(
            "mutual-exclusion",
            "linearizable",
            "sequential",
            "causal",
            "read-your-writes",
            "monotonic-reads",
            "strict-serializable",
            "serializable",
            "snapshot-isolation",
            "read-committed",
            "agreement",
            "convergence",
            "durability");

    /**
     * The verdicts of a variant or setting.
     *
     * @param mainlyBroken those that it would name if it were the only row
     * @param kept those that were tested and held
     */
    record Row(
            List<String> mainlyBroken,
            Collection<String> broken,
            Collection<String> kept,
            Collection<String> undecided) {}

    List<String> broken(Row row) {
        return Stream.concat(
                        row.mainlyBroken.stream(), brokenAnywhere().filter(row.broken::contains))
                .distinct()
                .toList();
    }

    /** The most telling one, linearizability, and those that other rows name as kept, unless one of these implies them. */
    List<String> kept(Row row) {
        List<String> names = new ArrayList<>(mostTelling(row).stream().toList());
        Stream.concat(
                        Stream.of(Known.LINEARIZABLE.key()),
                        rows.stream().flatMap(other -> mostTelling(other).stream()))
                .filter(row.kept::contains)
                .forEach(name -> {
                    if (names.stream().noneMatch(named -> implies(named, name))) {
                        names.add(name);
                    }
                });
        return names;
    }

    /** Says so if a row leaves out a promise that it kept and that another row broke. */
    Optional<String> omission() {
        return rows.stream()
                .flatMap(this::implications)
                .findFirst()
                .map(implication -> "Weaker promises that held are left out: " + implication + ".");
    }

    private Stream<String> implications(Row row) {
        List<String> named = kept(row);
        return brokenAnywhere()
                .filter(name -> row.kept.contains(name) && !named.contains(name))
                .flatMap(name -> named.stream()
                        .filter(stronger -> implies(stronger, name))
                        .map(stronger ->
                                PromiseNouns.of(stronger) + " implies " + PromiseNouns.of(name)));
    }

    /** The promise of the question, or else one that another row broke, or else the strongest. */
    private Optional<String> mostTelling(Row row) {
        return telling().filter(row.kept::contains).findFirst();
    }

    Stream<String> telling() {
        return Stream.of(Stream.of(subject), brokenAnywhere(), USUAL.stream(), asked.stream())
                .flatMap(names -> names);
    }

    private Stream<String> brokenAnywhere() {
        return Stream.concat(
                rows.stream().flatMap(one -> one.mainlyBroken.stream()),
                Stream.of(Known.CAUSAL.key()).filter(this::tellsRowsApart));
    }

    /** Whether one row avoided its violation, even untested, and another broke it without naming a weaker promise that says more. */
    private boolean tellsRowsApart(String promise) {
        return rows.stream()
                        .anyMatch(one ->
                                !one.broken.contains(promise) && !one.undecided.contains(promise))
                && rows.stream()
                        .anyMatch(one -> one.broken.contains(promise)
                                && one.mainlyBroken.stream()
                                        .noneMatch(named -> implies(promise, named)));
    }

    private static boolean implies(String stronger, String weaker) {
        return stronger.equals(weaker)
                || Stream.of(Lattice.MAP, Isolation.MAP)
                        .anyMatch(map ->
                                map.has(stronger) && map.implied(stronger).contains(weaker));
    }
}
