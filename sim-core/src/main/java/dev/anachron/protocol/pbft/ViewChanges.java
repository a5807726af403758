package dev.anachron.protocol.pbft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.pbft.PbftMessage.NewView;
import dev.anachron.protocol.pbft.PbftMessage.ViewChange;
import dev.anachron.protocol.pbft.PbftMessage.Vote;
import dev.anachron.protocol.pbft.PbftTimer.Repeat;
import dev.anachron.spi.Outbox;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs the view changes of PBFT (section 4.4), by which replicas replace a silent or lying primary
 * with the next one.
 */
final class ViewChanges {
    private final Replica replica;
    private final Ordering ordering;
    private final Checkpoints checkpoints;
    /** By view, the view changes for it and their senders. */
    private final SortedMap<Long, SortedMap<NodeId, ViewChange>> requested = new TreeMap<>();
    /** The start of the latest view that it knows; null in the first view. */
    private @Nullable NewView latest;

    ViewChanges(Replica replica, Ordering ordering, Checkpoints checkpoints) {
        this.replica = replica;
        this.ordering = ordering;
        this.checkpoints = checkpoints;
    }

    /** A replica that went down during a view change takes it up again. */
    void start(Outbox out) {
        if (!replica.hasBegun()) {
            onRepeat(out);
        }
    }

    @Nullable
    NewView latest() {
        return latest;
    }

    /** The replicas that want the view that this one waits for. */
    Set<NodeId> inFavour() {
        return requestsFor(replica.view()).keySet();
    }

    private Map<NodeId, ViewChange> requestsFor(long view) {
        return requested.computeIfAbsent(view, _ -> new TreeMap<>());
    }

    /** A request was not executed in time, or the new primary has not begun in time. */
    void onTimeout(Outbox out) {
        changeTo(replica.view() + 1, out);
    }

    private void changeTo(long view, Outbox out) {
        replica.await(view, out);
        sendViewChange(out);
    }

    /** The paper omits how lost messages are sent again (section 4). */
    void onRepeat(Outbox out) {
        out.setTimer(Repeat.ONLY, replica.rules.repeatNanos());
        checkpoints.repeat(out);
        sendViewChange(out);
    }

    private void sendViewChange(Outbox out) {
        ViewChange own =
                new ViewChange(replica.view(), checkpoints.stable(), ordering.certificates());
        requestsFor(replica.view()).put(replica.self(), own);
        replica.broadcast(own, out);
        proceed(out);
        if (!replica.hasBegun()) {
            replica.reasons.waitsForView(inFavour().size(), out);
        }
    }

    void onViewChange(NodeId from, ViewChange change, Outbox out) {
        boolean late = change.view() < replica.view()
                || (change.view() == replica.view() && replica.hasBegun());
        if (late) {
            if (latest != null && latest.view() >= change.view()) {
                out.send(from, latest);
            } else if (change.view() < replica.view()) {
                replica.reasons.refusesOldView(from, out);
            }
            return;
        }
        requestsFor(change.view()).put(from, change);
        join(out);
        proceed(out);
    }

    /**
     * Section 4.5.2: if f+1 replicas want later views, one of them is honest, so this replica joins
     * them before its own timer expires. It goes straight to the highest view that f+1 replicas
     * have reached.
     */
    private void join(Outbox out) {
        List<Long> latestFirst = latestWanted().values().stream()
                .sorted(Comparator.reverseOrder())
                .toList();
        int lastOfFPlusOne = replica.rules.oneHonest() - 1;
        if (latestFirst.size() > lastOfFPlusOne
                && latestFirst.get(lastOfFPlusOne) > replica.view()) {
            changeTo(latestFirst.get(lastOfFPlusOne), out);
        }
    }

    /** By replica, the latest view that it has asked for. */
    private Map<NodeId, Long> latestWanted() {
        Map<NodeId, Long> views = new LinkedHashMap<>();
        requested.forEach(
                (view, changes) -> changes.keySet().forEach(node -> views.put(node, view)));
        return views;
    }

    /**
     * Section 4.5.2: the timer for the new view starts when 2f+1 replicas want that view. Those
     * that have already gone further count, too, since their earlier view change may have been
     * lost.
     */
    private void proceed(Outbox out) {
        long ready = latestWanted().values().stream()
                .filter(view -> view >= replica.view())
                .count();
        if (ready >= replica.rules.quorum()) {
            replica.startTimerForNewView(out);
        }
        beginIfWanted(out);
    }

    private void beginIfWanted(Outbox out) {
        long view = replica.view();
        if (replica.hasBegun()
                || !replica.primary().equals(replica.self())
                || inFavour().size() < replica.rules.quorum()) {
            return;
        }
        List<Vote> votes = new ArrayList<>();
        requestsFor(view).forEach((node, change) -> votes.add(new Vote(node, change)));
        NewView newView = new NewView(view, votes, proposals(view, votes));
        replica.broadcast(newView, out);
        begin(newView, out);
    }

    /** Any replica may pass a new view on: the view changes in it prove it. */
    void onNewView(NodeId from, NewView newView, Outbox out) {
        boolean isLater = newView.view() > replica.view()
                || (newView.view() == replica.view() && !replica.hasBegun());
        if (isLater && isValid(newView)) {
            begin(newView, out);
        } else if (isLater) {
            replica.reasons.refusesNewView(from, out);
        }
    }

    private boolean isValid(NewView newView) {
        long voters = newView.votes().stream()
                .filter(vote -> vote.change().view() == newView.view())
                .map(Vote::replica)
                .distinct()
                .count();
        return voters >= replica.rules.quorum()
                && newView.proposals().equals(proposals(newView.view(), newView.votes()));
    }

    private void begin(NewView newView, Outbox out) {
        latest = newView;
        requested.headMap(newView.view() + 1).clear();
        replica.begin(newView.view(), out);
        ordering.begin(newView.proposals(), stable(newView.votes()), out);
    }

    /** <i>min-s</i>: the latest stable checkpoint in the view changes. */
    private static long stable(List<Vote> votes) {
        return votes.stream().mapToLong(vote -> vote.change().stable()).max().orElse(0);
    }

    /**
     * O: for each number between <i>min-s</i> and <i>max-s</i> the request that prepared in the
     * latest view. If none did, none can have been decided, and the null request fills the gap.
     */
    private static List<Proposal> proposals(long view, List<Vote> votes) {
        long stable = stable(votes);
        SortedMap<Long, Proposal> latest = new TreeMap<>();
        for (Vote vote : votes) {
            for (Proposal prepared : vote.change().prepared()) {
                latest.merge(
                        prepared.number(),
                        prepared,
                        (known, other) -> known.view() >= other.view() ? known : other);
            }
        }
        List<Proposal> proposals = new ArrayList<>();
        long last = latest.isEmpty() ? stable : latest.lastKey();
        for (long number = stable + 1; number <= last; number++) {
            Proposal prepared = latest.get(number);
            proposals.add(
                    prepared != null
                            ? prepared.in(view)
                            : new Proposal(new Version(view, number), Order.Nothing.ONLY));
        }
        return proposals;
    }
}
