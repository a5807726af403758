package dev.anachron.load.nemesis;

import dev.anachron.spi.Spelling;
import dev.anachron.trace.FaultType;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The kinds of faults that a nemesis or a hunt draws. A hunt's draws depend on their order. */
public enum RandomFaultKind {
    PARTITION(FaultType.PARTITION, 10, InNemesis.FOR_GOOD),
    HOLD(FaultType.HOLD, 8, InNemesis.UNUSED),
    CRASH(FaultType.CRASH, 6, InNemesis.FOR_GOOD),
    RESTART(FaultType.RESTART, 4, InNemesis.UNUSED),
    POWER_CUT(FaultType.POWER_CUT, 1, InNemesis.FOR_GOOD),
    TIMEOUT(FaultType.TIMEOUT, 8, InNemesis.UNUSED),
    PAUSE(FaultType.PAUSE, 3, InNemesis.FOR_GOOD),
    LOSS(FaultType.LOSS, 4, InNemesis.DISTURBS, DrawnSetting.SHARE),
    DELAY(FaultType.DELAY, 4, InNemesis.DISTURBS, DrawnSetting.BY),
    DUPLICATE(FaultType.DUPLICATION, 3, InNemesis.DISTURBS, DrawnSetting.SHARE),
    REORDER(FaultType.REORDERING, 1, InNemesis.DISTURBS, DrawnSetting.SHARE),
    CLOCK(FaultType.CLOCK, 2, InNemesis.DISTURBS, DrawnSetting.DRIFT, DrawnSetting.JUMP),
    DISK(FaultType.DISK, 1, InNemesis.TAKES_OUT, DrawnSetting.SLOW),
    MEMBERSHIP(FaultType.MEMBERSHIP, 5, InNemesis.UNUSED),
    TRANSFER(FaultType.TRANSFER, 3, InNemesis.UNUSED),
    BYZANTINE(FaultType.BYZANTINE, 15, InNemesis.UNUSED),
    REPLAY(FaultType.DUPLICATION, 3, InNemesis.UNUSED),
    CORRUPT(FaultType.CORRUPTION, 0, InNemesis.DISTURBS, DrawnSetting.SHARE),
    JAM(FaultType.JAM, 0, InNemesis.TAKES_OUT),
    SLOW(FaultType.SLOWNESS, 0, InNemesis.DISTURBS, DrawnSetting.TIMES);

    /** The kinds that a hunt draws. */
    public static final List<RandomFaultKind> OF_HUNT =
            Stream.of(values()).filter(kind -> kind.weight > 0).toList();

    /** The kinds that a nemesis draws, in alphabetical order. */
    public static final List<RandomFaultKind> OF_NEMESIS = Stream.of(values())
            .filter(kind -> kind.inNemesis != InNemesis.UNUSED)
            .sorted(Comparator.comparing(RandomFaultKind::text))
            .toList();

    /**
     * How a nemesis uses a kind: never, as a disturbance, to take nodes out for a while, or also
     * for ever.
     */
    private enum InNemesis {
        UNUSED,
        DISTURBS,
        TAKES_OUT,
        FOR_GOOD
    }

    /** How often a hunt draws this kind, compared with the others. */
    public final int weight;

    private final FaultType type;
    private final InNemesis inNemesis;
    private final String text = Spelling.of(this);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<DrawnSetting> settings;

    RandomFaultKind(FaultType type, int weight, InNemesis inNemesis, DrawnSetting... settings) {
        this.type = type;
        this.weight = weight;
        this.inNemesis = inNemesis;
        this.settings = List.of(settings);
    }

    /** The key of this kind in {@code faults}. */
    public String text() {
        return text;
    }

    /** The settings that a nemesis draws. */
    public List<DrawnSetting> settings() {
        return settings;
    }

    /**
     * Whether the victims of this kind are down or cut off, so that they are no survivors of a
     * nemesis.
     */
    public boolean takesOut() {
        return inNemesis == InNemesis.TAKES_OUT || forGood();
    }

    /** Whether a nemesis may let such a fault last for ever, for nodes that stay broken. */
    public boolean forGood() {
        return inNemesis == InNemesis.FOR_GOOD;
    }

    public FaultType type() {
        return type;
    }
}
