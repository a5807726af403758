package dev.anachron.check.lock;

import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An acknowledged write that was overwritten by a client that had not seen it.
 *
 * @param lost the write that was overwritten
 * @param by the write that overwrote it, computed from an older value
 */
public record LostUpdate(Operation lost, Operation by) {

    /**
     * Finds lost updates: writes between a client's read and the write that it computed from this
     * read. That client need not have got an answer.
     */
    public static List<LostUpdate> underLock(Dossier run) {
        UnacknowledgedWrites unacknowledged = UnacknowledgedWrites.of(run);
        Map<String, NavigableMap<Version, List<Operation>>> acknowledged = new LinkedHashMap<>();
        for (Operation write : run.history().operations()) {
            if (write.ok() && FencedWrites.is(write)) {
                acknowledged
                        .computeIfAbsent(write.command().key(), key -> new TreeMap<>())
                        .computeIfAbsent(write.version(), version -> new ArrayList<>())
                        .add(write);
            }
        }
        if (acknowledged.isEmpty()) {
            return List.of();
        }
        Map<String, Version> lastRead = new LinkedHashMap<>();
        List<LostUpdate> lost = new ArrayList<>();
        SortedSet<Integer> counted = new TreeSet<>();
        for (Operation operation : run.history().operations()) {
            String key = operation.command().key();
            String clientAndKey = operation.client() + " " + key;
            if (operation.ok() && operation.isRead()) {
                lastRead.put(clientAndKey, operation.version());
            }
            Version seen = lastRead.get(clientAndKey);
            Version written =
                    operation.ok() ? operation.version() : unacknowledged.takenAs(operation);
            if (FencedWrites.is(operation)
                    && seen != null
                    && written != null
                    && seen.precedes(written)) {
                acknowledged
                        .getOrDefault(key, new TreeMap<>())
                        .subMap(seen, false, written, false)
                        .values()
                        .stream()
                        .flatMap(List::stream)
                        .filter(write -> !write.client().equals(operation.client()))
                        .filter(write -> seen.precedes(write.version())
                                && write.version().precedes(written))
                        .filter(write -> counted.add(write.id()))
                        .forEach(write -> lost.add(new LostUpdate(write, operation)));
            }
        }
        return Collections.unmodifiableList(lost);
    }
}
