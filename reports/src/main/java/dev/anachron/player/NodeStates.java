package dev.anachron.player;

import dev.anachron.spi.NodeState.Meaning;

import java.util.List;

/**
 * The states of the nodes during the film's windows. All of it is stored in steps: a row is valid
 * from its time until the next row of the same list. A state that is valid when a window begins has
 * a row with its original, earlier time. Texts are indexes into {@link Film#words()}, and times "as
 * differences" are relative to the row before.
 *
 * @param states the roles and fields that nodes report; the values are words
 * @param logs the logs of nodes that have one
 * @param marks the positions up to which a log is committed, applied, or replaced by a snapshot
 * @param holdings the versions of objects at nodes
 * @param entries the short texts for the entries of the logs
 * @param versions the order of the versions in the holdings
 * @param leases leases and promises that last until a moment of some party's own clock
 * @param clocks the clocks that were wrong at some time
 * @param grips the links that faults affected
 * @param timeouts the longest running timer of each node
 */
public record NodeStates(
        List<Steps> states,
        List<Log> logs,
        List<Steps> marks,
        List<Holding> holdings,
        Entries entries,
        Versions versions,
        List<Lease> leases,
        List<Clock> clocks,
        List<Grip> grips,
        List<Timeouts> timeouts) {

    /**
     * The changes of one value of a node.
     *
     * @param at the times, as differences
     * @param value the new values; -1 for none
     */
    public record Steps(int party, String name, Meaning meaning, Numbers at, Numbers value) {}

    /**
     * The entries at the positions of a node's log, in the order of time.
     *
     * @param at the times, as differences
     * @param slot the positions
     * @param term the terms of the entries; -1 if an entry was removed
     * @param entry the contents of the entries; -1 if an entry was removed
     */
    public record Log(int party, Numbers at, Numbers slot, Numbers term, Numbers entry) {}

    /**
     * The versions of an object at a node.
     *
     * @param hint whether the node keeps them for another one
     * @param at the times, as differences
     * @param version the versions, separated by spaces; -1 for none
     * @param value the values
     */
    public record Holding(
            int party, String object, boolean hint, Numbers at, Numbers version, Numbers value) {
        /** Whether the node notes its versions; a database reports only values. */
        public boolean hasVersions() {
            return version.stream().anyMatch(word -> word >= 0);
        }
    }

    /**
     * A row for each different entry.
     *
     * @param text the entry's content, as in {@link Log#entry()}
     * @param id the protocol's own number for it; -1 for none
     * @param brief the entry's command in short
     */
    public record Entries(Numbers text, Numbers id, Numbers brief) {}

    /**
     * A row for each different set of versions.
     *
     * @param text the versions, as in {@link Holding#version()}
     * @param times the newest ones in seconds, if they are timestamps; otherwise -1
     * @param position the position of the newest one
     * @param epoch the epoch of the newest one
     * @param count the number of versions
     */
    public record Versions(
            Numbers text, Numbers times, Numbers position, Numbers epoch, Numbers count) {}

    /**
     * A lease of a party, or a promise that it gave.
     *
     * @param byWallClock whether the party measures it by its wall clock, not the monotonic one
     * @param backing whether this is a promise to respect the lease of another party
     * @param at the times at which it got a new end, as differences
     * @param until the end by that clock
     * @param ends the end in true time; -1 for never; not after {@code at} if it ended early
     */
    public record Lease(
            int party,
            String name,
            boolean byWallClock,
            boolean backing,
            Numbers at,
            Numbers until,
            Numbers ends) {}

    /**
     * The changes of a node's clocks.
     *
     * @param at the times, as differences
     * @param monotonic the error of the monotonic clock at that time; positive if it was ahead
     * @param monotonicPpb the drift of the monotonic clock from then on, in nanoseconds per second
     * @param wall the error of the wall clock
     * @param wallPpb the drift of the wall clock
     * @param uncertainty the greatest error that the wall clock claimed
     */
    public record Clock(
            int party,
            Numbers at,
            Numbers monotonic,
            Numbers monotonicPpb,
            Numbers wall,
            Numbers wallPpb,
            Numbers uncertainty) {}

    /**
     * The links that a fault affected while it lasted.
     *
     * @param fault the row of the fault
     * @param cut for each link, 1 if no message came through, 0 if some did
     */
    public record Grip(int fault, Numbers from, Numbers to, Numbers cut) {}

    /**
     * The changes of a node's longest running timer.
     *
     * @param at the times, as differences
     * @param name the timer's name; -1 if none runs
     * @param setMicros when it was set by the node's monotonic clock, less the row's time; mostly 0
     * @param lengthMicros for how long it was set
     */
    public record Timeouts(
            int party, Numbers at, Numbers name, Numbers setMicros, Numbers lengthMicros) {}
}
