package dev.anachron.subject;

import static dev.anachron.subject.Gravity.BACKWARD_READ;
import static dev.anachron.subject.Gravity.DIRTY_READ;
import static dev.anachron.subject.Gravity.DIRTY_WRITE;
import static dev.anachron.subject.Gravity.DIVERGENCE;
import static dev.anachron.subject.Gravity.EARLY_EXPIRY;
import static dev.anachron.subject.Gravity.FAILED_NODE;
import static dev.anachron.subject.Gravity.FRACTURED_READ;
import static dev.anachron.subject.Gravity.LOST_UPDATE;
import static dev.anachron.subject.Gravity.LOST_WRITE;
import static dev.anachron.subject.Gravity.MISSED_OWN_WRITE;
import static dev.anachron.subject.Gravity.NO_LINEARIZATION;
import static dev.anachron.subject.Gravity.NO_PROGRESS;
import static dev.anachron.subject.Gravity.NO_SERIAL_ORDER;
import static dev.anachron.subject.Gravity.NO_SNAPSHOT;
import static dev.anachron.subject.Gravity.OLD_TOKEN;
import static dev.anachron.subject.Gravity.OUTDATED_UPDATE;
import static dev.anachron.subject.Gravity.REMOVED_ENTRY;
import static dev.anachron.subject.Gravity.SPLIT_BRAIN;
import static dev.anachron.subject.Gravity.STALE_READ;
import static dev.anachron.subject.Gravity.UNRANKED;
import static dev.anachron.subject.Gravity.WRONG_BALANCE;
import static dev.anachron.subject.Gravity.WRONG_DECISION;
import static dev.anachron.subject.Gravity.WRONG_LOG;
import static dev.anachron.subject.PromiseWording.words;
import static dev.anachron.subject.Trait.ALWAYS_NAMED;
import static dev.anachron.subject.Trait.NEEDS_OLD_READ;
import static dev.anachron.subject.Trait.NEEDS_PROCESSES;
import static dev.anachron.subject.Trait.NEEDS_REAL_TIME;
import static dev.anachron.subject.Trait.OF_LOST_UPDATES;
import static dev.anachron.subject.Trait.OF_REGISTERS;
import static dev.anachron.subject.Trait.OF_WAITS;
import static dev.anachron.subject.Trait.RAFT_SAFETY;
import static dev.anachron.subject.Trait.SHOWS_LOSSES;

import dev.anachron.spi.Spelling;
import dev.anachron.spi.StepRule;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Everything that a run can keep or violate. A row has the gravity of a violation, the words and
 * the traits. The key is the constant's name as scenarios spell it, and the rows are in the order
 * of their keys. The definition of each promise is in its checker.
 */
public enum Promise implements Subject {
    ACKNOWLEDGED_ENTRIES_STAY(UNRANKED, words()),
    AGREEMENT(
            WRONG_DECISION,
            words().kept("one value was chosen")
                    .broken("two values were chosen")
                    .mark("another value!")),
    CAUSAL(
            UNRANKED,
            words().noun("causal consistency")
                    .kept("causes were seen first")
                    .broken("an effect was seen without its cause"),
            NEEDS_OLD_READ,
            NEEDS_PROCESSES),
    CAUSAL_CONVERGENCE(UNRANKED, words(), NEEDS_PROCESSES),
    CHOSEN_BY_QUORUM(UNRANKED, words()),
    CLOCK_CONDITION(
            UNRANKED,
            words().kept("causes got earlier times")
                    .broken("an effect was timed before its cause")
                    .mark("not later!"),
            ALWAYS_NAMED),
    COMMITTED_IN_OWN_TERM(UNRANKED, words()),
    COMMITTED_ON_QUORUM(UNRANKED, words()),
    CONSISTENT_FACTS(UNRANKED, words()),
    CONSISTENT_PREFIX(UNRANKED, words(), NEEDS_OLD_READ, NEEDS_PROCESSES),
    CONSTANT_TOTAL(
            FRACTURED_READ,
            words().kept("the total stayed the same").broken("a read found another total")),
    CONVERGENCE(
            DIVERGENCE,
            words().kept("the copies agreed in the end").broken("the copies differed too long"),
            NEEDS_REAL_TIME,
            NEEDS_PROCESSES),
    CURSOR_STABILITY(
            OUTDATED_UPDATE,
            words().kept("no update was lost").broken("an update was lost"),
            OF_LOST_UPDATES),
    DURABILITY(
            LOST_WRITE,
            words().kept("no write was lost").broken("an acknowledged write was lost"),
            SHOWS_LOSSES),
    ELECTED_BY_QUORUM(UNRANKED, words()),
    ELECTION_RESTRICTION(UNRANKED, words()),
    ELECTION_SAFETY(
            SPLIT_BRAIN,
            words().kept("no term had two leaders")
                    .broken("one term had two leaders")
                    .mark("second leader!"),
            RAFT_SAFETY),
    EXECUTED_ONCE(UNRANKED, words()),
    INTEGRITY(
            WRONG_DECISION,
            words().kept("every node decided once")
                    .broken("a node changed its decision")
                    .mark("changed its mind!")),
    LEADER_APPEND_ONLY(
            REMOVED_ENTRY,
            words().kept("leaders only appended").broken("a leader removed an entry"),
            RAFT_SAFETY),
    LEADER_COMPLETENESS(
            WRONG_LOG,
            words().kept("leaders had all committed entries")
                    .broken("a leader lacked a committed entry")
                    .mark("lacks it!"),
            RAFT_SAFETY),
    LINEARIZABLE(
            NO_LINEARIZATION,
            words().noun("linearizability")
                    .kept("the store was linearizable")
                    .broken("the store was not linearizable"),
            NEEDS_OLD_READ,
            NEEDS_REAL_TIME,
            SHOWS_LOSSES,
            ALWAYS_NAMED),
    /** No checker judges this promise. A hunt demands that the cluster serves after its faults. */
    LIVENESS(UNRANKED, words()),
    LOG_MATCHING(
            WRONG_LOG,
            words().kept("the logs matched").broken("the logs differed").mark("logs differ!"),
            RAFT_SAFETY),
    MONOTONIC_ATOMIC_VIEW(FRACTURED_READ, words()),
    MONOTONIC_READS(
            BACKWARD_READ,
            words().kept("no read went back in time").broken("a read went back in time"),
            NEEDS_OLD_READ,
            NEEDS_PROCESSES),
    MONOTONIC_WRITES(UNRANKED, words(), NEEDS_PROCESSES),
    MUTUAL_EXCLUSION(
            LOST_UPDATE,
            words().kept("one holder acted at a time")
                    .broken("two clients acted as holders of one lock")
                    .mark("two at once!")),
    NO_EXCEPTIONS(
            FAILED_NODE,
            words().kept("no node threw an exception").broken("a node threw an exception")),
    NO_OVERDRAFT(
            WRONG_BALANCE,
            words().kept("no account was overdrawn").broken("an account was overdrawn")),
    NO_STORMS(
            FAILED_NODE,
            words().kept("there was no storm").broken("there was a storm of messages or timers")),
    NOTHING_LOST(
            UNRANKED,
            words().kept("nothing was lost")
                    .broken("a change was lost that had been acknowledged or read"),
            SHOWS_LOSSES),
    ONE_STATE_PER_POSITION(UNRANKED, words()),
    ONE_VOTE_PER_TERM(UNRANKED, words()),
    ORDERED_LOGS(UNRANKED, words()),
    PARALLEL_SNAPSHOT_ISOLATION(UNRANKED, words()),
    PRAM(UNRANKED, words().noun("PRAM consistency"), NEEDS_OLD_READ, NEEDS_PROCESSES),
    PREFIX(UNRANKED, words().noun("prefix consistency")),
    PROMISES_NEVER_FALL(UNRANKED, words()),
    READ_ATOMIC(FRACTURED_READ, words()),
    READ_COMMITTED(DIRTY_READ, words()),
    READ_UNCOMMITTED(DIRTY_WRITE, words()),
    READ_YOUR_WRITES(
            MISSED_OWN_WRITE,
            words().kept("clients saw their own writes").broken("a client missed its own write"),
            NEEDS_OLD_READ,
            NEEDS_PROCESSES),
    READS_CONFIRMED_BY_QUORUM(UNRANKED, words()),
    READS_SEE_COMMITS(UNRANKED, words()),
    REGULAR(
            UNRANKED,
            words().noun("regular semantics"),
            NEEDS_OLD_READ,
            NEEDS_REAL_TIME,
            OF_REGISTERS),
    REPEATABLE_READ(UNRANKED, words()),
    SAFE(UNRANKED, words().noun("safe semantics"), NEEDS_REAL_TIME, OF_REGISTERS),
    SAFE_PROPOSALS(UNRANKED, words()),
    SAFE_RECONFIGURATION(UNRANKED, words()),
    SEQUENTIAL(
            UNRANKED,
            words().noun("sequential consistency")
                    .kept("one order fitted all clients")
                    .broken("no order fitted all clients"),
            NEEDS_OLD_READ,
            NEEDS_PROCESSES),
    SERIALIZABLE(
            NO_SERIAL_ORDER,
            words().noun("serializability")
                    .kept("the store was serializable")
                    .broken("the store was not serializable"),
            ALWAYS_NAMED),
    SESSION_LIFETIME(
            EARLY_EXPIRY,
            words().kept("no session ended too early").broken("a session ended too early")),
    SINGLE_SYSTEM_IMAGE(
            STALE_READ,
            words().kept("no client went back in time")
                    .broken("a client went back in time")
                    .mark("older than before!")),
    SNAPSHOT_ISOLATION(NO_SNAPSHOT, words()),
    STATE_MACHINE_SAFETY(
            SPLIT_BRAIN,
            words().kept("nodes executed the same commands")
                    .broken("nodes executed different commands")
                    .mark("not the same!"),
            RAFT_SAFETY),
    STRICT_SERIALIZABLE(NO_SERIAL_ORDER, words().noun("strict serializability")),
    STRONG_CLOCK_CONDITION(
            UNRANKED,
            words().kept("times showed what came before")
                    .broken("times hid what came before")
                    .mark("without knowing of it!")),
    STRONG_CURSOR_STABILITY(UNRANKED, words()),
    STRONG_MONOTONIC_ATOMIC_VIEW(UNRANKED, words()),
    STRONG_PARALLEL_SNAPSHOT_ISOLATION(UNRANKED, words()),
    STRONG_PREFIX(UNRANKED, words()),
    STRONG_READ_ATOMIC(UNRANKED, words()),
    STRONG_READ_COMMITTED(UNRANKED, words()),
    STRONG_READ_UNCOMMITTED(UNRANKED, words()),
    STRONG_REPEATABLE_READ(UNRANKED, words()),
    STRONG_SESSION_CURSOR_STABILITY(UNRANKED, words()),
    STRONG_SESSION_MONOTONIC_ATOMIC_VIEW(UNRANKED, words()),
    STRONG_SESSION_PARALLEL_SNAPSHOT_ISOLATION(UNRANKED, words()),
    STRONG_SESSION_PREFIX(UNRANKED, words()),
    STRONG_SESSION_READ_ATOMIC(UNRANKED, words()),
    STRONG_SESSION_READ_COMMITTED(UNRANKED, words()),
    STRONG_SESSION_READ_UNCOMMITTED(UNRANKED, words()),
    STRONG_SESSION_REPEATABLE_READ(UNRANKED, words()),
    STRONG_SESSION_SERIALIZABLE(UNRANKED, words().noun("strong session serializability")),
    STRONG_SESSION_SNAPSHOT_ISOLATION(UNRANKED, words()),
    STRONG_SESSION_TRANSACTIONAL_CAUSAL(UNRANKED, words()),
    STRONG_SNAPSHOT_ISOLATION(UNRANKED, words()),
    STRONG_TRANSACTIONAL_CAUSAL(UNRANKED, words()),
    TERMINATION(
            NO_PROGRESS,
            words().kept("the work finished").broken("the work never finished"),
            OF_WAITS),
    TERMS_NEVER_FALL(UNRANKED, words()),
    TOKEN_ORDER(
            OLD_TOKEN,
            words().kept("no old token was accepted").broken("an old token was accepted")),
    TRANSACTIONAL_CAUSAL(FRACTURED_READ, words().noun("transactional causal consistency")),
    TRUE_MATCH_INDEX(UNRANKED, words()),
    UNIQUE_IDS(UNRANKED, words().kept("all ids differed").broken("an id was given twice")),
    VALIDITY(
            WRONG_DECISION,
            words().kept("only proposed values were chosen")
                    .broken("an unproposed value was chosen")),
    WRITES_FOLLOW_READS(UNRANKED, words(), NEEDS_PROCESSES);

    private static final Map<String, Promise> OF_KEY = new TreeMap<>();

    static {
        for (Promise promise : values()) {
            OF_KEY.put(promise.key, promise);
        }
    }

    private final String key = Spelling.of(this);
    private final Gravity gravity;

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final PromiseWording words;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<Trait> traits;

    Promise(Gravity gravity, PromiseWording words, Trait... traits) {
        this.gravity = gravity;
        this.words = words;
        this.traits = List.of(traits);
    }

    /** The promise that each step keeps this rule. */
    public static Promise of(StepRule rule) {
        return valueOf(rule.name());
    }

    /** The promise with exactly this key. */
    public static Optional<Promise> named(String key) {
        return Optional.ofNullable(OF_KEY.get(key));
    }

    /** The key for a noun that a user wrote, with spaces or hyphens; any other text as it is. */
    public static String keyFor(String written) {
        String noun = written.replace('-', ' ');
        return Arrays.stream(values())
                .filter(promise -> !promise.words.noun().isEmpty())
                .filter(promise -> promise.noun().equalsIgnoreCase(noun))
                .map(Promise::key)
                .findFirst()
                .orElse(written);
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public String noun() {
        return words.noun().isEmpty() ? key : words.noun();
    }

    @Override
    public String kept() {
        return words.kept().isEmpty() ? Subject.super.kept() : words.kept();
    }

    @Override
    public String broken() {
        return words.broken().isEmpty() ? Subject.super.broken() : words.broken();
    }

    @Override
    public String mark() {
        return words.mark().isEmpty() ? Subject.super.mark() : words.mark();
    }

    @Override
    public Gravity gravity() {
        return gravity;
    }

    @Override
    public boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
