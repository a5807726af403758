package dev.anachron.subject;

import static dev.anachron.subject.Trait.NEEDS_OLD_READ;
import static dev.anachron.subject.Trait.OF_ELECTIONS;
import static dev.anachron.subject.Trait.OF_LOST_UPDATES;
import static dev.anachron.subject.Trait.OF_WAITS;
import static dev.anachron.subject.Trait.OF_WHOLE_RUN;
import static dev.anachron.subject.Trait.SHOWS_LOSSES;

import java.util.List;

/** A group of measures that reports treat alike, with the traits of its members. */
public enum Family {
    /** The time that requests took. */
    LATENCY(OF_WAITS),

    /** How many reads were stale, or how stale. */
    STALENESS(NEEDS_OLD_READ),

    /** The outages of clients. */
    AVAILABILITY(OF_WAITS, OF_WHOLE_RUN),

    ELECTION_COUNT(OF_WAITS, OF_ELECTIONS, OF_WHOLE_RUN),

    ELECTION_TIME(OF_ELECTIONS, OF_WHOLE_RUN),

    /** How often the cluster changed its leader, and how soon it worked again. */
    RECOVERY(OF_WHOLE_RUN),

    /** Acknowledged changes that are missing in the end. */
    LOSSES(SHOWS_LOSSES),

    /** Changes that were overwritten by a client that had not seen them. */
    LOST_UPDATES(SHOWS_LOSSES, OF_LOST_UPDATES),

    /** A promise, or a measure for which reports have no rule. */
    NONE;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<Trait> traits;

    Family(Trait... traits) {
        this.traits = List.of(traits);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
