package dev.anachron.player;

import dev.anachron.player.Film.Moment;
import dev.anachron.player.Film.Sentence;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The moments and operations of a run that a film should emphasise.
 *
 * @param anchor the anchor of the run's section of the page
 * @param story the sentences that explain a violation
 * @param marks by operation id: {@link #OLD} for a wrong operation, {@link #MISSED} for the write
 *     that it missed, {@link #PROOF} for another part of the proof
 * @param stale the numbers of the stale reads, whether they are marked or not
 * @param violations the moments at which promises broke
 * @param again how to repeat the run
 * @param events the greatest number of events in the film
 */
public record Highlights(
        String anchor,
        List<Sentence> story,
        SortedMap<Integer, Integer> marks,
        SortedSet<Integer> stale,
        List<Moment> violations,
        Film.Again again,
        long events) {
    public static final int OLD = 1;
    public static final int MISSED = 2;
    public static final int PROOF = 3;
}
