package dev.anachron.explain.text;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Path;
import dev.anachron.explain.Tally;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns each {@link Path} claim into a sentence: what became of messages, and what nodes refused or
 * waited for. {@code say} supplies the names.
 */
record PathSentences(Notation say) {
    String sentence(Path path) {
        String until = SimTime.moment(path.untilNanos()).equals(SimTime.moment(path.atNanos()))
                ? ""
                : " until " + SimTime.moment(path.untilNanos());
        return switch (path) {
            case Path.Messages messages ->
                Notation.capitalised((until.isEmpty() ? "" : "from then" + until + ", ")
                                + (messages.count() == 1 ? "one" : Digits.grouped(messages.count()))
                                + " " + messages(messages, messages.by().equals(messages.to())))
                        + ".";
            case Path.Refused refused ->
                refusal(refused)
                        + (refused.count() == 1
                                ? ""
                                : (refused.by().size() > 1
                                                ? ", " + Counts.grouped(refused.count(), "refusal")
                                                        + " in all"
                                                : " " + Counts.times(refused.count()))
                                        + until)
                        + (refused.always() ? ": " : ", for example: ") + refused.why() + ".";
            case Path.Queue queue ->
                "Messages waited at " + say.name(queue.node()) + ", one of them for "
                        + SimTime.length(queue.longestNanos())
                        + (queue.outdated() == 0
                                ? "."
                                : "; of the " + Counts.grouped(queue.taken(), "request")
                                        + " that it took up" + until + ", "
                                        + Digits.grouped(queue.outdated())
                                        + Notation.were(queue.outdated())
                                        + " outdated: the client had asked again by then.");
            case Path.Waited waited ->
                say.names(waited.by()) + " waited for " + waited.what() + ".";
            case Path.Stopped stopped ->
                Stream.of(
                                        stopped(stopped.down(), " still down"),
                                        stopped(stopped.paused(), " still paused"))
                                .filter(phrase -> !phrase.isEmpty())
                                .collect(Collectors.joining(", and "))
                        + ".";
            case Path.Leaderless _ ->
                "No node led for " + SimTime.length(path.untilNanos() - path.atNanos()) + ".";
        };
    }

    /**
     * The words that follow the count: "requests from c1 to n1 were lost". {@code mutual} means
     * that senders and receivers are the same parties.
     */
    private String messages(Path.Messages messages, boolean mutual) {
        boolean undirected = mutual
                && messages.by().size() > 1
                && messages.end() != Path.End.RECEIVER_DOWN
                && messages.end() != Path.End.RECEIVER_PAUSED;
        List<NodeId> from = undirected ? Tally.union(messages.by(), messages.to()) : messages.by();
        String route = (!undirected
                        ? " from "
                        : Notation.count(from) == 2 ? " in both directions between " : " among ")
                + say.names(from);
        String to = undirected ? "" : " to " + say.names(messages.to());
        String noun = switch (messages.purpose()) {
            case REQUEST -> "request";
            case ANSWER -> "answer";
            case OTHER ->
                (messages.types().size() == 1 ? messages.types().getFirst() + " " : "") + "message";
        };
        boolean single = messages.count() == 1;
        String were = Notation.were(messages.count());
        String receivers = Notation.count(messages.to()) == 1 ? "which was " : "which were ";
        FaultChanged fault = messages.fault();
        String took = SimTime.length(messages.tookNanos()) + (single ? "" : " on average");
        String needed = single ? " when it was needed" : " when they were needed";
        String handled = say.names(messages.to()) + ", and" + were + " handled after " + took;
        return noun
                + (single ? "" : "s")
                + route
                + switch (messages.end()) {
                    case RECEIVER_DOWN ->
                        " went to " + say.names(messages.to()) + ", " + receivers + "down";
                    case RECEIVER_PAUSED ->
                        " went to " + say.names(messages.to()) + ", " + receivers + "paused";
                    case LOST ->
                        to + were + " lost"
                                + (fault != null
                                                && fault.description().type() == FaultType.PARTITION
                                        ? " in the partition"
                                        : "");
                    case QUEUE_FULL -> to + were + " dropped from a full queue";
                    case HELD -> to + were + " held back";
                    case LATE ->
                        to
                                + (messages.tookNanos() == 0
                                        ? were + " delayed"
                                        : (single ? "" : " were sent, and") + " took " + took);
                    // The trace does not show whether a message that was never handled had arrived.
                    case UNDER_WAY ->
                        to
                                + (messages.tookNanos() == 0
                                        ? " had not been handled" + needed
                                        : were + " still on " + (single ? "its" : "their") + " way"
                                                + needed + ", and took " + took);
                    case QUEUED -> " waited in the queue of " + handled;
                    case BEHIND_DISK -> " waited for the disk of " + handled;
                    case IGNORED ->
                        to + " named the new version, but did not make the receiver store it";
                };
    }

    private String refusal(Path.Refused refused) {
        String nodes = say.names(refused.by()) + (refused.by().size() > 1 ? " each" : "");
        if (refused.type().isEmpty() && refused.to().equals(refused.by())) {
            return nodes + (refused.lowersGuarantee() ? " lowered its guarantee" : " refused");
        }
        boolean mutual =
                refused.by().size() > 1 && refused.to().stream().anyMatch(refused.by()::contains);
        return nodes + " refused "
                + (refused.type().isEmpty() ? "" : "the " + refused.type() + " of ")
                + (mutual ? "another node" : say.names(refused.to()));
    }

    private String stopped(List<NodeId> nodes, String state) {
        return nodes.isEmpty()
                ? ""
                : say.names(nodes) + Notation.were(Notation.count(nodes)) + state;
    }
}
