package dev.anachron.fault;

import dev.anachron.network.Topology;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;

import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * Describes one kind of fault for the scenario loader and the manual: its YAML key, its settings,
 * and the factory that creates it.
 *
 * @param name the key in YAML, for example {@code partition}
 * @param summary a description in one sentence
 * @param shape the form of the key's value
 * @param settings its settings
 * @param timing which of the keys {@code for}, {@code until} and {@code every} it takes
 * @param factory creates the fault; throws an IllegalArgumentException with a message for the
 *     scenario's author if the arguments do not fit together
 */
public record FaultKind(
        String name,
        String summary,
        Shape shape,
        List<Setting> settings,
        Timing timing,
        Function<Arguments, Fault> factory) {

    /** Whether the fault can heal by itself ({@code for:}), unlike a restart. */
    public boolean lasting() {
        return timing != Timing.INSTANT;
    }

    /** Whether a kind takes {@code for} and {@code until} to end, and {@code every} to repeat. */
    public enum Timing {
        /** The fault is over at once, so it takes none of these keys. */
        INSTANT,
        /**
         * Healing and striking again in one instant changes nothing, so {@code every} is refused on
         * fixed targets.
         */
        STEADY,
        /** Healing and striking again has an effect: a hold, for example, releases its messages. */
        RENEWABLE
    }

    /** The forms of a fault's argument. */
    public enum Shape {
        /** A target, or a list of targets. */
        TARGETS,
        /** Targets that may include clients; or a map with the targets under {@code on:}. */
        PARTIES,
        /**
         * A list of groups of targets; or {@code from:} and {@code to:}, for one direction; or a
         * shape by its name; or single {@code links:}.
         */
        GROUPS,
        /** A map with the targets under {@code on:}, and settings. */
        ON_TARGETS,
        /**
         * A map with the targets under {@code on:}, and optionally other nodes or clients under
         * {@code to:}.
         */
        ON_TARGETS_TO,
        /** A map of settings and of conditions for messages. */
        LINKS,
        /** A map with targets under either {@code add:} or {@code remove:}. */
        ADD_OR_REMOVE
    }

    /**
     * The arguments of a fault in a scenario. {@code others} in a group means every node that no
     * other group names.
     *
     * @param groups one group for TARGETS, PARTIES and ON_TARGETS; a second one, possibly empty,
     *     for ON_TARGETS_TO; two or more for GROUPS; added and removed ones for ADD_OR_REMOVE;
     *     senders and receivers for one direction; none for LINKS and single links
     * @param oneWay whether only messages from the first group to the second are affected
     * @param settings all settings, including defaults
     * @param filter for LINKS, the affected messages
     * @param links the single links, by direction, for GROUPS
     * @param shape the name of a shape, for GROUPS; empty for none
     */
    public record Arguments(
            List<List<String>> groups,
            boolean oneWay,
            Settings settings,
            Filter filter,
            List<Topology.Link> links,
            String shape) {
        private static final Settings NO_SETTINGS = Settings.of(Collections.emptyMap());
        private static final Filter NO_FILTER = Filter.between(List.of(), List.of());

        /** The first group, which most shapes use for their targets. */
        public List<String> targets() {
            return groups.getFirst();
        }

        /** Targets with settings. */
        public static Arguments on(List<String> targets, Settings settings) {
            return new Arguments(List.of(targets), false, settings, NO_FILTER, List.of(), "");
        }

        /** Targets and other nodes or clients; the second list is empty if none are named. */
        public static Arguments onTo(List<String> targets, List<String> to, Settings settings) {
            return new Arguments(List.of(targets, to), false, settings, NO_FILTER, List.of(), "");
        }

        public static Arguments groups(List<List<String>> groups, boolean oneWay) {
            return new Arguments(groups, oneWay, NO_SETTINGS, NO_FILTER, List.of(), "");
        }

        public static Arguments shape(String shape) {
            return new Arguments(List.of(), false, NO_SETTINGS, NO_FILTER, List.of(), shape);
        }

        public static Arguments links(List<Topology.Link> links) {
            return new Arguments(List.of(), false, NO_SETTINGS, NO_FILTER, links, "");
        }

        public static Arguments messages(Filter filter, Settings settings) {
            return new Arguments(List.of(), false, settings, filter, List.of(), "");
        }
    }
}
