package dev.anachron.picture.view.chart.latency;

import dev.anachron.picture.figure.Figure;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.lock.FencedWrites.LostUpdate;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.measure.LostUpdates;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.history.Operation;
import dev.anachron.picture.figure.Axis;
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
import dev.anachron.report.Texts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The band of one kind of request: the latencies of a variant over time, on axes that fit all variants. */
public record LatencyMarks(
        OperationKind kind, Judged judged, List<Judged> variants, ClientGroups groups) {

    /** The kinds of requests that any variant has sent, reads first. */
    public static List<OperationKind> kinds(List<Judged> variants) {
        return accounts(variants).map(RequestAccount::kind).distinct().sorted().toList();
    }

    private static Stream<RequestAccount> accounts(List<Judged> variants) {
        return variants.stream().flatMap(judged -> RequestAccount.of(judged.dossier()).stream());
    }


    private static Axis.Numbers axis(String label, Stream<Quantiles> latencies) {
        List<Quantiles> all = latencies.filter(some -> some.count() > 0).toList();
        return Durations.axis(
                label,
                all.stream().mapToLong(some -> some.ranked(0).nanos()).min().orElse(0),
                all.stream().mapToLong(some -> some.at(10).nanos()).min().orElse(0),
                all.stream().mapToLong(some -> some.max().nanos()).max().orElse(0));
    }

    private Stream<RequestAccount> ofAllVariants() {
        return accounts(variants).filter(account -> account.kind() == kind);
    }

    /** Whether a request of this kind got no answer in any variant. */
    public boolean anyMissing() {
        return ofAllVariants().anyMatch(account -> !missing(account).isEmpty());
    }

    /**
     * The band of some client groups. Its title counts their requests.
     *
     * @param letters the room for that title
     */
    public Figure band(List<String> names, int letters) {
        Axis.Numbers x = OverTime.measured(variants);
        Axis.Numbers y = axis(
                kind.noun() + " latency",
                ofAllVariants().map(account -> account.sent().answered()));
        String caption = groups.caption(
                names,
                name -> ofGroups(List.of(name)).anyMatch(own -> !missing(own).isEmpty()),
                this::counts,
                letters);
        return OverTime.band(caption, judged, x, y, series(names, x, y));
    }

    private List<Series> series(List<String> names, Axis.Numbers x, Axis y) {
        Set<Integer> lost = Stream.concat(lostWrites(names).stream(), lostUpdates(names).stream())
                .map(Operation::id)
                .collect(Collectors.toSet());
        boolean large = Thinning.areFew(variants);
        List<Series.Points> answers = new ArrayList<>();
        List<Series> onTop = new ArrayList<>();
        for (String group : names) {
            String name = groups.names().size() > 1 ? group : "request";
            Role role = groups.colour(group, Role.READ);
            for (RequestAccount own : ofGroups(List.of(group)).toList()) {
                answers.add(new Series.Points(
                        name, role, Shape.CIRCLE, points(own.answered().stream(), large, x, y)));
                onTop.add(new Series.Rug(name, role, Series.Edge.TOP, sentAt(missing(own), x)));
            }
        }
        Stream<Operation> acknowledged = ofGroups(names)
                .flatMap(own -> own.answered().stream())
                .filter(answer -> lost.contains(answer.id()));
        onTop.add(new Series.Points(
                "acknowledged, then lost",
                Role.VIOLATION,
                Shape.CROSS,
                points(acknowledged, true, x, y)));
        return Stream.concat(
                        Stream.concat(Thinning.interleaved(answers, x), onTop.stream())
                                .flatMap(series -> Series.withMarks(series).stream()),
                        // The empty lane gives all variants the same axis.
                        Stream.of(Series.Rug.EMPTY).filter(_ -> anyMissing()))
                .toList();
    }

    /** The time until a refusal or a timeout is no latency. */
    private static List<Operation> missing(RequestAccount account) {
        return account.requests().filter(request -> !request.ok()).toList();
    }

    private static List<Double> sentAt(List<Operation> requests, Axis.Numbers x) {
        return requests.stream()
                .map(request -> OverTime.inside(x, request.invokedNanos()))
                .toList();
    }

    private static List<Series.Point> points(
            Stream<Operation> answered, boolean large, Axis.Numbers x, Axis y) {
        List<Series.Point> points = answered.map(request -> new Series.Point(
                        new Vertex(
                                OverTime.inside(x, request.invokedNanos()),
                                SimTime.toMillis(request.latencyNanos())),
                        large,
                        ""))
                .toList();
        return Thinning.visible(points, x, y);
    }

    /** {@code 516 of 4,416 unanswered, 3 refused}. */
    private String counts(List<String> names) {
        long sent = ofGroups(names).mapToLong(own -> own.sent().count()).sum();
        long unanswered =
                ofGroups(names).mapToLong(own -> own.unanswered().size()).sum();
        long refused = ofGroups(names).mapToLong(own -> own.refused().size()).sum();
        String verb = kind == OperationKind.TRANSACTION ? " aborted" : " refused";
        if (unanswered + refused == 0) {
            return sent == 0 ? "no " + kind.plural() : (sent > 1 ? "all " : "") + Digits.grouped(sent) + " answered";
        } else if (unanswered == 0) {
            return Digits.grouped(refused) + " of " + Digits.grouped(sent) + verb;
        }
        return Digits.grouped(unanswered) + " of " + Digits.grouped(sent) + " unanswered"
                + (refused == 0 ? "" : ", " + Digits.grouped(refused) + verb);
    }

    /** {@code 25 lost writes}, or updates, counted over the whole run as in the table; empty for none. */
    public String losses(List<String> names) {
        return Texts.joined(
                "; ",
                counted(lostWrites(names), "lost write"),
                counted(lostUpdates(names), "lost update"));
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

    private List<Operation> lostWrites(List<String> names) {
        return Findings.number(judged, "lost-writes") > 0
                ? ofClients(Losses.writes(judged.dossier()), names)
                : List.of();
    }

    private List<Operation> lostUpdates(List<String> names) {
        return ofClients(
                LostUpdates.of(judged.dossier()).stream().map(LostUpdate::lost).toList(), names);
    }

    private List<Operation> ofClients(List<Operation> all, List<String> names) {
        return names.stream()
                .map(judged.dossier().load().measuring()::clients)
                .flatMap(clients -> all.stream().filter(write -> clients.test(write.client())))
                .toList();
    }

    private Stream<RequestAccount> ofGroups(List<String> names) {
        return names.stream()
                .flatMap(name -> RequestAccount.of(judged.dossier(), name).stream())
                .filter(account -> account.kind() == kind);
    }
}
