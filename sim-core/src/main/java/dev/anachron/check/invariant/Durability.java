package dev.anachron.check.invariant;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Silence;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation.LostWrite;
import dev.anachron.check.Violation.LostWrite.Proof;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.observed.ObservedLosses;
import dev.anachron.check.order.WriteOrder;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;
import dev.anachron.trace.Trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Durability: no acknowledged write is lost. This covers writes, additions, successful
 * compare-and-sets and transactions. Such a change is lost if, at the end of the run, no correct replica has it or a
 * version that overwrote it, and none will get it back. That is the case if it is on no disk of a
 * node that is down, no node keeps it for another one, and every node that still has it will
 * replace it by the log of a later epoch. Its place in the log does not matter.
 *
 * <p>It is also lost if {@linkplain ObservedLosses reads prove that}, whatever the nodes have noted.
 *
 * <p>A participant that has voted for a transaction and will still learn of its commit counts as having its writes. An
 * entry that only a backup has, and the primary lacks, does not count.
 */
public final class Durability extends AbstractChecker {
    /** A verdict names at most this many lost writes. */
    private static final int EXAMPLES = 3;

    private static final Question<List<Operation>> LOST = Durability::find;
    private static final Question<List<Operation>> BY_FACTS = Durability::findByFacts;
    private static final Question<ObservedLosses> BY_READS =
            part -> new ObservedLosses(part, part.answer(BY_FACTS));
    private static final Question<List<LostWrite>> PROVEN = part -> Stream.concat(
                    part.answer(BY_FACTS).stream()
                            .map(write -> new LostWrite(write, Proof.NO_COPY, null)),
                    part.answer(BY_READS).lost().stream()
                            .map(missing -> new LostWrite(
                                    part.history().find(missing.write().id()).orElseThrow(),
                                    Proof.NEVER_READ,
                                    missing.read())))
            .toList();
    private static final Question<Remains> REMAINS = Durability::remains;
    private static final Question<List<Operation>> BINDING = Durability::findBinding;

    public Durability() {
        super("durability", "No write that was acknowledged is lost.");
    }

    @Override
    public boolean needsTrace() {
        return true;
    }

    /** A transaction may concern several shards. */
    @Override
    public Verdict judge(Dossier run) {
        return IsolationChecker.judges(run.history()) ? check(run) : super.judge(run);
    }

    private static List<Dossier> parts(Dossier run) {
        return IsolationChecker.judges(run.history()) ? List.of(run) : run.parts();
    }

    @Override
    public Verdict check(Dossier part) {
        List<Operation> byFacts = part.answer(BY_FACTS);
        ObservedLosses byReads = part.answer(BY_READS);
        if (!byFacts.isEmpty()) {
            Operation first = byFacts.get(0);
            return invalid(
                            lost(part),
                            acknowledged(first) + part.answer(REMAINS).without(first),
                            byFacts.stream()
                                    .limit(EXAMPLES)
                                    .map(Durability::evidence)
                                    .toList())
                    .with(Losses.first(Losses.forGood(part)));
        } else if (!byReads.lost().isEmpty()) {
            return lostByReads(byReads.lost().get(0), part)
                    .with(Losses.first(Losses.forGood(part)));
        }
        String doubt = byReads.doubtful().map(Durability::lacking).orElse("");
        int kept = hasFacts(part) ? binding(part).size() : 0;
        if (kept > 0) {
            return Verdict.validFor(
                    kept,
                    "acknowledged write",
                    "was kept."
                            + (doubt.isEmpty()
                                    ? notSpread(part)
                                    : " " + doubt
                                            + ". By the facts of the nodes, that read was only stale."));
        } else if (!doubt.isEmpty()) {
            return Verdict.unknown(
                    doubt
                            + ". Another copy may have it: read at every node, a second after the last fault.");
        } else if (!hasWrites(part)) {
            return Verdict.untested("Nothing to judge: no write was acknowledged.");
        }
        return byReads.isComplete()
                ? Verdict.valid("The last reads lack no write that was acknowledged before them.")
                : Verdict.untested(
                        "Nothing to judge: no node noted that it applied an entry, and the reads do not show what survived.");
    }

    /** Accounts for an item that is kept, although the counts miss it. */
    private static String notSpread(Dossier part) {
        return Stream.concat(Losses.ofItems(part), Losses.ofAdditions(part))
                .findFirst()
                .map(loss -> " "
                        + lacking(new ObservedLosses.Missing(
                                loss.write(), Objects.requireNonNull(loss.read())))
                        + ". By the facts of the nodes, that read was only stale.")
                .orElse("");
    }

    /** The losses of one shard that facts or reads prove, for {@link Losses}. */
    public static List<LostWrite> proven(Dossier part) {
        return part.answer(PROVEN);
    }

    private static Verdict lostByReads(ObservedLosses.Missing first, Dossier part) {
        boolean noted = hasFacts(part)
                && binding(part).stream()
                        .anyMatch(one -> one.id() == first.write().id());
        return invalid(
                lost(part),
                lacking(first) + ", and no later read shows it."
                        + (noted
                                ? " If it survives, as the nodes report, then only on a copy that no client is served from."
                                : ""),
                List.of(evidence(first.write()), Evidence.of(first.read())));
    }

    private static String acknowledged(Operation write) {
        return write.text() + " was acknowledged at " + SimTime.moment(write.returnedNanos());
    }

    private static String lacking(ObservedLosses.Missing missing) {
        Operation read = missing.read();
        return acknowledged(missing.write()) + ", but " + read.text()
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

    /** The acknowledged writes that were lost, in the order of invocation. */
    public static List<Operation> lost(Dossier run) {
        return run.answer(LOST);
    }

    /** Whether facts or reads show how many writes were lost. */
    public static boolean isKnown(Dossier run) {
        return !lost(run).isEmpty()
                || parts(run).stream()
                        .allMatch(part -> (hasFacts(part) && !binding(part).isEmpty())
                                || (!part.clientsOnly() && !hasWrites(part))
                                || part.answer(BY_READS).isComplete());
    }

    private static boolean hasWrites(Dossier part) {
        return part.history().operations().stream()
                .anyMatch(one -> isBinding(one) && !one.command().locks());
    }

    private static boolean hasFacts(Dossier part) {
        return !part.clientsOnly() && !part.answer(REMAINS).isUnknown();
    }

    private static List<Operation> find(Dossier run) {
        return Losses.forGood(run)
                .map(LostWrite::write)
                .sorted(Comparator.comparingInt(Operation::id))
                .toList();
    }

    private static List<Operation> findByFacts(Dossier part) {
        if (!hasFacts(part)) {
            return List.of();
        }
        Remains left = part.answer(REMAINS);
        return binding(part).stream().filter(write -> !left.has(write)).toList();
    }

    private static Remains remains(Dossier part) {
        FinalState state = part.trace().aftermath().finalState();
        if (IsolationChecker.judges(part.history())) {
            return state == null
                    ? new LogRemains(Trace.NONE)
                    : new TransactionRemains(state, part.history());
        }
        WriteOrder order = WriteOrder.of(part);
        Remains byVersions = order.leaderless() && !Silence.of(part)
                ? new VersionRemains(order, part.trace())
                : new LogRemains(part.trace());
        return state == null ? byVersions : new ValueRemains(state, part, byVersions);
    }

    /** The acknowledged changes whose fate is known. Transactions have no version. */
    public static List<Operation> binding(Dossier part) {
        return part.answer(BINDING);
    }

    private static List<Operation> findBinding(Dossier part) {
        List<Operation> binding = new ArrayList<>();
        for (Operation operation : part.history().operations()) {
            boolean known = operation.value() instanceof Value.Actions
                    || !operation.version().equals(Version.NONE);
            if (isBinding(operation) && known) {
                binding.add(operation);
            }
        }
        return binding;
    }

    /** Whether an operation is an acknowledged change. */
    public static boolean isBinding(Operation operation) {
        if (operation.value() instanceof Value.Actions) {
            return !TransactionRemains.writes(operation).isEmpty();
        }
        return operation.ok() && !operation.isRead() && !operation.value().equals(Value.of(false));
    }

    private static Evidence evidence(Operation lost) {
        return new Evidence(
                lost.id(),
                lost.returnedNanos(),
                lost.text() + " was acknowledged"
                        + (lost.version().equals(Version.NONE) ? "" : " as " + lost.version()));
    }
}
