package dev.anachron.check.linearizability;

import dev.anachron.base.Command;

import org.jspecify.annotations.Nullable;

/** One object of a history: where its {@link Entries} lie, and what its zones say about it. */
final class ZonedRegister {
    private final String key;
    private final int number;
    private int entryCount;
    private int writeCount;
    private int end;
    /**
     * Whether there was a command that neither reads nor writes. Later operations do not matter
     * then.
     */
    private boolean foreign;

    private boolean undecided;
    private @Nullable Clash clash;

    ZonedRegister(String key, int number) {
        this.key = key;
        this.number = number;
    }

    void add(Command command) {
        entryCount++;
        writeCount += command instanceof Command.Write ? 1 : 0;
        foreign = Entries.foreign(command);
    }

    String key() {
        return key;
    }

    int number() {
        return number;
    }

    boolean foreign() {
        return foreign;
    }

    /** Places the register's entries, once all were added. */
    void beginAt(int begin) {
        end = begin + entryCount;
    }

    /** The first entry of the register. */
    int begin() {
        return end - entryCount;
    }

    /** The end of the register's entries. */
    int end() {
        return end;
    }

    /** The number of the register's writes. */
    int writes() {
        return writeCount;
    }

    /** Leaves the register to a search, whatever its zones showed. */
    void leave() {
        undecided = true;
        clash = null;
    }

    void clash(Clash found) {
        clash = found;
    }

    /**
     * Whether zones cannot decide the register: a value was written twice, or there are other
     * commands than reads and writes.
     */
    boolean undecided() {
        return undecided;
    }

    /** The reason why the register is not linearizable; null if it is, or if it is undecided. */
    @Nullable
    Clash clash() {
        return clash;
    }

    boolean isUndecidedOrBroken() {
        return undecided || clash != null;
    }
}
