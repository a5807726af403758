package dev.anachron.page;

import dev.anachron.check.Verdict.Status;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.report.Findings;
import dev.anachron.report.Focus;
import dev.anachron.report.Judged;
import java.util.List;

/**
 * The answers to clients in the whole run.
 *
 * @param status the verdict on linearizability
 * @param reads the number of reads that returned a value
 * @param staleReads the number of these that returned an old one
 * @param oldestNanos the age of the oldest value; 0 if unknown
 * @param inverted whether a read returned an older value than an earlier read, although none was
 *     stale
 */
record Answers(Status status, long reads, long staleReads, long oldestNanos, boolean inverted) {
    private static final String LINEARIZABLE = "linearizable";

    static Answers of(Judged judged) {

        List<ReadStaleness> stale = Staleness.of(judged.dossier()).stream()
                .filter(ReadStaleness::stale)
                .toList();
        return new Answers(
                Findings.status(judged, LINEARIZABLE).orElse(Status.UNKNOWN),
                Math.max(
                        judged.run().history().reads().count(),
                        Staleness.of(judged.dossier()).size()),
                stale.size(),
                stale.stream().mapToLong(ReadStaleness::staleNanos).max().orElse(0),
                stale.isEmpty() && Focus.of(judged).filter(Focus::inverted).isPresent());
    }
}
