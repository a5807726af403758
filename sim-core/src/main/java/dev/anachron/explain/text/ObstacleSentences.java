package dev.anachron.explain.text;

import dev.anachron.base.ClockLine;
import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.outage.Obstacles;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The clauses for what kept a request waiting, or a leader from being heard. */
record ObstacleSentences(Notation say) {

    /** Without those that repeat another one. */
    static List<Claim> distinct(List<Claim> obstacles) {
        Optional<OutageClaim.Sides> split = new Claims(obstacles).first(OutageClaim.Sides.class);
        boolean impatient = obstacles.stream()
                .anyMatch(
                        one -> one instanceof OutageClaim.TimedOut late && late.answerNanos() > 0);
        List<Path.SlowWork> slow = slowWork(obstacles);
        return obstacles.stream()
                .filter(one -> !(one instanceof Path.Messages some
                        && ((split.filter(sides -> !sides.isBeyond(some)).isPresent()
                                        && Obstacles.isCut(some))
                                || (impatient && some.end() == Path.End.GIVEN_UP))))
                .filter(one -> slow.indexOf(one) <= 0)
                .toList();
    }

    private static List<Path.SlowWork> slowWork(List<Claim> obstacles) {
        return obstacles.stream()
                .filter(Path.SlowWork.class::isInstance)
                .map(Path.SlowWork.class::cast)
                .toList();
    }

    String all(List<Claim> obstacles, int atMost) {
        List<String> clauses = distinct(obstacles).stream()
                .limit(atMost)
                .map(one -> one instanceof Path.SlowWork
                        ? new PathSentences(say).work(slowWork(obstacles))
                        : clause(one))
                .toList();
        return clauses.size() < 2
                ? String.join("", clauses)
                : String.join(", ", clauses.subList(0, clauses.size() - 1)) + ", and "
                        + clauses.get(clauses.size() - 1);
    }

    String clause(Claim claim) {
        if (claim instanceof OutageClaim.Mute mute) {
            boolean one = mute.nodes().size() == 1;
            return say.names(mute.nodes())
                    + (mute.disk()
                            ? " fell silent with " + (one ? "a faulty disk" : "faulty disks")
                            : (one ? ", a traitor," : ", as traitors,") + " sent nothing");
        } else if (claim instanceof OutageClaim.Sides sides) {
            return sides(sides);
        } else if (claim instanceof OutageClaim.TimerDrift drift) {
            return (drift.nodes().size() == 1 ? "the clock" : "the clocks") + " and timers of "
                    + say.names(drift.nodes())
                    + (drift.driftPpb() == ClockLine.STOPPED
                            ? " stood still"
                            : " ran "
                                    + Shares.percent(
                                            Math.abs((double) drift.driftPpb()) / SimTime.SECOND)
                                    + (drift.driftPpb() < 0 ? " too slow" : " too fast"));
        } else if (claim instanceof OutageClaim.TimedOut timeouts) {
            return timeouts(timeouts);
        } else if (claim instanceof OutageClaim.HeartbeatsWentOn beats) {
            return "the heartbeats of " + say.name(beats.leader()) + " went on, so "
                    + say.names(beats.followers()) + " did not stand for election";
        } else if (claim instanceof OutageClaim.RareHeartbeats late) {
            return "the heartbeats of " + say.name(late.leader()) + " were due only every "
                    + SimTime.length(late.everyNanos());
        }
        return new PathSentences(say).clause((Path) claim);
    }

    private String timeouts(OutageClaim.TimedOut timeouts) {
        String shortest = SimTime.length(timeouts.shortestNanos());
        String longest = SimTime.length(timeouts.longestNanos());
        String limit = shortest.equals(longest) ? shortest : shortest + " to " + longest;
        String who = say.names(timeouts.parties());
        boolean one = timeouts.parties().size() == 1;
        if (timeouts.answerNanos() > 0) {
            return "a round trip of " + SimTime.length(timeouts.answerNanos())
                    + " was longer than the time-out of " + who + " (" + limit + "), so "
                    + (one ? "it" : "they") + " kept starting over";
        }
        return timeouts.count() == timeouts.parties().size()
                ? "the time-out of " + who + " (" + limit + ") "
                        + (one ? "ran out only at " : "did not run out before ")
                        + SimTime.moment(timeouts.atNanos())
                : who + " timed out " + Notation.times(timeouts.count()) + (one ? "" : " in all")
                        + ", with time-outs of " + limit;
    }

    /** The trace shows that no message passed, but not that none could have. */
    private String sides(OutageClaim.Sides sides) {
        boolean few = sides.total() > 2 && !sides.isMajority(sides.near());
        String nodes = " of the " + sides.total() + " nodes";
        return "the partition left "
                + say.names(Stream.concat(Stream.ofNullable(sides.client()), sides.near().stream())
                        .toList())
                + (few && sides.isMajority(sides.far())
                        ? " (only " + sides.near().size() + nodes + ")"
                        : "")
                + " out of touch with "
                + (sides.far().size() > 3 ? "the other nodes" : say.names(sides.far()))
                + (few && !sides.isMajority(sides.far())
                        ? ", so no side had " + (sides.total() / 2 + 1) + nodes
                        : "");
    }
}
