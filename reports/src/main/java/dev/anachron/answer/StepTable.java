package dev.anachron.answer;

import dev.anachron.answer.Table.Cell;
import dev.anachron.base.SimTime;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.script.Steps;
import dev.anachron.report.script.Steps.StepResult;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Builds the table with the result of each step of a short script, and marks stale reads and lost
 * writes in it.
 */
record StepTable(Report report) {
    /** @param brief whether steps that went alike are printed once */
    Table table(boolean brief, List<String> notes) {
        if (brief && canBePaired()) {
            return paired();
        }
        List<List<Cell>> rows = new ArrayList<>();
        for (Judged judged : report.variants()) {
            for (StepResult step : Steps.results(judged)) {
                rows.add(List.of(
                        RunTable.name(judged, report),
                        Cell.of(SimTime.moment(step.atNanos())),
                        Cell.of(step.caption()),
                        result(step, judged)));
            }
        }
        if (brief && !rows.isEmpty()) {
            // A row is variant, time, step and result, so columns 1 to 3 describe the step.
            Cell firstVariant = rows.getFirst().getFirst();
            List<List<Cell>> stepsOfFirst = rows.stream()
                    .filter(row -> row.getFirst().equals(firstVariant))
                    .map(row -> row.subList(1, 4))
                    .toList();
            if (rows.removeIf(row -> !row.getFirst().equals(firstVariant)
                    && stepsOfFirst.contains(row.subList(1, 4)))) {
                notes.add("Steps that went as in ‘" + firstVariant.text()
                        + "’ are left out; --details has all.");
            }
        }
        return Table.ofWords(rows, "variant", "at", "step", "result");
    }

    /** Whether two variants took the same steps at the same times. */
    private boolean canBePaired() {
        List<List<String>> steps = report.variants().stream()
                .map(variant -> Steps.results(variant).stream()
                        .map(step -> SimTime.moment(step.atNanos()) + step.caption())
                        .toList())
                .toList();
        return steps.size() == 2 && !steps.get(0).isEmpty() && steps.get(0).equals(steps.get(1));
    }

    /** The two variants side by side, with a row for each step. */
    private Table paired() {
        Judged left = report.variants().get(0);
        Judged right = report.variants().get(1);
        Iterator<StepResult> others = Steps.results(right).iterator();
        List<List<Cell>> rows = new ArrayList<>();
        for (StepResult step : Steps.results(left)) {
            Cell leftCell = result(step, left);
            Cell rightCell = result(others.next(), right);
            rows.add(List.of(
                    Cell.of(SimTime.moment(step.atNanos())),
                    Cell.of(step.caption()),
                    leftCell,
                    rightCell.equals(leftCell)
                            ? new Cell("The same.", leftCell.harm())
                            : rightCell));
        }
        return Table.ofWords(rows, "at", "step", left.name(), right.name());
    }

    private static Cell result(StepResult step, Judged judged) {
        String harm = harm(step, judged);
        return new Cell(step.result() + harm, !harm.isEmpty());
    }

    private static String harm(StepResult step, Judged judged) {
        if (Losses.writes(judged.dossier()).stream()
                .anyMatch(write -> write.id() == step.operation())) {
            return " Lost later.";
        }
        return Staleness.of(judged.dossier()).stream()
                .filter(read -> read.stale() && read.read().id() == step.operation())
                .findFirst()
                .map(read -> " Stale by " + SimTime.length(read.staleNanos()) + ".")
                .orElse("");
    }
}
