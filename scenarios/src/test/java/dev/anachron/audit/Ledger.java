package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Stored.Holding;
import dev.anachron.trace.OmittedFacts;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes had at some point of a trace, written down in the plainest way: all of it, event
 * after event.
 */
final class Ledger {
    /** One node. */
    static final class Book {
        TreeMap<Long, Fact.Append> log = new TreeMap<>();
        TreeMap<Long, Fact.Append> disk = new TreeMap<>();
        /** Up to here only a snapshot knows what the log said. */
        long hidden;

        Version applied = Version.NONE;
        Fact.@Nullable Role role;
        boolean up = true;
        boolean paused;

        @Nullable
        Delivered heard;
        /** Versions that it holds, and how many it keeps for others. */
        final List<Version> versions = new ArrayList<>();

        List<Version> lostWithCrash = new ArrayList<>();
        final Map<Version, Integer> hints = new LinkedHashMap<>();
        /** All that it has ever executed or stored, which a state or a merge may still include. */
        final Set<Version> executed = new TreeSet<>();

        final Set<Version> merged = new TreeSet<>();
        /** The command of each version when it stored it. */
        final Map<Version, Command> commands = new TreeMap<>();
        /** When the write was made that it stored under each version. */
        final Map<Version, Long> writtenNanos = new TreeMap<>();

        /** Its versions, on its disk if it is down. */
        Stream<Version> held() {
            return (up ? versions : lostWithCrash).stream();
        }

        /** Whether it may have the entry: what a snapshot hides is not known. */
        boolean mayHave(Version entry) {
            return entry.position() <= hidden || has(entry);
        }

        boolean has(Version entry) {
            return is(log.get(entry.position()), entry)
                    || (!up && is(disk.get(entry.position()), entry));
        }

        private static boolean is(Fact.@Nullable Append there, Version entry) {
            return there != null && (there.entry().equals(entry) || entry.epoch() == 0);
        }

        Version end() {
            return log.isEmpty() ? Version.NONE : log.lastEntry().getValue().entry();
        }
    }

    private final Map<NodeId, Book> books = new TreeMap<>();
    private final OmittedFacts omitted = new OmittedFacts();
    /** The latest write of each version. */
    private final Map<Version, Command> writes = new LinkedHashMap<>();

    private final Map<Version, Long> writtenNanos = new LinkedHashMap<>();

    /** As it was when these events were over. */
    static Ledger upTo(Trace trace, Predicate<TraceEvent> isOver) {
        Ledger ledger = new Ledger();
        for (TraceEvent event : events(trace).toList()) {
            if (isOver.test(event)) {
                break;
            }
            ledger.take(event);
        }
        return ledger;
    }

    /** The events, and then what the disks of nodes that are down have. */
    static Stream<TraceEvent> events(Trace trace) {
        return Stream.concat(trace.events().stream(), trace.aftermath().onDisks().stream());
    }

    static Ledger atTheEnd(Trace trace) {
        return upTo(trace, event -> false);
    }

    /** At the end of an instant. */
    static Ledger after(Trace trace, long atNanos) {
        return upTo(
                trace,
                event ->
                        event.atNanos() > atNanos || trace.aftermath().onDisks().contains(event));
    }

    /** Just before an event. */
    static Ledger before(Trace trace, TraceEvent last) {
        return upTo(trace, event -> has(event, last));
    }

    /** Whether it is that event, or a restart that found that version on the disk. */
    static boolean has(TraceEvent event, TraceEvent sought) {
        return event.equals(sought)
                || (event instanceof ProcessChanged changed && changed.notes().contains(sought));
    }

    Book of(NodeId node) {
        return books.computeIfAbsent(node, _ -> new Book());
    }

    List<NodeId> nodes() {
        return List.copyOf(books.keySet());
    }

    void take(TraceEvent event) {
        if (event instanceof Delivered delivered) {
            of(delivered.to()).heard = delivered;
        } else if (event instanceof ProcessChanged changed) {
            take(changed.change(), of(changed.node()));
            changed.notes().forEach(this::take);
        } else if (event instanceof Noted noted) {
            if (noted.fact() instanceof Fact.Written written) {
                writtenNanos.put(written.version(), noted.atNanos());
            }
            omitted.before(noted).forEach(fact -> take(fact, of(noted.node())));
            take(noted.fact(), of(noted.node()));
        }
    }

    private static void take(Change change, Book book) {
        if (change == Change.CRASHED) {
            book.up = false;
            book.role = null;
            book.applied = Version.NONE;
            book.disk = book.log.isEmpty() ? book.disk : book.log;
            book.log = new TreeMap<>();
            book.heard = null;
            book.lostWithCrash = new ArrayList<>(book.versions);
            book.versions.clear();
            book.hints.clear();
        } else if (change == Change.RESTARTED) {
            book.up = true;
        }
        book.paused = change == Change.PAUSED;
    }

    /** What a fact puts into a log; null for nothing. */
    static Fact.@Nullable Append entry(Fact fact) {
        return fact instanceof Fact.Accepted accepted
                ? new Fact.Append(accepted.proposal(), accepted.value())
                : fact instanceof Fact.Append append ? append : null;
    }

    private void take(Fact fact, Book book) {
        Fact.Append append = entry(fact);
        if (append != null) {
            book.log.put(append.entry().position(), append);
        } else if (fact instanceof Fact.Truncate truncate) {
            book.log.tailMap(truncate.fromIndex(), true).clear();
        } else if (fact instanceof Fact.Recover recover) {
            book.log = new TreeMap<>(book.disk.headMap(recover.lastIndex(), true));
        } else if (fact instanceof Fact.Snapshot snapshot && snapshot.installed()) {
            book.hidden = snapshot.last().position();
            book.log.headMap(book.hidden, true).clear();
            book.applied = snapshot.last();
        } else if (fact instanceof Fact.Apply apply) {
            book.applied = apply.entry();
            book.executed.add(apply.entry());
        } else if (fact instanceof Fact.Role role) {
            book.role = role;
        } else if (fact instanceof Fact.Written written) {
            writes.put(written.version(), written.command());
        } else if (fact instanceof Fact.Stored stored) {
            take(stored, book);
        }
    }

    private void take(Fact.Stored stored, Book book) {
        Holding holding = stored.holding();
        if (holding == Holding.HINTED || holding == Holding.DISCARDED) {
            book.hints.merge(stored.version(), holding == Holding.HINTED ? 1 : -1, Integer::sum);
        } else if (holding == Holding.DROPPED) {
            book.versions.remove(stored.version());
        } else {
            if (holding == Holding.TAKEN) { // it replaces what there was
                book.versions.removeIf(old -> key(old).equals(key(stored.version())));
            }
            book.versions.add(stored.version());
            book.merged.add(stored.version());
            book.commands.put(stored.version(), writes.get(stored.version()));
            book.writtenNanos.put(
                    stored.version(), writtenNanos.getOrDefault(stored.version(), 0L));
        }
    }

    private String key(Version version) {
        Command write = writes.get(version);
        return write == null ? "" : write.key();
    }
}
