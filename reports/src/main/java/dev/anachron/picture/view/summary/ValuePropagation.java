package dev.anachron.picture.view.summary;

import dev.anachron.base.Command;
import dev.anachron.picture.view.summary.FilmRecords.DrawnMessage;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.picture.view.summary.FilmRecords.Fate;
import dev.anachron.picture.view.summary.FilmRecords.Held;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Follows the values of one object from node to node. */
record ValuePropagation(FilmRecords records, String key) {
    /** Nodes need a little time to save what a message brought. */
    static final long WORK_NANOS = 1_000_000;

    /** The value that a message brought its receiver from the sender; empty for none. */
    String of(DrawnMessage message) {
        if (message.fate() != Fate.CAME
                || message.from() == message.to()
                || records.isClient(message.from())
                || records.isClient(message.to())) {
            return "";
        }
        String sent = at(message.from(), message.sentNanos());
        long ended = message.endedNanos();
        boolean changed = records.held(message.to(), key, ended, ended + WORK_NANOS).stream()
                .anyMatch(one -> one.value().equals(sent) && one.fromNanos() > ended);
        return changed && !sent.equals(at(message.to(), ended)) ? sent : "";
    }

    /** The value of a node at this moment; empty for none. */
    String at(int party, long nanos) {
        return records.held(party, key, nanos, nanos + 1).stream()
                .map(Held::value)
                .findFirst()
                .orElse("");
    }

    /** The next value of a node after this moment, if it changes. */
    Optional<Held> next(int party, long nanos) {
        return records.held(party, key, nanos, Long.MAX_VALUE).stream()
                .filter(one -> one.fromNanos() > nanos)
                .findFirst();
    }

    /** The last moment until which two nodes had the same value. */
    long parted(int party, int other, long untilNanos) {
        SortedSet<Long> changes = new TreeSet<>();
        changes.add(0L);
        records.held(party, key, 0, untilNanos).forEach(one -> changes.add(one.fromNanos()));
        records.held(other, key, 0, untilNanos).forEach(one -> changes.add(one.fromNanos()));
        long parted = 0;
        boolean same = true;
        for (long change : changes) {
            parted = same ? change : parted;
            same = at(party, change).equals(at(other, change));
        }
        return same ? untilNanos : parted;
    }

    /**
     * The value that a node kept although a client had been told that it had written another one;
     * empty for none.
     */
    String winner(DrawnOperation write) {
        if (write.read() || write.argument().isEmpty() || write.servedBy() < 0 || !write.ok()) {
            return "";
        }
        String before = at(write.servedBy(), write.invokedNanos());
        boolean stays = before.equals(at(write.servedBy(), write.returnedNanos()));
        boolean wins = write.command() instanceof Command.Write && !before.equals(write.argument());
        return stays && wins ? before : "";
    }

    /** The value that a client wrote or read; empty for other operations. */
    static String value(DrawnOperation call) {
        return call.read() || call.argument().isEmpty() || call.adds()
                ? call.result()
                : call.argument();
    }
}
