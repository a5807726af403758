package dev.anachron.protocol.primarybackup;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.AwaitedAnswers;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.internal.RuleLog;

import java.util.List;

/**
 * Records in the trace why a replica refuses or waits, one method per reason. The explanation of a
 * run quotes these phrases; they change nothing.
 */
final class Reasons {
    private final Replica replica;
    private List<NodeId> watchers = List.of();

    // Every change may need one of these reasons, so they are created once.
    private final Described awaitedBackups = new AwaitedAnswers(
            this::backupsNeeded,
            to -> to.value(neededBackupsText() + " to acknowledge the change"));
    private final Described degradedReason = to -> to.value(degradedText());

    Reasons(Replica replica) {
        this.replica = replica;
    }

    /** Sets the watchers that the phrases name, since a replica's context does not list them. */
    void watchedBy(List<NodeId> nodes) {
        watchers = nodes;
    }

    private static void refuses(NodeId asker, String why, Outbox out) {
        out.refuses(asker, to -> to.word(why));
    }

    // Primaries and backups

    void refusesOldEpoch(NodeId from, Outbox out) {
        refuses(from, "it was already in a later epoch", out);
    }

    /** This primary ignores another one of this epoch, or the news of a later one. */
    void staysPrimary(NodeId from, long itsEpoch, Outbox out) {
        if (itsEpoch == replica.epoch()) {
            refuses(from, "it took itself for the primary of the same epoch", out);
        } else if (replica.rules.failover() == Rules.Failover.WATCHERS) {
            refuses(from, "it stayed the primary until a watcher told it otherwise", out);
        } else {
            refuses(from, "it stayed the primary, since it had no fencing", out);
        }
    }

    void refusesEntries(NodeId primary, Outbox out) {
        refuses(primary, "its log lacked earlier entries", out);
    }

    void refusesLostEntries(NodeId primary, Outbox out) {
        refuses(primary, "the primary had since lost and replaced these entries", out);
    }

    void keepsLostEntries(NodeId primary, Outbox out) {
        refuses(
                primary,
                "it had stopped replicating, since it had entries that the primary had lost",
                out);
    }

    void waitsToReconnect(NodeId primary, Outbox out) {
        out.refuses(
                primary,
                to -> to.value("it tried to reconnect only every "
                        + SimTime.length(replica.rules.reconnectNanos())));
    }

    void waitsForReplay(NodeId primary, Outbox out) {
        out.waits(primary, to -> to.word("its replay of the log, before it acknowledged a change"));
    }

    // Failover

    void waitsForPromises(Outbox out) {
        if (replica.role() instanceof Role.Candidate) {
            out.waits(replica.self(), to -> to.word("a majority to agree to a new epoch"));
        }
    }

    void waitsForSuccessor(NodeId chosen, Outbox out) {
        out.waits(
                replica.self(),
                to -> to.value(chosen + ", which it had chosen as the new primary"));
    }

    void waitsForService(NodeId primary, Outbox out) {
        out.waits(
                replica.self(),
                to -> to.value("the service outside the cluster to replace " + primary));
    }

    void refusesKnownEpoch(NodeId candidate, Outbox out) {
        out.refuses(
                candidate,
                to -> to.value(
                        "it had already reached the epoch that " + candidate + " wanted to begin"));
    }

    void refusesCandidate(NodeId candidate, Outbox out) {
        out.refuses(candidate, to -> to.value(whyNoPromise()));
    }

    private String whyNoPromise() {
        if (replica.role() instanceof Role.Backup) {
            return "it had not yet missed the primary for "
                    + SimTime.length(replica.rules.minSuspectNanos());
        }
        return replica.role() instanceof Primary
                ? "it took itself for the primary"
                : "it was a candidate itself, and had precedence";
    }

    // Clients

    /**
     * Records why this node sent a client to the primary, which the redirection itself does not
     * say.
     */
    void redirects(Request request, Outbox out) {
        if (request.command().readsOnly() && Requests.acceptsAnyCopy(request)) {
            String why = replica.isReadReplica()
                    ? "the primary had to be asked first"
                    : "it was not a read replica";
            out.refuses(request.client(), to -> to.value(why));
            return;
        }
        switch (replica.rules.failover()) {
            case NONE ->
                refuses(
                        request.client(),
                        "it was a backup, and without failover it never took over by itself",
                        out);
            case WATCHERS ->
                out.refuses(
                        request.client(),
                        to -> to.value("it was a backup, which only " + watchersText()
                                + " could promote"));
            case OUTSIDE ->
                refuses(
                        request.client(),
                        "it was a backup, which only the service outside the cluster could promote",
                        out);
            case MAJORITY, ALONE -> {}
        }
    }

    private String watchersText() {
        return (watchers.size() == 1 ? "the watcher " : "the watchers ") + NodeId.list(watchers);
    }

    void refusesWithoutLease(Request request, Outbox out) {
        out.refuses(request.client(), to -> to.word(whyNoLease()));
    }

    private String whyNoLease() {
        if (replica.rules.failover() == Rules.Failover.WATCHERS) {
            return "it had no lease, since no majority of the watchers had confirmed it lately";
        } else if (replica.rules.outsideLog()) {
            return "its session with the service outside the cluster was over";
        }
        return replica.rules.failover() == Rules.Failover.OUTSIDE
                ? "the service outside the cluster had replaced it"
                : "it had no lease, since no majority had answered it lately";
    }

    void refusesWithoutLog(Request change, Outbox out) {
        refuses(change.client(), "it could not reach the log, which was on the larger side", out);
    }

    void refusesWhileCatchingUp(Request request, Outbox out) {
        out.refuses(
                request.client(),
                to -> to.value("it first needed " + neededBackupsText()
                        + " to acknowledge the log with which it had started"));
    }

    void refusesWhileRecovering(Request request, Outbox out) {
        refuses(
                request.client(),
                "it had restarted, and did not know yet how much of its log was done",
                out);
    }

    void refusesOldCopy(Request read, Outbox out) {
        out.refuses(
                read.client(),
                to -> to.value("its copy may have been more than " + maxStalenessText() + " old"));
    }

    void refusesOffline(Request read, Outbox out) {
        refuses(
                read.client(),
                "it had been taken offline, so changes no longer waited for it",
                out);
    }

    void throttles(Request request, List<NodeId> lagging, Outbox out) {
        out.refuses(
                request.client(),
                to -> to.value("it held back changes, since " + NodeId.list(lagging)
                        + " lagged by more than " + maxStalenessText()));
    }

    private String maxStalenessText() {
        return SimTime.length(replica.rules.maxStalenessNanos());
    }

    void answersFromLaggingCopy(Request read, Outbox out) {
        if (out.keepsLog()) {
            RuleLog.note(
                    out,
                    read.client(),
                    "answered from one of its copies, which got each change "
                            + SimTime.length(replica.rules.laggingNanos()) + " after the others");
        }
    }

    void waitsForChange(Request read, Outbox out) {
        out.waits(
                read.client(),
                to -> to.value("a change of " + read.command().key() + " to be committed"));
    }

    void handsOver(Request request, NodeId successor, Outbox out) {
        out.refuses(request.client(), to -> to.value("it was handing over to " + successor));
    }

    /** Changes are done in order, so the latest one waits if any does. */
    void waitsForBackups(Request latest, Outbox out) {
        if (replica.committed() < replica.log.lastPosition()) {
            out.waits(latest.client(), awaitedBackups);
        }
    }

    private String neededBackupsText() {
        List<NodeId> all = awaited();
        int needed = backupsNeeded();
        if (all.size() == 1) {
            return "its backup " + all.getFirst();
        }
        return (needed == all.size() ? "all" : needed) + " of its backups (" + NodeId.list(all)
                + ")";
    }

    /**
     * Records the reason if the primary acknowledges a change that fewer backups have than its
     * settings demand.
     */
    void acknowledges(Primary primary, Outbox out) {
        Rules rules = replica.rules;
        if (primary.degraded) {
            out.refuses(replica.self(), degradedReason);
        } else if (rules.waitsFor() != Rules.Wait.ASYNC
                && primary.size() < replica.context.nodes().size() - 1) {
            refuses(
                    replica.self(),
                    "it knew of no backups since its promotion, and so waited for none",
                    out);
        } else if (rules.waitsFor() == Rules.Wait.SYNC
                && rules.needed(primary.size()) < primary.size()) {
            refuses(
                    replica.self(),
                    "it took half of its backups, rounded down, for all of them",
                    out);
        }
    }

    private String degradedText() {
        return "it had stopped waiting for its backups, after "
                + SimTime.length(replica.rules.degradeNanos())
                + " without the acknowledgements that it needed";
    }

    private int backupsNeeded() {
        return replica.rules.needed(awaited().size());
    }

    private List<NodeId> awaited() {
        return replica.service != null
                        && replica.rules.waitsFor() == Rules.Wait.SYNC
                        && replica.role() instanceof Primary primary
                ? primary.awaited()
                : replica.context.peers();
    }
}
