package dev.anachron.audit;

import dev.anachron.audit.Ledger.Book;
import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Clocks;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides whether a node in a {@link Ledger} has a change. */
record Holdings(Trace trace) {

    /** What a snapshot or a merge hides counts for the claim. */
    boolean mayHave(Book book, Change change) {
        Version version = change.version();
        return book.mayHave(version)
                || book.executed.contains(version)
                || book.held()
                        .anyMatch(one -> one.equals(version)
                                || isMadeOf(one, version)
                                || (book.merged.contains(version) && !isReplacing(change)));
    }

    private static boolean isReplacing(Change change) {
        return change.command() instanceof Command.Write
                || change.command() instanceof Command.Delete;
    }

    /** After a power cut its number may be given to another change. */
    boolean surelyHas(Book book, Change change) {
        Command command = change.command();
        Fact.Append there = book.log.get(change.version().position());
        if (there != null) {
            return (there.entry().equals(change.version()) || change.version().epoch() == 0)
                    && there.content().equals(content(change, there));
        }
        // An equal command that came after the answer is another change.
        Operation told = change.operation();
        boolean later = told != null
                && told.ok()
                && book.writtenNanos.getOrDefault(change.version(), 0L) > told.returnedNanos();
        return book.versions.contains(change.version())
                && !later
                && (command == null || command.equals(book.commands.get(change.version())));
    }

    /** What the entry of a change was when its client was told. */
    private Described content(Change change, Fact.Append otherwise) {
        Operation told = change.operation();
        for (Noted noted : trace.events().noted(Fact.Apply.class)) {
            if (noted.fact() instanceof Fact.Apply apply
                    && apply.entry().equals(change.version())
                    && told != null
                    && noted.atNanos() >= told.invokedNanos()
                    && told.command().equals(apply.command())) {
                return apply.content();
            }
        }
        return trace.of(Noted.class)
                .filter(noted -> told != null && noted.atNanos() <= told.returnedNanos())
                .flatMap(noted -> Stream.ofNullable(Ledger.entry(noted.fact())))
                .filter(append -> append.entry().equals(change.version())
                        || (change.version().epoch() == 0
                                && append.entry().position() == change.version().position()))
                .reduce((one, later) -> later)
                .orElse(otherwise)
                .content();
    }

    boolean nobodyHas(Ledger ledger, Change change) {
        return ledger.nodes().stream()
                .filter(node -> !trace.aftermath().liars().contains(node))
                .noneMatch(node -> surelyHas(ledger.of(node), change));
    }

    /** Whether a version was made of another one, or of one that was. */
    boolean isMadeOf(Version made, Version part) {
        Map<Version, List<Version>> sources = new TreeMap<>();
        trace.of(Noted.class).map(Noted::fact).forEach(fact -> {
            if (fact instanceof Fact.Written written && written.madeOf() != null) {
                sources.put(written.version(), written.madeOf());
            }
        });
        Set<Version> seen = new TreeSet<>();
        Deque<Version> next = new ArrayDeque<>(List.of(made));
        while (!next.isEmpty()) {
            sources.getOrDefault(next.remove(), List.of()).stream()
                    .filter(seen::add)
                    .forEach(next::add);
        }
        return seen.contains(part);
    }

    /** Whether a client was told of it, or else a node noted its version. */
    boolean exists(Change change, Auditor auditor) {
        Operation told = change.operation();
        if (told != null) {
            return auditor.isInHistory(told)
                    && told.version().equals(change.version())
                    && told.command().equals(change.command());
        }
        return auditor.existed(change.version(), trace.events().endNanos())
                || auditor.run.history().operations().stream()
                        .anyMatch(one -> one.version().equals(change.version()))
                || facts(Fact.Written.class)
                        .anyMatch(noted ->
                                ((Fact.Written) noted.fact()).version().equals(change.version()));
    }

    Stream<Noted> facts(Class<? extends Fact> kind) {
        return trace.of(Noted.class).filter(noted -> kind.isInstance(noted.fact()));
    }

    /** How far the wall clock of a node was ahead. */
    long clockErrorNanos(NodeId node, long atNanos) {
        Clocks clocks = new Clocks();
        trace.of(ClockChanged.class).forEach(clocks::take);
        return clocks.shown(node, true, atNanos) - atNanos;
    }
}
