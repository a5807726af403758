package dev.anachron.check.order.version;

import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.Effect;
import dev.anachron.history.Operation;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The order in which a store keeps the changes of an object, by their versions: the
 * <i>WriteOrder</i> of Terry and others (1994). All checkers of models use it.
 *
 * <p>In a store with a log, the log decides; entries of logs that have diverged are not ordered. In
 * a store without a leader, the change with the greater number wins. If a clock is wrong, this can
 * be the one that was made first:
 *
 * <pre>
 *   n1's clock is fast    |--x=1, number 900--|
 *   n2's clock is right                          |--x=2, number 30--|     the store keeps x=1
 * </pre>
 *
 * Measurements ask which change was made later; see {@link Recency}.
 *
 * <p>Versions are not simply trusted: a store can lose an addition although they are in order, and
 * may reuse them after a power cut. So their order counts only if it reproduces the store's values,
 * and only values count across a loss of log entries. Monotonic reads and read your writes always
 * use versions, since they are promises about them.
 */
public final class VersionOrder {
    private static final Question<VersionOrder> QUESTION = VersionOrder::find;

    private final boolean leaderless;
    private final Deletions deletions = new Deletions(this::precedes);
    private final Map<Integer, Version> renumbered = new LinkedHashMap<>();

    private VersionOrder(boolean leaderless) {
        this.leaderless = leaderless;
    }

    /** The order in a store with a log. */
    public static VersionOrder ofLog() {
        return new VersionOrder(false);
    }

    /** The order in the store that the clients used. */
    public static VersionOrder of(Dossier run) {
        return run.answer(QUESTION);
    }

    private static VersionOrder find(Dossier run) {
        VersionOrder order = new VersionOrder(run.history().circumstances().leaderless());
        for (Operation operation : run.history().operations()) {
            if (order.leaderless && operation.ok() && Effect.deletes(operation.command())) {
                order.deletions.add(
                        operation.command().key(),
                        operation.version(),
                        operation.invokedNanos(),
                        operation.returnedNanos());
            }
        }
        if (!order.leaderless) {
            order.renumbered.putAll(LogGenerations.separate(run.history()));
        }
        return order;
    }

    /** Whether a log lost entries and used their versions again. */
    public boolean wentBack() {
        return !renumbered.isEmpty();
    }

    /** An operation's version for comparisons, not for messages; see {@link LogGenerations}. */
    public Version version(Operation operation) {
        return wentBack()
                ? renumbered.getOrDefault(operation.id(), operation.version())
                : operation.version();
    }

    public boolean leaderless() {
        return leaderless;
    }

    /** Whether the second version of an object is certainly newer than the first. */
    public boolean precedes(Version older, Version newer) {
        return leaderless ? older.compareTo(newer) < 0 : older.precedes(newer);
    }

    /** The version that a read returned; see {@link Deletions}. */
    public Version seen(Operation read) {
        return wentBack() ? version(read) : deletions.seen(read);
    }

    /** The version that a read returned if its client knew this one; see {@link Deletions}. */
    public Version seenAfter(Version known, Operation read) {
        return wentBack() ? version(read) : deletions.seenAfter(known, read);
    }
}
