package dev.anachron.player;

import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.report.messages.NodeStatus;

import java.util.List;

/**
 * A film with the values that its texts were made of, for still pictures.
 *
 * @param history the operations of the whole run
 */
public record Recording(
        Film film, History history, WordTable words, Highlights cues, List<Stop> stops) {

    /**
     * A time in which a party did not run.
     *
     * @param fault the row of the fault that stopped it; -1 for none
     */
    public record Stop(int party, long fromNanos, long toNanos, NodeStatus how, int fault) {}

    /** The values behind a number in {@link NodeStates.Holding#value()}. */
    public HeldValues values(long word) {
        return words.source(word, HeldValues.class);
    }

    /** The versions behind a number in {@link NodeStates.Holding#version()}. */
    public HeldVersions versions(long word) {
        return words.source(word, HeldVersions.class);
    }

    /** The mark of any operation, even of one outside the film's excerpt; 0 for none. */
    public int mark(Operation operation) {
        return cues.marks().getOrDefault(operation.id(), 0);
    }

    public boolean isStale(Operation operation) {
        return cues.stale().contains(operation.id());
    }
}
