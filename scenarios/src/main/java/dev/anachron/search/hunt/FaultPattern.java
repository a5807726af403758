package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.RandomStream;
import dev.anachron.fault.Cue;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.yaml.Tree;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Draws one to three faults for a hunt that strike together, again and again: at random moments, or
 * at a certain kind of event.
 */
final class FaultPattern {

    private final Configuration configuration;
    private final Vocabulary vocabulary;
    private final RandomStream random;

    /** The event; null for random moments. */
    private final Tree.@Nullable Mapping event;

    /**
     * Whether the pattern strikes at each of the next events, and not at events that are far apart.
     */
    private final boolean inARow;

    /** The longest time from the event to the faults. */
    private final long afterNanos;

    private final List<Action> actions = new ArrayList<>();

    FaultPattern(FaultSampler sampler) {
        this.configuration = sampler.configuration();
        this.vocabulary = sampler.vocabulary();
        this.random = sampler.random();
        this.event = random.chance(0.6) ? event() : null;
        this.inARow = event != null && random.chance(0.5);
        this.afterNanos = random.pick(List.of(
                0L,
                0L,
                0L,
                3 * configuration.scales().latencyNanos(),
                configuration.scales().gapNanos()));
        int count = random.pick(List.of(1, 1, 1, 2, 2, 3));
        for (int i = 0; i < count; i++) {
            actions.add(new Action(sampler, event != null, random.chance(0.2) ? event() : null));
        }
    }

    /**
     * Draws a triggering event; null if none is known. It prefers facts, which say more about a
     * cluster than messages do.
     */
    private Tree.@Nullable Mapping event() {
        if (!vocabulary.cues().isEmpty() && (vocabulary.types().isEmpty() || random.chance(0.7))) {
            return TREES.map("event", random.pick(vocabulary.cues()).text());
        }
        return vocabulary.types().isEmpty()
                ? null
                : TREES.map(
                        random.pick(List.of(Cue.SENT, Cue.RECEIVED)).text(),
                        random.pick(vocabulary.types()));
    }

    List<RandomFault> strikes(long fromNanos, long spanNanos, int times) {
        List<RandomFault> strikes = new ArrayList<>();
        long firstNanos = fromNanos + (random.chance(0.5) ? 0 : random.between(0, spanNanos / 2));
        for (int i = 1; i <= times; i++) {
            long atNanos = configuration
                    .scales()
                    .moment(
                            inARow || i == 1
                                    ? firstNanos
                                    : fromNanos + random.between(0, spanNanos));
            Tree.Mapping when =
                    event != null && inARow && i > 1 ? event.with(TREES.entry("nth", i)) : event;
            long laterNanos = random.between(0, afterNanos);
            List<String> nodes = random.shuffled(configuration.nodes());
            for (Action action : actions) {
                strikes.addAll(action.strikes(atNanos, when, laterNanos, nodes));
            }
        }
        return strikes;
    }
}
