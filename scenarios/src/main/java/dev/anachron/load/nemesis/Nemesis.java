package dev.anachron.load.nemesis;

import dev.anachron.base.Latency;
import dev.anachron.load.yaml.Span;
import dev.anachron.load.yaml.Tree;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A source of random faults during some time, as described under {@code nemesis:}.
 * {@link NemesisFaults} draws its faults from the seed before the run begins; then they are like
 * any others.
 *
 * @param fromNanos the beginning of the <i>havoc</i>, the time in which faults (<i>strikes</i>) are
 *     drawn
 * @param havocNanos the duration of the havoc
 * @param kinds the permitted kinds by name, each with the ranges of its settings
 * @param every the time from one strike to the next
 * @param atOnce the greatest number of strikes at the same time
 * @param survivors the number of nodes that stay up and connected: a word or a number
 * @param core whether only a majority is healed, and the others stay broken
 * @param convergeNanos the time after the havoc in which the system must recover; null for no such
 *     demand
 * @param swarm other settings that are drawn
 */
public record Nemesis(
        long fromNanos,
        long havocNanos,
        SortedMap<String, SortedMap<String, Span>> kinds,
        Latency every,
        int atOnce,
        String survivors,
        boolean core,
        @Nullable Long convergeNanos,
        Swarm swarm) {
    static final String MAJORITY = "majority";
    static final String ONE = "one";

    /** The range for the duration of strikes, which every kind has. */
    public static final String LASTS = "lasts";

    public Nemesis {
        kinds = Collections.unmodifiableSortedMap(new TreeMap<>(kinds));
    }

    /**
     * Settings that the seed decides besides the faults (Groce and others, "Swarm Testing", ISSTA
     * 2012).
     *
     * @param kinds whether each kind of fault is switched on or off
     * @param nodes the possible sizes of the cluster; empty to keep its size
     * @param latency the possible latencies; empty to keep those of the links
     * @param reads the range for the share of reads, in units of a setting; null to keep the
     *     workloads
     */
    public record Swarm(
            boolean kinds,
            List<Integer> nodes,
            List<Tree> latency,
            @Nullable Span reads) {
        public static final Swarm NONE = new Swarm(false, List.of(), List.of(), null);
    }

    long endNanos() {
        return fromNanos + havocNanos;
    }

    /** The number of survivors among this number of nodes. */
    int survivorsOf(int nodes) {
        return switch (survivors) {
            case MAJORITY -> nodes / 2 + 1;
            case ONE -> 1;
            default -> Integer.parseInt(survivors);
        };
    }
}
