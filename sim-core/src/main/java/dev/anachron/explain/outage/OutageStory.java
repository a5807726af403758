package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.measure.Outages;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.OutageClaim.Stretch;
import dev.anachron.explain.Path;
import dev.anachron.explain.Step;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.coordination.SessionSteps;
import dev.anachron.history.Operation;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The story of an answer that did not come. Its steps are the stretches of the outage, each with its obstacles. */
public final class OutageStory {

    /** What took less than one such part of an outage is left out. */
    static final int FEW = 20;

    private static final int STRETCHES_AT_MOST = 4;
    private static final int LEADERS_AT_MOST = 2;

    private final StoryBuilder story;
    private final NodeId client;
    private final Interval time;
    private final RequestPaths paths;
    private final Load load;
    private final Timeouts timeouts;

    OutageStory(StoryBuilder story, NodeId client, Interval time) {
        this.story = story;
        this.client = client;
        this.time = time;
        this.paths = new RequestPaths(story.trace(), client, time);
        this.load = new Load(story.timeline(), time.fromNanos(), time.toNanos());
        this.timeouts = new Timeouts(story.timeline(), time);
    }

    /** The steps and the conclusion. */
    List<Claim> tell() {
        OutageClaim.Outage outage = conclusion();
        if (outage.stretches().stream()
                .flatMap(Stretch::claims)
                .anyMatch(one -> one instanceof Path.Leaderless
                        || one instanceof OutageClaim.TimedOut
                        || one instanceof OutageClaim.Sides)) {
            StoryBuilder.last(
                            story.timeline().leaderships().stream()
                                    .filter(led -> led.fromNanos() >= time.fromNanos()
                                            && led.fromNanos() <= time.toNanos())
                                    .toList(),
                            LEADERS_AT_MOST)
                    .forEach(led -> story.state(led.began()));
        }
        SessionSteps.between(story.part, time.fromNanos(), time.toNanos(), client)
                .forEach(story::add);
        outage.stretches().forEach(story::add);
        addCrashesByDisks();
        // The sentence of a stretch has its obstacles, but not their numbers.
        outage.byLength().stream()
                .limit(1)
                .flatMap(longest -> longest.obstacles().stream().skip(1))
                .filter(one -> one instanceof Path.Repeated
                        || one instanceof Path.Queue
                        || one instanceof Path.More)
                .forEach(story::add);
        List<Claim> claims = new ArrayList<>(story.end(time.fromNanos(), time.toNanos(), null));
        claims.add(outage);
        return claims;
    }

    /** The sentences of a disk fault do not say that it stopped its node. */
    private void addCrashesByDisks() {
        for (Span<ProcessChanged> stop : story.timeline().stops()) {
            ProcessChanged crash = stop.began();
            FaultChanged strike = story.strike(crash.fault());
            if ((strike == null || strike.description().type() == FaultType.DISK)
                    && Obstacles.isNeeded(stop, story)
                    && 4 * stop.overlapNanos(time.fromNanos(), time.toNanos()) > time.nanos()) {
                story.add(new Step.Processes(
                        crash.atNanos(), crash.change(), List.of(crash.node()), crash.fault()));
            }
        }
    }

    /** Reads the trace, and once more if parts of the outage turn out to be alike. */
    OutageClaim.Outage conclusion() {
        List<Interval> parts = new Stretches(story, client, time).find();
        List<Stretch> stretches = stretches(parts, true);
        List<Interval> joined = longest(joined(stretches));
        stretches = parts.containsAll(joined)
                ? stretches.stream()
                        .filter(one ->
                                joined.contains(new Interval(one.atNanos(), one.untilNanos())))
                        .toList()
                : stretches(joined, false);
        long healedNanos = story.strikes(time.fromNanos(), time.toNanos()).stream()
                .mapToLong(Span::toNanos)
                .max()
                .orElse(SimTime.NEVER);
        List<Operation> answered = story.part.history().operations().stream()
                .filter(one -> one.ok()
                        && one.client().equals(client)
                        && one.returnedNanos() >= time.toNanos())
                .toList();
        return new OutageClaim.Outage(
                time.toNanos(),
                time.fromNanos(),
                client,
                shard(),
                answered.stream()
                        .filter(one -> one.invokedNanos() == time.fromNanos()
                                && one.returnedNanos() == time.toNanos())
                        .findFirst()
                        .orElse(null),
                stretches.stream()
                        .filter(one -> one.claims().findAny().isPresent())
                        .toList(),
                healedNanos >= time.fromNanos() && healedNanos <= time.toNanos()
                        ? healedNanos
                        : SimTime.NEVER,
                answered.stream().mapToLong(Operation::returnedNanos).min().orElse(SimTime.NEVER));
    }

    private List<Stretch> stretches(List<Interval> parts, boolean first) {
        List<Traffic> traffic =
                parts.stream().map(part -> new Traffic(story, part)).toList();
        for (TraceEvent event : story.trace().events()) {
            if (load.isOver(event)
                    && traffic.stream().allMatch(one -> one.messages.isOver(event))) {
                break;
            } else if (first) {
                load.take(event);
                paths.take(event);
                timeouts.take(event);
            }
            for (Traffic one : traffic) {
                Sent handled = one.take(event);
                if (handled != null
                        && paths.isTooLate(handled, one.time.fromNanos(), event.atNanos())) {
                    one.messages.count(
                            handled, Path.End.GIVEN_UP, TraceEvent.NO_FAULT, event.atNanos());
                }
            }
        }
        paths.end();
        return traffic.stream()
                .map(one -> new StretchStory(
                                new StretchWaits(story, client, one.time, paths, load),
                                one,
                                timeouts)
                        .tell())
                .toList();
    }

    private List<Interval> joined(List<Stretch> stretches) {
        List<Interval> parts = new ArrayList<>();
        for (int i = 0; i < stretches.size(); i++) {
            Stretch one = stretches.get(i);
            boolean goesOn = i > 0 && goesOn(stretches.get(i - 1), one);
            parts.add(new Interval(
                    goesOn ? parts.remove(parts.size() - 1).fromNanos() : one.atNanos(),
                    one.untilNanos()));
        }
        return parts;
    }

    /** A message that was lost or held keeps its receiver waiting after the fault, too. */
    private boolean goesOn(Stretch before, Stretch next) {
        boolean sameWait = gists(before.waits()).equals(gists(next.waits()));
        if (FEW * (next.atNanos() - before.untilNanos()) > time.nanos()) {
            return false;
        } else if (next.obstacles().isEmpty()) {
            return next.nanos() > before.nanos()
                    && (sameWait || next.waits().stream().allMatch(Path.Silent.class::isInstance));
        }
        return sameWait
                && gists(before.obstacles()).stream()
                        .findFirst()
                        .equals(gists(next.obstacles()).stream().findFirst());
    }

    /** What claims of the same kind have in common, at whatever time. */
    public static List<Object> gists(List<? extends Claim> claims) {
        return claims.stream().map(OutageStory::gist).toList();
    }

    private static Object gist(Claim claim) {
        if (claim instanceof Path.Waited waited) {
            return waited.to().equals(waited.by())
                    ? waited.what()
                    : List.of(waited.by(), waited.what());
        } else if (claim instanceof Path.Stopped stopped) {
            return List.of(stopped.down(), stopped.paused());
        } else if (claim instanceof OutageClaim.Sides sides) {
            return sides.far();
        }
        return claim instanceof Path.Messages some ? some.end() : claim.getClass();
    }

    /** An outage of many short parts, as under a flapping link, is told as one. */
    private List<Interval> longest(List<Interval> parts) {
        List<Interval> longest = parts.stream()
                .sorted(Comparator.comparingLong(part -> -part.nanos()))
                .limit(STRETCHES_AT_MOST)
                .sorted(Comparator.comparingLong(Interval::fromNanos))
                .toList();
        return 2 * longest.stream().mapToLong(Interval::nanos).sum() > time.nanos()
                ? longest
                : List.of(time);
    }

    /** A story of transactions covers all shards, of which only one may have been silent. */
    private String shard() {
        return story.part.parts().stream()
                .filter(part -> Outages.of(part)
                        .byClient()
                        .getOrDefault(client, List.of())
                        .contains(time))
                .findFirst()
                .orElse(story.part)
                .shard()
                .name();
    }
}
