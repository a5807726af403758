package dev.anachron.picture.view.chart.operations;

import dev.anachron.base.Counts;
import dev.anachron.base.NodeId;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Height;
import dev.anachron.picture.figure.Series.Span;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Draws a lane for each client with a bar for each operation, for slides. Other charts of
 * operations use its bars and colours, too.
 */
public final class OperationsChart extends Chart {
    private static final String STALE = "stale read";

    /** A read that violates a promise without being stale. */
    static final String WRONG = "wrong read";

    private static final int COLUMNS = 1000;
    private static final int RECORDED_CLIENTS_AT_MOST = 24;

    /**
     * A bar rounded to columns. Of a recorded history's operations with equal bars, only one is
     * drawn.
     */
    private record Bar(String kind, int lane, int from, int to) {}

    @Override
    public boolean applies(Judged judged) {
        return !judged.dossier().clientsOnly()
                || judged.dossier().byClient().size() <= RECORDED_CLIENTS_AT_MOST;
    }

    public OperationsChart() {
        super(
                Section.FILE,
                "operations",
                "What the clients saw",
                "A lane for each client, a bar for each operation from question to answer. Thin bars"
                        + " under them did not succeed: no result came, as after a timeout, so the"
                        + " outcome is unknown; or the operation failed and certainly had no effect.");
    }

    @Override
    public Figure draw(Judged judged) {
        List<String> lanes = judged.dossier().byClient().keySet().stream()
                .map(NodeId::name)
                .sorted()
                .toList();
        SortedSet<Integer> stale = stale(judged);
        return OverTime.figure(
                judged.run(),
                heading(judged, stale.size()),
                new Axis.Lanes("", lanes),
                series(
                        judged,
                        operation -> Collections.binarySearch(
                                lanes, operation.client().owner().name()),
                        stale));
    }

    static SortedSet<Integer> stale(Judged judged) {
        return Staleness.of(judged.dossier()).stream()
                .filter(ReadStaleness::stale)
                .map(read -> read.read().id())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The bars of all operations whose lane is not negative. */
    static List<Series> series(
            Judged judged, ToIntFunction<Operation> lanes, SortedSet<Integer> stale) {
        double end = OverTime.seconds(judged.run().simulatedNanos());
        Map<String, List<Span>> kinds = new LinkedHashMap<>();
        Set<Bar> drawn = new HashSet<>();
        for (Operation judgedOperation : judged.operations()) {
            Operation operation = judged.dossier().asRecorded(judgedOperation);
            double from = OverTime.seconds(operation.invokedNanos());
            double to = Math.min(end, OverTime.seconds(operation.returnedNanos()));
            int lane = lanes.applyAsInt(operation);
            Bar bar = new Bar(kind(operation, stale), lane, (int) (COLUMNS * from / end), (int)
                    (COLUMNS * to / end));
            if (lane < 0 || (judged.dossier().clientsOnly() && !drawn.add(bar))) {
                continue;
            }
            kinds.computeIfAbsent(kind(operation, stale), _ -> new ArrayList<>())
                    .add(new Span(lane, from, Math.max(from, to), ""));
        }
        // Rare kinds are drawn last, so that they stay visible.
        return kinds.entrySet().stream()
                .sorted((group, other) ->
                        other.getValue().size() - group.getValue().size())
                .map(kind -> bars(kind.getKey(), kind.getValue()))
                .toList();
    }

    static Series bars(String kind, List<Span> spans) {
        return new Series.Spans(kind, role(kind), height(kind), spans);
    }

    static String kind(Operation operation, SortedSet<Integer> stale) {
        if (!operation.ok()) {
            return TitleWords.outcome(operation.outcome());
        }
        return stale.contains(operation.id()) ? STALE : operation.command().function();
    }

    static boolean isError(String kind) {
        return kind.equals(STALE) || kind.equals(WRONG);
    }

    private static Role role(String kind) {
        if (isError(kind)) {
            return Role.VIOLATION;
        }
        if (height(kind) == Height.THIN) {
            return kind.equals(TitleWords.outcome(Outcome.INFO)) ? Role.INDETERMINATE : Role.FAILED;
        }
        return switch (kind) {
            case "read" -> Role.READ;
            case "write" -> Role.WRITE;
            default -> Role.UPDATE;
        };
    }

    private static Height height(String kind) {
        boolean unanswered = kind.equals(TitleWords.outcome(Outcome.INFO))
                || kind.equals(TitleWords.outcome(Outcome.FAIL));
        return unanswered ? Height.THIN : Height.FULL;
    }

    private Figure.Heading heading(Judged judged, int stale) {
        int all = judged.operations().size();
        String words = all == 0
                ? "no client asked for anything"
                : judged.dossier().clientsOnly() && !Staleness.isKnown(judged.dossier())
                        ? Counts.grouped(all, "operation")
                        : Counts.of(all, "operation") + ", "
                                + (stale == 0 ? "no stale reads" : Counts.of(stale, "stale read"))
                                + " among them" + Staleness.inWholeRun(judged.dossier());
        return summaryHeading(
                judged, "A lane for each client with a bar for each operation", words, all == 0);
    }
}
