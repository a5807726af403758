package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.Version;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.ErrorCount;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.staleness.CommitTimes;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;
import dev.anachron.subject.Promise;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How many reads were stale: a newer write had been committed or acknowledged when they began.
 * While a committed write is not yet acknowledged, linearizability allows the older value.
 */
public final class StaleReads extends AbstractMeasure
        implements ErrorCount, ClientMeasure, AboutStaleReads {
    /** The clause of every measure of staleness whose value is zero. */
    static final String NONE_STALE = "no read was stale";

    public StaleReads() {
        super(
                "stale-reads",
                Family.STALENESS,
                MeasureWording.count("stale read(s)", "# read(s) (were) stale"),
                "How many reads returned a value that had been overwritten before they began; overwritten"
                        + " means that a newer write was committed, or its client was told that it had been"
                        + " done. A write may be committed before that, so a stale read need not break"
                        + " linearizability.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.STALE_READ;
    }

    @Override
    public Optional<Promise> brokenByEach() {
        return Optional.of(Promise.LINEARIZABLE);
    }

    @Override
    public double measure(Dossier run, String clients) {
        List<ReadStaleness> reads = Staleness.measured(run, clients);
        int stale = 0;
        for (ReadStaleness read : reads) {
            stale += read.stale() ? 1 : 0;
        }
        boolean noneSelected = reads.isEmpty() && !Staleness.of(run).isEmpty();
        return Staleness.isKnown(run) && !noneSelected ? stale : Double.NaN;
    }

    /** How many of these reads are stale only because they lack writes that were lost for good. */
    public static long lackingLostWrites(List<ReadStaleness> reads, Dossier run) {
        List<Operation> lost = run.isExcerpt() || IsolationChecker.judges(run.history())
                ? List.of()
                : Losses.writes(run);
        Map<String, List<Operation>> byKey = lost.stream()
                .sorted(Comparator.comparingLong(Operation::returnedNanos))
                .collect(Collectors.groupingBy(
                        write -> write.command().key(), TreeMap::new, Collectors.toList()));
        Set<Version> versions =
                new LinkedHashSet<>(lost.stream().map(Operation::version).toList());
        return reads.stream()
                .filter(ReadStaleness::stale)
                .filter(stale -> {
                    Operation read = stale.read();
                    List<Operation> lostOfKey =
                            byKey.getOrDefault(read.command().key(), List.of());
                    int missed = stale.missedWrites();
                    if (lostOfKey.size() < missed
                            || !lostOfKey.get(missed - 1).precedes(read)
                            || versions.contains(read.version())) {
                        return false;
                    }
                    // A sum shows how many additions it lacks, but not which.
                    return lostOfKey.getFirst().command() instanceof Command.Add
                            || CommitTimes.of(run.part(read)).missed(read).stream()
                                            .filter(commit -> versions.contains(commit.entry()))
                                            .count()
                                    == missed;
                })
                .count();
    }
}
