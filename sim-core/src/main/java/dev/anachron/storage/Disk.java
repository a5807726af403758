package dev.anachron.storage;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/**
 * The simulated disk of a node: a list of records in the order of writing. It decides which records
 * survive a crash or a power cut. A write is first under way, then done (the node is told), and
 * then safe: at once, or at the next flush of its {@link Buffer}. A crash loses writes that are
 * under way, and a buffer in the process; a power cut loses all that are not safe. Faults, known by
 * their numbers, can also tear, lose, roll back or rot records; each such effect is counted.
 *
 * @param <T> the type of records
 */
public final class Disk<T> {
    /** Stands for no fault. */
    public static final int NOBODY = -1;

    /** Counts the effects of faults on single records. */
    @FunctionalInterface
    public interface Toll {
        void count(int fault, String effect);
    }

    /** The damage to a record. */
    private static final class Damage {
        /** The fault that lost it without an error. */
        int lostBy = NOBODY;
        /** The fault that made it unreadable, and whether a checksum detects this. */
        int rottenBy = NOBODY;

        boolean detected;
    }

    /** A fault that loses each write with this probability. */
    private record Losing(int by, double share, RandomStream random) {}

    private final long flushEveryNanos;
    private final Buffer buffer;
    private final Predicate<T> writtenThrough;
    private final Toll toll;
    private final List<T> records = new ArrayList<>();
    /** For each record, when the node learnt that it was saved; never while it is being written. */
    private long[] doneNanos = new long[16];
    /** The damaged records by their index. There are few. */
    private SortedMap<Integer, Damage> damages = new TreeMap<>();
    /** The number of records at the end of the list that are being written. */
    private int underWay;

    /** Whether the power has failed since the process last started. */
    private boolean isOff;

    /** When the buffer was last known to be empty: at the latest start that found it lost. */
    private long emptyNanos;

    private final List<Losing> losing = new ArrayList<>();
    /** The faults that let a power cut damage a write, the latest one last. */
    private final List<Integer> tornBy = new ArrayList<>();

    private int rolledBackBy = NOBODY;
    private long snapshotNanos;
    private long startedNanos;

    /**
     * An empty disk.
     *
     * @param flushEveryNanos the interval at which the buffer is flushed; 0 if a node waits
     *     until each write is safe
     * @param writtenThrough the records that bypass a buffer in the process
     * @param toll counts the effects of faults
     */
    public Disk(long flushEveryNanos, Buffer buffer, Predicate<T> writtenThrough, Toll toll) {
        this.buffer = buffer;
        this.writtenThrough = writtenThrough;
        this.flushEveryNanos = flushEveryNanos;
        this.toll = toll;
    }

    // Use by a node

    /** Whether a node waits until its writes are safe. */
    public boolean waits() {
        return flushEveryNanos == 0;
    }

    public boolean isWriting() {
        return underWay > 0;
    }

    /** Begins to write a record. */
    public void write(T newRecord) {
        if (records.size() == doneNanos.length) {
            doneNanos = Arrays.copyOf(doneNanos, 2 * doneNanos.length);
        }
        doneNanos[records.size()] = SimTime.NEVER;
        records.add(newRecord);
        underWay++;
    }

    /** Completes all writes, and tells the node. */
    public void done(long nowNanos) {
        int first = records.size() - underWay;
        for (int i = first; i < records.size(); i++) { // usually one record
            doneNanos[i] = nowNanos;
        }
        if (!losing.isEmpty()) {
            loseFrom(first);
        }
        underWay = 0;
    }

    private void loseFrom(int first) {
        for (int i = first; i < records.size(); i++) {
            for (Losing fault : losing) {
                if (fault.random().chance(fault.share())) {
                    damage(i).lostBy = fault.by();
                }
            }
        }
    }

    private Damage damage(int index) {
        return damages.computeIfAbsent(index, untouched -> new Damage());
    }

    /** The records that a restarted node finds, oldest first. */
    public List<T> saved() {
        return List.copyOf(records);
    }

    // Crashes and damage

    /**
     * The process crashes; returns the number of records that are lost because only the process had
     * them.
     */
    public int crash(long nowNanos) {
        int lost =
                removeAfter(buffer.inProcess() ? safeNanos(nowNanos) : handedOverNanos(nowNanos));
        drop("writesLost", this::lostBy);
        return lost;
    }

    /**
     * The power fails; returns the number of records that are lost because they were not safe. It
     * cannot fail again before the machine is switched on.
     */
    public int powerCut(long nowNanos) {
        if (isOff) {
            return 0;
        }
        isOff = true;
        long safeNanos = safeNanos(nowNanos);
        boolean isTornMidway = !tornBy.isEmpty() && underWay > 1;
        if (isTornMidway) {
            int first = records.size() - underWay;
            Arrays.fill(doneNanos, first, first + underWay / 2, safeNanos);
        }
        int unsafe = removeAfter(safeNanos);
        if (!tornBy.isEmpty() && (isTornMidway || !records.isEmpty())) {
            if (!isTornMidway) {
                int last = records.size() - 1;
                remove(index -> index == last);
            }
            toll.count(tornBy.getLast(), "writesTorn");
        }
        drop("writesLost", this::lostBy);
        return unsafe;
    }

    /** The page cache has the writes up to this time. */
    private long handedOverNanos(long nowNanos) {
        long everyNanos = buffer.handOverNanos();
        return everyNanos == 0 || waits()
                ? SimTime.LAST
                : Math.max(
                        Math.max(safeNanos(nowNanos), startedNanos - 1),
                        (nowNanos - 1) / everyNanos * everyNanos);
    }

    /** The time of the last flush. One that is due at this instant has not reached the disk yet. */
    private long safeNanos(long nowNanos) {
        if (waits()) {
            return nowNanos;
        }
        long flushNanos = Math.max(emptyNanos, (nowNanos - 1) / flushEveryNanos * flushEveryNanos);
        int first = 0;
        while (true) {
            while (first < records.size() && doneNanos[first] <= flushNanos) {
                first++;
            }
            long nextNanos = soonerNanos(flushNanos, first);
            if (nextNanos >= nowNanos) {
                return flushNanos;
            }
            flushNanos = nextNanos;
        }
    }

    /** When the records from this index on cause an early flush; never if they are too few. */
    private long soonerNanos(long flushNanos, int first) {
        return buffer.sooner().stream()
                .filter(rule -> rule.writes() <= records.size() - first)
                .mapToLong(rule -> Math.max(
                        SimTime.plus(flushNanos, rule.afterNanos()),
                        doneNanos[first + (int) rule.writes() - 1]))
                .min()
                .orElse(SimTime.NEVER);
    }

    /**
     * Prepares the start of a process; returns the fault that prevents it by unreadable records, or
     * {@link #NOBODY}.
     */
    public int recover(long nowNanos) {
        startedNanos = nowNanos;
        if (isOff || buffer.inProcess()) {
            emptyNanos = nowNanos - 1; // a write at the instant of the start is not safe
        }
        isOff = false;
        if (rolledBackBy != NOBODY) {
            int by = rolledBackBy;
            drop("writesRolledBack", index -> doneNanos[index] > snapshotNanos ? by : NOBODY);
            rolledBackBy = NOBODY;
        }
        drop("writesUnreadable", index -> {
            Damage damage = damages.get(index);
            return damage == null || damage.detected ? NOBODY : damage.rottenBy;
        });
        int unreadableBy = NOBODY;
        for (Damage damage : damages.values()) {
            if (damage.rottenBy != NOBODY) {
                toll.count(damage.rottenBy, "writesUnreadable");
                unreadableBy = damage.rottenBy;
            }
        }
        return unreadableBy;
    }

    /** Removes the records that a flush at this time did not save; returns their number. */
    private int removeAfter(long nanos) {
        int before = records.size();
        remove(index -> doneNanos[index] > nanos && !bypassedBuffer(index));
        underWay = 0;
        return before - records.size();
    }

    private boolean bypassedBuffer(int index) {
        return buffer.inProcess()
                && doneNanos[index] != SimTime.NEVER
                && writtenThrough.test(records.get(index));
    }

    private int lostBy(int index) {
        Damage damage = damages.get(index);
        return damage == null ? NOBODY : damage.lostBy;
    }

    /** Removes the records that a fault destroyed, and counts them. */
    private void drop(String effect, IntUnaryOperator destroyedBy) {
        remove(index -> {
            int by = destroyedBy.applyAsInt(index);
            if (by != NOBODY) {
                toll.count(by, effect);
            }
            return by != NOBODY;
        });
    }

    /** Removes records by their indexes. The damage of the others moves with them. */
    private void remove(IntPredicate isRemoved) {
        SortedMap<Integer, Damage> moved = new TreeMap<>();
        int kept = 0;
        for (int index = 0; index < records.size(); index++) {
            if (!isRemoved.test(index)) {
                records.set(kept, records.get(index));
                doneNanos[kept] = doneNanos[index];
                Damage damage = damages.get(index);
                if (damage != null) {
                    moved.put(kept, damage);
                }
                kept++;
            }
        }
        records.subList(kept, records.size()).clear();
        damages = moved;
    }

    // Faults

    /**
     * From now on, the next power cut damages the current write, or else removes the last record.
     */
    public void tear(int fault) {
        tornBy.add(fault);
    }

    /** From now on, each completed write may be lost at the next crash or power cut. */
    public void lose(int fault, double share, RandomStream random) {
        losing.add(new Losing(fault, share, random));
    }

    /**
     * At the next start, the disk has the content of this instant; the earliest one if there are
     * several.
     */
    public void rollBack(int fault, long toNanos) {
        if (rolledBackBy == NOBODY || toNanos < snapshotNanos) {
            rolledBackBy = fault;
            snapshotNanos = toNanos;
        }
    }

    /**
     * Makes some of the present records unreadable.
     *
     * @param detected whether a node finds this at its start; otherwise the record is just missing
     */
    public void rot(int fault, double share, RandomStream random, boolean detected) {
        for (int index = 0; index < records.size(); index++) {
            if (random.chance(share) && damage(index).rottenBy == NOBODY) {
                damage(index).rottenBy = fault;
                damage(index).detected = detected;
            }
        }
    }

    /** Ends this fault's effect on later writes. */
    public void mend(int fault) {
        losing.removeIf(losing -> losing.by() == fault);
        tornBy.removeIf(by -> by == fault);
    }
}
