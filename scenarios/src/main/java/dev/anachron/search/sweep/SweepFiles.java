package dev.anachron.search.sweep;

import dev.anachron.export.ComparisonCsv;
import dev.anachron.export.SweepCsv;
import dev.anachron.page.ReportPage;
import dev.anachron.page.SweepView;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.render.Pictures;
import dev.anachron.picture.render.Png;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.sweep.SweepCharts;
import dev.anachron.result.Content;
import dev.anachron.result.JUnitXml;
import dev.anachron.result.JUnitXml.Outcome;
import dev.anachron.result.JUnitXml.Suite;
import dev.anachron.result.JUnitXml.Test;
import dev.anachron.result.ScenarioHeader;
import dev.anachron.result.SweepFolder;
import dev.anachron.result.SweepJson;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;
import dev.anachron.sweep.Tally.ExpectationResult;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Creates the files of a finished sweep: page, tables, charts, summary and the report for build
 * servers.
 */
public final class SweepFiles {
    private SweepFiles() {}

    /** @param scenario the YAML text of the swept scenario */
    public static SortedMap<String, Content> of(
            Summary summary, SweepFolder folder, String scenario) {
        SortedMap<String, Content> files = forReaders(summary, folder);
        files.put(SweepFolder.SUMMARY, Content.of(SweepJson.summary(summary)));
        files.put(
                SweepFolder.SCENARIO,
                Content.of(ScenarioHeader.added(summary.design().version(), scenario)));
        return files;
    }

    /** The page, the table and the charts. */
    static SortedMap<String, Content> forReaders(Summary summary, SweepFolder folder) {
        SortedMap<String, Content> files = new TreeMap<>();
        files.put(SweepFolder.PAGE, Content.of(ReportPage.html(SweepView.of(summary))));
        files.put(SweepFolder.TABLE, SweepCsv.of(summary, folder::lines));
        files.put(SweepFolder.COMPARISON, ComparisonCsv.of(summary));
        String question = summary.variables().question();
        Map<String, Drawing> charts = new LinkedHashMap<>(SweepCharts.overview(summary, question));
        SweepCharts.curves(summary, question)
                .forEach((name, figure) ->
                        charts.put(name, figure.drawing(SweepCharts.source(summary))));
        charts.forEach((name, drawing) -> {
            String path = SweepFolder.CHARTS + "/" + name;
            files.put(path + ".svg", Content.of(Svg.file(drawing, name)));
            if (Pictures.canPaint()) {
                files.put(path + ".png", Content.later(() -> Content.of(Png.render(drawing))));
            }
        });
        return files;
    }

    /** A test suite for each cell, with a test for each expectation, for build servers. */
    public static Content junit(Summary summary) {
        String scenario = summary.design().scenario();
        List<Suite> suites = summary.tallies().stream()
                .map(tally -> new Suite(
                        scenario + ": " + tally.cell().title(),
                        scenario + "." + tally.cell().title(),
                        tests(tally)))
                .toList();
        return JUnitXml.of(scenario, suites);
    }

    private static List<Test> tests(Tally tally) {
        List<Test> tests = new ArrayList<>();
        tally.expectations().forEach(result -> tests.add(test(result)));
        tests.add(allRunsEndTest(tally));
        tally.doubts()
                .forEach(doubt -> tests.add(new Test(
                        "the runs are a real test", Outcome.SKIPPED, doubt.text(), List.of())));
        return tests;
    }

    private static Test test(ExpectationResult result) {
        String name = result.expected().text()
                + (result.expected().sometimes() ? ", with some seed" : ", with every seed");
        return switch (result.outcome()) {
            case MET -> Test.passed(name);
            case UNDECIDED -> new Test(name, Outcome.SKIPPED, result.text(), List.of());
            case NOT_MET ->
                new Test(
                        name,
                        Outcome.FAILED,
                        result.text(),
                        result.unmet().first().stream()
                                .map(Tally.Example::replay)
                                .toList());
        };
    }

    private static Test allRunsEndTest(Tally tally) {
        String name = "every run comes to its end";
        List<String> lines = tally.failed().entrySet().stream()
                .flatMap(failed -> failed.getValue().first().stream()
                        .map(example -> failed.getKey() + ": " + example.replay()))
                .toList();
        return lines.isEmpty() ? Test.passed(name) : new Test(name, Outcome.ERROR, "", lines);
    }
}
