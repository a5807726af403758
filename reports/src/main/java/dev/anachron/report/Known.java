package dev.anachron.report;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The subjects for which reports have a rule of their own. */
public enum Known implements Subject {
    /** The subject if each variant is meant to break a promise of its own. */
    PROMISES("promises"),

    /** The subject if nothing is expected: the gravest thing that happened in each run. */
    OUTCOME("outcome"),

    // Promises
    AGREEMENT("agreement"),
    INTEGRITY("integrity"),
    VALIDITY("validity"),
    TERMINATION("termination"),
    DURABILITY("durability"),
    NOTHING_LOST("nothing-lost"),
    CONVERGENCE("convergence"),
    MUTUAL_EXCLUSION("mutual-exclusion"),
    NO_OVERDRAFT("no-overdraft"),
    CONSTANT_TOTAL("constant-total"),
    READ_UNCOMMITTED("read-uncommitted"),
    CURSOR_STABILITY("cursor-stability"),
    READ_COMMITTED("read-committed"),
    MONOTONIC_ATOMIC_VIEW("monotonic-atomic-view"),
    READ_ATOMIC("read-atomic"),
    TRANSACTIONAL_CAUSAL("transactional-causal"),
    SNAPSHOT_ISOLATION("snapshot-isolation"),
    SERIALIZABLE("serializable"),
    STRICT_SERIALIZABLE("strict-serializable"),
    LINEARIZABLE("linearizable"),
    SEQUENTIAL("sequential"),
    CAUSAL("causal"),
    PRAM("pram"),
    REGULAR("regular"),
    CONSISTENT_PREFIX("consistent-prefix"),
    READ_YOUR_WRITES("read-your-writes"),
    MONOTONIC_READS("monotonic-reads"),
    SINGLE_SYSTEM_IMAGE("single-system-image"),
    ELECTION_SAFETY("election-safety"),
    STATE_MACHINE_SAFETY("state-machine-safety"),
    LEADER_COMPLETENESS("leader-completeness"),
    LOG_MATCHING("log-matching"),
    LEADER_APPEND_ONLY("leader-append-only"),
    TOKEN_ORDER("token-order"),
    SESSION_LIFETIME("session-lifetime"),
    NO_EXCEPTIONS("no-exceptions"),
    NO_STORMS("no-storms"),
    CLOCK_CONDITION("clock-condition"),

    // Counts of errors
    STALE_READS("stale-reads"),
    LOST_WRITES("lost-writes"),
    LOST_UPDATES("lost-updates"),
    MISSING_MONEY("missing-money"),
    DOUBLE_CLAIMS("double-claims"),
    SURPLUS_ADDITIONS("surplus-additions"),
    LOST_ADDITIONS("lost-additions"),
    LOST_ITEMS("lost-items"),
    RETURNED_ITEMS("returned-items"),
    EMPTY_READS("empty-reads"),
    BELATED_WRITES("belated-writes"),

    // Other measures
    AVAILABILITY("availability"),
    OUTAGE("unavailable-for"),
    ELECTIONS("elections"),
    LEADER_CHANGES("leader-changes"),
    CONVERGED_AFTER("converged-after"),
    DIVERGED_FOR("diverged-for"),
    STALENESS_MAX("staleness.max"),
    STALE_SHARE("stale-share"),
    ABORTS("aborts"),
    THROUGHPUT("throughput"),
    QUEUE_GROWTH("queue-growth"),
    LONGEST_QUEUE("longest-queue"),
    MESSAGES_PER_OPERATION("messages-per-operation");

    private static final Map<String, Subject> BY_KEY =
            Arrays.stream(values()).collect(Collectors.toMap(Known::key, known -> known));

    private final String key;

    Known(String key) {
        this.key = key;
    }

    @Override
    public String key() {
        return key;
    }

    static Optional<Subject> withKey(String key) {
        return Optional.ofNullable(BY_KEY.get(key));
    }
}
