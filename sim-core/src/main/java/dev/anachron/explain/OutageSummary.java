package dev.anachron.explain;

import java.util.Comparator;
import dev.anachron.base.Enumerations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.anachron.explain.OutageClaim.Stretch;

/** Sums up a story about why clients had to wait, or leaders changed. */
record OutageSummary(Notation say) implements Summary {

    @Override
    public Optional<String> outcome(List<Claim> story) {
        OutageSentences words = new OutageSentences(say);
        return all(story, OutageClaim.Outage.class).findFirst().map(words::outcome).or(() -> all(story, OutageClaim.Elections.class).findFirst().map(words::outcome));
    }

    /** A stretch by itself has a cause, too, for the captions of pictures. */
    @Override
    public Optional<String> cause(List<Claim> story) {
        OutageSentences words = new OutageSentences(say);
        return all(story, Stretch.class).max(Comparator.comparingLong(Stretch::nanos))
                .map(longest -> cause(longest, story) + trigger(longest.obstacles(), longest.atNanos(), story))
                .or(() -> all(story, OutageClaim.Elections.class).findFirst().map(OutageClaim.Elections::typical).map(lost -> words.clause(lost) + trigger(lost.obstacles(), lost.atNanos(), story)));
    }

    /** To be short, the wait is left out if a timer or a second stretch needs the words. */
 private String cause(Stretch longest, List<Claim> story) {
 String second = longest.obstacles().size() > 1 ? "" : second(longest, story);
 boolean timed = longest.obstacles().stream().skip(1).limit(1).anyMatch(one -> one instanceof OutageClaim.HeartbeatsWentOn || (one instanceof OutageClaim.TimedOut late && late.answerNanos() > late.longestNanos()));
 boolean plain = !second.isEmpty() && longest.obstacles().stream().anyMatch(one -> one instanceof Path.Stopped stopped && stopped.noMajority());
 return new OutageSentences(say).clause(longest, timed || plain ? 0 : 1, 2) + second;
 }

 private String second(Stretch longest, List<Claim> story) {
        return all(story, OutageClaim.Outage.class).flatMap(OutageSentences::others).findFirst()
                .map(other -> (other.atNanos() > longest.atNanos() ? "; later " : "; before that, ") + new ObstacleSentences(say).all(other.obstacles(), 1)).orElse("");
    }

    /** The confirmed faults, if the obstacles show none. */
    private static String trigger(List<Claim> obstacles, long atNanos, List<Claim> story) {
        boolean shown = obstacles.stream().anyMatch(one -> !(one instanceof Path.Refused || one instanceof OutageClaim.TimedOut || one instanceof Path.NeverStood || one instanceof Path.Queue || one instanceof Path.More || one instanceof OutageClaim.RareHeartbeats || (one instanceof Path.Messages some && some.fault() == null)));
        List<String> faults = all(story, Conclusion.Cause.class).flatMap(cause -> cause.ways().stream()).limit(1).flatMap(way -> way.faults().stream()).filter(strike -> strike.atNanos() <= atNanos).map(Notation::faultAt).distinct().toList();
        return shown || faults.isEmpty() ? "" : ", after " + Enumerations.all(StoryBuilder.last(faults, 2));
    }

    private static <C extends Claim> Stream<C> all(List<Claim> story, Class<C> kind) {
        return story.stream().filter(kind::isInstance).map(kind::cast);
    }
}
