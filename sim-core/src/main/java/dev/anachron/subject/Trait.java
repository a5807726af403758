package dev.anachron.subject;

/** A property of a promise or measure for which checks or reports have a rule. */
public enum Trait {
    /** Only a read at a lagging replica can put the subject to the test. */
    NEEDS_OLD_READ,

    /** A history can only be judged if it shows which operations ended before others began. */
    NEEDS_REAL_TIME,

    /** A history can only be judged if it shows the process of each operation. */
    NEEDS_PROCESSES,

    /** A lost write would show in the subject. */
    SHOWS_LOSSES,

    /** The subject counts or forbids the lost updates of transactions. */
    OF_LOST_UPDATES,

    /** The subject is about clients that wait for answers. */
    OF_WAITS,

    /** The subject is the number or duration of elections. */
    OF_ELECTIONS,

    /** The subject concerns leaders and outages, which no single operation shows. */
    OF_WHOLE_RUN,

    /** The promise is one of the five properties of the Raft paper (figure 3). */
    RAFT_SAFETY,

    /** Readers ask about this promise first, so a table names it beside weaker violated ones. */
    ALWAYS_NAMED,

    /** The promise forbids stale reads of a register. A table names linearizability for it. */
    OF_REGISTERS
}
