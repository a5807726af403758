package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Request;
import dev.anachron.spi.RoleKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node while it is the primary: the progress of its backups, and the clients that
 * wait.
 */
final class Primary implements Role {
    /** The state of one backup as the primary knows it. */
    static final class Progress {
        /** The next position to send. */
        long next;
        /** The position up to which the backup has acknowledged the log. */
        long acknowledged;
        /** When the latest message that the backup answered was sent, by the primary's clock. */
        long heardNanos = Long.MIN_VALUE;

        /** With {@link LocalReads}, the position up to which the backup has applied the log. */
        long applied;

        /**
         * Whether the settings 'replication: sync' and 'throttle' make the primary wait for the
         * backup.
         */
        boolean awaited = true;

        /**
         * If the backup is awaited again but still offline, the position that it needs to be
         * online.
         */
        long onlineAt;

        Progress(long next) {
            this.next = next;
        }
    }

    private record Waiting(long position, Request request) {}

    private final Map<NodeId, Progress> backups = new LinkedHashMap<>();
    private final Map<NodeId, Waiting> waiting = new LinkedHashMap<>();

    /** Without deduplication, each copy of a request has its own position and its own answer. */
    private final Map<Long, Request> repeatedRequests = new LinkedHashMap<>();

    final Incarnation incarnation;

    /**
     * The length of the log when this primary began. Until all those entries are done (may be shown
     * to clients), its state may be behind.
     */
    final long inherited;

    /** With 'ship-every', the position up to which the primary sends its log. */
    long shipped;

    /**
     * Whether the primary has given up waiting for acknowledgements, until its backups have caught
     * up.
     */
    boolean degraded;

    /**
     * The backup that takes over as soon as it has the whole log; until then the primary accepts no
     * changes. Null otherwise.
     */
    @Nullable
    NodeId successor;

    /** Whether the timer runs after which the primary stops waiting for acknowledgements. */
    boolean impatient;

    Primary(Incarnation incarnation, List<NodeId> backups, long lastPosition) {
        this.incarnation = incarnation;
        this.inherited = lastPosition;
        this.shipped = lastPosition;
        backups.forEach(backup -> this.backups.put(backup, new Progress(lastPosition + 1)));
    }

    @Override
    public String text() {
        return "primary";
    }

    @Override
    public RoleKind kind() {
        return RoleKind.LEADER;
    }

    Map<NodeId, Progress> backups() {
        return backups;
    }

    int size() {
        return backups.size();
    }

    List<NodeId> awaited() {
        return backupsThat(backup -> backup.awaited);
    }

    /** The awaited backups that have answered no message since that moment. */
    List<NodeId> silentSince(long nanos) {
        return awaited().stream().filter(backup -> heardNanos(backup) < nanos).toList();
    }

    /** When the latest message that a backup answered was sent, or else when this primary began. */
    long heardNanos(NodeId backup) {
        return Math.max(
                Objects.requireNonNull(backups.get(backup)).heardNanos, incarnation.sinceNanos());
    }

    /** The awaited backups that lack the entry at this position. */
    List<NodeId> lacking(long position) {
        return backupsThat(backup -> backup.awaited && backup.acknowledged < position);
    }

    private List<NodeId> backupsThat(Predicate<Progress> test) {
        return backups.entrySet().stream()
                .filter(backup -> test.test(backup.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    void leaveOut(NodeId backup) {
        Progress progress = backups.get(backup);
        if (progress != null) {
            progress.awaited = false;
        }
    }

    /** The position up to which all awaited backups have the log. */
    long acknowledgedByAwaited(long lastPosition) {
        return leastOfAwaited(lastPosition, backup -> backup.acknowledged);
    }

    /** The position up to which all awaited backups have applied the committed entries. */
    long appliedByAwaited(long committed) {
        return leastOfAwaited(committed, backup -> backup.applied);
    }

    private long leastOfAwaited(long atMost, ToLongFunction<Progress> position) {
        long least = atMost;
        for (Progress backup : backups.values()) {
            least = backup.awaited ? Math.min(least, position.applyAsLong(backup)) : least;
        }
        return least;
    }

    /** The progress of a backup; null if the primary does not know this node as one. */
    @Nullable
    Progress find(NodeId backup) {
        return backups.get(backup);
    }

    /**
     * The position up to which at least {@code count} backups have the log; the end of its own log
     * if {@code count} is 0.
     */
    long acknowledgedBy(int count, long lastPosition) {
        return count == 0 ? lastPosition : reachedBy(count, backup -> backup.acknowledged);
    }

    /** When the latest message was sent that {@code count} backups have answered. */
    long heardByNanos(int count) {
        return count > backups.size()
                ? Long.MIN_VALUE
                : reachedBy(count, backup -> backup.heardNanos);
    }

    /** The greatest value that this many backups have reached. */
    private long reachedBy(int count, ToLongFunction<Progress> value) {
        List<Long> reached = new ArrayList<>();
        backups.values().forEach(backup -> reached.add(value.applyAsLong(backup)));
        reached.sort(Comparator.reverseOrder());
        return reached.get(count - 1);
    }

    // Clients

    int clientsWaiting() {
        return waiting.size() + repeatedRequests.size();
    }

    void awaits(long position, Request request) {
        waiting.put(request.client(), new Waiting(position, request));
    }

    void awaitsCopy(long position, Request request) {
        repeatedRequests.put(position, request);
    }

    /** Whether the same command is already in the log. Then its latest attempt will be answered. */
    boolean isUnderWay(Request request) {
        Waiting client = waiting.get(request.client());
        if (client == null || client.request().serial() != request.serial()) {
            return false;
        }
        awaits(client.position(), request);
        return true;
    }

    /**
     * Removes and returns the request with the entry at this position, if its client still waits.
     */
    @Nullable
    Request takeWaiting(NodeId client, long position) {
        Waiting waiter = waiting.get(client);
        if (waiter == null || waiter.position() != position) {
            return repeatedRequests.remove(position);
        }
        waiting.remove(client);
        return waiter.request();
    }
}
