package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.Enumerations;
import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.OutageClaim.Stretch;
import dev.anachron.explain.Path;
import dev.anachron.explain.outage.OutageStory;
import dev.anachron.history.Operation;
import dev.anachron.spi.Response;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences for each {@link OutageClaim}. */
record OutageSentences(Notation say) {

    private static final int ALL = Integer.MAX_VALUE;

    /** The way of a request to its node is not worth a second date. */
    private static final long SLACK_NANOS = 10 * SimTime.MILLI;

    String of(OutageClaim claim) {
        if (claim instanceof OutageClaim.Outage outage) {
            return "So " + outcome(outage) + stretches(outage) + end(outage);
        } else if (claim instanceof Stretch stretch) {
            return step(stretch);
        } else if (claim instanceof OutageClaim.Elections elections) {
            return "So " + outcome(elections) + (elections.count() > 2 ? ". For example, " : ": ")
                    + clause(elections.typical()) + ".";
        } else if (claim instanceof OutageClaim.LeaderLost lost) {
            return doubt(lost)
                    + (lost.obstacles().isEmpty()
                            ? ""
                            : ": " + new ObstacleSentences(say).all(lost.obstacles(), ALL))
                    + ".";
        }

        return "Meanwhile " + new ObstacleSentences(say).clause(claim) + ".";
    }

    /** Refusals have a step of their own. */
    private String step(Stretch stretch) {
        boolean refused =
                stretch.obstacles().stream().limit(2).anyMatch(Path.Refused.class::isInstance);
        return when(stretch) + clause(stretch, ALL, refused ? 1 : 2) + ".";
    }

    String outcome(OutageClaim.Outage outage) {
        String length = SimTime.length(outage.nanos());
        Operation slow = outage.slow();
        return slow != null
                        && (slow.command() instanceof Command.Write
                                || slow.command() instanceof Command.Read)
                ? say.own(slow) + " took " + length
                : say.name(outage.client()) + " got no answer "
                        + (outage.shard().isEmpty() ? "" : "from " + outage.shard() + " ") + "for "
                        + length;
    }

    String outcome(OutageClaim.Elections elections) {
        return "there were " + elections.count() + " elections "
                + (elections.shard().isEmpty() ? "" : "in " + elections.shard() + " ") + "within "
                + SimTime.length(elections.atNanos() - elections.fromNanos());
    }

    /** The longest stretch, and the others that took a quarter of the time and had another obstacle. */
    private String stretches(OutageClaim.Outage outage) {
        List<Stretch> all = outage.byLength();
        long nanos = outage.nanos();
        if (all.isEmpty()) {
            return ".";
        }
        Stretch longest = all.get(0);
        return (10 * longest.nanos() >= 9 * nanos ? ": " : ". " + when(longest))
                + clause(longest, ALL, ALL) + "."
                + others(outage)
                        .map(one -> " " + when(one)
                                + new ObstacleSentences(say).all(one.obstacles(), 1) + ".")
                        .collect(Collectors.joining());
    }

    static Stream<Stretch> others(OutageClaim.Outage outage) {
        List<Stretch> all = outage.byLength();
        return all.stream()
                .skip(1)
                .filter(one -> (4 * one.nanos() >= outage.nanos() || isBlackout(one))
                        && !one.obstacles().isEmpty()
                        && !OutageStory.gists(all.get(0).obstacles())
                                .contains(OutageStory.gists(one.obstacles()).get(0)))
                .sorted(Comparator.comparing(one -> !isBlackout(one)));
    }

    private static boolean isBlackout(Stretch stretch) {
        return stretch.obstacles().stream()
                .anyMatch(one -> one instanceof Path.Stopped stopped
                        && stopped.down().size() == stopped.total());
    }

    /** A silence has its own times, and may have begun before its stretch. */
    private static String when(Stretch stretch) {
        if (stretch.claims().allMatch(Path.Silent.class::isInstance)) {
            return "";
        }
        return (stretch.open() ? "From " : "Between ") + SimTime.moment(stretch.atNanos())
                + (stretch.open() ? " until at least " : " and ")
                + SimTime.moment(stretch.untilNanos()) + ", ";
    }

    private static String end(OutageClaim.Outage outage) {
        boolean healed = outage.healedNanos() != SimTime.NEVER;
        long afterNanos = outage.atNanos() - outage.healedNanos();
        if (outage.lasted()) {
            boolean late = outage.stretches().stream()
                    .flatMap(Stretch::claims)
                    .anyMatch(one ->
                            one instanceof Path.Messages some && some.end() == Path.End.GIVEN_UP);
            return (late
                            ? " No later answer came in time, either"
                            : " No answer came later, either")
                    + (healed && afterNanos > 0
                            ? ", although the fault had ended at "
                                    + SimTime.moment(outage.healedNanos())
                            : "")
                    + ".";
        }
        return (healed && 10 * afterNanos > outage.nanos()
                        ? " The outage outlasted the fault by " + SimTime.length(afterNanos) + "."
                        : "")
                + (outage.stretches().stream().anyMatch(Stretch::open)
                        ? " The outage is counted to the end of an unsuccessful request; the client's next success came at "
                                + SimTime.moment(outage.answeredNanos()) + "."
                        : "");
    }

    /** {@code n1 waited for a majority, but n2 and n3 were down}, with at most this many waits and obstacles. */
    String clause(Stretch stretch, int waits, int obstacles) {
        List<Path> told = stretch.waits().size() > waits
                ? stretch.waits().stream()
                        .filter(one -> !(one instanceof Path.Leaderless))
                        .limit(waits)
                        .toList()
                : stretch.waits();
        String wait = told.stream()
                .filter(one -> !isOwnWork(one, stretch))
                .map(one -> waiting(one, stretch, waits == ALL))
                .collect(Collectors.joining("; "));
        String obstacle = new ObstacleSentences(say).all(stretch.obstacles(), obstacles);
        if (wait.isEmpty() || obstacle.isEmpty()) {
            return wait + obstacle;
        }
        Path last = told.get(told.size() - 1);
        if (last instanceof Path.Silent) {
            return obstacle + ", and " + wait;
        } else if (stretch.obstacles().get(0) instanceof Path.Messages some
                && some.end() == Path.End.LATE
                && some.fault() == null) {
            return wait + ", and " + obstacle;
        }
        return wait
                + (last instanceof Path.Waited
                                || last instanceof Path.Asked
                                || (last instanceof Path.PutOff off
                                        && off.answer() instanceof Response.Redirect to
                                        && to.leader() != null)
                        ? ", but "
                        : last instanceof Path.Leaderless
                                        || stretch.obstacles().get(0)
                                                instanceof OutageClaim.TimedOut
                                ? "; "
                                : " while ")
                + obstacle;
    }

    /** That a node kept a request goes without saying if its slow work comes next. */
    private static boolean isOwnWork(Path wait, Stretch stretch) {
        return wait instanceof Path.Unanswered kept
                && stretch.obstacles().stream()
                        .limit(1)
                        .anyMatch(one -> one instanceof Path.SlowWork work
                                && kept.by().equals(List.of(work.node())));
    }

    private String waiting(Path wait, Stretch stretch, boolean dated) {
        if (wait instanceof Path.Leaderless
                && wait.untilNanos() - wait.atNanos() == stretch.nanos()) {
            return "no node led";
        }
        return dated && wait instanceof Path.Waited waited
                ? say.names(waited.by()) + (waited.by().size() > 1 ? " each waited" : " waited")
                        + ownTimes(waited, stretch) + " for " + waited.what()
                : new PathSentences(say).clause(wait);
    }

    /** Empty only if each node waited throughout the stretch. */
    private static String ownTimes(Path.Waited waited, Stretch stretch) {
        List<Interval> firsts =
                waited.by().stream().map(node -> waited.times(node).get(0)).toList();
        long slackNanos = Math.min(SLACK_NANOS, stretch.nanos() / 10);
        if (waited.spells().size() > firsts.size()) {
            long firstNanos =
                    firsts.stream().mapToLong(Interval::fromNanos).min().orElseThrow();
            return (waited.by().stream().allMatch(node -> waited.times(node).size() > 1)
                            ? " repeatedly"
                            : " at times")
                    + (firstNanos - stretch.atNanos() > slackNanos
                            ? ", from " + SimTime.moment(firstNanos) + " on,"
                            : "");
        }
        String from = ", from " + moments(firsts.stream().map(Interval::fromNanos));
        if (firsts.stream().anyMatch(one -> stretch.untilNanos() - one.toNanos() > slackNanos)) {
            return from + " until at least " + moments(firsts.stream().map(Interval::toNanos))
                    + ",";
        }
        return firsts.stream().anyMatch(one -> one.fromNanos() - stretch.atNanos() > slackNanos)
                ? from + " on,"
                : "";
    }

    /** One for each node, or one for all. */
    private static String moments(Stream<Long> nanos) {
        List<String> all = nanos.map(SimTime::moment).toList();
        return all.stream().allMatch(all.get(0)::equals) ? all.get(0) : Enumerations.all(all);
    }

    String clause(OutageClaim.LeaderLost lost) {
        return (lost.obstacles().isEmpty()
                        ? ""
                        : new ObstacleSentences(say).all(lost.obstacles(), 2) + ", so ")
                + doubt(lost);
    }

    private String doubt(OutageClaim.LeaderLost lost) {
        if (lost.node().equals(lost.leader())) {
            return say.name(lost.node()) + " lost its leadership";
        }
        return say.name(lost.node())
                + (lost.silentNanos() == 0
                        ? " set out to replace the leader "
                        : " timed out after " + SimTime.length(lost.silentNanos())
                                + " without a message from the leader ")
                + say.name(lost.leader());
    }
}
