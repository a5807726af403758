package dev.anachron.check.staleness;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Silence;
import dev.anachron.check.observed.ObservedRead;
import dev.anachron.check.observed.ObservedStaleness;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.Operation;
import dev.anachron.subject.Measuring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Measures how stale each read of a run was. The {@linkplain ObservedStaleness history} gives the
 * least staleness, and the store's order may add to it.
 *
 * <p>In that order, a read misses every change that its answer lacks and that was committed or
 * acknowledged strictly before the read was invoked ({@link CommitTimes}). Its staleness is the
 * time from the first of those moments to its invocation. A read that is concurrent with a commit
 * may return either value and misses nothing. A write may be committed before it is acknowledged,
 * so a stale read need not break linearizability.
 */
public final class Staleness {
    private static final Dossier.Retained<List<ReadStaleness>> QUESTION = Staleness::find;

    private Staleness() {}

    /**
     * Makes one entry for each read that returned, in the order of invocation. Each read within a
     * transaction counts. A read is left out if neither its value nor its version identifies a
     * write.
     */
    public static List<ReadStaleness> of(Dossier run) {
        return run.answer(QUESTION);
    }

    /** The words after a count that ignores the measuring window; empty without a window. */
    public static String inWholeRun(Dossier run) {
        return run.load().measuring().givenWindow().equals(Measuring.WHOLE_RUN.window())
                ? ""
                : " in the whole run";
    }

    /**
     * The measured reads of the client, group or region with this name; of all clients if it is
     * empty.
     */
    public static List<ReadStaleness> measured(Dossier run, String name) {
        Measuring measuring = run.load().measuring();
        if (name.isEmpty() && !measuring.hasWindow() && !run.isExcerpt()) {
            return of(run);
        }
        Predicate<NodeId> clients = measuring.clients(name);
        return of(run).stream()
                .filter(read -> clients.test(read.read().client()) && run.counts(read.read()))
                .toList();
    }

    /** Whether the stale reads can be counted. */
    public static boolean isKnown(Dossier run) {
        return !of(run).isEmpty()
                || (!run.clientsOnly()
                        && run.history().operations().stream()
                                .noneMatch(operation ->
                                        operation.ok() && operation.command().readsOnly()));
    }

    /** Whether the times of commits are known, and not only the history. */
    static boolean usesVersions(Dossier run) {
        return !run.clientsOnly()
                && !IsolationChecker.judges(run.history())
                && !Silence.aboutWrites(run);
    }

    private static List<ReadStaleness> find(Dossier run) {
        if (!run.clientsOnly() && IsolationChecker.judges(run.history())) {
            return TransactionVersions.reads(run);
        }
        if (!usesVersions(run)) {
            return ObservedStaleness.of(run).stream().map(Staleness::provenBy).toList();
        }
        List<ReadStaleness> reads = new ArrayList<>();
        run.parts().forEach(part -> add(part, reads));
        if (run.parts().size() > 1) {
            reads.sort(Comparator.comparingInt(read -> read.read().id()));
        }
        return Collections.unmodifiableList(reads);
    }

    private static void add(Dossier part, List<ReadStaleness> reads) {
        CommitTimes times = CommitTimes.of(part);
        List<ObservedRead> observed = ObservedStaleness.of(part);
        int next = 0;
        for (Operation operation : part.history().operations()) {
            boolean seen =
                    next < observed.size() && observed.get(next).read().id() == operation.id();
            if (operation.ok() && operation.isRead() && measurable(operation)) {
                ObservedRead least =
                        seen ? observed.get(next++) : new ObservedRead(operation, null, 0);
                ReadStaleness judged = provenBy(least).including(times.judge(operation));
                reads.add(
                        least.first() == null
                                ? judged
                                : judged.including(times.lostWithDisk(least.first())));
            } else if (seen) {
                reads.add(provenBy(observed.get(next++)));
            }
        }
    }

    private static ReadStaleness provenBy(ObservedRead least) {
        return new ReadStaleness(least.read(), least.staleNanos(), least.missed());
    }

    /** Whether a read's version is known. A read of nothing saw the version before all writes. */
    private static boolean measurable(Operation read) {
        return !read.version().equals(Version.NONE) || read.value().equals(Value.NIL);
    }
}
