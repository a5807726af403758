package dev.anachron.picture.view.chart.state;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Cell;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.Decisive;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.player.StatesAtMoment;
import dev.anachron.report.Judged;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Settings;
import dev.anachron.trace.Timestamps;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Draws the states of the nodes at the decisive moments, or at those that an author chose: a row of
 * tiles for each node, with the end of its log or its versions of objects.
 */
public final class StateChart extends Chart {
    /** With more rows, texts would not fit. */
    private static final int NODES_AT_MOST = 9;

    private static final int COLUMNS = 10;
    /** The columns that logs may have if they then fit completely. */
    private static final int WHOLE_LOG_COLUMNS = 16;
    /** Wider cells would look empty, unless their texts are long. */
    private static final int COLUMNS_AT_LEAST = 6;

    private static final double GAP = 0.2;
    private static final int LETTERS_PER_ROW = 70;

    public StateChart() {
        super(
                Section.FILE,
                "state",
                "What each node had when it mattered",
                "A row for each node, before it went wrong and when it had: the ends of the logs,"
                        + " coloured by term, or which version of each object it had.");
    }

    @Override
    public boolean applies(Judged judged) {
        return !judged.run().states().isEmpty();
    }

    @Override
    public Figure draw(Judged judged) {
        Rows rows = Rows.of(judged, Decisive.states(judged), Decisive.states(judged), "");
        List<String> moments = Decisive.of(judged).stream().map(Decisive::text).toList();
        StatesAtMoment last = rows.stills.getLast();
        return figure(heading(judged, rows.board, last, rows.nodes), List.of(rows), moments, false);
    }

    /**
     * The states at moments that an author chose, with the rows of one variant below those of the
     * other.
     */
    public static Figure at(List<Judged> variants, List<Long> momentsNanos) {
        List<StatesAtMoment> shared = new ArrayList<>();
        variants.forEach(judged -> shared.addAll(Decisive.states(judged, momentsNanos)));
        List<Rows> all = new ArrayList<>();
        for (Judged judged : variants) {
            int from = all.size() * momentsNanos.size();
            String prefix = variants.size() > 1 ? judged.variant().name() + ": " : "";
            all.add(Rows.of(
                    judged, shared.subList(from, from + momentsNanos.size()), shared, prefix));
        }
        Rows first = all.getFirst();
        boolean tooManyNodes = variants.stream()
                .anyMatch(judged -> judged.setup().cluster().nodes().size() > NODES_AT_MOST);
        String legend = first.board.legend()
                + (first.board.key().isEmpty() ? "" : "; " + first.board.key())
                + (all.stream().anyMatch(rows -> rows.needsMoreThan(mostColumns(all)))
                        ? "; only a part of each node's data fits"
                        : "")
                + (tooManyNodes ? "; only " + NODES_AT_MOST + " nodes fit" : "");
        StatesAtMoment last = first.stills.getLast();
        return figure(
                new Figure.Heading("", legend, described(first.board, last, first.nodes), ""),
                all,
                momentsNanos.stream().map(at -> "at " + SimTime.span(at)).toList(),
                all.stream().anyMatch(Rows::hasConditions));
    }

    /** The nodes of one variant, whose names follow the prefix. */
    private record Rows(
            Board board, List<StatesAtMoment> stills, List<NodeId> nodes, String prefix) {
        static Rows of(
                Judged judged,
                List<StatesAtMoment> stills,
                List<StatesAtMoment> shared,
                String prefix) {
            Board board = StateChart.board(judged, stills, shared);
            StatesAtMoment last = stills.getLast();
            // If not all nodes fit, those with data come first.
            List<NodeId> all = judged.variant().setup().cluster().nodes();
            List<NodeId> nodes = all.stream()
                    .sorted(Comparator.comparing(
                            node -> board.tiles(last, node, COLUMNS).isEmpty()))
                    .limit(NODES_AT_MOST)
                    .sorted(Comparator.comparingInt(all::indexOf))
                    .toList();
            return new Rows(board, stills, nodes, prefix);
        }

        boolean hasConditions() {
            return stills.stream()
                    .anyMatch(still -> nodes.stream().anyMatch(node -> hasCondition(still, node)));
        }

        /**
         * Whether the node has a role or status worth showing. "replica" is not, since every node
         * of a leaderless store says so.
         */
        private static boolean hasCondition(StatesAtMoment still, NodeId node) {
            return !List.of("", "replica").contains(still.condition(node));
        }

        /** A node's role, or that it is down, stands in the column before its data. */
        List<Tile> tiles(StatesAtMoment still, NodeId node, int columns, boolean conditions) {
            List<Tile> tiles = new ArrayList<>(board.tiles(still, node, columns));
            if (tiles.isEmpty()) {
                tiles.add(new Tile(0, Role.FAINT, "", "no data", "", false));
            }
            if (conditions && hasCondition(still, node)) {
                String era = still.leads(node) ? still.eras().getOrDefault(node, "") : "";
                tiles.add(new Tile(-1, Role.FAINT, "", still.condition(node), era, false));
            }
            return tiles;
        }

        boolean needsMoreThan(int maxColumns) {
            return stills.stream()
                    .anyMatch(still -> nodes.stream()
                            .anyMatch(node -> board.tiles(still, node, maxColumns + 1)
                                            .size()
                                    > board.tiles(still, node, maxColumns).size()));
        }
    }

    private static Figure figure(
            Figure.Heading heading, List<Rows> all, List<String> moments, boolean conditions) {
        int conditionColumns = conditions ? 1 : 0;
        int maxColumns = mostColumns(all);
        List<Tile> shown = all.stream()
                .flatMap(rows -> rows.stills.stream()
                        .flatMap(still -> rows.nodes.stream()
                                .flatMap(node ->
                                        rows.tiles(still, node, maxColumns, false).stream())))
                .toList();
        int letters = shown.stream()
                .mapToInt(tile -> Math.max(tile.mark().length(), tile.words().length()))
                .reduce(1, Math::max);
        int minColumns = Math.min(COLUMNS_AT_LEAST, LETTERS_PER_ROW / letters) / moments.size();
        int columns = shown.stream()
                .mapToInt(tile -> conditionColumns + tile.column() + 1)
                .reduce(minColumns, Math::max);
        Map<Look, List<Cell>> cells = new LinkedHashMap<>();
        List<Figure.Band> bands = new ArrayList<>();
        for (int i = 0; i < moments.size(); i++) {
            double left = i * (columns + GAP);
            int row = 0;
            for (Rows rows : all) {
                for (NodeId node : rows.nodes) {
                    for (Tile tile : rows.tiles(rows.stills.get(i), node, maxColumns, conditions)) {
                        Vertex at = new Vertex(left + conditionColumns + tile.column() + 0.5, row);
                        cells.computeIfAbsent(
                                        new Look(tile.role(), tile.group()), _ -> new ArrayList<>())
                                .add(new Cell(at, tile.mark(), tile.words(), tile.framed()));
                    }
                    row++;
                }
            }
            bands.add(new Figure.Band(left, left + columns, moments.get(i)));
        }
        List<String> lanes = all.stream()
                .flatMap(rows -> rows.nodes.stream().map(node -> rows.prefix + node.name()))
                .toList();
        List<Series> series = new ArrayList<>();
        cells.forEach((look, alike) ->
                series.add(new Series.Cells(look.group, look.role, 0.94, 0.86, alike)));
        Axis x = new Axis.Bare(0, columns * moments.size() + GAP * (moments.size() - 1));
        return new Figure(heading, x, new Axis.Lanes("", lanes), series, bands, List.of());
    }

    /** The limit of columns with data, for each moment. */
    private static int mostColumns(List<Rows> all) {
        int moments = all.getFirst().stills.size();
        boolean whole = all.stream()
                .allMatch(rows -> rows.board instanceof LogBoard
                        && !rows.needsMoreThan(WHOLE_LOG_COLUMNS / moments));
        return (whole ? WHOLE_LOG_COLUMNS : COLUMNS) / moments;
    }

    private record Look(Role role, String group) {}

    private static Board board(
            Judged judged, List<StatesAtMoment> stills, List<StatesAtMoment> shared) {
        StatesAtMoment last = stills.getLast();
        if (last.logs().entrySet().stream()
                .anyMatch(log -> !log.getValue().isEmpty() || last.snapshot(log.getKey()) > 0)) {
            return LogBoard.of(shared, judged.run().trace().shards());
        }
        return last.objects().isEmpty() && last.hints().isEmpty()
                ? new FieldBoard()
                : new ObjectBoard(
                        shared, Timestamps.notation(judged.run().trace()), keepsSiblings(judged));
    }

    /**
     * Whether the store keeps concurrent versions. They may never meet in a run, so the set-up is
     * checked, too.
     */
    private static boolean keepsSiblings(Judged judged) {
        Settings settings = judged.variant().setup().cluster().settings();
        return (settings.has("versions") && !settings.choice("versions").equals("last-write-wins"))
                || judged.run()
                        .trace()
                        .of(Noted.class)
                        .anyMatch(noted -> noted.fact() instanceof Fact.Stored stored
                                && stored.holding() == Fact.Stored.Holding.BESIDE);
    }

    private static String described(Board board, StatesAtMoment still, List<NodeId> nodes) {
        StringBuilder text = new StringBuilder();
        for (NodeId node : nodes) {
            text.append("; ").append(node);
            board.tiles(still, node, COLUMNS / 2)
                    .forEach(tile -> text.append(", " + tile.mark() + " " + tile.words()));
        }
        return "What the nodes had in the end" + text + ".";
    }

    private Figure.Heading heading(
            Judged judged, Board board, StatesAtMoment still, List<NodeId> nodes) {
        return TitleWords.summary(
                title(judged),
                List.of(board.legend(), Decisive.broken(judged), board.key()),
                described(board, still, nodes),
                nodes.stream()
                                .allMatch(node ->
                                        board.tiles(still, node, COLUMNS).isEmpty())
                        ? "no node had any data yet"
                        : "");
    }
}
