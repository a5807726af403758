package dev.anachron.player;

import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * A variant's run in the form that the page's player needs. Times are nanoseconds of true time. In
 * a column of differences, each number after the first is the difference to the one before, which
 * compresses well. A text in a column is an index into {@code words}; -1 means none.
 *
 * @param variant the name of the variant
 * @param anchor the anchor of its section of the page
 * @param endNanos the end of the run
 * @param windows the stretches whose events are included; one for the whole run if it is short
 * @param parties the parties, nodes first
 * @param words every text once
 * @param kinds the kinds of events by number
 * @param events the events in order
 * @param messages the messages
 * @param operations the clients' operations
 * @param faults the faults
 * @param reigns the times in which a node believed that it led
 * @param tenures the times in which a client had a lock, according to the lock service
 * @param story the sentences that explain a violation; empty for none
 * @param moments the moments of interest, in the order of time
 * @param log the lines that nodes logged within the windows
 * @param again how to repeat the run
 * @param interior the states of the nodes
 * @param briefs the short forms of values that do not fit on a card
 */
public record Film(
        String variant,
        String anchor,
        long endNanos,
        List<Window> windows,
        List<Party> parties,
        List<String> words,
        List<String> kinds,
        Events events,
        Messages messages,
        Operations operations,
        List<Fault> faults,
        List<Reign> reigns,
        List<Tenure> tenures,
        List<Sentence> story,
        List<Moment> moments,
        List<Logged> log,
        Again again,
        NodeStates interior,
        List<Brief> briefs) {

    /** The full text of a value and its short form, both as indexes into {@code words}. */
    public record Brief(int text, int brief) {}

    /**
     * A stretch whose events are all included.
     *
     * @param firstEvent the number of its first event in the whole run
     * @param events the number of its events
     */
    public record Window(long fromNanos, long toNanos, long firstEvent, long events) {}

    /**
     * A node or a client.
     *
     * @param shard empty for clients, routers, and in an undivided cluster
     * @param region empty for clients, and for nodes in no region
     */
    public record Party(String name, boolean client, String shard, String region) {}

    /**
     * The events.
     *
     * @param at the times of the events, as differences
     * @param kind the numbers of their kinds
     * @param party the party; -1 for none
     * @param text the event in words; none for messages, which have their own text
     * @param link the row of the message, the number of the operation, or the row of the fault; -1
     *     for other events
     * @param stops the rows of the events after which a process did not run; not a column
     */
    public record Events(
            Numbers at, Numbers kind, Numbers party, Numbers text, Numbers link, Numbers stops) {}

    /**
     * The messages. A copy has a row of its own.
     *
     * @param number the message's {@code id} in the trace; copies share it
     * @param type the name of its kind
     * @param text the message
     * @param sent the sending times, as differences
     * @param arrived the time from the sending to the arrival; -1 if it did not arrive
     * @param ended the time from the sending until it was handled or lost; -1 if it was still under
     *     way at the end
     * @param fate 0 for delivered, 1 for lost, 2 for under way at the end, 3 for a delivered copy
     * @param why the cause of a loss; none if it was not lost
     * @param answer the value in a successful answer to a client, or the gist of another message
     * @param operation the {@code id} of the operation that its client's connection waited for; -1
     *     for none
     */
    public record Messages(
            Numbers number,
            Numbers type,
            Numbers text,
            Numbers from,
            Numbers to,
            Numbers sent,
            Numbers arrived,
            Numbers ended,
            Numbers fate,
            Numbers why,
            Numbers answer,
            Numbers operation) {}

    /**
     * The clients' operations, in the order of their numbers.
     *
     * @param id the number in the history
     * @param invoked the start, as differences
     * @param returned the duration; -1 if it never returned
     * @param outcome in Jepsen's words: {@code ok}, {@code fail}, {@code info}
     * @param failure how it ended without success, as the pictures say it: {@code refused}; none if
     *     it succeeded
     * @param call the command
     * @param brief the command in short
     * @param argument the value that it writes, adds or removes; none for other commands
     * @param many 1 if the answer to a read, or else the argument, has several items; otherwise 0
     * @param result the answer; none for commands without one
     * @param key the object
     * @param servedBy the node that answered; -1 for none
     * @param kind 0 for a read, 1 for a change
     * @param mark 0 for none, 1 for an error, 2 for the write that it missed, 3 for another
     *     part of the proof
     * @param stale 1 for a stale read, otherwise 0
     */
    public record Operations(
            Numbers id,
            Numbers client,
            Numbers invoked,
            Numbers returned,
            Numbers outcome,
            Numbers failure,
            Numbers call,
            Numbers brief,
            Numbers argument,
            Numbers many,
            Numbers result,
            Numbers key,
            Numbers servedBy,
            Numbers kind,
            Numbers mark,
            Numbers stale) {}

    /**
     * The faults.
     *
     * @param splits whether the fault divided the parties into groups
     * @param bit whether the fault had an effect
     * @param number the fault's number among the faults of the scenario, from 1; 0 if it has none
     */
    public record Fault(
            long atNanos,
            long untilNanos,
            String what,
            FaultType type,
            boolean splits,
            List<Integer> parties,
            boolean bit,
            int number) {}

    /**
     * A time in which a node believed that it led.
     *
     * @param outvotedNanos the time from which a later leader existed; the end if there was none
     * @param era {@code term 3}
     */
    public record Reign(int party, long fromNanos, long toNanos, long outvotedNanos, String era) {}

    /** A line of a node's own log. */
    public record Logged(long atNanos, int party, String level, String text) {}

    /** A time in which a client had a lock. */
    public record Tenure(String lock, int party, long token, long fromNanos, long toNanos) {}

    /**
     * How to repeat the run with changes.
     *
     * @param scenario the scenario's name
     * @param command the command that runs all variants of the scenario
     * @param sets the changes of that command, each as {@code path=value}
     * @param changes the changes of this variant, each as {@code path: value}
     */
    public record Again(String scenario, String command, List<String> sets, List<String> changes) {}

    /**
     * A sentence of the explanation.
     *
     * @param operation the operation that it is about; -1 for none
     * @param parties the names of the parties that it is about, the one that acted first
     */
    public record Sentence(long atNanos, int operation, String text, List<String> parties) {}

    /**
     * A moment of interest.
     *
     * @param kind {@code violation}, {@code fault}, {@code heal} or {@code leader}
     * @param leader the name of the node that begins to lead; empty for the other kinds
     */
    public record Moment(long atNanos, String kind, String text, String leader) {
        /**
         * The kind of the moment at which a reader changes the run. If there is one, the film of a
         * long run is cut around it alone.
         */
        public static final String PLAYHEAD = "playhead";

        /** A moment at which no node begins to lead. */
        public Moment(long atNanos, String kind, String text) {
            this(atNanos, kind, text, "");
        }
    }
}
