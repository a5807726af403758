package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.explain.HeldVersion;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.Stamp;
import dev.anachron.spi.Fact;

import java.util.List;

/**
 * Turns the claims about version numbers, timestamps and quorums into sentences. {@code say}
 * supplies the names of parties and writes.
 */
record VersionSentences(Notation say) {
    /** Moments are rounded to milliseconds, so a difference of one shows nothing. */
    private static final long VISIBLE_DELAY_NANOS = 2 * SimTime.MILLI;

    String sentence(ReplicationClaim.OfVersions claim) {
        return switch (claim) {
            case ReplicationClaim.Stamped stamped -> stamped(stamped.stamp());
            case ReplicationClaim.Outnumbered lost ->
                outnumbered(lost, lost.winner(), lost.loser());
            case ReplicationClaim.Survived survived -> survived(survived);
            case ReplicationClaim.KeptLast kept ->
                say.name(kept.node()) + " got " + write(kept.last()) + " after "
                        + write(kept.first()) + ", and kept the one that came last.";
            case ReplicationClaim.Confirmed confirmed -> confirmed(confirmed);
            case ReplicationClaim.Overlap overlap -> {
                List<NodeId> read = HeldVersion.nodes(overlap.read().replicas());
                List<NodeId> both = read.stream()
                        .filter(overlap.write().replicas()::contains)
                        .toList();
                yield "The write quorum (" + say.names(overlap.write().replicas())
                        + ") and the read quorum (" + say.names(read)
                        + (both.isEmpty()
                                ? ") did not overlap."
                                : ") overlapped in " + say.names(both) + ".");
            }
            case ReplicationClaim.Heard heard -> heard(heard);
            case ReplicationClaim.HintDiscarded discarded ->
                say.name(discarded.node()) + " discarded its hint of "
                        + CommandWords.named(discarded.write().command())
                        + " before any replica had stored it.";
        };
    }

    /** {@code ann's write x=1}. */
    private String write(Stamp stamp) {
        return say.withClient(stamp.client(), stamp.command());
    }

    private String survived(ReplicationClaim.Survived claim) {
        Fact.Written removal = (Fact.Written) claim.removal().fact();
        Fact.Written survivor = (Fact.Written) claim.survivor().fact();
        String removing = say.request(removal.client(), removal.command());
        String surviving = say.request(survivor.client(), survivor.command());
        String unseen = claim.survivor().atNanos() <= claim.removal().atNanos()
                ? removing + " had not seen " + surviving
                : removing + " and " + surviving + " had not seen each other";
        if (!(removal.command() instanceof Command.Remove remove)) {
            return unseen + ", so " + Value.brief(survivor.value()) + " stayed as a sibling.";
        }
        return removal.madeOf() == null
                ? unseen + ", so that insertion stayed."
                : unseen + ", so a version with " + remove.item().text() + " stayed as a sibling.";
    }

    private static String noun(Stamp stamp) {
        return stamp.isTime() ? "timestamp" : "version number";
    }

    private String stamped(Stamp stamp) {
        boolean byClient = !stamp.stamper().equals(stamp.node());
        return say.name(stamp.stamper()) + " gave "
                + (byClient ? "its " + CommandWords.owned(stamp.command()) : write(stamp)) + " the "
                + noun(stamp) + " "
                + stamp.text(stamp)
                + (!stamp.byClock()
                        ? (isAboveSlowClock(stamp) ? slowClock(stamp) : ".")
                        : " by its clock" + reading(stamp) + ".");
    }

    /**
     * The clause that says how wrong the clock was and, if it was read noticeably before the step,
     * how long before.
     */
    private static String reading(Stamp stamp) {
        long delayNanos = stamp.atNanos() - stamp.readNanos();
        String error = stamp.errorNanos() == 0 ? "" : ", which was " + stamp.error();
        return delayNanos < VISIBLE_DELAY_NANOS
                ? error
                : error + (error.isEmpty() ? ", which" : " and which") + " it had read "
                        + SimTime.length(delayNanos) + " earlier";
    }

    /**
     * The end of a sentence about a timestamp that is later than its slow clock showed. Early in a
     * run, such a clock may show a negative time.
     */
    private static String slowClock(Stamp stamp) {
        String clock = "its clock, which was " + stamp.error() + ", showed ";
        return stamp.version().position() * stamp.unitNanos() < SimTime.MILLI
                ? ", because " + clock + "a time before the start."
                : ", although " + clock + "an earlier time.";
    }

    private static boolean isAboveSlowClock(Stamp stamp) {
        return stamp.isTime()
                && stamp.errorNanos() < 0
                && stamp.readNanos() + stamp.errorNanos()
                        < stamp.version().position() * stamp.unitNanos();
    }

    private String outnumbered(ReplicationClaim.Outnumbered lost, Stamp winner, Stamp loser) {
        return (lost.nodes().isEmpty()
                        ? write(winner) + " ranked above "
                        : say.names(lost.nodes()) + " kept " + write(winner) + ", not ")
                + write(loser)
                + (winner.version().position() == loser.version().position()
                        ? ": both had the " + noun(winner) + " " + winner.text(winner)
                        : ": the greater " + noun(winner) + " wins, and " + winner.text(loser)
                                + " is greater than " + loser.text(winner))
                + ".";
    }

    private String confirmed(ReplicationClaim.Confirmed confirmed) {
        String opening = say.name(confirmed.node()) + " acknowledged "
                + CommandWords.named(confirmed.write().command());
        String hints = confirmed.hints().isEmpty()
                ? "."
                : "; " + say.names(confirmed.hints()) + " kept it only as a hint for another node.";
        return opening
                + (confirmed.replicas().equals(List.of(confirmed.node()))
                        ? " before any other node had confirmed it"
                        : " when " + say.names(confirmed.replicas()) + " had confirmed it")
                + hints;
    }

    private String heard(ReplicationClaim.Heard heard) {
        List<NodeId> asked = HeldVersion.nodes(heard.replicas());
        List<NodeId> upToDate = HeldVersion.currentNodes(heard.replicas());
        String node = say.name(heard.node());
        String change = say.change(heard.change());
        boolean newer = heard.replicas().stream()
                .anyMatch(held ->
                        held.current() && !held.version().equals(heard.change().version()));
        String end = change + (newer ? " or a later version." : ".");
        if (asked.size() == 1) {
            return node
                    + (asked.contains(heard.node())
                            ? " looked only at its own copy"
                            : " had the answer of " + say.names(asked))
                    + (upToDate.isEmpty() ? ", which did not have " : ", which had ")
                    + end;
        }
        return node + " had the answers of " + say.names(asked) + ": "
                + (!upToDate.isEmpty()
                        ? say.names(upToDate)
                        : asked.size() == 2 ? "neither" : "none of them")
                + " had " + end;
    }
}
