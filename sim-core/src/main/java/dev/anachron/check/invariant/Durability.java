package dev.anachron.check.invariant;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.base.VersionNotation;
import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.observed.FullReplication;
import dev.anachron.check.observed.ObservedLosses;
import dev.anachron.check.observed.ObservedLosses.Missing;
import dev.anachron.check.observed.UnprovenLosses;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;
import dev.anachron.trace.Timestamps;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Durability: no acknowledged write is lost. This covers writes, additions, successful
 * compare-and-sets and transactions. Such a change is lost if, at the end of the run, no correct
 * replica has it or a version that overwrote it, and none will get it back. That is the case if it
 * is on no disk of a node that is down, no node keeps it for another one, and every node that still
 * has it will replace it by the log of a later epoch. Its place in the log does not matter.
 *
 * <p>Unless the nodes are known to note every copy, a change is also lost if {@linkplain
 * ObservedLosses reads prove that}.
 *
 * <p>A participant that has voted for a transaction and will still learn of its commit counts as
 * having its writes. An entry that only a backup has, and the primary lacks, does not count.
 */
public final class Durability extends TraceChecker {
    /** A verdict names at most this many lost writes. */
    private static final int EXAMPLES = 3;

    public Durability() {
        super(Promise.DURABILITY, "No write that was acknowledged is lost.");
    }

    /** A transaction may concern several shards. */
    @Override
    public Verdict judge(Dossier run) {
        return IsolationChecker.judges(run.history()) ? check(run) : super.judge(run);
    }

    @Override
    public Verdict check(Dossier part) {
        List<Operation> byFacts = ProvenLosses.byFacts(part);
        List<Missing> byReads = ProvenLosses.byReads(part);
        if (!byFacts.isEmpty()) {
            Operation first = byFacts.getFirst();
            return invalid(
                            Losses.writes(part),
                            acknowledgedText(first) + ProvenLosses.remains(part).without(first),
                            byFacts.stream()
                                    .limit(EXAMPLES)
                                    .map(fact -> evidence(fact, part))
                                    .toList())
                    .with(Losses.first(Losses.forGood(part)));
        } else if (!byReads.isEmpty()) {
            return lostByReads(byReads.getFirst(), part).with(Losses.first(Losses.forGood(part)));
        }
        UnprovenLosses unproven = new UnprovenLosses(part);
        Optional<Missing> doubtful = unproven.suspected();
        int keptCount = ProvenLosses.hasFacts(part) ? BindingWrites.of(part).size() : 0;
        if (keptCount > 0) {
            return Verdict.validFor(
                    keptCount,
                    "acknowledged write",
                    "was kept."
                            + doubtful.or(() -> keptButUnread(part))
                                    .map(missing ->
                                            " " + lackText(missing) + ". " + whyKept(missing, part))
                                    .orElse(""));
        } else if (doubtful.isPresent()) {
            return Verdict.unknown(
                    lackText(doubtful.get())
                            + ". Another copy may have it: read at every node, a second after the last fault.");
        } else if (!ProvenLosses.hasWrites(part)) {
            return Verdict.untested("Nothing to judge: no write was acknowledged.");
        }
        return unproven.areRuledOut()
                ? Verdict.valid("The last reads lack no write that was acknowledged before them.")
                : Verdict.untested(
                        "Nothing to judge: no node noted that it applied an entry, and the reads do not show what survived.");
    }

    /** An item or addition that the last reads lack although some replica keeps it. */
    private static Optional<Missing> keptButUnread(Dossier part) {
        return Stream.concat(Losses.ofItems(part), Losses.ofAdditions(part))
                .findFirst()
                .map(loss -> new Missing(loss.write(), Objects.requireNonNull(loss.read())));
    }

    /**
     * Explains why a write that a read lacks is not lost. Without a leader, a removal spares the
     * versions that it has not seen.
     */
    private static String whyKept(Missing missing, Dossier part) {
        Command command = missing.write().command();
        boolean removes = command instanceof Command.Remove;
        if ((removes || command instanceof Command.Delete)
                && WriteOrder.of(part).leaderless()
                && !wasStillSpreading(missing, part)) {
            return removes
                    ? "That removal was kept, but it did not replace every version with the item."
                    : "That deletion was kept, but it did not replace every version with a value.";
        }
        return "By the facts of the nodes, that read was only stale.";
    }

    /**
     * Whether the write had not reached all replicas when the read began. A final read has no such
     * excuse.
     */
    private static boolean wasStillSpreading(Missing missing, Dossier part) {
        Operation read = missing.read();
        return !part.history().isFinal(read)
                && read.version().compareTo(missing.write().version()) < 0
                && FullReplication.of(part).sinceNanos(missing.write()) > read.invokedNanos();
    }

    private static Verdict lostByReads(Missing first, Dossier part) {
        boolean noted = ProvenLosses.hasFacts(part)
                && BindingWrites.of(part).stream()
                        .anyMatch(operation -> operation.id() == first.write().id());
        return invalid(
                Losses.writes(part),
                lackText(first) + ", and no later read shows it."
                        + (noted
                                ? " If it survives, as the nodes report, then only on a copy that no client is served from."
                                : ""),
                List.of(evidence(first.write(), part), Evidence.of(first.read())));
    }

    private static String acknowledgedText(Operation write) {
        return write.text() + " was acknowledged at " + SimTime.moment(write.returnedNanos());
    }

    private static String lackText(Missing missing) {
        Operation read = missing.read();
        return acknowledgedText(missing.write()) + ", but " + read.text()
                + (read.servedBy() == null ? "" : " from " + read.servedBy()) + " at "
                + SimTime.moment(read.invokedNanos()) + " lacks it"
                + (missing.write().command() instanceof Command.Add ? " or another addition" : "");
    }

    private static Verdict invalid(List<Operation> lost, String first, List<Evidence> proof) {
        List<Evidence> examples = new ArrayList<>(proof);
        if (lost.size() > EXAMPLES && proof.size() == EXAMPLES) {
            examples.add(new Evidence(
                    -1,
                    lost.get(EXAMPLES).returnedNanos(),
                    "and " + (lost.size() - EXAMPLES) + " more, " + lost.size() + " in all"));
        }
        String count = lost.size() == 1 ? "" : " " + lost.size() + " such writes were lost.";
        return Verdict.invalid(first + count, examples);
    }

    private static Evidence evidence(Operation lost, Dossier part) {
        Version version = lost.version();
        VersionNotation notation = Timestamps.notation(part.trace());
        String as =
                notation.isTime() ? " with " + notation.named(version, version) : " as " + version;
        return new Evidence(
                lost.id(),
                lost.returnedNanos(),
                lost.text() + " was acknowledged" + (version.equals(Version.NONE) ? "" : as));
    }
}
