package dev.anachron.scene;

import dev.anachron.base.Command;
import dev.anachron.scene.Reel.Deed;
import dev.anachron.scene.Reel.Fate;
import dev.anachron.scene.Reel.Held;
import dev.anachron.scene.Reel.Letter;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Follows the values of one object from node to node. */
record News(Reel reel, String key) {
    /** Nodes need a little time to save what a message brought. */
    private static final long WORK_NANOS = 1_000_000;

    /** The value that a message brought its receiver from the sender; empty for none. */
    String of(Letter letter) {
        if (letter.fate() != Fate.CAME
                || letter.from() == letter.to()
                || reel.isClient(letter.from())
                || reel.isClient(letter.to())) {
            return "";
        }
        String sent = at(letter.from(), letter.sentNanos());
        long ended = letter.endedNanos();
        boolean changed = reel.held(letter.to(), key, ended, ended + WORK_NANOS).stream()
                .anyMatch(one -> one.value().equals(sent) && one.fromNanos() > ended);
        return changed && !sent.equals(at(letter.to(), ended)) ? sent : "";
    }

    /** The value of a node at this moment; empty for none. */
    String at(int party, long nanos) {
        return reel.held(party, key, nanos, nanos + 1).stream()
                .map(Held::value)
                .findFirst()
                .orElse("");
    }

    /** The next value of a node after this moment, if it changes. */
    Optional<Held> next(int party, long nanos) {
        return reel.held(party, key, nanos, Long.MAX_VALUE).stream()
                .filter(one -> one.fromNanos() > nanos)
                .findFirst();
    }

    /** The last moment until which two nodes had the same value. */
    long parted(int party, int other, long untilNanos) {
        SortedSet<Long> changes = new TreeSet<>();
        changes.add(0L);
        reel.held(party, key, 0, untilNanos).forEach(one -> changes.add(one.fromNanos()));
        reel.held(other, key, 0, untilNanos).forEach(one -> changes.add(one.fromNanos()));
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
    String winner(Deed write) {
        if (write.read() || write.argument().isEmpty() || write.servedBy() < 0 || !write.ok()) {
            return "";
        }
        String before = at(write.servedBy(), write.invokedNanos());
        boolean stays = before.equals(at(write.servedBy(), write.returnedNanos()));
        boolean wins = write.command() instanceof Command.Write && !before.equals(write.argument());
        return stays && wins ? before : "";
    }

    /** The value that a client wrote or read; empty for other operations. */
    static String value(Deed deed) {
        return deed.read() || deed.argument().isEmpty() || deed.adds()
                ? deed.result()
                : deed.argument();
    }
}
