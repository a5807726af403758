package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.CountedErrors;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.check.lost.LastRead;
import dev.anachron.check.lost.Losses;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The removed items that came back into carts. */
public final class ReturnedItems extends AbstractMeasure implements CountedErrors {
    public ReturnedItems() {
        super(
                "returned-items",
                Family.NONE,
                MeasureWording.count("returned item(s)", "# deleted item(s) came back"),
                "How many items are in the last read of their set although their removal had been acknowledged"
                        + " before, and no client asked to add them again. Siblings count together, and an item counts once,"
                        + " however often it was removed.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.WRONG_LAST_READ;
    }

    @Override
    public double measure(Dossier run) {
        return LastRead.of(run).isEmpty() ? Double.NaN : errors(run).size();
    }

    private static Stream<Violation.ReturnedItem> returned(Dossier run) {
        return LastRead.of(run).stream()
                .flatMap(last -> Losses.undoneRemovals(last, run)
                        .map(removal -> new Violation.ReturnedItem(removal, last.read())));
    }

    @Override
    public List<Operation> errors(Dossier run) {
        Map<Command, Operation> firstRemovals = new LinkedHashMap<>();
        returned(run)
                .map(Violation.ReturnedItem::removal)
                .sorted(Comparator.comparingInt(Operation::id))
                .forEach(removal -> firstRemovals.putIfAbsent(removal.command(), removal));
        return List.copyOf(firstRemovals.values());
    }

    @Override
    public List<Evidence> example(Dossier run) {
        return returned(run)
                .map(item -> example(item.removal(), item.read()))
                .findFirst()
                .orElse(List.of());
    }

    private static List<Evidence> example(Operation removal, Operation read) {
        String item = ((Command.Remove) removal.command()).item().text();
        String set = removal.command().key();
        return List.of(
                new Evidence(
                        removal.id(),
                        removal.returnedNanos(),
                        removal.client().owner() + " took " + item + " out of " + set
                                + ", which was acknowledged."),
                new Evidence(
                        read.id(),
                        read.returnedNanos(),
                        "In the end " + read.client().owner() + " read " + set + ", and " + item
                                + " was in it again."));
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return returned(run).<Violation>map(item -> item).findFirst().orElse(Violation.Plain.NONE);
    }
}
