package dev.anachron.protocol.paxos;

import dev.anachron.base.Version;
import dev.anachron.protocol.paxos.PaxosMessage.Promise;
import dev.anachron.protocol.paxos.PaxosMessage.Refused;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@link PaxosProtocol}, typed, and the rules of the paper that a scenario can
 * break: each is a method, and its known mistakes ({@link Bug}) are in it.
 *
 * @param distinguished whether one proposer is elected and proposes for all (section 3)
 * @param minTimeoutNanos the least time that a proposer waits for a majority, or a node for its
 *     leader
 * @param maxTimeoutNanos the longest such time
 * @param heartbeatNanos the time between two heartbeats, and between two questions of a learner
 * @param backOffNanos the longest time that a refused proposer waits after its first refusal
 * @param bugs the rules that are broken
 */
record Rules(
        boolean distinguished,
        long minTimeoutNanos,
        long maxTimeoutNanos,
        long heartbeatNanos,
        long backOffNanos,
        Set<Bug> bugs) {
    static final String ONE = "one";
    static final String ALL = "all";

    /** After this many refusals in a row the longest wait does not double any more. */
    private static final int DOUBLINGS = 6;

    static Rules of(Settings settings) {
        Settings.Range timeout = settings.range("timeout");
        return new Rules(
                settings.choice("proposers").equals(ONE),
                timeout.lowNanos(),
                timeout.highNanos(),
                settings.duration("heartbeat"),
                settings.duration("back-off"),
                Spelling.constants(Bug.class, settings.names("bugs")));
    }

    private boolean has(Bug bug) {
        return bugs.contains(bug);
    }

    // Ballots

    /** Section 2.2: no two nodes have a ballot in common. {@code place} counts the nodes from 1. */
    Ballots ballots(int place, int nodes) {
        return new Ballots(has(Bug.PROMISE_TWICE) ? 0 : place, nodes);
    }

    /**
     * A proposer's next ballot is above this one. It uses none twice, even after a crash (section
     * 2.5), and one that is too low would be refused (section 2.4).
     *
     * @param last the proposer's last ballot, which it forgets in a crash
     * @param heardOf the highest ballot that it was refused for
     * @param promised the highest ballot that its own acceptor has promised, which a crash does not
     *     change
     */
    long highestKnown(long last, long heardOf, long promised) {
        if (has(Bug.CREEP)) {
            return last;
        }
        return Math.max(Math.max(last, heardOf), has(Bug.REUSE_BALLOT) ? Ballots.NONE : promised);
    }

    // Phase 1

    /**
     * Phase 1(b): an acceptor promises only a ballot that is higher than all that it has promised.
     */
    boolean mayPromise(long ballot, long promised) {
        return ballot > promised || (ballot == promised && has(Bug.PROMISE_TWICE));
    }

    /** Section 2.5: an acceptor saves a promise before it gives it. */
    boolean savesPromises() {
        return !has(Bug.FORGET_PROMISE);
    }

    /**
     * A promise counts for the ballot that it was given to, not for a later one of the same
     * proposer.
     */
    boolean counts(Promise promise, long ballot) {
        return promise.ballot() == ballot || has(Bug.COUNT_STALE_PROMISES);
    }

    /**
     * The answer as the proposer understands it: unchanged, unless a bug turns a refusal into a
     * promise.
     */
    PaxosMessage understood(PaxosMessage answer) {
        return answer instanceof Refused refused && has(Bug.COUNT_REFUSALS)
                ? new Promise(refused.ballot(), List.of())
                : answer;
    }

    // Phase 2

    /**
     * P2c, the heart of Paxos: a proposer takes the value that was accepted with the highest
     * ballot, among those that a majority reports. This value may have been chosen. Only if nothing
     * is reported the proposer is free.
     *
     * <pre>
     *                      A     B     C     D     E
     *   ballot 11, n1      x     x                       no majority: not chosen
     *   ballot 12, n2                  y     y     y     chosen
     *   ballot 13, n3      hears x@11, x@11 and y@12 from A, B and C
     *                      and has to propose y
     * </pre>
     *
     * <p>Ballot 12 was free to propose y, since C, D and E had accepted nothing. With x, which most
     * acceptors report, or with a value of its own ballot 13 would choose a second value.
     *
     * @param reported the proposals for one instance that a majority of acceptors has accepted;
     *     null when there are none
     */
    Decree valueFor(@Nullable List<Proposal> reported, Decree own) {
        if (reported == null || has(Bug.PROPOSE_OWN_VALUE)) {
            return own;
        }
        ToLongFunction<Proposal> weight = has(Bug.PROPOSE_MOST_FREQUENT)
                ? proposal -> frequency(proposal, reported)
                : Proposal::ballot;
        return Collections.max(reported, Comparator.comparingLong(weight)).value();
    }

    private static long frequency(Proposal proposal, List<Proposal> reported) {
        return reported.stream()
                .filter(other -> other.value().equals(proposal.value()))
                .count();
    }

    /**
     * Section 2.3: a value is chosen when a majority accepts one proposal, so an acceptance counts
     * for this proposal alone. Null when the proposal is not open any more.
     */
    @Nullable
    Open counted(Version accepted, SortedMap<Version, Open> open) {
        return has(Bug.MIX_BALLOTS)
                ? open.values().stream()
                        .filter(pending -> pending.proposal().instance() == accepted.position())
                        .reduce((_, later) -> later)
                        .orElse(null)
                : open.get(accepted);
    }

    // Progress, and the state machine

    /**
     * Section 2.4: a refused proposer waits for a random time, which can be longer after each
     * refusal.
     */
    long longestBackOffNanos(int refusals) {
        return has(Bug.NO_BACK_OFF) ? 0 : backOffNanos << Math.min(refusals, DOUBLINGS);
    }

    /**
     * Section 3: commands are executed in the order of their instances, so a gap stops the state
     * machine.
     */
    @Nullable
    Proposal nextToExecute(Proposal learned, @Nullable Proposal afterLast) {
        return has(Bug.EXECUTE_PAST_GAPS) ? learned : afterLast;
    }
}
