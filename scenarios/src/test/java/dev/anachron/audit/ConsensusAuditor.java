package dev.anachron.audit;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.BrokePromise;
import dev.anachron.explain.ConsensusClaim.Committed;
import dev.anachron.explain.ConsensusClaim.Decision;
import dev.anachron.explain.ConsensusClaim.Disagreed;
import dev.anachron.explain.ConsensusClaim.Elected;
import dev.anachron.explain.ConsensusClaim.Forgot;
import dev.anachron.explain.ConsensusClaim.KeptConflictingEntry;
import dev.anachron.explain.ConsensusClaim.Members;
import dev.anachron.explain.ConsensusClaim.Miscounted;
import dev.anachron.explain.ConsensusClaim.Misplaced;
import dev.anachron.explain.ConsensusClaim.OutOfOrder;
import dev.anachron.explain.ConsensusClaim.PassedOver;
import dev.anachron.explain.ConsensusClaim.Proposed;
import dev.anachron.explain.ConsensusClaim.Quorum;
import dev.anachron.explain.ConsensusClaim.Removed;
import dev.anachron.explain.ConsensusClaim.Reported;
import dev.anachron.explain.ConsensusClaim.Restored;
import dev.anachron.explain.ConsensusClaim.RuleBroken;
import dev.anachron.explain.ConsensusClaim.SameBallot;
import dev.anachron.explain.ConsensusClaim.Unready;
import dev.anachron.explain.ConsensusClaim.VotedForOlderLog;
import dev.anachron.explain.ConsensusClaim.VotedTwice;
import dev.anachron.spi.Fact;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares each {@link ConsensusClaim} with the trace. */
record ConsensusAuditor(Auditor auditor) {
    boolean isTrue(ConsensusClaim claim) {
        if (claim instanceof Decision decision
                && (!auditor.isInTrace(decision.noted())
                        || (!(claim instanceof Miscounted || claim instanceof Proposed)
                                && claim.atNanos() != decision.noted().atNanos()))) {
            return false;
        }
        VoteAuditor votes = new VoteAuditor(this);
        LogAuditor logs = new LogAuditor(this);
        switch (claim) {
            case Elected one -> {
                return votes.isTrue(one);
            }
            case VotedTwice one -> {
                return votes.isTrue(one);
            }
            case VotedForOlderLog one -> {
                return votes.isTrue(one);
            }
            case Miscounted one -> {
                return votes.isTrue(one);
            }
            case Quorum one -> {
                return votes.isTrue(one);
            }
            case Proposed one -> {
                return votes.isTrue(one);
            }
            case Reported one -> {
                return votes.isTrue(one);
            }
            case BrokePromise one -> {
                return votes.isTrue(one);
            }
            case SameBallot one -> {
                return votes.isTrue(one);
            }
            case PassedOver one -> {
                return votes.isTrue(one);
            }
            case Misplaced one -> {
                return logs.isTrue(one);
            }
            case Committed one -> {
                return logs.isTrue(one);
            }
            case Members one -> {
                return logs.isTrue(one);
            }
            case Forgot one -> {
                return logs.isTrue(one);
            }
            case Removed one -> {
                return logs.isTrue(one);
            }
            case KeptConflictingEntry one -> {
                return logs.isTrue(one);
            }
            case OutOfOrder one -> {
                return logs.isTrue(one);
            }
            case Unready one -> {
                return logs.isTrue(one);
            }
            case Restored one -> {
                return logs.isTrue(one);
            }
            case Disagreed one -> {
                return logs.isTrue(one);
            }
            case RuleBroken one -> {
                BrokenRule broken = auditor.trace.aftermath().steps().broken().get(one.rule());
                return broken != null
                        && broken.atNanos() == one.atNanos()
                        && (one.step().isEmpty() || one.step().equals(broken.step()));
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    <E extends TraceEvent> Stream<E> all(Class<E> kind) {
        return auditor.trace.of(kind);
    }

    /** The events of a kind before another one. */
    <E extends TraceEvent> Stream<E> before(TraceEvent last, Class<E> kind) {
        return auditor.trace.events().stream()
                .takeWhile(event -> !event.equals(last))
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    Ledger.Book book(Noted before, NodeId node) {
        return Ledger.before(auditor.trace, before).of(node);
    }

    /** The log of a node, from its disk if it has not read that yet. */
    static TreeMap<Long, Fact.Append> log(Ledger.Book book) {
        return book.role == null && book.log.isEmpty() ? book.disk : book.log;
    }

    static boolean has(Ledger.Book book, Fact.Append entry) {
        return entry.equals(log(book).get(entry.entry().position()));
    }

    boolean wasStored(Fact.Append entry) {
        return all(Noted.class).anyMatch(noted -> noted.fact().equals(entry));
    }

    List<NodeId> nodes() {
        return auditor.run.shard().nodes();
    }

    boolean caused(Delivered message, Noted noted) {
        return auditor.isInTrace(message) && message.number() == noted.cause();
    }

    boolean crashed(NodeId node, long sinceNanos, long beforeNanos) {
        return all(ProcessChanged.class)
                .anyMatch(one -> one.node().equals(node)
                        && one.change() == ProcessChanged.Change.CRASHED
                        && one.atNanos() >= sinceNanos
                        && one.atNanos() < beforeNanos);
    }

    /** Stories search the parts of a description; this searches its text. */
    static boolean says(Described whole, String part) {
        return Pattern.compile("(?<!\\w)" + Pattern.quote(part) + "(?!\\w)")
                .matcher(whole.text())
                .find();
    }
}
