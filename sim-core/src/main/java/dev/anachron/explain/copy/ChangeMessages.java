package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.check.Change;
import dev.anachron.explain.Path;
import dev.anachron.explain.builder.MessageEnds;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.explain.evidence.VersionPresence;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why a change did not reach some nodes. It finds the messages in the trace that carried
 * the change, and adds to the story what became of them: lost, late, refused or ignored.
 *
 * @param cause the cause of the loss that earlier steps have told
 * @param ignoredToo whether to tell of messages that arrived and changed nothing, as long as the
 *     cause is unknown
 */
record ChangeMessages(
        StoryBuilder story, Change change, Copies copies, LossCause cause, boolean ignoredToo) {

    private static final int ENDS_AT_MOST = 2;

    /**
     * Tells what became of the messages for the {@code lacking} nodes. A message carries the change
     * if it names its version, or if a node sent it while storing the change.
     */
    void tell(List<NodeId> lacking, long sinceNanos, long neededNanos) {
        MessageEnds carriers = new MessageEnds(story, neededNanos);

        Reasons refusals = new Reasons();
        Set<NodeId> addressed = new TreeSet<>();
        boolean hasLog = !(copies.presence() instanceof VersionPresence);
        // A known cause already says why the nodes preferred another version.
        boolean decided = cause.isKnown() && !hasLog;
        // Once a link has carried a log entry, any later message of that type could resend it.
        Set<List<Object>> logLinks = new LinkedHashSet<>();
        Set<Integer> storingInputs = copies.gains.values().stream()
                .filter(gain -> copies.got(gain.node()))
                .map(Noted::cause)
                .filter(input -> input != TraceEvent.NO_INPUT)
                .collect(Collectors.toCollection(TreeSet::new));

        Map<Integer, Reason> reasons = new TreeMap<>();
        story.facts
                .refusals(sinceNanos, neededNanos)
                .filter(_ -> !decided)
                .forEach(reason -> reasons.put(reason.cause(), reason));
        for (TraceEvent event : story.trace().events()) {
            if (carriers.isOver(event)) {
                break;
            }

            Sent handled = carriers.take(event);
            if (handled != null && lacking.contains(handled.to())) {
                Reason reason = reasons.get(((Delivered) event).number());
                if (reason != null && reason.party().equals(handled.from())) {
                    refusals.add(reason, handled.message().type());
                } else if (!hasLog
                        && ignoredToo
                        && !cause.isKnown()
                        && !copies.gains.containsKey(handled.to())
                        && namesChange(handled)) {
                    carriers.count(handled, Path.End.IGNORED, TraceEvent.NO_FAULT, event.atNanos());
                }
            } else if (event instanceof Sent sent
                    && sent.atNanos() >= sinceNanos
                    && sent.atNanos() <= neededNanos
                    && story.facts.isNode(sent.from())
                    && story.facts.isNode(sent.to())) {
                boolean toLacking = lacking.contains(sent.to());
                List<Object> link =
                        List.of(sent.from(), sent.to(), sent.message().type());
                boolean carries = storingInputs.contains(sent.cause())
                        || namesChange(sent)
                        || logLinks.contains(link)
                        || (toLacking && !cause.isOtherWrite() && namesLater(sent));
                if (carries && (toLacking || (!hasLog && !copies.gains.containsKey(sent.to())))) {
                    follow(sent, addressed, carriers);
                }
                if (carries && toLacking && hasLog && !storingInputs.contains(sent.cause())) {
                    logLinks.add(link);
                }
            }
        }
        List<Path> ends = Stream.<Path>concat(
                        carriers.ends().stream()
                                .filter(messages -> !Collections.disjoint(messages.to(), lacking)),
                        refusals.refusals().stream())
                .limit(ENDS_AT_MOST)
                .toList();
        boolean byFault = ends.stream()
                .anyMatch(end -> end instanceof Path.Messages messages && messages.byFault());
        ends.stream()
                .filter(end -> !(byFault
                        && end instanceof Path.Messages messages
                        && messages.end() == Path.End.IGNORED))
                .forEach(story::add);
    }

    /**
     * Follows a message that may carry the change. Heartbeats and digests name a version, too, so a
     * node awaits only the first message that also names the object.
     */
    private void follow(Sent sent, Set<NodeId> addressed, MessageEnds carriers) {
        Noted made = copies.presence().made();
        Command command = change.command();
        boolean brings = (namesChange(sent)
                        && (command == null
                                || DescriptionSearch.saysKey(sent.message(), command.key())))
                || (made != null && made.cause() == sent.cause() && !hasCarrierInSameStep(sent));
        if (brings && addressed.add(sent.to())) {
            carriers.follow(sent);
        } else {
            carriers.followIfDisturbed(sent);
        }
    }

    /** Whether the change went to the same node in another message of the same step. */
    private boolean hasCarrierInSameStep(Sent sent) {
        return !namesChange(sent)
                && story.facts
                        .upTo(Sent.class, sent.atNanos())
                        .anyMatch(earlier -> earlier.cause() == sent.cause()
                                && earlier.to().equals(sent.to())
                                && namesChange(earlier));
    }

    /** Tells of the fault that kept the news of a commit from a node which had the entry. */
    static void tellNewsOfCommit(Noted commit, NodeId node, long neededNanos, StoryBuilder story) {
        Predicate<Sent> news = sent -> sent.from().equals(commit.node())
                && sent.to().equals(node)
                && sent.atNanos() >= commit.atNanos()
                && sent.atNanos() <= neededNanos;
        new MessageEnds(story, neededNanos).tellEndsByFaults(news, 1);
    }

    private boolean namesChange(Sent sent) {
        return DescriptionSearch.saysVersion(sent.message(), change.version());
    }

    /** Whether a message names a later version of the object, which would have served as well. */
    private boolean namesLater(Sent sent) {
        return copies.presence() instanceof VersionPresence versions
                && DescriptionSearch.saysKey(sent.message(), versions.key())
                && DescriptionSearch.saysVersion(sent.message(), versions::covers);
    }
}
