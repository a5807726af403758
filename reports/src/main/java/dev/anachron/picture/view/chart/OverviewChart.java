package dev.anachron.picture.view.chart;

import dev.anachron.base.Enumerations;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Overview;
import dev.anachron.picture.figure.Overview.Column;
import dev.anachron.picture.view.chart.latency.LatencyMarks;
import dev.anachron.picture.view.chart.staleness.StalenessMarks;
import dev.anachron.report.GroupNumbers;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.scenario.Setup;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes the overview: a column for each variant or, without variants, for the client groups of each level and region. */
public final class OverviewChart {
    public static final String NAME = "overview";
    private static final int COLUMNS_AT_MOST = 6;

    /** The letters of a fault's label that fit the width of all columns, in two lines. */
    private static final int LETTERS = 210;

    private record Choice(String name, Judged judged, List<String> groups) {}

    private OverviewChart() {}

    public static Overview of(Report report) {
        List<Judged> variants = report.variants();
        if (variants.stream().allMatch(one -> RequestAccount.of(one.dossier()).isEmpty())) {
            return Overview.NONE;
        }
        ClientGroups groups = ClientGroups.of(variants);
        List<Choice> all = variants.size() > 1
                ? variants.stream()
                        .map(one -> new Choice(one.variant().name(), one, groups.names()))
                        .toList()
                : byGroup(variants.get(0), groups);
        // The main variant is never left out.
        int last = Math.max(COLUMNS_AT_MOST - 1, report.summary().main());
        List<Choice> shown = new ArrayList<>();
        List<String> omitted = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (i < COLUMNS_AT_MOST - 1 || i == last) {
                shown.add(all.get(i));
            } else {
                omitted.add(all.get(i).name);
            }
        }
        ClientGroups coloured =
                variants.size() == 1 && all.stream().allMatch(one -> one.groups.size() == 1)
                        ? new ClientGroups(List.of(""))
                        : groups;
        boolean merged =
                groups.names().size() < GroupNumbers.groups(report.main()).size();
        String note = (omitted.isEmpty()
                        ? ""
                        : "Left out: " + Enumerations.first(2 * COLUMNS_AT_MOST, omitted) + ". ")
                + (merged ? "Client groups are merged." : "");
        return new Overview(
                report.scenario().question().isEmpty()
                        ? report.scenario().name()
                        : report.scenario().question(),
                note.strip(),
                shown.stream()
                        .map(one -> column(one, variants, coloured, LETTERS / shown.size()))
                        .toList(),
                report.summary().variants().stream()
                        .allMatch(one -> !one.wrong() && one.violations().isEmpty()));
    }

    private static List<Choice> byGroup(Judged judged, ClientGroups groups) {
        Map<String, Setup.ClientPlan> members = GroupNumbers.firstMembers(judged);
        Map<Object, List<String>> alike = new LinkedHashMap<>();
        for (String name : groups.names()) {
            Setup.ClientPlan one = members.get(name);
            alike.computeIfAbsent(
                            one == null ? name : List.of(one.settings().levels(), one.region()),
                            unused -> new ArrayList<>())
                    .add(name);
        }
        return alike.values().stream()
                .map(names -> new Choice(
                        alike.size() == 1 ? "" : String.join(", ", names), judged, names))
                .toList();
    }

    private static Column column(
            Choice choice, List<Judged> variants, ClientGroups groups, int letters) {
        LatencyMarks latency = LatencyMarks.of(choice.judged, variants, groups);
        List<Figure.Band> faults = OverTime.bands(choice.judged, latency.x(), letters);
        List<Figure> figures = new ArrayList<>(List.of(new Figure(
                new Figure.Heading("", "", "", ""),
                latency.x(),
                latency.y(),
                latency.series(choice.groups),
                faults,
                List.of())));
        if (variants.stream().anyMatch(one -> !Staleness.of(one.dossier()).isEmpty())) {
            StalenessMarks reads = StalenessMarks.of(choice.judged, variants, groups);
            figures.add(new Figure(
                    new Figure.Heading(reads.caption(choice.groups), "", "", ""),
                    reads.x(),
                    reads.y(),
                    reads.series(choice.groups),
                    faults,
                    List.of()));
        }
        return new Column(choice.name, figures);
    }
}
