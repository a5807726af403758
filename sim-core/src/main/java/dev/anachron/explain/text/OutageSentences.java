package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.Counts;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.RollCall;
import dev.anachron.explain.RollCall.Peer;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.CriticalPaths.Kind;
import dev.anachron.trace.CriticalPaths.Part;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns each {@link OutageClaim} into a sentence without its full stop, for the {@link Narrator}.
 * {@code say} supplies the names of parties.
 */
record OutageSentences(Notation say) {
    private static final int PARTS_AT_MOST = 4;

    /** The words for a timer of this name. */
    private static String timer(String name) {
        return switch (name) {
            case "RetryDue" -> "retry timer";
            case "BidAgain" -> "pauses for competing proposals";
            case "HeartbeatDue" -> "next heartbeat";
            case "ElectionCheck" -> "election timer";
            default -> "timer";
        };
    }

    String sentence(OutageClaim claim) {
        return switch (claim) {
            case RollCall call -> rollCall(call);
            case OutageClaim.Outage outage -> outage(outage);
            case OutageClaim.TimeSpent spent -> timeSpent(spent);
            case OutageClaim.Outlasted wait -> {
                Operation request = wait.operation();
                yield "But " + say.withClient(request) + " of "
                        + SimTime.moment(request.invokedNanos())
                        + " waited " + SimTime.length(wait.nanos())
                        + (request.ok() ? "" : " in vain");
            }
            case OutageClaim.TimedOut late ->
                say.name(late.node()) + " stood for election after a timeout of "
                        + SimTime.length(late.nanos());
            case OutageClaim.Candidacies bids ->
                "Until " + SimTime.moment(bids.untilNanos()) + ", " + say.names(bids.nodes())
                        + (bids.proposers()
                                ? " began " + Counts.of(bids.count(), "ballot")
                                : " made " + Counts.of(bids.count(), "attempt")
                                        + " to become leader");
            case OutageClaim.HeartbeatsWentOn beats ->
                "The heartbeats of " + say.name(beats.leader()) + " went on, and "
                        + say.names(beats.followers()) + " did not stand for election";
            case OutageClaim.Unheard silence -> {
                Part delay = silence.delay();
                yield say.name(silence.node()) + " timed out when it had gone "
                        + SimTime.length(silence.nanos())
                        + " without a message from the leader " + say.name(silence.leader())
                        + (silence.sent() ? "" : ", which had sent it none")
                        + (delay == null ? "" : " (" + part(delay) + ")");
            }
            case OutageClaim.SteppedDown end ->
                say.name(end.role().node()) + " stepped down on "
                        + (end.input() instanceof Delivered message
                                ? "receiving " + say.message(message)
                                : "its own timeout")
                        + ", and became "
                        + Roles.told((Fact.Role) end.role().fact());
            case OutageClaim.Elections elections ->
                "there were " + elections.count() + " elections "
                        + (elections.shard().isEmpty() ? "" : "in " + elections.shard() + " ")
                        + "within "
                        + SimTime.length(elections.atNanos() - elections.fromNanos());
        };
    }

    private String outage(OutageClaim.Outage outage) {
        String length = Outage.length(new Interval(outage.fromNanos(), outage.atNanos()));
        if (!say.asked(outage.client(), outage.fromNanos(), outage.atNanos())) {
            return say.name(outage.client()) + " would have got no result "
                    + (outage.shard().isEmpty() ? "" : "from " + outage.shard() + " ") + "for "
                    + length + ", but asked nothing";
        }
        Operation slow = outage.slow();
        if (slow != null
                && (slow.command() instanceof Command.Write
                        || slow.command() instanceof Command.Read)) {
            return say.withClient(slow) + " took " + SimTime.length(slow.latencyNanos());
        }

        boolean allRequests = outage.kind() == Outage.Kind.ALL;
        String onTime = outage.late() && slow == null ? " on time" : "";
        String shard = outage.shard().isEmpty()
                ? ""
                : (outage.refused() ? " by " : " from ") + outage.shard();
        String name = say.name(outage.client());
        return (outage.refused()
                        ? (allRequests
                                        ? name + " was"
                                        : "the " + outage.kind().plural() + " of " + name + " were")
                                + " not served" + onTime + shard
                        : name + " got no answer" + onTime + shard
                                + (allRequests ? "" : " to its " + outage.kind().plural()))
                + (outage.replicas().isEmpty()
                        ? ""
                        : " on the keys of " + say.names(outage.replicas()))
                + " for " + length + (outage.lasted() ? ", until the run ended" : "");
    }

    /** The sentence for a critical path. Parts under a twentieth of the whole are summed up. */
    private String timeSpent(OutageClaim.TimeSpent spent) {
        long nanos = spent.operation().latencyNanos();
        List<Part> shown = spent.parts().stream()
                .filter(part ->
                        20 * part.nanos() >= nanos || part.equals(spent.parts().getFirst()))
                .limit(PARTS_AT_MOST)
                .toList();
        long restNanos = nanos - shown.stream().mapToLong(Part::nanos).sum();
        return "The answer took " + shown.stream().map(this::part).collect(Collectors.joining(", "))
                + (restNanos == 0
                        ? ""
                        : ", and " + Quantiles.Sample.of(restNanos).text() + " for the rest");
    }

    String part(Part part) {
        String who = say.names(part.parties());
        return Quantiles.Sample.of(part.nanos()).text()
                + switch (part.kind()) {
                    case NETWORK ->
                        " on the network between " + who
                                + (part.names().size() > 2
                                        ? " (" + String.join(", ", part.names()) + ")"
                                        : "");
                    case QUEUE -> " in the queue of " + who;
                    case DISK_QUEUE -> " in the queue for the disk of " + who;
                    case WORK -> " of work at " + who;
                    case DISK -> " for the disk of " + who;
                    case PAUSE -> " in a pause of " + who;
                    case TIMER -> " for " + who + "'s " + timer(String.join(" ", part.names()));
                    case OTHER -> " that the trace does not explain";
                };
    }

    private String rollCall(RollCall call) {
        String caller = say.name(call.caller());
        if (call.what().isEmpty()) {
            boolean byClient = call.peers().getFirst().message().message() instanceof Request;
            // A client asks one node after the other, and a redirect comes before the answer.
            List<Peer> peers = call.peers().stream()
                    .sorted(Comparator.comparingLong(
                            peer -> byClient ? peer.message().atNanos() : 0))
                    .toList();
            return caller + (byClient ? " asked " : " sent messages to ")
                    + say.names(peers.stream().map(Peer::node).toList()) + ": "
                    + fates(call, peers.stream(), "; ");
        }
        Predicate<Peer> blamed = peer -> call.tooFew() && peer.isObstacle();
        String others = fates(call, call.peers().stream().filter(blamed.negate()), "; ");
        return caller + " waited for " + call.what()
                + (call.tooFew()
                        ? ", but " + fates(call, call.peers().stream().filter(blamed), ", and ")
                        : "")
                + (others.isEmpty() ? "" : "; " + others);
    }

    /** What became of the messages to some peers. Peers with the same fate are named together. */
    private String fates(RollCall call, Stream<Peer> peers, String separator) {
        Map<String, List<Peer>> alike = new LinkedHashMap<>();
        peers.forEach(
                peer -> alike.computeIfAbsent(fate(peer, "", false, call), _ -> new ArrayList<>())
                        .add(peer));
        return alike.values().stream()
                .map(same -> fate(
                        same.getFirst(),
                        say.names(same.stream().map(Peer::node).toList()),
                        same.size() > 1,
                        call))
                .collect(Collectors.joining(separator));
    }

    private String fate(Peer peer, String who, boolean many, RollCall call) {
        String was = many ? " were " : " was ";
        boolean request = peer.message().message() instanceof Request;
        String message =
                "the " + (request ? "request" : peer.message().message().type());
        String sent = message + (!many ? "" : request ? "s" : " messages") + " to " + who;
        FaultChanged fault = peer.fault();
        Part delay = peer.delay();
        long waitedNanos = call.untilNanos() - peer.message().atNanos();
        String lost = "lost"
                + (fault != null && fault.description().type() == FaultType.PARTITION
                        ? " in the partition"
                        : "");
        ProcessChanged resumed = peer.resumed();
        String paused = resumed == null ? "" : "paused until " + SimTime.moment(resumed.atNanos());
        String actor = resumed == null ? who : who + was + paused + ", and then";
        return switch (peer.fate()) {
            case UNDER_WAY ->
                message + " of " + SimTime.moment(peer.message().atNanos())
                        + " had not been handled by " + who;
            case DOWN ->
                who
                        + (peer.received()
                                ? " got " + message + ", but crashed before answering"
                                : was + "down");
            case PAUSED ->
                who
                        + (peer.received()
                                ? " got " + message + ", but paused before answering"
                                : was + "paused");
            case LOST -> sent + was + lost;
            case QUEUE_FULL ->
                sent + was + "dropped from " + (many ? "full queues" : "a full queue");
            case LATE ->
                "no answer had come from " + who
                        + (delay != null && delay.nanos() > waitedNanos
                                ? " yet"
                                : " after " + SimTime.length(waitedNanos))
                        + (delay == null ? "" : " (" + delay(delay, peer, many) + ")");
            case SILENT ->
                actor + " got " + message + ", but sent nothing back by "
                        + SimTime.moment(call.untilNanos());
            case RECEIVED -> actor + " got " + message;
            case ANSWER_LOST ->
                (many ? "the answers of " : "the answer of ")
                        + who
                        + (resumed == null ? "" : " (" + paused + ")")
                        + was
                        + lost;
            case REFUSED ->
                actor
                        + (peer.why().isEmpty() && peer.answer() != null
                                ? " answered \"" + answer(peer.answer()) + "\""
                                : (many ? " each" : "") + " refused (" + peer.why() + ")");
            case ANSWERED ->
                actor
                        + (peer.message().atNanos() < call.atNanos()
                                ? " answered an earlier message"
                                : " answered");
        };
    }

    /**
     * The words for the longest part of a delay. A delay at the peer itself, or on its link, needs
     * no names.
     */
    private String delay(Part delay, Peer peer, boolean many) {
        String length = SimTime.length(delay.nanos()) + (many ? " each" : "");
        boolean atPeer = delay.parties().contains(peer.node());
        if (atPeer && delay.parties().contains(peer.message().from())) {
            return length + " on the network";
        }
        return atPeer && delay.kind() == Kind.DISK ? length + " for writing to disk" : part(delay);
    }

    private String answer(Response response) {
        return switch (response) {
            case Response.Redirect redirect -> {
                NodeId leader = redirect.leader();
                yield leader == null ? "I know no leader" : "ask " + say.name(leader);
            }
            case Response.Busy busy -> "not now, " + busy.why().text();
            case Response.Unavailable unavailable -> "no, " + unavailable.why().text();
            case Response.Refused refused -> "no, " + refused.why().text();
            case Response.Behind _ -> "I am behind";
            case Response.Lost _, Response.Done _ -> "what you have seen is lost";
        };
    }
}
