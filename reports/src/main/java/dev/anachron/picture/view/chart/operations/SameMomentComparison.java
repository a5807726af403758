package dev.anachron.picture.view.chart.operations;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.history.Overlaps;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series.Span;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.Comparison;
import dev.anachron.picture.view.chart.Decisive;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.harm.ShownFinding;
import dev.anachron.report.violation.Proof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws the operations around a violation, and those of the same clients at the same time in the
 * other variants, on one time axis.
 */
public final class SameMomentComparison extends Comparison {
    private static final int VARIANTS_AT_MOST = 6;
    private static final int CLIENTS_AT_MOST = 2;
    private static final int OPERATIONS_AT_MOST = 24;

    /**
     * The text above an operation takes about one of this many equal parts of the picture's width.
     */
    private static final int PARTS_FOR_WORDS = 7;

    /**
     * The choices for the time shown before the violation, the longest first. A third as much is
     * shown after it.
     */
    private static final List<Long> BEFORE_MILLIS =
            List.of(600L, 300L, 150L, 60L, 30L, 15L, 6L, 3L);

    public SameMomentComparison() {
        super(
                Chart.Section.FILE,
                "same-moment",
                "The moment of the violation, in every variant",
                "The clients that prove the violation, a lane for each in every variant, over the same"
                        + " time. The dashed line is where the promise was violated. Of a client's answers that overlap, one is drawn.");
    }

    /**
     * The violation in the main variant, or else in the first that has one.
     *
     * @param proof the operations that prove it
     */
    private record Breach(Judged judged, List<Operation> proof, long fromNanos, long atNanos) {
        long toNanos() {
            long end = judged.simulatedNanos();
            return Math.min(end, atNanos + (atNanos - fromNanos) / 3);
        }

        boolean sees(Operation operation) {
            return operation.invokedNanos() < toNanos() && operation.returnedNanos() > fromNanos;
        }

        /**
         * Whether the last two operations of the proof are far enough apart for texts above both.
         */
        boolean hasRoomForTexts() {
            int last = proof.size() - 1;
            if (last < 1 || clients().size() > 1) {
                return true;
            }
            long between = proof.get(last).invokedNanos() - proof.get(last - 1).invokedNanos();
            return between * PARTS_FOR_WORDS >= toNanos() - fromNanos();
        }

        long operations(List<Operation> history) {
            return clients().stream()
                    .mapToLong(client -> apart(client, history).size())
                    .sum();
        }

        /**
         * The operations of a client that get a bar. Where they overlap, the one of the proof
         * stays, or else the one nearest to the violation.
         */
        List<Operation> apart(NodeId client, List<Operation> history) {
            List<Operation> seen = history.stream()
                    .filter(operation ->
                            sees(operation) && operation.client().owner().equals(client))
                    .sorted(Comparator.comparing(
                                    (Operation operation) -> !proof.contains(operation))
                            .thenComparingLong(
                                    operation -> Math.abs(operation.invokedNanos() - atNanos)))
                    .toList();
            return Overlaps.apart(seen).stream()
                    .sorted(Comparator.comparingInt(Operation::id))
                    .toList();
        }

        List<NodeId> clients() {
            return proof.stream()
                    .skip(Math.max(0, proof.size() - 2))
                    .map(operation -> operation.client().owner())
                    .distinct()
                    .sorted()
                    .limit(CLIENTS_AT_MOST)
                    .toList();
        }
    }

    @Override
    public Optional<Figure> draw(Report report) {
        return Stream.concat(Stream.of(report.main()), report.variants().stream())
                .flatMap(judged -> breach(judged).stream())
                .findFirst()
                .map(breach -> draw(
                        breach,
                        report.variants().stream().limit(VARIANTS_AT_MOST).toList()));
    }

    private static Optional<Breach> breach(Judged judged) {
        List<Operation> history = judged.operations();
        List<Operation> proof = ShownFinding.of(judged)
                .map(finding -> new Proof(judged, finding))
                .map(Proof::operations)
                .orElse(List.of());
        if (proof.isEmpty()) {
            return Optional.empty();
        }
        long at = new Proof(judged, ShownFinding.of(judged).orElseThrow()).brokenNanos();
        List<Breach> fitting = BEFORE_MILLIS.stream()
                .map(before ->
                        new Breach(judged, proof, Math.max(0, at - SimTime.millis(before)), at))
                .filter(breach -> breach.operations(history) <= OPERATIONS_AT_MOST)
                .toList();
        return fitting.stream()
                .filter(Breach::hasRoomForTexts)
                .findFirst()
                .or(() -> fitting.stream().findFirst());
    }

    private Figure draw(Breach breach, List<Judged> variants) {
        List<String> lanes = new ArrayList<>();
        Map<String, List<Span>> spansByKind = new LinkedHashMap<>();
        for (Judged judged : variants) {
            SortedSet<Integer> stale = OperationsChart.stale(judged);
            Optional<Operation> wrong = ShownFinding.of(judged)
                    .map(finding -> new Proof(judged, finding))
                    .flatMap(Proof::wrong);
            for (NodeId client : breach.clients()) {
                List<Operation> ofClient =
                        judged.dossier().byClient().getOrDefault(client, List.of());
                List<Operation> apart = breach.apart(client, ofClient);
                // The thin bars of a backlog cover nothing, and show that the client kept asking.
                for (Operation operation : ofClient) {
                    boolean labelled = apart.contains(operation);
                    if (breach.sees(operation) && (!operation.ok() || labelled)) {
                        spansByKind
                                .computeIfAbsent(
                                        kind(operation, stale, wrong), _ -> new ArrayList<>())
                                .add(span(operation, lanes.size(), breach, labelled));
                    }
                }
                lanes.add(judged.variant().name() + " · " + client);
            }
        }
        double from = OverTime.seconds(breach.fromNanos());
        double to = OverTime.seconds(breach.toNanos());
        String broken = breach.judged().variant().name() + ": " + Decisive.broken(breach.judged());
        // Texts without enough space are left out, so the most important ones come first.
        return new Figure(
                new Figure.Heading(title(), broken, alt(breach, variants), ""),
                Axis.Numbers.seconds(from, to),
                new Axis.Lanes("", lanes),
                spansByKind.entrySet().stream()
                        .sorted(Comparator.comparing(
                                kind -> !OperationsChart.isError(kind.getKey())))
                        .map(kind -> OperationsChart.bars(kind.getKey(), kind.getValue()))
                        .toList(),
                OverTime.bands(breach.judged().run(), from, to),
                List.of(new Figure.Guide(OverTime.seconds(breach.atNanos()), "violated here")));
    }

    /**
     * The read that proves the violation need not be stale: it may be older only than another read.
     */
    private static String kind(
            Operation operation, SortedSet<Integer> stale, Optional<Operation> wrong) {
        return operation.ok()
                        && operation.isRead()
                        && !stale.contains(operation.id())
                        && wrong.filter(request -> request.id() == operation.id())
                                .isPresent()
                ? OperationsChart.WRONG
                : OperationsChart.kind(operation, stale);
    }

    /**
     * The bar of an operation, with a text if the operation belongs to the proof or was under way
     * at the violation.
     */
    private static Span span(Operation operation, int lane, Breach breach, boolean labelled) {
        boolean atViolation = operation.invokedNanos() < breach.atNanos()
                && operation.returnedNanos() >= breach.atNanos();
        String words = operation.textWithoutClient();
        return OverTime.span(
                lane,
                Math.max(breach.fromNanos(), operation.invokedNanos()),
                Math.min(breach.toNanos(), operation.returnedNanos()),
                labelled && (atViolation || breach.proof().contains(operation)) ? words : "");
    }

    private static String alt(Breach breach, List<Judged> variants) {
        String clients =
                breach.clients().stream().map(NodeId::name).collect(Collectors.joining(" and "));
        return "Operations of " + clients + " in " + variants.size()
                + " variants, from " + SimTime.text(breach.fromNanos()) + " to "
                + SimTime.text(breach.toNanos()) + "; "
                + breach.proof().getLast().text() + " violated the promise.";
    }
}
