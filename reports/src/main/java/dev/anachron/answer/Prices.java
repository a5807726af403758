package dev.anachron.answer;

import dev.anachron.base.PureMath;
import dev.anachron.base.SimTime;
import dev.anachron.check.requests.RequestWaits;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.RequestColumn;
import dev.anachron.comparison.RequestColumn.Statistic;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.comparison.Row.Setting;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.script.Steps;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Words what one setting of a comparison costs relative to another: "the median write took 40 ms,
 * instead of 2 ms". {@code answers} is the clause on the greatest loss of answered requests, and
 * {@code latency} that on the greatest slowdown. Each is empty if nothing is clearly worse.
 */
record Prices(String answers, String latency) {
    static final Prices NONE = new Prices("", "");

    /**
     * One cell of the table of requests, in the priced setting ({@code own}) and in the other one.
     */
    private record Compared(RequestColumn column, Row own, Row other) {
        double missing() {
            return column.in(other).value() - column.in(own).value();
        }

        /** A request without an answer has no latency to compare. */
        double ratio() {
            return column.in(own).isExact() && column.in(other).isExact()
                    ? column.in(own).value() / column.in(other).value()
                    : 1;
        }

        String clause(ComparisonTable table) {
            String whose = own.clients().isEmpty() ? "" : " of " + own.clients();
            String noun = column.noun(table);
            String cell = column.text(own);
            Phase phase = own.phase().equals(Phase.ALL) ? other.phase() : own.phase();
            return (phase.equals(Phase.ALL) ? "" : table.when(phase) + ", ")
                    + switch (column.statistic()) {
                        case ANSWERED -> cell + " of the " + noun + "s" + whose + " were answered";
                        case P99 -> "the p99 of the " + noun + "s" + whose + " was " + cell;
                        default -> "the median " + noun + whose + " took " + cell;
                    }
                    + ", instead of " + column.text(other);
        }
    }

    static Prices of(ResultTables tables, Setting own, Setting other) {
        ComparisonTable table = tables.requests();
        List<Row> otherRows =
                table.rows().stream().filter(row -> row.setting().equals(other)).toList();
        List<Row> rows =
                table.rows().stream().filter(row -> row.setting().equals(own)).toList();
        boolean shareFault = rows.stream()
                .map(Row::phase)
                .filter(Phase::isDuring)
                .anyMatch(otherRows.stream().map(Row::phase).toList()::contains);
        List<Compared> all = rows.stream()
                .flatMap(row -> otherRows.stream()
                        .filter(theirRow -> theirRow.clients().equals(row.clients())
                                && correspond(row.phase(), theirRow.phase(), shareFault))
                        .flatMap(theirRow -> RequestColumn.ALL.stream()
                                .map(column -> new Compared(column, row, theirRow))))
                // The subject's value would only be repeated.
                .filter(compared -> rows.size() > 1
                        || otherRows.size() > 1
                        || !compared.column.shows(tables.subject()))
                .toList();
        Optional<Compared> answers = all.stream()
                .filter(compared -> compared.column.statistic() == Statistic.ANSWERED
                        && compared.missing() > RequestColumn.CLEAR_POINTS)
                .max(Comparator.comparingDouble(Compared::missing));
        // Of similar ratios the earliest phase wins, since a cost without faults is always paid.
        Optional<Compared> latency = all.stream()
                .filter(compared -> compared.column.statistic() == Statistic.MEDIAN
                        || (compared.column.statistic() == Statistic.P99
                                && compared.column.shows(tables.subject())))
                .filter(compared -> compared.ratio() > Findings.CLEARLY_WORSE)
                .min(Comparator.comparingLong(
                        compared -> -Math.round(PureMath.log(compared.ratio()) / PureMath.log(2))));
        return new Prices(
                answers.map(compared -> compared.clause(table)).orElse(""),
                latency.map(compared -> compared.clause(table)).orElse(""));
    }

    /**
     * Whether two phases are compared. Without a shared fault, any two "during" phases match, and
     * an undivided run matches every phase.
     */
    private static boolean correspond(Phase phase, Phase other, boolean shareFault) {
        return shareFault
                ? phase.equals(other)
                : phase.part() == other.part()
                        || phase.equals(Phase.ALL)
                        || other.equals(Phase.ALL);
    }

    /** For short scripts, the step whose wait grew most. */
    static Prices ofSteps(Judged own, Judged other) {
        List<Operation> otherSteps = new ArrayList<>(Steps.operations(other));
        String price = "";
        double greatestRatio = Findings.CLEARLY_WORSE;
        for (Operation step : Steps.operations(own)) {
            Operation same = otherSteps.stream()
                    .filter(theirStep -> theirStep.client().equals(step.client())
                            && theirStep.command().equals(step.command()))
                    .findFirst()
                    .orElse(null);
            long nanos = RequestWaits.waitNanos(step, own.dossier().endNanos());
            if (same != null
                    && otherSteps.remove(same)
                    && same.ok()
                    && nanos > greatestRatio * same.latencyNanos()) {
                greatestRatio = (double) nanos / Math.max(1, same.latencyNanos());
                price = Steps.name(step) + " at " + SimTime.moment(step.invokedNanos()) + " took "
                        + SimTime.length(nanos) + (step.ok() ? "" : " without a result")
                        + ", instead of " + SimTime.length(same.latencyNanos());
            }
        }
        return new Prices("", price);
    }
}
