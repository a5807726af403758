package dev.anachron.explain.consensus;

import dev.anachron.base.Version;
import dev.anachron.explain.ConsensusClaim.KeptConflictingEntry;
import dev.anachron.explain.ConsensusClaim.Misplaced;
import dev.anachron.explain.ConsensusClaim.OutOfOrder;
import dev.anachron.explain.ConsensusClaim.Restored;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Optional;

/**
 * Finds the mistakes of one node with its log: it kept a conflicting entry, stored one at the wrong
 * index, or executed one out of turn or twice.
 */
public record LogSteps(NodeFacts facts) {
    /**
     * The claim that a follower relied on an entry which the sender of its message did not have;
     * empty if it did not.
     */
    public Optional<KeptConflictingEntry> keptConflicting(Noted noted, Fact.Append entry) {
        LogState log = facts.before(noted, noted.node());
        long index = entry.entry().position();
        return facts.trigger(noted)
                .filter(message -> !log.leads()
                        && entry.equals(log.entry(index))
                        && log.term() > entry.entry().epoch())
                .filter(message -> {
                    LogState sender = facts.before(noted, message.from());
                    return sender.base().position() < index && !entry.equals(sender.entry(index));
                })
                .map(message -> new KeptConflictingEntry(noted.atNanos(), noted, entry, message));
    }

    /**
     * The claim that a node stored an entry at {@code index} although the message had given it
     * another index. Facts after {@code until} are ignored.
     */
    public Optional<Misplaced> misplaced(Noted until, long index) {
        return facts.upTo(until)
                .filter(noted -> noted.node().equals(until.node())
                        && noted.fact() instanceof Fact.Append append
                        && append.entry().position() == index)
                .reduce((_, later) -> later)
                .flatMap(noted -> facts.trigger(noted).flatMap(message -> {
                    Contents sent = new Contents(message.message());
                    Fact.Append entry = Contents.entry(noted);
                    return sent.version(entry.content())
                            .filter(version -> !sent.has(entry)
                                    && version.epoch() == entry.entry().epoch())
                            .map(version -> new Misplaced(
                                    noted.atNanos(), noted, message, version.position()));
                }));
    }

    /**
     * The claim that a node executed another entry than the next, or installed a snapshot older
     * than its state.
     */
    public Optional<OutOfOrder> outOfOrder(Noted noted) {
        long applied = facts.before(noted, noted.node()).lastInState();
        boolean wrong = noted.fact() instanceof Fact.Apply apply
                ? apply.entry().position() - noted.omitted() != applied + 1
                : noted.fact() instanceof Fact.Snapshot snapshot
                        && snapshot.last().position() < applied;
        return wrong && noted.cause() != TraceEvent.NO_INPUT
                ? Optional.of(new OutOfOrder(noted.atNanos(), noted, applied))
                : Optional.empty();
    }

    /**
     * The claim that a node executed a request again, although it had installed a snapshot that
     * included the request.
     */
    public Optional<Restored> repeatedAfterSnapshot(Noted again) {
        if (!(again.fact() instanceof Fact.Apply apply)
                || !apply.effective()
                || new Contents(apply.content()).client().isEmpty()) {
            return Optional.empty();
        }
        Version first = facts.upTo(again)
                .filter(noted -> noted.fact() instanceof Fact.Apply other
                        && other.content().equals(apply.content()))
                .findFirst()
                .map(noted -> Contents.entry(noted).entry())
                .orElse(apply.entry());
        return facts.upTo(again)
                .filter(noted -> noted.node().equals(again.node())
                        && noted.fact() instanceof Fact.Snapshot snapshot
                        && snapshot.installed()
                        && snapshot.last().position() >= first.position()
                        && snapshot.last().position() < apply.entry().position())
                .reduce((_, later) -> later)
                .map(snapshot -> new Restored(again.atNanos(), again, snapshot, first));
    }
}
