package dev.anachron.protocol.primarybackup;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Suspect;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.WriteBehind;
import dev.anachron.protocol.primarybackup.Role.Backup;
import dev.anachron.protocol.primarybackup.Role.Candidate;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.SessionStore;
import dev.anachron.spi.internal.RuleLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node with data: an epoch, a role, a log, and the store that results from the log.
 * It saves and restores this state, applies entries and answers their clients, and tracks how long
 * the primary is trusted. The parts of the protocol ({@link Replication}, {@link Failover},
 * {@link Requests}) work on it.
 */
final class Replica {
    final NodeContext context;
    final Rules rules;
    final transient Reasons reasons = new Reasons(this);

    /** Null unless an outside service decides on failovers. */
    final @Nullable OutsideService service;

    final Log log = new Log();
    final LaggingCopy laggingCopy;

    private long epoch = 1;
    private Role role;
    private SessionStore state;
    /** The position up to which changes count as done, so that clients may have their answers. */
    private long done;

    /**
     * Changes up to here are safe. With {@link LocalReads}, the primary's are done only when its
     * backups have applied them.
     */
    private long committed;

    /** By the wall clock: the replica shows all changes that were done before this moment. */
    private long freshNanos;

    /** Until this moment of the replica's own clock it believes that the last primary is alive. */
    private long trustsUntilNanos;

    /** Entries that the replica has acknowledged and not yet saved. */
    private final List<Entry> unsaved = new ArrayList<>();

    /** The last position that the replica received, even if it could not use the entry. */
    private long heardOf;

    /** The length of the log at the replica's restart, as far as these entries are still there. */
    private long restoredLength;

    /** For each watcher, when this node sent the latest report that the watcher has confirmed. */
    private final Map<NodeId, Long> watchersNanos = new TreeMap<>();

    Replica(NodeContext context, @Nullable OutsideService service) {
        this.service = service;
        this.context = context;
        this.rules = Rules.of(context.settings());
        this.state = new SessionStore(rules.deduplicates());
        this.laggingCopy = new LaggingCopy(context, rules);
        NodeId first = context.nodes().getFirst();
        boolean primary = first.equals(self());
        for (var durable : context.saved()) {
            switch (durable) {
                case Entry entry -> log.restore(entry);
                case PrimaryBackupDurable.Truncated truncated -> log.truncate(truncated.from());
                case PrimaryBackupDurable.View view -> {
                    epoch = view.epoch();
                    primary = view.primary();
                }
                default -> {}
            }
        }
        this.restoredLength = log.lastPosition();
        // With an outside log, only the service can make a restarted node the primary again.
        if (rules.outsideLog() && service != null && service.log.lastPosition() > 0) {
            primary = false;
            if (self().equals(service.primary())) {
                service.appoint(self());
            }
        }
        boolean firstStart = context.saved().isEmpty();
        this.role = primary ? newPrimary(context.peers()) : new Backup(firstStart ? first : null);
    }

    private Primary newPrimary(List<NodeId> backups) {
        Primary primary =
                new Primary(new Incarnation(self(), nowNanos()), backups, log.lastPosition());
        if (service != null) {
            backups.stream().filter(backup -> !isOnline(backup)).forEach(primary::leaveOut);
        }
        return primary;
    }

    void start(Outbox out) {
        if (!context.saved().isEmpty()) {
            out.note(new Fact.Recover(log.lastPosition()));
        }
        noteRole(out);
        if (!(role instanceof Primary)) {
            trustPrimary(out); // the node may have heard a primary just before it went down
            if (rules.showsWholeLog()) {
                doneUpTo(log.lastPosition(), out); // as PostgreSQL's standby replays its WAL
            }
        }
    }

    /**
     * Whether the replica may show less than before its restart, since it does not save how much is
     * done.
     */
    boolean isRecovering() {
        return done < restoredLength && log.versionAt(done).epoch() < epoch;
    }

    NodeId self() {
        return context.self();
    }

    boolean has(Bug bug) {
        return rules.has(bug);
    }

    long nowNanos() {
        return context.clock().nowNanos();
    }

    /** The wall clock; 0 if no rule needs it. */
    long wallNanos() {
        return rules.usesWallClock() ? context.clock().wallNanos() : 0;
    }

    boolean isOnline() {
        return isOnline(self());
    }

    private boolean isOnline(NodeId node) {
        return service == null || service.isOnline(node);
    }

    /** With an outside log, the first backups that are online hold the read replicas. */
    boolean isReadReplica() {
        OutsideService outside = service;
        return outside != null
                && outside.online().stream()
                        .filter(node -> !node.equals(outside.primary()))
                        .limit(rules.readReplicas())
                        .anyMatch(self()::equals);
    }

    long epoch() {
        return epoch;
    }

    Role role() {
        return role;
    }

    // Epochs and roles

    void become(Role next, Outbox out) {
        role = next;
        noteRole(out);
    }

    private void noteRole(Outbox out) {
        out.note(new Fact.Role(role.text(), "epoch", epoch, role instanceof Primary, role.kind()));
    }

    /**
     * Whether this is a primary that no peer can depose: it has no fencing, or obeys only the
     * watchers.
     */
    boolean ignoresLaterEpochs() {
        boolean waitsForWatchers = rules.failover() == Rules.Failover.WATCHERS;
        return role instanceof Primary
                && (waitsForWatchers || rules.fencing() == Rules.Fencing.NONE);
    }

    /** Follows a later epoch from now on. Its primary may not be known yet. */
    void follow(long later, @Nullable NodeId primary, Outbox out) {
        epoch = later;
        save(new PrimaryBackupDurable.View(epoch, false), out);
        become(new Backup(primary), out);
        trustsUntilNanos = Long.MIN_VALUE;
        setSuspectTimer(out);
    }

    /** This node becomes the primary of an epoch. */
    Primary lead(long newEpoch, Outbox out) {
        epoch = newEpoch;
        save(new PrimaryBackupDurable.View(epoch, true), out);
        if (rules.outsideLog() && service != null) {
            copyMissing(service.log, out);
        }
        List<NodeId> backups = has(Bug.NO_BACKUPS_AFTER_PROMOTION) ? List.of() : context.peers();
        Primary primary = newPrimary(backups);
        become(primary, out);
        out.cancelTimer(Suspect.ONLY);
        append(primary, new Entry.EpochBegins(), out);
        return primary;
    }

    /**
     * Fetches the end of the outside log. Every entry is written there first, so this node's log
     * can only be shorter.
     */
    private void copyMissing(Log outside, Outbox out) {
        for (Entry entry : outside.between(log.lastPosition() + 1, outside.lastPosition())) {
            store(entry, out);
        }
    }

    /**
     * Appends the epoch's first entry again if a restart has lost it, since no change is done
     * before the log has an entry of this epoch.
     */
    void reopenEpoch(Primary primary, Outbox out) {
        if (epoch > 1 && log.last().epoch() < epoch) {
            append(primary, new Entry.EpochBegins(), out);
        }
    }

    /** This node stops being the primary, and expects to hear another one. */
    void handOver(NodeId successor, Outbox out) {
        save(new PrimaryBackupDurable.View(epoch, false), out);
        become(new Backup(successor), out);
        trustPrimary(out);
        if (service != null && service.epoch() == epoch) {
            service.appoint(successor);
        }
    }

    /** A message has come from the primary of this epoch or of a later one. */
    void hear(NodeId primary, long itsEpoch, Outbox out) {
        if (itsEpoch > epoch) {
            follow(itsEpoch, primary, out);
        } else if (role instanceof Candidate candidate) {
            if (candidate.planned()) {
                return; // the message was sent before the primary handed over
            }
            become(new Backup(primary), out);
        } else {
            role = new Backup(primary);
        }
        trustPrimary(out);
    }

    /** Restarts the failure detector: the primary may be silent until its time is over. */
    private void trustPrimary(Outbox out) {
        trustsUntilNanos = SimTime.plus(nowNanos(), rules.minSuspectNanos());
        setSuspectTimer(out);
    }

    long trustsUntilNanos() {
        return trustsUntilNanos;
    }

    /**
     * When a lease ends: a node that answered a message sent at {@code heardNanos} promises no
     * other epoch before the returned time.
     */
    long leaseUntilNanos(long heardNanos) {
        return heardNanos + rules.minSuspectNanos();
    }

    boolean trustsPrimary() {
        return role instanceof Primary || (role instanceof Backup && nowNanos() < trustsUntilNanos);
    }

    void setSuspectTimer(Outbox out) {
        if (rules.failover() != Rules.Failover.NONE
                && rules.failover() != Rules.Failover.WATCHERS) {
            long nanos = context.random().between(rules.minSuspectNanos(), rules.maxSuspectNanos());
            out.setTimer(Suspect.ONLY, nanos);
        }
    }

    /**
     * A watcher has confirmed a report. The lease counts from the report's sending, since the
     * watcher's time began no earlier (Gray and Cheriton).
     */
    void heardBy(NodeId watcher, long sentNanos) {
        watchersNanos.merge(watcher, sentNanos, Math::max);
    }

    /**
     * Whether a majority of the watchers has heard the replica so recently that they cannot have
     * promoted another node.
     */
    boolean isWatched() {
        long heardNanos = watchedNanos();
        return heardNanos != Long.MIN_VALUE && nowNanos() < leaseUntilNanos(heardNanos);
    }

    /**
     * The latest moment since which a majority of the watchers has heard the replica;
     * {@link Long#MIN_VALUE} if none has.
     */
    long watchedNanos() {
        return watchersNanos.values().stream()
                .sorted(Comparator.reverseOrder())
                .skip(rules.watchers() / 2)
                .findFirst()
                .orElse(Long.MIN_VALUE);
    }

    // The log and the state

    void append(Primary primary, Entry.Content content, Outbox out) {
        Entry entry =
                new Entry(new Version(epoch, log.lastPosition() + 1), primary.incarnation, content);
        store(entry, out);
        if (rules.outsideLog() && service != null) {
            service.log.append(entry);
        }
    }

    void store(Entry entry, Outbox out) {
        log.append(entry);
        save(entry, out);
        out.note(new Fact.Append(entry.version(), entry.content()));
    }

    /** Saves the entry only after this node has sent its answer. */
    void storeLater(Entry entry, Outbox out) {
        log.append(entry);
        unsaved.add(entry);
        out.setTimer(WriteBehind.ONLY, 0);
        out.note(new Fact.Append(entry.version(), entry.content()));
    }

    void onWriteBehind(Outbox out) {
        unsaved.forEach(out::save);
        unsaved.clear();
    }

    /** Saves a record, after the entries that are still unsaved. */
    private void save(Durable durable, Outbox out) {
        onWriteBehind(out);
        out.save(durable);
    }

    /**
     * Removes the entries that the primary does not have, and returns the state to
     * the point where both logs diverged, as {@code pg_rewind} does.
     */
    void truncate(long from, Outbox out) {
        log.truncate(from);
        restoredLength = Math.min(restoredLength, from - 1);
        committed = Math.min(committed, from - 1);
        save(new PrimaryBackupDurable.Truncated(from), out);
        out.note(new Fact.Truncate(from));
        if (from <= state.applied().position()) {
            state = stateAfter(from - 1);
            done = from - 1;
            laggingCopy.catchUp();
            out.note(new Fact.Snapshot(state.applied(), true));
        }
    }

    /** The state after the entries up to a position. */
    private SessionStore stateAfter(long position) {
        SessionStore earlier = new SessionStore(rules.deduplicates());
        for (long i = 1; i <= position; i++) {
            execute(log.get(i), earlier);
        }
        return earlier;
    }

    /** Returns whether the entry changed anything. */
    private static boolean execute(Entry entry, SessionStore state) {
        if (entry.content() instanceof Entry.Change change) {
            return state.apply(entry.version(), change.client(), change.serial(), change.command());
        }
        state.skip(entry.version());
        return false;
    }

    long done() {
        return done;
    }

    Version applied() {
        return state.applied();
    }

    SessionStore state() {
        return state;
    }

    void markHeardOf(long position) {
        heardOf = Math.max(heardOf, position);
    }

    long heardOf() {
        return heardOf;
    }

    long committed() {
        return committed;
    }

    void markFreshAt(long wallNanos) {
        freshNanos = Math.max(freshNanos, wallNanos);
    }

    long freshNanos() {
        return freshNanos;
    }

    /** Whether a copy of that moment is young enough for a bounded read. */
    boolean isFreshEnough(long copyNanos) {
        return wallNanos() - copyNanos <= rules.maxStalenessNanos();
    }

    /**
     * Commits all entries up to this position. With {@link LocalReads}, a primary shows them later.
     */
    void doneUpTo(long position, Outbox out) {
        committed = Math.max(committed, position);
        if (!(rules.localReads() && role instanceof Primary)) {
            show(position, out);
        }
    }

    /** Applies all entries up to this position, and answers the clients that wait for them. */
    void show(long position, Outbox out) {
        if (position <= done) {
            return;
        }
        done = position;
        out.note(new Fact.Commit(done));
        while (state.applied().position() < done) {
            apply(log.get(state.applied().position() + 1), out);
        }
    }

    private void apply(Entry entry, Outbox out) {
        if (entry.position() > restoredLength) { // every copy had the entries from before a restart
            laggingCopy.fallBehind(entry, state);
        }
        boolean effective = execute(entry, state);
        if (!(entry.content() instanceof Entry.Change change)) {
            out.note(new Fact.Apply(entry.version(), entry.content(), null, false));
            return;
        }
        Command command = change.command();
        out.note(new Fact.Apply(entry.version(), change, command, effective));
        if (role instanceof Primary primary) {
            Request request = primary.takeWaiting(change.client(), entry.position());
            SessionStore.Session session = state.session(change.client());
            if (request != null && session != null && session.serial() == request.serial()) {
                reasons.acknowledges(primary, out);
                if (rules.waitsFor() == Rules.Wait.ASYNC && primary.size() > 0) {
                    RuleLog.note(
                            out,
                            request.client(),
                            "did not wait for a backup (asynchronous replication)");
                }
                answer(request, session, out);
            }
        }
    }

    void answer(Request request, SessionStore.Session session, Outbox out) {
        out.reply(request, request.done(session.value(), session.version(), applied()));
    }
}
