package dev.anachron.picture.view.chart.latency;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.check.lock.LostUpdate;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.measure.LostUpdates;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.history.Operation;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.ClientGroups;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.Thinning;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.text.Texts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the plot ("band") of one kind of request in one variant: a dot per request at its start and
 * latency, marks for lost writes and missing answers, and a title that counts them. Its axes fit
 * all variants. The overview and {@link LatencyChart} use it.
 */
public record LatencyMarks(
        OperationKind kind, Judged judged, List<Judged> variants, ClientGroups groups) {
    /** A wait is drawn if it is longer than this share of the axis. */
    private static final double VISIBLE_WAIT = 0.04;

    private static final int WAITS_AT_MOST = 80;

    /** With so few requests, their values say more than their latencies. */
    private static final int WITH_TEXTS_AT_MOST = 8;

    private static final int TEXT_LETTERS = 30;

    /** The kinds of requests that any variant has sent, reads first. */
    public static List<OperationKind> kinds(List<Judged> variants) {
        return accounts(variants).map(RequestAccount::kind).distinct().sorted().toList();
    }

    private static Stream<RequestAccount> accounts(List<Judged> variants) {
        return variants.stream().flatMap(judged -> RequestAccount.of(judged.dossier()).stream());
    }

    /** The latency axis for all variants. It has no ticks if no request was answered. */
    private Axis axis() {
        List<Quantiles> all = ofAllVariants()
                .map(account -> account.sent().answered())
                .filter(some -> some.count() > 0)
                .toList();
        Axis.Numbers scale = Durations.axis(
                kind.noun() + " latency",
                all.stream().mapToLong(some -> some.ranked(0).nanos()).min().orElse(0),
                all.stream().mapToLong(some -> some.at(10).nanos()).min().orElse(0),
                all.stream().mapToLong(some -> some.max().nanos()).max().orElse(0));
        return all.isEmpty() ? new Axis.Ticked(scale, List.of()) : scale;
    }

    private Stream<RequestAccount> ofAllVariants() {
        return accounts(variants).filter(account -> account.kind() == kind);
    }

    /** Whether a request of this kind got no answer in any variant. */
    public boolean anyMissing() {
        return ofAllVariants().anyMatch(account -> !withoutResult(account).isEmpty());
    }

    /**
     * The band of some client groups. Its title counts their requests.
     *
     * @param letters the room for that title
     */
    public Figure band(List<String> groupNames, int letters) {
        Axis.Numbers x = OverTime.measured(variants);
        Axis y = axis();
        String caption = groups.caption(
                groupNames,
                name -> accountsOf(List.of(name))
                        .anyMatch(account -> !withoutResult(account).isEmpty()),
                some -> counts(some) + pending(some),
                letters);
        boolean withTexts = letters >= 2 * TEXT_LETTERS
                && variants.stream().allMatch(any -> any.operations().size() <= WITH_TEXTS_AT_MOST);
        return OverTime.band(caption, judged, x, y, series(groupNames, x, y, withTexts));
    }

    private List<Series> series(
            List<String> groupNames, Axis.Numbers x, Axis y, boolean withTexts) {
        Set<Integer> lost = Stream.concat(
                        lostWrites(groupNames).stream(), lostUpdates(groupNames).stream())
                .map(Operation::id)
                .collect(Collectors.toSet());
        Set<Integer> violatingIds = new HashSet<>(OverTime.violating(judged));
        violatingIds.removeAll(lost);
        Function<Stream<Operation>, List<Series.Point>> marks = requests -> Thinning.visible(
                requests.map(request -> point(
                                request, x, true, withTexts && violatingIds.contains(request.id())))
                        .toList(),
                x,
                y);
        boolean large = Thinning.areFew(variants);
        List<Series.Points> dots = new ArrayList<>();
        // The empty lane gives all variants the same axis.
        List<Series> noAnswerLane =
                new ArrayList<>(anyMissing() ? List.of(Series.Rug.EMPTY) : List.of());
        for (String group : groupNames) {
            String name = groups.names().size() > 1 ? group : "request";
            Role role = groups.colour(group, Role.READ);
            List<Series.Point> points = answered(List.of(group))
                    .filter(answer -> !violatingIds.contains(answer.id()))
                    .map(request -> point(request, x, large, withTexts))
                    .toList();
            dots.add(new Series.Points(name, role, Shape.CIRCLE, Thinning.visible(points, x, y)));
            List<Double> sent = accountsOf(List.of(group))
                    .flatMap(account -> withoutResult(account).stream())
                    .map(request -> OverTime.inside(x, request.invokedNanos()))
                    .toList();
            noAnswerLane.addAll(
                    Series.withMarks(new Series.Rug(name, role, Series.Edge.TOP, sent)));
        }
        List<Series.Point> violating = marks.apply(
                answered(groupNames).filter(answer -> violatingIds.contains(answer.id())));
        List<Series.Point> lostPoints =
                marks.apply(answered(groupNames).filter(answer -> lost.contains(answer.id())));
        List<Series> harm = Series.withMarks(
                new Series.Points(OverTime.VIOLATING, Role.VIOLATION, Shape.DIAMOND, violating),
                new Series.Points(
                        "acknowledged, then lost", Role.VIOLATION, Shape.CROSS, lostPoints));
        return Stream.of(
                        Series.withMarks(waits(groupNames, x)),
                        Thinning.interleaved(dots, x),
                        harm,
                        noAnswerLane)
                .flatMap(List::stream)
                .toList();
    }

    /**
     * A line from each slow request to its answer. Otherwise a request that waited for the end of a
     * fault would seem to be answered during it.
     */
    private Series waits(List<String> groupNames, Axis.Numbers x) {
        List<Operation> slow = answered(groupNames)
                .filter(request -> OverTime.seconds(request.latencyNanos())
                        > VISIBLE_WAIT * (x.to() - x.from()))
                .toList();
        List<Series.Link> lines = new ArrayList<>();
        for (int i = 0; i < slow.size(); i += Math.ceilDiv(slow.size(), WAITS_AT_MOST)) {
            Vertex sent = point(slow.get(i), x, false, false).at();
            lines.add(new Series.Link(sent, OverTime.at(slow.get(i).returnedNanos(), sent.y())));
        }
        return new Series.Ways("wait until the answer", Role.FAINT, Series.Pen.THIN, lines);
    }

    private Stream<Operation> answered(List<String> groupNames) {
        return accountsOf(groupNames).flatMap(account -> account.answered().stream());
    }

    /** The refused and unanswered requests, which have no latency. */
    private static List<Operation> withoutResult(RequestAccount account) {
        return account.requests().filter(request -> !request.ok()).toList();
    }

    /** @param withTexts whether a short text beside the dot says what the request returned */
    private static Series.Point point(
            Operation request, Axis.Numbers x, boolean large, boolean withTexts) {
        Vertex at = new Vertex(
                OverTime.inside(x, request.invokedNanos()),
                SimTime.toMillis(request.latencyNanos()));
        return new Series.Point(
                at,
                large,
                withTexts && request.text().length() <= TEXT_LETTERS ? request.text() : "");
    }

    /** {@code 516 of 4,416 unanswered, 3 refused}. */
    private String counts(List<String> groupNames) {
        long sent = accountsOf(groupNames)
                .mapToLong(account -> account.sent().count())
                .sum();
        long unanswered = accountsOf(groupNames)
                .mapToLong(account -> account.unanswered().size())
                .sum();
        long refused = accountsOf(groupNames)
                .mapToLong(account -> account.refused().size())
                .sum();
        String verb = kind == OperationKind.TRANSACTION ? " aborted" : " refused";
        if (unanswered + refused == 0) {
            return sent == 0
                    ? "no " + kind.plural()
                    : (sent > 1 ? "all " : "") + Digits.grouped(sent) + " answered";
        } else if (unanswered == 0) {
            return Digits.grouped(refused) + " of " + Digits.grouped(sent) + verb;
        }
        return Digits.grouped(unanswered) + " of " + Digits.grouped(sent) + " unanswered"
                + (refused == 0 ? "" : ", " + Digits.grouped(refused) + verb);
    }

    /**
     * A suffix that counts the requests which were still waiting at the end, if they are over a
     * tenth and so leave a gap in the plot.
     */
    private String pending(List<String> groupNames) {
        long sent = accountsOf(groupNames)
                .mapToLong(account -> account.sent().count())
                .sum();
        long pending = accountsOf(groupNames).mapToLong(RequestAccount::pending).sum();
        return 10 * pending > sent ? ", and " + Digits.grouped(pending) + " still waiting" : "";
    }

    /**
     * {@code 25 lost writes}, or updates, counted over the whole run as in the table; empty for
     * none.
     */
    public String losses(List<String> groupNames) {
        return groups.caption(
                groupNames,
                name -> !lost(List.of(name)).isEmpty(),
                this::lost,
                OverTime.LONGEST_NAME / 3);
    }

    private String lost(List<String> groupNames) {
        return Texts.joined(
                "; ",
                counted(lostWrites(groupNames), "lost write"),
                counted(lostUpdates(groupNames), "lost update"));
    }

    private String counted(List<Operation> lost, String noun) {
        long unmarked =
                lost.stream().filter(write -> !judged.dossier().counts(write)).count();
        return lost.isEmpty()
                ? ""
                : Counts.grouped(lost.size(), noun)
                        + (unmarked == 0
                                ? ""
                                : " (" + Digits.grouped(unmarked) + " outside this time)");
    }

    private List<Operation> lostWrites(List<String> groupNames) {
        return Findings.number(judged, Measures.LOST_WRITES) > 0
                ? ofClients(Losses.writes(judged.dossier()), groupNames)
                : List.of();
    }

    private List<Operation> lostUpdates(List<String> groupNames) {
        return ofClients(
                LostUpdates.of(judged.dossier()).stream().map(LostUpdate::lost).toList(),
                groupNames);
    }

    private List<Operation> ofClients(List<Operation> all, List<String> groupNames) {
        return groupNames.stream()
                .map(judged.dossier().load().measuring()::clients)
                .flatMap(clients -> all.stream().filter(write -> clients.test(write.client())))
                .toList();
    }

    private Stream<RequestAccount> accountsOf(List<String> groupNames) {
        return groupNames.stream()
                .flatMap(name -> RequestAccount.of(judged.dossier(), name).stream())
                .filter(account -> account.kind() == kind);
    }
}
