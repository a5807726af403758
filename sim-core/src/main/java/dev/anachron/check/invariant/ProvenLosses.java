package dev.anachron.check.invariant;

import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Dossier.Retained;
import dev.anachron.check.Silence;
import dev.anachron.check.Violation.LostWrite;
import dev.anachron.check.Violation.LostWrite.Proof;
import dev.anachron.check.observed.ObservedLosses;
import dev.anachron.check.observed.ObservedLosses.Missing;
import dev.anachron.check.observed.UnprovenLosses;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;
import dev.anachron.trace.Trace;

import java.util.List;
import java.util.stream.Stream;

/**
 * The acknowledged writes of one shard that are lost for good, by the facts of its nodes or by its
 * reads.
 */
public final class ProvenLosses {
    private static final Retained<List<Operation>> BY_FACTS = ProvenLosses::findByFacts;
    private static final Question<List<Missing>> BY_READS = ProvenLosses::findByReads;
    private static final Retained<List<LostWrite>> PROVEN = part -> Stream.concat(
                    part.answer(BY_FACTS).stream()
                            .map(write -> new LostWrite(write, Proof.NO_COPY, null)),
                    part.answer(BY_READS).stream()
                            .map(missing -> new LostWrite(
                                    part.history().find(missing.write().id()).orElseThrow(),
                                    Proof.NEVER_READ,
                                    missing.read())))
            .toList();
    private static final Question<Remains> REMAINS = ProvenLosses::findRemains;
    private static final Retained<Boolean> HAS_FACTS =
            part -> !part.clientsOnly() && !part.answer(REMAINS).isUnknown();

    private ProvenLosses() {}

    /** The losses of one shard that facts or reads prove. */
    public static List<LostWrite> of(Dossier part) {
        return part.answer(PROVEN);
    }

    static List<Operation> byFacts(Dossier part) {
        return part.answer(BY_FACTS);
    }

    static List<Missing> byReads(Dossier part) {
        return part.answer(BY_READS);
    }

    static Remains remains(Dossier part) {
        return part.answer(REMAINS);
    }

    /** Whether facts or reads would show every loss of the run. */
    public static boolean areComplete(Dossier run) {
        return parts(run).stream()
                .allMatch(part -> (hasFacts(part) && !BindingWrites.of(part).isEmpty())
                        || (!part.clientsOnly() && !hasWrites(part))
                        || new UnprovenLosses(part).areRuledOut());
    }

    private static List<Dossier> parts(Dossier run) {
        return IsolationChecker.judges(run.history()) ? List.of(run) : run.parts();
    }

    static boolean hasWrites(Dossier part) {
        return part.history().operations().stream()
                .anyMatch(operation -> BindingWrites.isBinding(operation)
                        && !operation.command().locks());
    }

    static boolean hasFacts(Dossier part) {
        return part.answer(HAS_FACTS);
    }

    private static List<Operation> findByFacts(Dossier part) {
        if (!hasFacts(part)) {
            return List.of();
        }
        Remains remains = part.answer(REMAINS);
        return BindingWrites.of(part).stream()
                .filter(write -> !remains.has(write))
                .toList();
    }

    /** A read asks few copies, so it cannot overrule facts that show them all. */
    private static List<Missing> findByReads(Dossier part) {
        return hasFacts(part) && part.trace().aftermath().notesEveryCopy()
                ? List.of()
                : new ObservedLosses(part, byFacts(part)).lost();
    }

    private static Remains findRemains(Dossier part) {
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
}
