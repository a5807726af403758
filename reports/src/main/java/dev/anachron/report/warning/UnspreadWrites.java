package dev.anachron.report.warning;

import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.lost.Losses;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains why items or additions count as lost in a run that lost no write: the last read lacks
 * them, but another replica still has them.
 */
public final class UnspreadWrites {
    private static final List<Subject> COUNTS =
            List.of(Measures.LOST_ITEMS, Measures.LOST_ADDITIONS);
    private static final List<Subject> OF_ALL_REPLICAS =
            List.of(Measures.LOST_WRITES, Promise.DURABILITY);

    private UnspreadWrites() {}

    /**
     * The words that must follow a measure or promise, so that it contradicts no other; mostly
     * empty.
     */
    public static String suffix(Judged judged, Subject subject) {
        String words = OF_ALL_REPLICAS.contains(subject)
                ? " from all replicas"
                : isMissing(judged, subject) ? " (still on another replica)" : "";
        return !words.isEmpty() && Losses.onlyUnspread(judged.dossier()) ? words : "";
    }

    private static boolean isMissing(Judged judged, Subject subject) {
        if (subject.is(Measures.LOST_ITEMS)) {
            return Losses.ofItems(judged.dossier()).findAny().isPresent();
        } else if (subject.is(Measures.LOST_ADDITIONS)) {
            return Losses.ofAdditions(judged.dossier()).findAny().isPresent();
        }
        return subject.is(Promise.NOTHING_LOST)
                && Findings.named(judged, subject)
                        .filter(finding -> finding.status() == Verdict.Status.INVALID)
                        .isPresent();
    }

    /** The whole reason, if the scenario asks about losses. */
    static Optional<Warning> notice(Judged judged) {
        boolean asked = Stream.of(COUNTS, OF_ALL_REPLICAS, List.<Subject>of(Promise.NOTHING_LOST))
                .flatMap(List::stream)
                .anyMatch(subject ->
                        judged.variant().expects(subject) || judged.asked().equals(subject));
        return asked && Losses.onlyUnspread(judged.dossier())
                ? Optional.of(
                        new Warning(
                                Warning.Kind.NOT_SPREAD,
                                "the last read lacks acknowledged changes that had not reached its replica. Another replica has them, so"
                                        + " durability holds for now; a later merge or failover may still drop them"))
                : Optional.empty();
    }
}
