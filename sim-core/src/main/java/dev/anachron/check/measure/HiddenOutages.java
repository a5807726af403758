package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the outages that a run may have had unnoticed, since no request was sent that they would
 * have hit. Each strike with an effect may hide one: its longest stretch without requests, up to
 * the next request. That stretch may outlast the fault, since a store needs time to recover.
 *
 * <p>The other stretches of the same strike are not added. Requests are only samples, and the sum
 * of all pauses between them would leave no run with a long fault tested.
 */
public record HiddenOutages(Dossier run, List<Strike> strikes) {
    /**
     * While others go on asking, a shorter pause of one client or kind of request is only chance.
     */
    private static final long LEAST_PARTIAL_GAP_NANOS = SimTime.SECOND;

    /** A strike with an effect. One that is over at once has a time without length. */
    public record Strike(Interval time, List<NodeId> parties) {}

    /**
     * The value that a measure would have if the hidden outages had happened.
     *
     * @param longest the longest stretch without requests that adds to this value
     */
    public record Worst(double value, Gap longest) {}

    /** A stretch without requests of some kind. */
    public record Gap(Interval time, Requesters silent) {}

    /** The longest outage in milliseconds; empty if no outage can hide. */
    public Optional<Worst> unavailableFor() {
        List<Gap> hidden = stretches(HiddenOutages::waitOf, _ -> true);
        List<Outage> shown = Outages.measured(run);
        return longest(hidden).map(longest -> {
            long nanos = Stream.concat(
                            shown.stream().map(Outage::time),
                            hidden.stream().map(gap -> joined(gap.time(), shown)))
                    .mapToLong(Interval::nanos)
                    .reduce(0, Math::max);
            return new Worst(SimTime.toMillis(nanos), longest);
        });
    }

    /**
     * The availability; empty if no outage can hide. It is a mean, which one silent client hardly
     * moves.
     */
    public Optional<Worst> availability() {
        // The availability of a script is a share of the time that its steps represent.
        List<Gap> hidden = stretches(
                OutageRules.isScripted(run) ? HiddenOutages::timeOfStep : HiddenOutages::waitOf,
                requesters -> !(requesters instanceof Requesters.Client));
        List<Interval> times = hidden.stream().map(Gap::time).toList();
        return longest(hidden).map(longest -> new Worst(Availability.with(times, run), longest));
    }

    private static Interval waitOf(Operation request) {
        return new Interval(request.invokedNanos(), request.returnedNanos());
    }

    private static Interval timeOfStep(Operation step) {
        return ScriptOutages.timeOf(step, SimTime.NEVER);
    }

    /** @param observed the time about which a request says something */
    private List<Gap> stretches(
            Function<Operation, Interval> observed, Predicate<Requesters> counted) {
        List<Gap> hidden = new ArrayList<>();
        for (Dossier part : run.parts()) {
            List<Gap> gaps = new ArrayList<>();
            Map<Requesters, List<Operation>> groups = requestsOf(part);
            groups.keySet().removeIf(counted.negate());
            groups.forEach((requesters, requests) -> {
                Stream<Interval> known = Stream.concat(
                        requests.stream().map(observed), OutageRules.stopped(part).stream());
                gaps(known, askingTime(requesters, requests))
                        .forEach(time -> gaps.add(new Gap(time, requesters)));
            });
            strikes.stream()
                    .filter(strike -> concerns(strike, part))
                    .forEach(strike -> longestOf(strike, gaps).ifPresent(hidden::add));
        }
        return hidden;
    }

    /** A script chooses each request, so only its steps as a whole can leave a gap. */
    private Map<Requesters, List<Operation>> requestsOf(Dossier part) {
        Map<Requesters, List<Operation>> groups = new LinkedHashMap<>();
        boolean isScripted = OutageRules.isScripted(run);
        for (Operation request : part.history().operations()) {
            List<Requesters> all = isScripted
                    ? List.of(new Requesters.All())
                    : List.of(
                            new Requesters.All(),
                            new Requesters.Kind(request.command().readsOnly()),
                            new Requesters.Client(request.client().owner()));
            all.forEach(group ->
                    groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(request));
        }
        return groups;
    }

    /**
     * From when the first of their clients begins until the last one ends. Steps count only without
     * workloads.
     */
    private Interval askingTime(Requesters requesters, List<Operation> requests) {
        List<Operation> all =
                requesters instanceof Requesters.All ? run.history().operations() : requests;
        List<Interval> times = OutageRules.isScripted(run)
                ? all.stream()
                        .map(step -> new Interval(step.invokedNanos(), step.invokedNanos()))
                        .toList()
                : all.stream()
                        .map(request -> request.client().owner())
                        .distinct()
                        .map(client -> OutageRules.askingTime(client, run))
                        .filter(time -> time.nanos() > 0)
                        .toList();
        return new Interval(
                        times.stream().mapToLong(Interval::fromNanos).min().orElse(0),
                        times.stream().mapToLong(Interval::toNanos).max().orElse(0))
                .within(run.load().measuring().window());
    }

    private List<Interval> gaps(Stream<Interval> observed, Interval asking) {
        List<Interval> gaps = new ArrayList<>();
        long sinceNanos = 0;
        for (Interval time : Interval.union(observed.toList())) {
            gaps.add(new Interval(sinceNanos, time.fromNanos()).within(asking));
            sinceNanos = time.toNanos();
        }
        gaps.add(new Interval(sinceNanos, SimTime.NEVER).within(asking));
        gaps.removeIf(gap -> !outlastsDeadline(gap));
        return gaps;
    }

    private Optional<Gap> longestOf(Strike strike, List<Gap> gaps) {
        Interval since = new Interval(strike.time().fromNanos(), SimTime.NEVER);
        return longest(gaps.stream()
                .filter(gap -> gap.time().fromNanos() <= strike.time().toNanos())
                .map(gap -> new Gap(gap.time().within(since), gap.silent()))
                .filter(gap -> outlastsDeadline(gap.time())
                        && (gap.silent() instanceof Requesters.All
                                || gap.time().nanos() >= LEAST_PARTIAL_GAP_NANOS))
                .toList());
    }

    /** A request could have waited out a shorter stretch, and still been on time. */
    private boolean outlastsDeadline(Interval stretch) {
        long givenNanos = run.load().measuring().deadlineNanos();
        return stretch.nanos() > ClientDeadline.LEAST_NANOS
                || (givenNanos > 0 && stretch.nanos() > givenNanos);
    }

    /** A fault concerns a shard unless it strikes only nodes of other shards. */
    private boolean concerns(Strike strike, Dossier part) {
        List<NodeId> elsewhere = run.parts().stream()
                .filter(other -> !other.shard().equals(part.shard()))
                .flatMap(other -> other.shard().nodes().stream())
                .toList();
        return strike.parties().isEmpty() || !elsewhere.containsAll(strike.parties());
    }

    /** A hidden outage prolongs those that end where it begins, or begin where it ends. */
    private static Interval joined(Interval hidden, List<Outage> shown) {
        long fromNanos = hidden.fromNanos();
        long toNanos = hidden.toNanos();
        for (Outage outage : shown) {
            Interval time = outage.time();
            if (time.fromNanos() <= hidden.toNanos() && hidden.fromNanos() <= time.toNanos()) {
                fromNanos = Math.min(fromNanos, time.fromNanos());
                toNanos = Math.max(toNanos, time.toNanos());
            }
        }
        return new Interval(fromNanos, toNanos);
    }

    private static Optional<Gap> longest(List<Gap> gaps) {
        return gaps.stream().max(Comparator.comparingLong(gap -> gap.time().nanos()));
    }
}
