package dev.anachron.run.replay;

import dev.anachron.run.Simulated;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The summary by which a run is compared with its repetition, even in another process.
 *
 * @param hash the hash of its trace
 * @param draws the number of words drawn from each random stream, by its name
 */
record Account(String hash, SortedMap<String, Long> draws) {
    static Account of(Simulated simulated) {
        return new Account(simulated.run().trace().hash(), simulated.run().draws());
    }

    /** The random streams with different numbers of draws, one line each. */
    List<String> drawsUnlike(Account other) {
        SortedSet<String> streams = new TreeSet<>(draws.keySet());
        streams.addAll(other.draws.keySet());
        List<String> lines = new ArrayList<>();
        for (String stream : streams) {
            long ownDraws = draws.getOrDefault(stream, 0L);
            long otherDraws = other.draws.getOrDefault(stream, 0L);
            if (ownDraws != otherDraws) {
                lines.add(stream + ": " + ownDraws + " → " + otherDraws);
            }
        }
        return lines;
    }
}
