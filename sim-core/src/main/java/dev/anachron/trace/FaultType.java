package dev.anachron.trace;

import dev.anachron.spi.FailureMode;

import java.util.List;

/**
 * The types of faults, each with its words and traits. Checkers, stories and reports ask for a
 * trait and keep no lists of types, so the constructor demands all that a new type must decide.
 * Results store the names of these constants.
 */
public enum FaultType {
    PARTITION(
            "partition",
            "of",
            Label.WITHOUT_TIME,
            Effect.DROPS,
            Course.CONTINUOUS,
            Leader.DEPOSED,
            Votes.MAY_FAIL,
            Recovery.PREVENTED,
            List.of(FailureMode.LOSS)),
    LOSS(
            "message loss",
            "of",
            Label.WITHOUT_TIME,
            Effect.DROPS,
            Course.CONTINUOUS,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.PREVENTED,
            List.of(FailureMode.LOSS)),
    DELAY(
            "delay",
            "of",
            Label.WITH_TIME,
            Effect.DELAYS,
            Course.CONTINUOUS,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.PREVENTED,
            List.of(FailureMode.DELAY)),
    JAM(
            "jam",
            "of",
            Label.WITHOUT_TIME,
            Effect.HOLDS,
            Course.CONTINUOUS,
            Leader.DEPOSED,
            Votes.MAY_FAIL,
            Recovery.PREVENTED,
            List.of(FailureMode.DELAY, FailureMode.REORDERING)),
    HOLD(
            "hold",
            "of",
            Label.WITHOUT_TIME,
            Effect.HOLDS,
            Course.EVENT,
            Leader.DEPOSED,
            Votes.MAY_FAIL,
            Recovery.PREVENTED,
            List.of(FailureMode.DELAY, FailureMode.REORDERING)),
    REORDERING(
            "reordering",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.CONTINUOUS,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.DELAY, FailureMode.REORDERING)),
    DUPLICATION(
            "duplication",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.CONTINUOUS,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.DUPLICATION)),
    CORRUPTION(
            "corruption",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.CONTINUOUS,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.PREVENTED,
            List.of(FailureMode.values())),
    BANDWIDTH(
            "bandwidth limit",
            "of",
            Label.WITHOUT_TIME,
            Effect.THROTTLES,
            Course.CONTINUOUS,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.PREVENTED,
            List.of(FailureMode.DELAY, FailureMode.LOSS)),
    SPARING(
            "sparing of messages",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.EVENT,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.REORDERING)),
    CRASH(
            "crash",
            "of",
            Label.WITHOUT_TIME,
            Effect.CRASHES,
            Course.EVENT,
            Leader.DEPOSED,
            Votes.ARRIVE,
            Recovery.POSSIBLE,
            List.of(FailureMode.CRASH)),
    POWER_CUT(
            "power cut",
            "of",
            Label.WITHOUT_TIME,
            Effect.CUTS_POWER,
            Course.EVENT,
            Leader.DEPOSED,
            Votes.ARRIVE,
            Recovery.POSSIBLE,
            List.of(FailureMode.CRASH)),
    RESTART(
            "restart",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.INSTANT,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.CRASH)),
    ROLLING_RESTART(
            "rolling restart",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.ROLLING,
            Leader.DEPOSED,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.CRASH)),
    UPGRADE(
            "upgrade",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.ROLLING,
            Leader.DEPOSED,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.CRASH)),
    PAUSE(
            "pause",
            "of",
            Label.WITHOUT_TIME,
            Effect.PAUSES,
            Course.EVENT,
            Leader.DEPOSED,
            Votes.ARRIVE,
            Recovery.POSSIBLE,
            List.of(FailureMode.DELAY)),
    GARBAGE_COLLECTION(
            "garbage collection",
            "on",
            Label.WITH_TIME,
            Effect.PAUSES,
            Course.CONTINUOUS,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.DELAY)),
    SLOWNESS(
            "slowdown",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.CONTINUOUS,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.PREVENTED,
            List.of(FailureMode.DELAY)),
    FAILOVERS(
            "series of failovers",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.EVENT,
            Leader.DEPOSED,
            Votes.ARRIVE,
            Recovery.POSSIBLE,
            List.of(FailureMode.LOSS, FailureMode.CRASH)),
    TIMEOUT(
            "early timeout",
            "on",
            Label.WITHOUT_TIME,
            Effect.STEERS,
            Course.INSTANT,
            Leader.CHOSEN,
            Votes.ARRIVE,
            Recovery.POSSIBLE,
            List.of(FailureMode.WRONG_CLOCKS)),
    DISK(
            "disk fault",
            "on",
            Label.WITHOUT_TIME,
            Effect.IMPAIRS_DISKS,
            Course.EVENT,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.values())),
    CLOCK(
            "clock fault",
            "on",
            Label.WITH_TIME,
            Effect.OTHER,
            Course.EVENT,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.WRONG_CLOCKS)),
    BYZANTINE(
            "Byzantine fault",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.CONTINUOUS,
            Leader.DEPOSED,
            Votes.MAY_FAIL,
            Recovery.PREVENTED,
            List.of(FailureMode.TRAITORS)),
    TRANSFER(
            "leadership transfer",
            "to",
            Label.WITHOUT_TIME,
            Effect.STEERS,
            Course.INSTANT,
            Leader.CHOSEN,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.RECONFIGURATION)),
    MEMBERSHIP(
            "node addition",
            "of",
            Label.WITHOUT_TIME,
            Effect.STEERS,
            Course.INSTANT,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.RECONFIGURATION)),
    REMOVAL(
            "node removal",
            "of",
            Label.WITHOUT_TIME,
            Effect.STEERS,
            Course.INSTANT,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.RECONFIGURATION)),
    /** No fault of the scenario: a node has crashed by its own exception. */
    EXCEPTION(
            "exception",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.EVENT,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.values())),
    /** A fault of a recorded history that fits no type, or an aid of a search. */
    OTHER(
            "fault",
            "of",
            Label.WITHOUT_TIME,
            Effect.OTHER,
            Course.EVENT,
            Leader.STAYS,
            Votes.MAY_FAIL,
            Recovery.POSSIBLE,
            List.of(FailureMode.values()));

    /** Whether the label of a strike contains a time, as in "messages delayed by 80 ms". */
    private enum Label {
        WITH_TIME,
        WITHOUT_TIME
    }

    /** The main effect of a fault. */
    public enum Effect {
        /** Messages are lost. */
        DROPS,
        /** Messages take longer. */
        DELAYS,
        /** Messages wait until the fault ends. */
        HOLDS,
        /** Messages queue at their links. */
        THROTTLES,
        /** Processes are down until the fault ends. */
        CRASHES,
        /** Processes are down until the fault ends, and their disks lose unflushed writes. */
        CUTS_POWER,
        /** Processes stand still, and keep their state. */
        PAUSES,
        /** Disks are slow or full, or lose data. */
        IMPAIRS_DISKS,
        /** Nothing fails, but the nodes are made to change their leader or their members. */
        STEERS,
        /** An effect that no checker or report treats in a special way. */
        OTHER
    }

    /** How a fault extends in time. */
    public enum Course {
        /** The fault is over at once. */
        INSTANT,
        /** The fault strikes its targets one after the other, and then has nothing left to do. */
        ROLLING,
        /** The fault lasts until it heals, but a reader takes it for an event: "crash at 2 s". */
        EVENT,
        /** The fault acts until it heals: "delay from 2 s on". */
        CONTINUOUS
    }

    /** What a reader expects a fault to do to the leadership. */
    private enum Leader {
        /** A leader that is struck goes on leading. */
        STAYS,
        /** A leader that is struck is out of service, so another node takes over. */
        DEPOSED,
        /** The fault serves to make its target the leader. */
        CHOSEN
    }

    /** Whether a majority of running nodes surely gets each other's votes during a fault. */
    private enum Votes {
        ARRIVE,
        MAY_FAIL
    }

    /** Whether a store can recover while a fault lasts. Verdicts on lost writes depend on it. */
    private enum Recovery {
        /** The fault disturbs the store only when it begins and when it ends. */
        POSSIBLE,
        PREVENTED
    }

    private final String noun;
    private final String preposition;
    private final Label label;
    private final Effect effect;
    private final Course course;
    private final Leader leader;
    private final Votes votes;
    private final Recovery recovery;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<FailureMode> failureModes;

    FaultType(
            String noun,
            String preposition,
            Label label,
            Effect effect,
            Course course,
            Leader leader,
            Votes votes,
            Recovery recovery,
            List<FailureMode> failureModes) {
        this.noun = noun;
        this.preposition = preposition;
        this.label = label;
        this.effect = effect;
        this.course = course;
        this.leader = leader;
        this.votes = votes;
        this.recovery = recovery;
        this.failureModes = failureModes;
    }

    /** The name of this type of fault in a sentence, without an article. */
    public String noun() {
        return noun;
    }

    /** The word between the noun and the targets: "crash of n1", "disk fault on n1". */
    public String preposition() {
        return preposition;
    }

    public boolean hasTimeInLabel() {
        return label == Label.WITH_TIME;
    }

    public Effect effect() {
        return effect;
    }

    /** Whether the targets are down until the fault ends. */
    public boolean takesDown() {
        return effect == Effect.CRASHES || effect == Effect.CUTS_POWER;
    }

    public boolean strikesDisks() {
        return effect == Effect.IMPAIRS_DISKS || effect == Effect.CUTS_POWER;
    }

    /** Whether messages are lost or late, so that their receivers can fall behind. */
    public boolean hindersMessages() {
        return switch (effect) {
            case DROPS, DELAYS, HOLDS, THROTTLES -> true;
            case CRASHES, CUTS_POWER, PAUSES, IMPAIRS_DISKS, STEERS, OTHER -> false;
        };
    }

    public Course course() {
        return course;
    }

    /** Whether faults of this type usually last until they heal. */
    public boolean lasts() {
        return course != Course.INSTANT;
    }

    public boolean deposesLeader() {
        return leader == Leader.DEPOSED;
    }

    public boolean choosesLeader() {
        return leader == Leader.CHOSEN;
    }

    public boolean letsVotesArrive() {
        return votes == Votes.ARRIVE;
    }

    public boolean preventsRecovery() {
        return recovery == Recovery.PREVENTED;
    }

    /** The failures that such faults usually cause; all of them if the type is too general. */
    public List<FailureMode> failureModes() {
        return failureModes;
    }
}
