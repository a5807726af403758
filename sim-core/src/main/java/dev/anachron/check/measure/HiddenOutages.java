package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the outages that a run may have had unnoticed, since no client sent a request to the shard.
 * Each strike with an effect may hide one: its longest stretch without requests, up to the next
 * request. That stretch may outlast the fault, since a store needs time to recover.
 *
 * <p>The other stretches of the same strike are not added. Requests are only samples, and the sum
 * of all pauses between them would leave no run with a long fault tested.
 */
public record HiddenOutages(Dossier run, List<Strike> strikes) {
    /** A strike with an effect. One that is over at once has a time without length. */
    public record Strike(Interval time, List<NodeId> parties) {}

    /**
     * The value that a measure would have if the hidden outages had happened.
     *
     * @param longest the longest stretch without requests that adds to this value
     */
    public record Worst(double value, Interval longest) {}

    /** The longest outage in milliseconds; empty if no outage can hide. */
    public Optional<Worst> unavailableFor() {
        List<Interval> hidden = stretches(HiddenOutages::waits);
        List<Outage> shown = Outages.measured(run);
        return longest(hidden).map(longest -> {
            long nanos = Stream.concat(
                            shown.stream().map(Outage::time),
                            hidden.stream().map(stretch -> joined(stretch, shown)))
                    .mapToLong(Interval::nanos)
                    .reduce(0, Math::max);
            return new Worst(SimTime.toMillis(nanos), longest);
        });
    }

    /** The availability; empty if no outage can hide. */
    public Optional<Worst> availability() {
        // The availability of a script is a share of the time that its steps represent.
        List<Interval> hidden = stretches(
                OutageRules.isScripted(run) ? HiddenOutages::timesOfSteps : HiddenOutages::waits);
        return longest(hidden).map(longest -> new Worst(Availability.with(hidden, run), longest));
    }

    private static Stream<Interval> waits(Dossier part) {
        return part.history().operations().stream()
                .map(request -> new Interval(request.invokedNanos(), request.returnedNanos()));
    }

    private static Stream<Interval> timesOfSteps(Dossier part) {
        return part.history().operations().stream()
                .map(step -> ScriptOutages.timeOf(step, SimTime.NEVER));
    }

    /** @param observed the times about which the requests to a shard say something */
    private List<Interval> stretches(Function<Dossier, Stream<Interval>> observed) {
        Interval asking = askingTime().within(run.load().measuring().window());
        List<Interval> hidden = new ArrayList<>();
        for (Dossier part : run.parts()) {
            if (part.byClient().isEmpty()) {
                continue;
            }
            List<Interval> gaps = gaps(
                    Stream.concat(observed.apply(part), OutageRules.stopped(part).stream()),
                    asking);
            strikes.stream()
                    .filter(strike -> concerns(strike, part))
                    .forEach(strike -> longestOf(strike, gaps).ifPresent(hidden::add));
        }
        return hidden;
    }

    /** From when the first client begins until the last one ends. Steps count only without workloads. */
    private Interval askingTime() {
        List<Interval> times = OutageRules.isScripted(run)
                ? run.history().operations().stream()
                        .map(Operation::invokedNanos)
                        .map(nanos -> new Interval(nanos, nanos))
                        .toList()
                : run.byClient().keySet().stream()
                        .map(client -> OutageRules.askingTime(client, run))
                        .filter(time -> time.nanos() > 0)
                        .toList();
        return new Interval(
                times.stream().mapToLong(Interval::fromNanos).min().orElse(0),
                times.stream().mapToLong(Interval::toNanos).max().orElse(0));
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

    private Optional<Interval> longestOf(Strike strike, List<Interval> gaps) {
        return longest(gaps.stream()
                .filter(gap -> gap.fromNanos() <= strike.time().toNanos())
                .map(gap -> gap.within(new Interval(strike.time().fromNanos(), SimTime.NEVER)))
                .filter(this::outlastsDeadline)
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

    private static Optional<Interval> longest(List<Interval> stretches) {
        return stretches.stream().max(Comparator.comparingLong(Interval::nanos));
    }
}
