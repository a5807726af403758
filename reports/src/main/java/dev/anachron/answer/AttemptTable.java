package dev.anachron.answer;

import dev.anachron.answer.Table.Cell;
import dev.anachron.base.Counts;
import dev.anachron.base.SimTime;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.election.ElectionAttempt;
import dev.anachron.report.election.StagedElections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the table of the attempts in a staged (scripted) election: who won or lost, who voted, and
 * who refused and why.
 */
record AttemptTable(Report report) {
    /** @param maxAttempts the limit for each variant; further attempts are only counted */
    Table table(int maxAttempts, List<String> notes) {
        List<List<Cell>> rows = new ArrayList<>();
        Map<List<ElectionAttempt>, String> firstVariantWith = new HashMap<>();
        for (Judged judged : report.variants()) {
            Cell name = RunTable.name(judged, report);
            List<ElectionAttempt> attempts = StagedElections.attempts(judged);
            String earlierVariant = attempts.isEmpty()
                    ? null
                    : firstVariantWith.putIfAbsent(attempts, judged.name());
            if (earlierVariant != null) {
                rows.add(List.of(
                        name, Cell.EMPTY, Cell.of("The same as in ‘" + earlierVariant + "’.")));
                continue;
            }
            for (ElectionAttempt attempt :
                    attempts.subList(0, Math.min(maxAttempts, attempts.size()))) {
                rows.add(List.of(
                        name,
                        Cell.of(SimTime.moment(attempt.atNanos())),
                        Cell.of(attempt.outcome() + ".")));
                attempt.dissent()
                        .forEach(
                                sentence -> rows.add(List.of(name, Cell.EMPTY, Cell.of(sentence))));
            }
            if (attempts.size() > maxAttempts) {
                rows.add(List.of(
                        name,
                        Cell.EMPTY,
                        Cell.of(Counts.of(attempts.size() - maxAttempts, "more attempt")
                                + " followed.")));
            }
            if (attempts.stream().anyMatch(ElectionAttempt::won)
                    && !notes.contains(ElectionAttempt.EMPTY_ENTRY)) {
                notes.add(ElectionAttempt.EMPTY_ENTRY);
                notes.add(ElectionAttempt.COUNTING);
            }
        }
        return Table.ofWords(rows, "variant", "at", "election");
    }
}
