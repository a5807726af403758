package dev.anachron.explain.text;

import dev.anachron.base.Enumerations;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.OutageClaim.Stretch;
import dev.anachron.explain.Path;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.trace.FaultType;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Sums up a story about why clients had to wait, or leaders changed. */
record OutageSummary(Notation say) implements Summary {

    @Override
    public Optional<String> outcome(List<Claim> story) {
        OutageSentences words = new OutageSentences(say);
        return OutageClaim.Outage.chief(story)
                .map(chief -> new Claims(story)
                                .all(OutageClaim.Outage.class)
                                .findFirst()
                                .filter(first -> first.atNanos() < chief.atNanos())
                                .map(first -> "besides an earlier outage of "
                                        + SimTime.length(first.nanos()) + ", ")
                                .orElse("")
                        + words.outcome(chief))
                .or(() -> new Claims(story)
                        .all(OutageClaim.Elections.class)
                        .findFirst()
                        .map(words::outcome));
    }

    /** A stretch by itself has a cause, too, for the captions of pictures. */
    @Override
    public Optional<String> cause(List<Claim> story) {
        OutageSentences words = new OutageSentences(say);
        return OutageClaim.Outage.chief(story)
                .map(chief -> chief.stretches().stream())
                .orElseGet(() -> new Claims(story).all(Stretch.class))
                .max(Comparator.comparingLong(Stretch::nanos))
                .map(longest -> cause(longest, story)
                        + trigger(longest.obstacles(), longest.atNanos(), story))
                .or(() -> new Claims(story)
                        .all(OutageClaim.Elections.class)
                        .findFirst()
                        .map(all -> (all.count() > 2 ? "in one case " : "")
                                + words.clause(all.typical())
                                + trigger(
                                        all.typical().obstacles(),
                                        all.typical().atNanos(),
                                        story)));
    }

    /** Three clauses at most: an ordinary wait gives way to a timer, a third obstacle or a second stretch. */
    private String cause(Stretch longest, List<Claim> story) {
        OutageSentences words = new OutageSentences(say);
        List<Claim> obstacles = ObstacleSentences.distinct(longest.obstacles());
        long waits =
                longest.waits().stream().filter(Path.Waited.class::isInstance).count();
        String second = obstacles.size() > 1 ? "" : second(longest, story);
        boolean timed = obstacles.size() > 1
                && !(obstacles.get(0) instanceof Path.Messages some
                        && some.end() == Path.End.GIVEN_UP)
                && obstacles.stream()
                        .anyMatch(one -> (one instanceof OutageClaim.HeartbeatsWentOn && waits == 0)
                                || (one instanceof OutageClaim.TimedOut late && late.count() > 1));
        boolean plain = obstacles.stream()
                .anyMatch(one -> (one instanceof Path.Stopped stopped
                                && stopped.noMajority()
                                && !second.isEmpty())
                        || (one instanceof OutageClaim.Sides sides
                                && !sides.isMajority(sides.near())
                                && obstacles.size() > 1));
        if (waits > 1 && obstacles.size() < 2 && !plain) {
            return words.clause(longest, 2, 1) + second;
        }
        return words.clause(longest, timed || plain || obstacles.size() > 2 ? 0 : 1, 3) + second;
    }

    private String second(Stretch longest, List<Claim> story) {
        return OutageClaim.Outage.chief(story).stream()
                .flatMap(OutageSentences::others)
                .findFirst()
                .map(other -> (other.atNanos() > longest.atNanos() ? "; later " : "; before that, ")
                        + new ObstacleSentences(say).all(other.obstacles(), 1))
                .orElse("");
    }

    /** The confirmed faults, if the obstacles show none, and those of the disks of nodes that were down. */
    private static String trigger(List<Claim> obstacles, long atNanos, List<Claim> story) {
        boolean shown = obstacles.stream()
                .anyMatch(one -> !(one instanceof Path.Refused
                        || one instanceof OutageClaim.TimedOut
                        || one instanceof Path.NeverStood
                        || one instanceof Path.Queue
                        || one instanceof Path.More
                        || one instanceof OutageClaim.RareHeartbeats
                        || (one instanceof Path.Messages some && some.fault() == null)));
        List<String> faults = new Claims(story)
                .all(Conclusion.Cause.class)
                .flatMap(cause -> cause.ways().stream())
                .limit(1)
                .flatMap(way -> way.faults().stream())
                .filter(strike -> strike.atNanos() <= atNanos)
                .filter(strike -> !shown
                        || (strike.description().type() == FaultType.DISK
                                && new Claims(obstacles)
                                        .all(Path.Stopped.class)
                                        .flatMap(stopped -> stopped.down().stream())
                                        .anyMatch(strike.description().parties()::contains)))
                .map(Notation::faultAt)
                .distinct()
                .toList();
        return faults.isEmpty() ? "" : ", after " + Enumerations.all(StoryBuilder.last(faults, 2));
    }
}
