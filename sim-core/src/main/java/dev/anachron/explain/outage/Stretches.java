package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.history.Operation;
import dev.anachron.trace.Reason;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Divides an outage at the moments at which its faults, its leaders or the reasons of its nodes changed. */
record Stretches(StoryBuilder story, NodeId client, Interval outage) {

    /** With more leaders than this, their changes are one stretch. */
    private static final int LEADERS_AT_MOST = 2;

    /** The parts that are not short, in order. */
    List<Interval> find() {
        NavigableSet<Long> cuts = new TreeSet<>();
        for (Span<FaultChanged> strike : story.timeline().faults()) {
            if (story.causes.needs(strike.began())) {
                addEnds(strike, cuts);
            }
        }
        for (Span<ProcessChanged> stop : story.timeline().stops()) {
            if (Obstacles.isNeeded(stop, story)) {
                addEnds(stop, cuts);
            }
        }
        if (story.timeline().leaderships().stream()
                        .filter(led -> isWithin(led.fromNanos()))
                        .count()
                <= LEADERS_AT_MOST) {
            story.timeline().timesWithLeader().forEach(led -> addEnds(led, cuts));
            // A paused leader keeps its role beside its successor.
            story.timeline().leaderships().stream()
                    .map(RoleSpan::fromNanos)
                    .filter(nanos -> story.timeline().stops().stream()
                            .anyMatch(stop -> stop.contains(nanos)))
                    .forEach(cuts::add);
        }
        addChangesOfReason(cuts);
        cuts.removeIf(nanos -> !isWithin(nanos));
        cuts.add(outage.toNanos());
        List<Interval> parts = new ArrayList<>();
        long fromNanos = outage.fromNanos();
        for (long cut : cuts) {
            if (OutageStory.FEW * (cut - fromNanos) >= outage.nanos()) {
                parts.add(new Interval(fromNanos, cut));
            }
            fromNanos = cut;
        }
        return parts;
    }

    private boolean isWithin(long nanos) {
        return nanos > outage.fromNanos() && nanos < outage.toNanos();
    }

    private static void addEnds(Span<?> span, Set<Long> cuts) {
        cuts.add(span.fromNanos());
        cuts.add(span.toNanos());
    }

    /** Another operation may wait for something else although nothing has changed, so only the first one counts. */
    private void addChangesOfReason(NavigableSet<Long> cuts) {
        long returnedNanos = story.part.history().operations().stream()
                .filter(one ->
                        one.client().equals(client) && one.returnedNanos() > outage.fromNanos())
                .mapToLong(Operation::returnedNanos)
                .min()
                .orElse(outage.toNanos());
        List<Reason> waits =
                Reasons.between(story.trace(), outage.fromNanos(), outage.toNanos()).stream()
                        .filter(reason -> reason.kind() == Reason.Kind.WAITS)
                        .toList();
        Stream.concat(
                        changes(waits.stream().filter(one -> one.party().equals(one.node()))),
                        changes(waits.stream().filter(one -> one.party().equals(client)))
                                .filter(nanos -> nanos < returnedNanos))
                .forEach(nanos -> {
                    if (Stream.concat(cuts.stream(), Stream.of(outage.fromNanos()))
                            .noneMatch(cut -> cut <= nanos && nanos - cut < outage.nanos() / 5)) {
                        cuts.add(nanos);
                    }
                });
    }

    /** The moments at which a new reason was given, and after which no earlier one was. */
    private static Stream<Long> changes(Stream<Reason> reasons) {
        Map<String, Interval> given = new LinkedHashMap<>();
        reasons.forEach(one -> given.merge(
                one.why(),
                new Interval(one.atNanos(), one.atNanos()),
                (first, last) -> new Interval(first.fromNanos(), last.toNanos())));
        List<Long> changes = new ArrayList<>();
        long lastNanos = -1;
        for (Interval one : given.values()) {
            if (one.fromNanos() > lastNanos) {
                changes.add(one.fromNanos());
            }
            lastNanos = Math.max(lastNanos, one.toNanos());
        }
        return changes.stream();
    }
}
