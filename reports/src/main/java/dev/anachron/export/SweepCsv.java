package dev.anachron.export;

import dev.anachron.base.Digits;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.result.Content;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Factor;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * A tidy table of a sweep: a row for each run, and a column for each setting, measure and promise.
 */
public final class SweepCsv {
    private record Column(String heading, BiFunction<Cell, RunLine, String> value) {}

    private SweepCsv() {}

    public static Content of(Summary summary, Summary.Runs runs) {
        List<Column> columns = columns(summary);
        return Content.lines(out -> {
            out.append(Csv.row(
                    columns.stream().map(column -> Csv.text(column.heading)).toList()));
            for (Cell cell : summary.design().cells()) {
                try (Stream<RunLine> lines = runs.of(cell)) {
                    for (Iterator<RunLine> all = lines.iterator(); all.hasNext(); ) {
                        RunLine run = all.next();
                        out.append(Csv.row(columns.stream()
                                .map(column -> column.value.apply(cell, run))
                                .toList()));
                    }
                }
            }
        });
    }

    private static List<Column> columns(Summary summary) {
        List<Column> columns = new ArrayList<>();
        columns.add(new Column("variant", (cell, run) -> Csv.name(cell.variant())));
        for (Factor factor : summary.variables().factors()) {
            columns.add(new Column(
                    heading(factor.path(), factor.unit()),
                    (cell, run) -> factor.isNumeric()
                            ? number(factor.number(cell))
                            : Csv.name(factor.value(cell))));
        }
        columns.add(new Column("seed", (cell, run) -> Long.toString(run.seed())));
        columns.add(new Column(
                "ended",
                (cell, run) -> run.ending() instanceof RunLine.Failed failed
                        ? failed.how().text()
                        : "ran"));
        columns.add(ofFinished("unmet expectations", ran -> ran.unmet().size()));
        for (String name : names(summary, tally -> tally.measures().keySet().stream())) {
            columns.add(ofFinished(
                    heading(name, Measures.named(name).map(Measure::unit).orElse("")),
                    ran -> ran.measures().getOrDefault(name, Double.NaN)));
        }
        for (String name : names(summary, SweepCsv::promises)) {
            columns.add(ofFinished(
                    "broke " + name,
                    ran -> ran.violated().contains(name)
                            ? 1
                            : ran.held().contains(name) ? 0 : Double.NaN));
        }
        columns.add(new Column(
                "at least",
                (cell, run) -> run.ending() instanceof RunLine.Ran ran
                        ? Csv.text(String.join(" ", ran.marks().atLeast()))
                        : ""));
        return columns;
    }

    /** A model that follows from a kept one has a column even if no run tested it. */
    private static Stream<String> promises(Tally tally) {
        Stream<Subject> implied = tally.held().stream()
                .filter(Lattice::has)
                .flatMap(promise -> Lattice.implied(promise).stream());
        return Stream.concat(
                        tally.violated().keySet().stream(),
                        Stream.concat(tally.held().stream(), implied))
                .map(Subject::key);
    }

    private static List<String> names(Summary summary, Function<Tally, Stream<String>> ofCell) {
        return summary.tallies().stream().flatMap(ofCell).distinct().sorted().toList();
    }

    private static Column ofFinished(String heading, ToDoubleFunction<RunLine.Ran> value) {
        return new Column(
                heading,
                (cell, run) -> run.ending() instanceof RunLine.Ran ran
                        ? number(value.applyAsDouble(ran))
                        : "");
    }

    private static String heading(String name, String unit) {
        return unit.isEmpty() ? name : name + " (" + unit + ")";
    }

    /** Both pandas and R read {@code Inf} as a number, and an empty field as a missing one. */
    private static String number(double value) {
        return Double.isNaN(value)
                ? ""
                : Double.isInfinite(value) ? "Inf" : Digits.plain(value, RunLine.DECIMALS);
    }
}
