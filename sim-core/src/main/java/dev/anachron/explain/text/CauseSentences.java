package dev.anachron.explain.text;

import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.HeldVersion;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the cause of a story in one or two plain sentences, such as "n1 was cut off, and still
 * believed that it was the leader." It picks the story's decisive claim (the <i>mechanism</i>) and
 * offers wordings from long to short. {@code blamed} selects the fault types that may be named.
 */
record CauseSentences(Narrator narrator, Claims story, Predicate<FaultType> blamed) {

    /** The kinds of claims whose full sentences are plain enough to be quoted unchanged. */
    private static final List<Class<?>> QUOTED_CLAIMS = List.of(
            ReplicationClaim.Rule.class,
            ReplicationClaim.Unrepaired.class,
            ReplicationClaim.ClockError.class,
            ReplicationClaim.OfVersions.class,
            ReplicationClaim.Believed.class,
            ReplicationClaim.Unflushed.class,
            ReplicationClaim.Unsaved.class,
            ReplicationClaim.Decided.class,
            ReplicationClaim.Replaced.class,
            ReplicationClaim.Gone.class,
            EventClaim.SentUnderLock.class,
            EventClaim.Belated.class,
            Path.Stopped.class,
            Path.Leaderless.class,
            OutageClaim.Unheard.class,
            ConsensusClaim.VotedTwice.class,
            CoordinationClaim.class,
            NodeClaim.Unread.class,
            TransactionClaim.Missed.class,
            TransactionClaim.Unchecked.class,
            TransactionClaim.SkewedSnapshot.class,
            TransactionClaim.SplitSnapshot.class);

    /**
     * The wordings, the longest first; the last has one sentence. With {@code withRules}, they may
     * add a node's rule or a clock error.
     */
    Stream<Cause> wordings(boolean withRules) {
        Claim mechanism = mechanism().orElse(null);
        List<Cause> full = mechanism == null ? List.of() : wordings(mechanism);
        if (mechanism == null || full.isEmpty()) {
            return Stream.empty();
        }
        List<Cause> plain =
                isQuoted(mechanism) && narrator.namesEntry(mechanism) ? List.of() : full;
        if (!withRules) {
            return plain.stream();
        }
        List<Cause> rules = Stream.of(
                        story.last(ReplicationClaim.Unrepaired.class),
                        story.last(ReplicationClaim.Rule.class),
                        story.last(TransactionClaim.Unchecked.class))
                .<Claim>flatMap(Optional::stream)
                .filter(rule -> !rule.equals(mechanism))
                .map(rule -> Cause.design(sentence(rule)))
                .toList();
        Stream<Cause> clock = story.last(ReplicationClaim.ClockError.class).stream()
                .filter(error -> !error.equals(mechanism))
                .map(error -> Cause.event(sentence(error)));
        // A rule alone, such as the period of gossip, would seem to explain an age that a fault
        // caused.
        boolean ruleSuffices =
                !full.getFirst().ofDesign() && !(story.has(Conclusion.Stale.class) && nameFault());
        return Stream.of(
                        rules.stream()
                                .flatMap(rule -> plain.stream().map(cause -> cause.then(rule))),
                        clock.flatMap(error -> plain.stream().map(cause -> cause.then(error))),
                        plain.stream(),
                        rules.stream().filter(rule -> ruleSuffices))
                .flatMap(causes -> causes);
    }

    /** The wordings of one mechanism. If it takes two sentences, there is also a wording in one. */
    private List<Cause> wordings(Claim mechanism) {
        return switch (mechanism) {
            case ReplicationClaim.Overlap overlap -> disjointQuorums(overlap);
            case ReplicationClaim.Outnumbered lost -> outnumbered(lost);
            case ReplicationClaim.Merged merged ->
                inTwoSentences(
                        mechanism,
                        (merged.replaced() ? "Another node's copy" : "A merge")
                                + " brought a removed item back.");
            case CoordinationClaim.NotDeleted _ ->
                inTwoSentences(mechanism, "The node of a released lock stayed in the queue.");
            case ReplicationClaim.Rule rule -> List.of(Cause.design(sentence(rule)));
            default -> {
                String text = sentence(mechanism);
                yield text.isEmpty() ? List.of() : List.of(Cause.event(text));
            }
        };
    }

    private List<Cause> inTwoSentences(Claim claim, String summary) {
        return List.of(
                new Cause(narrator.words(claim), 2, /* ofDesign= */ false), Cause.event(summary));
    }

    private List<Cause> disjointQuorums(ReplicationClaim.Overlap overlap) {
        if (HeldVersion.nodes(overlap.read().replicas()).stream()
                .anyMatch(overlap.write().replicas()::contains)) {
            return List.of();
        }
        Cause disjoint = Cause.design("The quorums did not overlap.");
        return List.of(
                uninformed(overlap)
                        .map(node ->
                                Cause.event(withFault(node, "lacked the write")).then(disjoint))
                        .orElseGet(() -> Cause.design(narrator.words(overlap))),
                disjoint);
    }

    /**
     * The claim that shows the mechanism best. A power cut lets nodes forget their votes, too, but
     * the lost write is what matters.
     */
    private Optional<Claim> mechanism() {
        return Stream.<Claim>concat(
                        story.all(ReplicationClaim.Gone.class)
                                .filter(gone -> !(gone.event() instanceof Noted)
                                        && story.has(ConsensusClaim.VotedTwice.class)),
                        ShortAnswer.ranked(story.list()).stream())
                .findFirst()
                .or(() -> story.last(TransactionClaim.Deadlock.class));
    }

    /** Whether the wordings say what a fault did. */
    boolean nameFault() {
        return mechanism()
                .filter(claim -> uninformed(claim).isPresent()
                        || Stream.of(
                                        RollCall.class,
                                        Path.Stopped.class,
                                        ReplicationClaim.ClockError.class,
                                        ReplicationClaim.Outnumbered.class,
                                        ReplicationClaim.Unflushed.class)
                                .anyMatch(kind -> kind.isInstance(claim)))
                .isPresent();
    }

    /**
     * The node in a claim that missed a write or an election because of a fault; empty if there is
     * none.
     */
    private Optional<NodeId> uninformed(Claim claim) {
        List<NodeId> nodes = switch (claim) {
            case EventClaim.Unaware unaware -> List.of(unaware.own().node());
            case ReplicationClaim.Behind behind -> List.of(behind.node());
            case ReplicationClaim.Lacked lacked -> List.of(lacked.node());
            case ReplicationClaim.Overlap overlap ->
                HeldVersion.nodes(overlap.read().replicas());
            case EventClaim.Disturbed woken
            when woken.next() != null -> List.of(woken.message().to());
            default -> List.of();
        };
        return nodes.stream().filter(node -> !faultPhrases(node, "").isEmpty()).findFirst();
    }

    /** The short sentence for a claim; empty if it has none. */
    private String sentence(Claim claim) {
        return switch (claim) {
            case EventClaim.Unaware unaware -> {
                NodeId node = unaware.own().node();
                yield withFault(node, onlyLink(node), "still believed that it was the leader");
            }
            case ReplicationClaim.Behind behind ->
                withFault(
                        behind.node(),
                        "answered before it had " + (behind.logged() ? "applied" : "stored")
                                + " the write");
            case ReplicationClaim.Lacked lacked ->
                withFault(lacked.node(), "answered from a copy that lacked the write");
            case EventClaim.Disturbed woken
            when woken.next() != null ->
                withFault(
                        woken.message().to().owner(),
                        "handled " + woken.message().from().owner() + "'s message before "
                                + woken.next().from() + "'s");
            case ReplicationClaim.ElectedWithout elected ->
                elected.node() + " became the leader without having every write.";
            case ConsensusClaim.Forgot forgot
            when forgot.wasInProcess() ->
                forgot.noted().node() + " crashed while it had data only in memory.";
            case RollCall call -> missingPeers(call);
            case TransactionClaim.Deadlock _ ->
                "Transactions waited for each other's locks in a deadlock.";
            // The details of these mistakes need the notation of logs or messages.
            case ConsensusClaim.Forgot _ -> "A node forgot in a crash what it had stored.";
            case ConsensusClaim.VotedForOlderLog _ -> "A node voted for an older log.";
            case ConsensusClaim.Miscounted _ -> "A node counted an invalid reply.";
            case ConsensusClaim.Removed _ -> "A node removed an entry without a reason.";
            case ConsensusClaim.KeptConflictingEntry _ ->
                "A node kept an entry that its leader lacked.";
            case ConsensusClaim.BrokePromise _ -> "An acceptor broke its promise.";
            case ConsensusClaim.SameBallot _ -> "One ballot was used twice.";
            case ConsensusClaim.Unready _ -> "A new leader answered before it caught up.";
            case ReplicationClaim.Executed _ -> "A request was executed more than once.";
            default -> isQuoted(claim) ? narrator.words(claim) : "";
        };
    }

    private static boolean isQuoted(Claim claim) {
        return QUOTED_CLAIMS.stream().anyMatch(kind -> kind.isInstance(claim));
    }

    /**
     * {@code " from n2"} if the story's only fault cut the link between this node and n2; otherwise
     * empty.
     */
    private String onlyLink(NodeId node) {
        return story.all(EventClaim.Fault.class)
                .map(fault -> fault.event().description())
                .filter(fault -> fault.type() == FaultType.PARTITION
                        && fault.parties().size() == 2
                        && fault.parties().contains(node))
                .flatMap(fault -> fault.parties().stream())
                .filter(other ->
                        !other.equals(node) && story.all(EventClaim.Fault.class).count() == 1)
                .findFirst()
                .map(other -> " from " + other)
                .orElse("");
    }

    /**
     * A sentence that says which fault hit a node, and then what the node did: "n1 was cut off, and
     * ...".
     */
    private String withFault(NodeId node, String action) {
        // Name the senders, since the partition may have isolated them and not this node.
        List<NodeId> senders = story.all(Path.Messages.class)
                .filter(messages -> messages.to().contains(node)
                        && messages.fault() != null
                        && messages.fault().description().type() == FaultType.PARTITION)
                .flatMap(messages -> messages.by().stream())
                .distinct()
                .toList();
        return withFault(node, senders.isEmpty() ? "" : " from " + NodeId.list(senders), action);
    }

    private String withFault(NodeId node, String cutFrom, String action) {
        String faults = faultPhrases(node, cutFrom);
        return node + " " + (faults.isEmpty() ? "" : faults + ", and ") + action + ".";
    }

    private String faultPhrases(NodeId node, String cutFrom) {
        Stream<FaultType> stops = story.all(EventClaim.Processes.class)
                .filter(processes -> processes.nodes().contains(node)
                        && processes.change() == ProcessChanged.Change.PAUSED)
                .flatMap(processes -> Stream.of(FaultType.values()))
                .filter(type -> type.effect() == FaultType.Effect.PAUSES);
        Stream<FaultType> links = story.all(Path.Messages.class)
                .filter(messages -> messages.to().contains(node))
                .flatMap(messages -> Stream.ofNullable(messages.fault()))
                .map(faultChanged -> faultChanged.description().type());
        return Stream.concat(stops, links)
                .filter(blamed)
                .map(fault -> faultPhrase(fault, cutFrom))
                .filter(phrase -> !phrase.isEmpty())
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    private static String faultPhrase(FaultType fault, String cutFrom) {
        return switch (fault.effect()) {
            case DROPS ->
                fault == FaultType.PARTITION ? "was cut off" + cutFrom : "missed messages";
            case PAUSES -> "had been paused";
            case CRASHES, CUTS_POWER -> "had been down";
            case DELAYS, HOLDS -> "got messages late";
            case THROTTLES, IMPAIRS_DISKS, STEERS, OTHER -> "";
        };
    }

    private static List<Cause> outnumbered(ReplicationClaim.Outnumbered lost) {
        Cause ranked = Cause.design("One write was ranked below another by its "
                + (lost.winner().isTime() ? "timestamp." : "version."));
        // A write that was stamped later would also have won with right clocks.
        return Stream.of(lost.winner(), lost.loser())
                .filter(stamp -> stamp.isTime()
                        && lost.winner().readNanos() <= lost.loser().readNanos()
                        && stamp.errorNanos() != 0
                        && lost.winner().errorNanos() > lost.loser().errorNanos())
                .max(Comparator.comparingLong(stamp -> Math.abs(stamp.errorNanos())))
                .map(stamp -> Cause.event(
                        "The clock of " + stamp.stamper() + " was " + stamp.error() + "."))
                .map(clock -> List.of(ranked.then(clock), ranked))
                .orElse(List.of(ranked));
    }

    /**
     * The sentence about the peers that did not answer; empty unless the wait had too few answers,
     * since only then is it a cause by itself.
     */
    private String missingPeers(RollCall call) {
        Map<String, List<NodeId>> byState = new LinkedHashMap<>();
        call.peers().stream()
                .filter(RollCall.Peer::isObstacle)
                .forEach(peer -> byState.computeIfAbsent(state(peer), _ -> new ArrayList<>())
                        .add(peer.node()));
        List<String> states = byState.entrySet().stream()
                .map(same -> NodeId.list(same.getValue())
                        + Notation.were(same.getValue().size()) + " " + same.getKey())
                .toList();
        // A short wait must not pass for the reason of a whole outage.
        boolean minor = story.all(OutageClaim.Outage.class)
                .anyMatch(outage -> !outage.stretches().isEmpty()
                        && 2 * outage.stretches().getFirst().time().nanos()
                                < outage.atNanos() - outage.fromNanos());
        return minor || !call.tooFew() || states.isEmpty() || byState.containsKey("")
                ? ""
                : call.caller().owner() + " waited for " + call.what() + ", but "
                        + Enumerations.all(states) + ".";
    }

    private static String state(RollCall.Peer peer) {
        return switch (peer.fate()) {
            case DOWN -> "down";
            case PAUSED -> "paused";
            case LOST -> "out of reach";
            case ANSWER_LOST -> "unable to get an answer through";
            default -> "";
        };
    }
}
