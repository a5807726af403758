package dev.anachron.engine.recording;

import dev.anachron.base.NodeId;
import dev.anachron.storage.Disk;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * Counts the effects of faults, such as {@code messagesDropped}. Faults are known by their numbers.
 */
public final class FaultCounters implements Disk.Toll {
    /** The number that is used when no fault is the cause. */
    public static final int NOBODY = Disk.NOBODY;

    private final List<SortedMap<String, Long>> byFault = new ArrayList<>();

    /** By node, the fault that gave the latest instruction about it. */
    private final Map<NodeId, Integer> instructors = new TreeMap<>();

    private final IntConsumer onEffect;

    /** @param onEffect gets the number of a fault whenever that has an effect */
    public FaultCounters(IntConsumer onEffect) {
        this.onEffect = onEffect;
    }

    @Override
    public void count(int fault, String effect) {
        add(fault, effect, 1);
    }

    public void add(int fault, String effect, long more) {
        if (fault != NOBODY && more > 0) {
            of(fault).merge(effect, more, Long::sum);
            onEffect.accept(fault);
        }
    }

    /** Records a measured effect; the greatest value is kept. */
    public void atLeast(int fault, String effect, long value) {
        of(fault).merge(effect, value, Math::max);
    }

    public void instructs(int fault, NodeId node) {
        instructors.put(node, fault);
    }

    /** Records what became of the latest instruction about this node, once per fault. */
    public void ofInstruction(NodeId node, String effect) {
        Integer fault = instructors.get(node);
        if (fault != null) {
            atLeast(fault, effect, 1);
        }
    }

    public boolean hadEffect(int fault) {
        return of(fault).values().stream().anyMatch(count -> count > 0);
    }

    public SortedMap<String, Long> of(int fault) {
        while (byFault.size() <= fault) {
            byFault.add(new TreeMap<>());
        }
        return byFault.get(fault);
    }
}
