package dev.anachron.explain.text;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Path;
import dev.anachron.explain.Tally;
import dev.anachron.spi.Response;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.List;

/** The sentences about where messages ended, and what nodes waited for. */
record PathSentences(Notation say) {
    String of(Path path) {
        String until = SimTime.moment(path.untilNanos()).equals(SimTime.moment(path.atNanos()))
                ? ""
                : " until " + SimTime.moment(path.untilNanos());
        if (path instanceof Path.Messages messages) {
            return Notation.capitalised((until.isEmpty() ? "" : until.strip() + ", ")
                            + (messages.count() == 1 ? "one" : Digits.grouped(messages.count()))
                            + " " + messages(messages, messages.by().equals(messages.to())))
                    + ".";
        } else if (path instanceof Path.Refused refused) {
            return refusal(refused)
                    + (refused.count() == 1
                            ? ""
                            : (refused.by().size() > 1
                                            ? ", " + Notation.times(refused.count()) + " in all"
                                            : " " + Notation.times(refused.count()))
                                    + until)
                    + (refused.always() ? ": " : ", for example: ") + refused.why() + ".";
        } else if (path instanceof Path.PutOff answers) {
            return say.names(answers.by()) + " answered " + say.names(answers.to()) + " "
                    + Notation.times(answers.count()) + until + ": " + answer(answers.answer())
                    + ".";
        } else if (path instanceof Path.NeverStood) {
            return Notation.capitalised(clause(path)) + until + ".";
        } else if (path instanceof Path.Queue queue) {
            return "Messages waited at " + say.name(queue.node()) + ", one of them for "
                    + SimTime.length(queue.longestNanos()) + "."
                    + (queue.outdated() == 0
                            ? ""
                            : " Of the " + Counts.grouped(queue.taken(), "request")
                                    + " that it took up" + until + ", "
                                    + Digits.grouped(queue.outdated())
                                    + Notation.were(queue.outdated())
                                    + " outdated: the client had asked again by then.");
        } else if (path instanceof Path.More more) {
            return Counts.grouped(more.count(), more.type() + " message") + " were sent to "
                    + say.name(more.node()) + until + ", and " + Digits.grouped(more.before())
                    + " in the same time before.";
        }
        return clause(path) + ".";
    }

    /** The claims without their times and numbers, for a conclusion. */
    String clauses(List<Path> paths) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < paths.size(); i++) {
            boolean later = i > 0
                    && paths.get(i) instanceof Path.Messages
                    && paths.get(i - 1) instanceof Path.Messages
                    && paths.get(i).atNanos() > paths.get(i - 1).untilNanos();
            text.append(i == 0 ? "" : later ? "; then " : "; ").append(clause(paths.get(i)));
        }
        return text.toString();
    }

    String clause(Path path) {
        if (path instanceof Path.Messages messages) {
            return (messages.count() == 1 ? "one " : "")
                    + messages(
                            messages,
                            messages.to().stream()
                                            .filter(messages.by()::contains)
                                            .count()
                                    > 1);
        } else if (path instanceof Path.Refused refused) {
            return refusal(refused) + " (" + refused.why() + ")";
        } else if (path instanceof Path.PutOff answers) {
            return say.names(answers.by()) + " answered \"" + answer(answers.answer()) + "\"";
        } else if (path instanceof Path.Unanswered requests) {
            return say.names(requests.by()) + " kept " + say.names(requests.to()) + " waiting";
        } else if (path instanceof Path.Waited waited) {
            return say.names(waited.by()) + " " + each(waited.by()) + "waited for " + waited.what();
        } else if (path instanceof Path.Queue queue) {
            return say.name(queue.node()) + " was busy"
                    + (2 * queue.outdated() > queue.taken()
                            ? " with requests that clients had already repeated"
                            : " and kept messages waiting");
        } else if (path instanceof Path.NeverStood) {
            return "no node stood for election";
        } else if (path instanceof Path.Silent silent) {
            return silence(silent);
        } else if (path instanceof Path.Asked asked) {
            return say.name(asked.client()) + " had asked " + (asked.only() ? "only " : "")
                    + say.names(asked.nodes());
        } else if (path instanceof Path.Stopped stopped) {
            return stopped(stopped);
        } else if (path instanceof Path.SlowWork work) {
            return work(List.of(work));
        } else if (path instanceof Path.More more) {
            return say.name(more.node()) + " got many more " + more.type()
                    + " messages than before";
        }
        return "no node led for " + SimTime.length(path.untilNanos() - path.atNanos());
    }

    /** Continues a number; mutual messages are told without their directions. */
    private String messages(Path.Messages some, boolean mutual) {
        boolean among = mutual
                && some.by().size() > 1
                && some.end() != Path.End.RECEIVER_DOWN
                && some.end() != Path.End.RECEIVER_PAUSED;
        List<NodeId> from = among ? Tally.union(some.by(), some.to()) : some.by();
        String route =
                (!among ? " from " : from.size() == 2 ? " in both directions between " : " among ")
                        + say.names(from);
        String to = among ? "" : " to " + say.names(some.to());
        String noun = switch (some.purpose()) {
            case REQUEST -> "request";
            case ANSWER -> "answer";
            case OTHER -> (some.types().size() == 1 ? some.types().get(0) + " " : "") + "message";
        };
        boolean one = some.count() == 1;
        String were = Notation.were(some.count());
        String receivers = some.to().size() == 1 ? "which was " : "which were ";
        FaultChanged fault = some.fault();
        String took = SimTime.length(some.tookNanos()) + (one ? "" : " on average");
        return noun
                + (one ? "" : "s")
                + route
                + switch (some.end()) {
                    case RECEIVER_DOWN ->
                        " went to " + say.names(some.to()) + ", " + receivers + "down";
                    case RECEIVER_PAUSED ->
                        " went to " + say.names(some.to()) + ", " + receivers + "paused";
                    case LOST ->
                        to + were + " lost"
                                + (fault != null
                                                && fault.description().type() == FaultType.PARTITION
                                        ? " in the partition"
                                        : "");
                    case QUEUE_FULL -> to + were + " dropped from a full queue";
                    case HELD -> to + were + " held back";
                    case LATE -> to + (some.tookNanos() == 0 ? were + " delayed" : " took " + took);
                    case UNDER_WAY ->
                        to + were + " still on " + (one ? "its" : "their") + " way when "
                                + (one ? "it was" : "they were") + " needed"
                                + (some.tookNanos() == 0 ? "" : ", and took " + took);
                    case GIVEN_UP -> to + " came when the client had given up";
                    case IGNORED ->
                        to + " named the new version, but did not make the receiver store it";
                };
    }

    private String silence(Path.Silent silent) {
        NodeId asked = silent.asked();
        return say.name(silent.client())
                + (silent.paused()
                        ? " was paused, and"
                        : asked == null
                                ? ""
                                : ", having asked " + say.name(asked) + " at "
                                        + SimTime.moment(silent.atNanos()) + ",")
                + " sent no further request for "
                + SimTime.length(silent.untilNanos() - silent.atNanos())
                + (silent.gaveUp() ? " and then gave up" : "");
    }

    /** A reason speaks of one node. */
    private static String each(List<NodeId> nodes) {
        return nodes.size() > 1 ? "each " : "";
    }

    private String refusal(Path.Refused refused) {
        String nodes = say.names(refused.by()) + (refused.by().size() > 1 ? " each" : "");
        if (refused.type().isEmpty() && refused.to().equals(refused.by())) {
            return nodes + " lowered its guarantee";
        }
        boolean mutual =
                refused.by().size() > 1 && refused.to().stream().anyMatch(refused.by()::contains);
        return nodes + " refused "
                + (refused.type().isEmpty() ? "" : "the " + refused.type() + " of ")
                + (mutual ? "another node" : say.names(refused.to()));
    }

    private String answer(Response response) {
        if (response instanceof Response.Redirect redirect) {
            NodeId leader = redirect.leader();
            return leader == null
                    ? "I cannot serve you, and know no other leader"
                    : "ask " + say.name(leader);
        } else if (response instanceof Response.Busy busy) {
            return "not now, " + busy.why().text();
        } else if (response instanceof Response.Refused refused) {
            return "no, " + refused.why().text();
        }
        return response instanceof Response.Behind ? "I am behind" : "what you have seen is lost";
    }

    /** The first slow work, with the other nodes whose work took as long. */
    String work(List<Path.SlowWork> all) {
        Path.SlowWork first = all.get(0);
        List<Path.SlowWork> alike = all.stream()
                .filter(one -> one.wrote() == first.wrote()
                        && 10 * Math.abs(one.nanos() - first.nanos()) < first.nanos())
                .toList();
        List<NodeId> nodes = alike.stream().map(Path.SlowWork::node).sorted().toList();
        boolean equal = alike.stream()
                .allMatch(one -> Math.abs(one.nanos() - first.nanos()) < SimTime.MILLI);
        return say.names(nodes) + " " + each(nodes) + "needed " + (equal ? "" : "about ")
                + SimTime.length(first.nanos())
                + (first.wrote()
                        ? " for one write to " + (nodes.size() == 1 ? "its disk" : "disk")
                        : " for one piece of work");
    }

    private String stopped(Path.Stopped stopped) {
        List<NodeId> all = Tally.union(stopped.down(), stopped.paused());
        String state = Notation.were(all.size())
                + (stopped.paused().isEmpty()
                        ? " down"
                        : stopped.down().isEmpty() ? " paused" : " down or paused");
        if (all.size() == stopped.total()) {
            return (all.size() == 1 ? "the only node" : "all nodes") + " (" + say.names(all) + ")"
                    + state;
        }
        if (stopped.noMajority()) {
            return all.size() + " of the " + stopped.total() + " nodes (" + say.names(all) + ")"
                    + state + ", which left no majority";
        }
        return stopped.down().isEmpty() || stopped.paused().isEmpty()
                ? say.names(all) + state
                : say.names(stopped.down()) + Notation.were(stopped.down().size()) + " down, with "
                        + say.names(stopped.paused()) + " paused";
    }
}
