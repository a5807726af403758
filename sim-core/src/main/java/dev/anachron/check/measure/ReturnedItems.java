package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.check.CountedErrors;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.Operation;

import java.util.Comparator;
import java.util.List;

/** The removed items that came back into carts. */
public final class ReturnedItems implements CountedErrors {
    public static final String NAME = "returned-items";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String summary() {
        return "How many items are in the last read of their set although their removal had been acknowledged"
                + " before, and no client asked to add them again.";
    }

    @Override
    public double measure(Dossier run) {
        return LastReads.count(run, LastReads.Seen::hasItemBack);
    }

    @Override
    public List<Operation> errors(Dossier run) {
        return LastReads.of(run).stream()
                .flatMap(seen -> seen.done().filter(seen::hasItemBack))
                .distinct()
                .sorted(Comparator.comparing(Operation::id))
                .toList();
    }

    @Override
    public List<Evidence> example(Dossier run) {
        return LastReads.of(run).stream()
                .flatMap(seen -> seen.done()
                        .filter(seen::hasItemBack)
                        .limit(1)
                        .map(removal -> example(removal, seen.read())))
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
                        removal.client() + " took " + item + " out of " + set
                                + " and was told that it had been done."),
                new Evidence(
                        read.id(),
                        read.returnedNanos(),
                        "In the end " + read.client() + " read " + set + ", and " + item
                                + " was in it again."));
    }
}
