package dev.anachron.picture.view.story;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.Step;
import dev.anachron.explain.outage.OutageStory;
import dev.anachron.explain.outage.WaitStories;
import dev.anachron.explain.text.Narrator;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the picture of an outage or of elections shows.
 *
 * @param part the shard that the story is about
 * @param client null for elections
 */
record OutageScene(
        Dossier part,
        List<Claim> story,
        Interval time,
        @Nullable NodeId client,
        List<Episode> episodes) {

    private static final int NODES_AT_MOST = 9;

    /** A numbered stretch, or the silence before an election. */
    record Episode(Interval time, List<Claim> claims, String caption) {}

    static Optional<OutageScene> of(Dossier run, List<Claim> story) {
        Narrator narrator = new Narrator(run);
        return OutageClaim.Outage.chief(story)
                .map(outage -> new OutageScene(
                        part(run, outage.shard()),
                        story,
                        new Interval(outage.fromNanos(), outage.atNanos()),
                        outage.client(),
                        outage.stretches().stream()
                                .map(one -> episode(one, outage.stretches(), narrator))
                                .toList()))
                .or(() -> ofElections(run, story, narrator));
    }

    private static Episode episode(
            OutageClaim.Stretch stretch, List<OutageClaim.Stretch> all, Narrator narrator) {
        // Obstacles that stay the same are told once.
        boolean repeats = !stretch.waits().isEmpty()
                && all.subList(0, all.indexOf(stretch)).stream()
                        .anyMatch(one -> OutageStory.gists(one.obstacles())
                                .equals(OutageStory.gists(stretch.obstacles())));
        return new Episode(
                new Interval(stretch.atNanos(), stretch.untilNanos()),
                stretch.claims().toList(),
                "Here "
                        + (repeats
                                ? narrator.clauses(stretch.waits())
                                : narrator.cause(List.of(stretch)).orElse(""))
                        + ".");
    }

    private static Optional<OutageScene> ofElections(
            Dossier run, List<Claim> story, Narrator narrator) {
        List<Episode> episodes = new ArrayList<>();
        for (Claim claim : story) {
            if (claim instanceof OutageClaim.LeaderLost lost) {
                long sinceNanos = lost.silentNanos() > 0
                        ? lost.atNanos() - lost.silentNanos()
                        : lost.obstacles().stream()
                                .mapToLong(Claim::atNanos)
                                .reduce(lost.atNanos(), Math::min);
                episodes.add(new Episode(
                        new Interval(sinceNanos, lost.atNanos()),
                        Stream.concat(Stream.of(claim), lost.obstacles().stream())
                                .toList(),
                        narrator.sentence(lost).text()));

            } else if (claim instanceof OutageClaim.Elections all) {
                return Optional.of(new OutageScene(
                        part(run, all.shard()),
                        story,
                        new Interval(all.fromNanos(), all.atNanos()),
                        null,
                        episodes));
            }
        }
        return Optional.empty();
    }

    private static Dossier part(Dossier run, String shard) {
        return run.parts().stream()
                .filter(one ->
                        one.shard().name().equals(shard) && !IsolationChecker.judges(run.history()))
                .findFirst()
                .orElse(run);
    }

    <C> Stream<C> claims(Class<C> kind) {
        return episodes.stream()
                .flatMap(one -> one.claims.stream())
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    /** The time with a margin, and with the steps shortly before it. */
    TimeSpan shown() {
        long margin = time.nanos() / 8 + 1;
        long fromNanos = story.stream()
                .mapToLong(Claim::atNanos)
                .filter(nanos -> nanos >= time.fromNanos() - time.nanos())
                .reduce(time.fromNanos(), Math::min);
        return new TimeSpan(
                Math.max(0, fromNanos - margin),
                Math.max(
                        time.toNanos(),
                        Math.min(part.trace().endNanos(), time.toNanos() + margin)));
    }

    /** The told strikes that no lane shows. */
    List<Span<FaultChanged>> faults() {
        TimeSpan shown = shown();
        Set<Integer> stopping = part.timeline().stops().stream()
                .map(stop -> stop.began().fault())
                .collect(Collectors.toCollection(TreeSet::new));
        return part.timeline().faults().stream()
                .filter(strike -> strike.overlapNanos(shown.fromNanos(), shown.toNanos()) > 0
                        && !stopping.contains(strike.began().fault()))
                .filter(strike -> !List.of(
                                FaultType.TIMEOUT,
                                FaultType.TRANSFER,
                                FaultType.MEMBERSHIP,
                                FaultType.REMOVAL)
                        .contains(strike.began().description().type()))
                .filter(strike -> sides().isEmpty()
                        || strike.began().description().type() != FaultType.PARTITION)
                .filter(strike ->
                        story.contains(new Step.Fault(strike.fromNanos(), strike.began())))
                .toList();
    }

    Optional<OutageClaim.Sides> sides() {
        return claims(OutageClaim.Sides.class)
                .max(Comparator.comparingLong(one -> one.untilNanos() - one.atNanos()));
    }

    /** The parties with a lane on one side of the cut; without a cut, none is far. */
    List<NodeId> lanes(boolean far) {
        List<NodeId> all = WaitStories.nodes(part);
        List<NodeId> beyond = sides().map(OutageClaim.Sides::far).orElse(List.of());
        List<NodeId> named = Stream.concat(
                        claims(Path.Repeated.class)
                                .flatMap(
                                        one -> Stream.concat(one.by().stream(), one.to().stream())),
                        all.stream())
                .filter(all::contains)
                .distinct()
                .limit(NODES_AT_MOST)
                .toList();
        Stream<NodeId> nodes =
                all.stream().filter(node -> named.contains(node) && beyond.contains(node) == far);
        return (far
                        ? Stream.concat(
                                nodes,
                                sides().stream()
                                        .flatMap(sides -> sides.farClients().stream())
                                        .limit(1))
                        : Stream.concat(Stream.ofNullable(client), nodes))
                .toList();
    }
}
