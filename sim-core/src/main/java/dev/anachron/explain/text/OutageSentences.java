package dev.anachron.explain.text;

import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.outage.OutageStory;
import dev.anachron.explain.Path;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.explain.OutageClaim.Stretch;
import dev.anachron.history.Operation;
import dev.anachron.spi.Response;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences for each {@link OutageClaim}. */
record OutageSentences(Notation say) {

    private static final int ALL = Integer.MAX_VALUE;

    String of(OutageClaim claim) {
        if (claim instanceof OutageClaim.Outage outage) {
            return "So " + outcome(outage) + stretches(outage) + end(outage);
        } else if (claim instanceof Stretch stretch) {
            return "In the next " + SimTime.length(stretch.nanos()) + ", " + clause(stretch, ALL, 1)
                    + ".";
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

    String outcome(OutageClaim.Outage outage) {
        String length = SimTime.length(outage.atNanos() - outage.fromNanos());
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
        long nanos = outage.atNanos() - outage.fromNanos();
        if (all.isEmpty()) {
            return ".";
        }
        Stretch longest = all.get(0);
        return (10 * longest.nanos() >= 9 * nanos ? ": " : ". In the " + when(longest))
                + clause(longest, ALL, ALL) + "."
                + others(outage)
                        .map(one -> " In the " + when(one)
                                + new ObstacleSentences(say).all(one.obstacles(), 1) + ".")
                        .collect(Collectors.joining());
    }

    static Stream<Stretch> others(OutageClaim.Outage outage) {
        List<Stretch> all = outage.byLength();
        return all.stream()
                .skip(1)
                .filter(one -> 4 * one.nanos() >= outage.atNanos() - outage.fromNanos()
                        && !one.obstacles().isEmpty()
                        && !OutageStory.gists(all.get(0).obstacles())
                                .contains(OutageStory.gists(one.obstacles()).get(0)));
    }

    private static String when(Stretch stretch) {
        return SimTime.length(stretch.nanos()) + " from " + SimTime.moment(stretch.atNanos())
                + " on, ";
    }

    private static String end(OutageClaim.Outage outage) {
        boolean healed = outage.healedNanos() != SimTime.NEVER;
        long afterNanos = outage.atNanos() - outage.healedNanos();
        if (outage.lasted()) {
            return " No answer came later, either"
                    + (healed && afterNanos > 0
                            ? ", although the fault had ended at "
                                    + SimTime.moment(outage.healedNanos())
                            : "")
                    + ".";
        }
        return !healed
                ? ""
                : afterNanos < SimTime.MILLI
                        ? " The wait ended with the fault."
                        : " The wait ended " + SimTime.length(afterNanos) + " after the fault did.";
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
                .map(one -> one instanceof Path.Leaderless
                                && one.untilNanos() - one.atNanos() == stretch.nanos()
                        ? "no node led"
                        : new PathSentences(say).clause(one))
                .collect(Collectors.joining("; "));
        String obstacle = new ObstacleSentences(say).all(stretch.obstacles(), obstacles);
        if (wait.isEmpty() || obstacle.isEmpty()) {
            return wait + obstacle;
        }
        Path last = told.get(told.size() - 1);
        if (last instanceof Path.Silent) {
            return obstacle + ", and " + wait;
        }
        return wait
                + (last instanceof Path.Waited
                                || (last instanceof Path.PutOff off
                                        && off.answer() instanceof Response.Redirect to
                                        && to.leader() != null)
                        ? ", but "
                        : " while ")
                + obstacle;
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
