package dev.anachron.audit;

import dev.anachron.audit.Ledger.Book;
import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Change;
import dev.anachron.explain.Copy;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares claims about the copies of a change with a {@link Ledger}. */
final class CopyAuditor {
    private final Auditor auditor;
    private final Trace trace;

    CopyAuditor(Auditor auditor) {
        this.auditor = auditor;
        this.trace = auditor.trace;
    }

    boolean isTrue(Copy claim) {
        Ledger then =
                Ledger.after(trace, Math.min(claim.atNanos(), trace.events().endNanos()));
        if (claim instanceof Copy.Made made) {
            return auditor.isInTrace(made.noted())
                    && made.atNanos() == made.noted().atNanos();
        } else if (claim instanceof Copy.Holders holders) {
            return holders.with().stream()
                            .allMatch(node -> mayHave(then.of(node), holders.change()))
                    && holders.without().stream()
                            .noneMatch(node -> surelyHas(then.of(node), holders.change()))
                    && (!holders.with().isEmpty() || nobodyHas(then, holders.change()));
        } else if (claim instanceof Copy.Outnumbered none) {
            return nobodyHas(then, none.change())
                    && none.nodes().stream()
                            .allMatch(node -> then.of(node)
                                    .held()
                                    .anyMatch(version ->
                                            version.compareTo(none.change().version()) > 0));
        } else if (claim instanceof Copy.Lacked lacked) {
            return !surelyHas(then.of(lacked.node()), lacked.change())
                    || !surelyHas(
                            Ledger.after(trace, lacked.atNanos() - 1).of(lacked.node()),
                            lacked.change());
        } else if (claim instanceof Copy.Behind behind) {
            return isBehind(behind, then)
                    || isBehind(behind, Ledger.after(trace, behind.atNanos() - 1));
        } else if (claim instanceof Copy.Heard heard) {
            return trace.of(Noted.class)
                    .anyMatch(noted -> noted.atNanos() == heard.atNanos()
                            && noted.node().equals(heard.node())
                            && noted.fact() instanceof Fact.Served served
                            && served.heard().stream()
                                    .map(Fact.Served.Heard::replica)
                                    .toList()
                                    .equals(heard.replicas())
                            && served.heard().stream()
                                    .noneMatch(one ->
                                            (one.version().equals(heard.change().version())
                                                            && !isUsedAgain(
                                                                    then.of(one.replica()),
                                                                    heard.change()))
                                                    || isMadeOf(
                                                            one.version(),
                                                            heard.change().version())));
        } else if (claim instanceof Copy.ElectedWithout without) {
            return trace.of(Noted.class)
                    .filter(noted -> noted.atNanos() == without.atNanos()
                            && noted.node().equals(without.node())
                            && Roles.leads(noted.fact()))
                    .map(election -> Ledger.before(trace, election).of(without.node()))
                    .anyMatch(book -> !surelyHas(book, without.change())
                            && (book.log.isEmpty() || book.end().equals(without.last())));
        } else if (claim instanceof Copy.Gone gone) {
            return auditor.isInTrace(gone.event())
                    && gone.nodes().stream().allMatch(node -> isGone(gone, node));
        } else if (claim instanceof Copy.Replaced replaced) {
            return isReplaced(replaced);
        } else if (claim instanceof Copy.InPlace other) {
            return auditor.isInTrace(other.noted())
                    && ((Fact.Apply) other.noted().fact()).entry().position()
                            == other.change().version().position();
        } else if (claim instanceof Copy.Older older) {
            return isReceived(older);
        } else if (claim instanceof Copy.Merged merged) {
            String item = merged.item().text();
            return auditor.isInTrace(merged.message())
                    && merged.message().message().text().contains(item)
                    && trace.of(Sent.class)
                            .anyMatch(sent -> sent.atNanos() >= merged.atNanos()
                                    && sent.from().equals(merged.message().to())
                                    && sent.message().text().contains(item));
        } else if (claim instanceof Copy.Repeated repeated) {
            return repeated.applied().size() > 1
                    && repeated.applied().stream().allMatch(auditor::isInTrace)
                    && repeated.applied().stream()
                                    .map(noted -> ((Fact.Apply) noted.fact())
                                            .content()
                                            .text())
                                    .distinct()
                                    .count()
                            == 1;
        }
        Copy.TransactionGone gone = (Copy.TransactionGone) claim;
        return trace.of(ProcessChanged.class)
                .anyMatch(one -> one.node().equals(gone.node())
                        && one.change() == ProcessChanged.Change.CRASHED
                        && one.atNanos() >= gone.operation().invokedNanos()
                        && one.atNanos() <= gone.atNanos());
    }

    private boolean isBehind(Copy.Behind behind, Ledger then) {
        Book book = then.of(behind.node());
        return book.applied.equals(behind.applied())
                && book.applied.position() < behind.change().version().position()
                && (!behind.logged() || book.has(behind.change().version()));
    }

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

    /** Whether a node has another command under the version of a change, as after a power cut. */
    private static boolean isUsedAgain(Book book, Change change) {
        Command held = book.commands.get(change.version());
        return held != null && change.command() != null && !held.equals(change.command());
    }

    private static boolean isReplacing(Change change) {
        return change.command() instanceof Command.Write
                || change.command() instanceof Command.Delete;
    }

    /** After a power cut its number may be given to another change. */
    private boolean surelyHas(Book book, Change change) {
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

    /** Nodes that are named together lost it within a millisecond. */
    private boolean isGone(Copy.Gone gone, NodeId node) {
        if (gone.down()) {
            return !Ledger.after(trace, gone.atNanos()).of(node).up
                    && !surelyHas(Ledger.atTheEnd(trace).of(node), gone.change());
        }
        Ledger ledger = new Ledger();
        boolean had = false;
        for (TraceEvent event : Ledger.events(trace)
                .takeWhile(one -> one.atNanos() <= gone.atNanos() + SimTime.MILLI)
                .toList()) {
            ledger.take(event);
            if (event.place().equals(node.name())) {
                Book book = ledger.of(node);
                if (had
                        && event.atNanos() >= gone.atNanos()
                        && book.up
                        && !surelyHas(book, gone.change())) {
                    return true;
                }
                had |= event instanceof Noted
                        && (mayHave(book, gone.change())
                                || book.held().anyMatch(gone.change().version()::precedes));
            }
        }
        return false;
    }

    private boolean isReplaced(Copy.Replaced replaced) {
        Version change = replaced.change().version();
        // A disk that has lost a version gives its number to another write, so sources are those at
        // the time of each write.
        Set<Fact.Written> including = new HashSet<>();
        Map<Version, Fact.Written> latest = new TreeMap<>();
        for (Noted noted : trace.of(Noted.class)
                .takeWhile(one -> one.atNanos() <= replaced.atNanos())
                .toList()) {
            if (noted.fact() instanceof Fact.Written written) {
                List<Version> sources = Objects.requireNonNullElse(written.madeOf(), List.of());
                if ((written.version().equals(change)
                                && written.command().equals(replaced.change().command()))
                        || sources.stream().map(latest::get).anyMatch(including::contains)) {
                    including.add(written);
                }
                latest.put(written.version(), written);
            }
        }
        return !including.contains(replaced.by())
                && including.contains(replaced.held())
                && replaced.nodes().stream()
                        .allMatch(node -> stores(
                                        node,
                                        replaced.by().version(),
                                        replaced.atNanos(),
                                        SimTime.MILLI)
                                .anyMatch(noted -> Ledger.before(trace, noted)
                                        .of(node)
                                        .versions
                                        .contains(replaced.held().version())));
    }

    private Stream<Noted> stores(NodeId node, Version version, long fromNanos, long nanos) {
        return Ledger.events(trace)
                .flatMap(event -> event instanceof ProcessChanged change
                        ? change.notes().stream()
                        : event instanceof Noted noted ? Stream.of(noted) : Stream.empty())
                .filter(noted -> noted.node().equals(node)
                        && noted.atNanos() >= fromNanos
                        && noted.atNanos() <= fromNanos + nanos)
                .filter(noted -> noted.fact() instanceof Fact.Stored stored
                        && stored.version().equals(version));
    }

    private boolean isReceived(Copy.Older older) {
        Version version = older.older().version();
        NodeId from = older.from();
        return stores(older.node(), version, older.atNanos(), 0).anyMatch(noted -> {
            Ledger then = Ledger.before(trace, noted);
            Delivered heard = then.of(older.node()).heard;
            return from == null
                    ? heard == null
                            && stores(older.node(), version, 0, older.atNanos() - 1)
                                    .findAny()
                                    .isPresent()
                    : heard != null
                            && heard.from().equals(from)
                            && (!older.hint() || then.of(from).hints.getOrDefault(version, 0) > 0);
        });
    }

    /** Whether a version was made of another one, or of one that was. */
    private boolean isMadeOf(Version made, Version part) {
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
}
