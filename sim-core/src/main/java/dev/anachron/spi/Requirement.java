package dev.anachron.spi;

import dev.anachron.base.Command;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A condition without which a {@link Setting} has no effect: {@code acks} needs
 * {@code replication: semi-sync}. The loader warns of a scenario that gives the setting without
 * meeting the condition.
 *
 * @param text completes "it needs …"
 * @param name for a setting that is a list of names, the one name that needs the condition; empty
 *     if the whole setting does
 */
public record Requirement(String text, Predicate<Situation> test, String name) {
    /** A requirement of a whole setting. */
    public Requirement(String text, Predicate<Situation> test) {
        this(text, test, "");
    }

    /** More than one node keeps data. */
    public static final Requirement SEVERAL_NODES =
            new Requirement("more than one node", situation -> situation.nodes() > 1);

    /**
     * The parts of a scenario that decide whether a setting applies.
     *
     * @param settings those of the same protocol or workload, including defaults
     * @param versions the settings of all versions of this protocol in the cluster
     * @param nodes the number of nodes in all shards
     * @param levels the levels of all reads and writes; a guarantee of a client counts as
     *     {@code session}
     * @param readLevels the levels of reads only
     * @param commands the kinds of commands that clients may send
     * @param failures those that the faults, the clocks and limited bandwidth cause
     */
    public record Situation(
            Settings settings,
            List<Settings> versions,
            int nodes,
            Set<ConsistencyLevel> levels,
            Set<ConsistencyLevel> readLevels,
            Set<Class<? extends Command>> commands,
            Set<FailureMode> failures,
            long durationNanos) {}

    /** Another setting has one of these choices. */
    public static Requirement choice(String setting, String... choices) {
        List<String> any = List.of(choices);
        return new Requirement(
                any.stream()
                        .map(choice -> "'" + setting + ": " + choice + "'")
                        .collect(Collectors.joining(" or ")),
                situation -> any.contains(situation.settings().choice(setting)));
    }

    /** Another setting is switched on. */
    public static Requirement flag(String setting) {
        return new Requirement(
                "'" + setting + ": true'", situation -> situation.settings().flag(setting));
    }

    /** A number or a duration is given, and is more than this. */
    public static Requirement above(String setting, long bound) {
        return new Requirement(
                "'" + setting + "' above " + bound,
                situation -> situation.settings().has(setting)
                        && situation.settings().number(setting) > bound);
    }

    /** A share is less than all. */
    public static Requirement notAll(String setting) {
        return new Requirement(
                "'" + setting + "' below 100%",
                situation -> situation.settings().share(setting) < 1);
    }

    /** A moment is before the end of the run. */
    public static Requirement withinRun(String setting) {
        return new Requirement(
                "'" + setting + "' before the end of the run",
                situation -> !situation.settings().has(setting)
                        || situation.settings().duration(setting) < situation.durationNanos());
    }

    /**
     * A time by a node's own clock can come before the run ends. A wrong clock or an early timer
     * may reach any.
     */
    public static Requirement reached(String setting, String text) {
        return new Requirement(
                text,
                withinRun(setting)
                        .test
                        .or(situation -> situation.failures().contains(FailureMode.WRONG_CLOCKS)));
    }

    /** Some operation has this level. */
    public static Requirement level(ConsistencyLevel level) {
        return new Requirement(
                "operations at level '" + level.text() + "'",
                situation -> situation.levels().contains(level));
    }

    /** Some client sends commands of this kind. */
    public static Requirement command(Class<? extends Command> kind, String text) {
        return new Requirement(text, situation -> situation.commands().contains(kind));
    }

    /** Some fault causes this failure. */
    public static Requirement failure(FailureMode mode, String text) {
        return new Requirement(text, situation -> situation.failures().contains(mode));
    }

    /** This requirement or another one. */
    public Requirement or(Requirement other) {
        return new Requirement(text + " or " + other.text, test.or(other.test));
    }

    /**
     * This requirement for a setting that also makes messages longer, which matters on a link with
     * limited bandwidth. Such a link both delays and loses messages.
     */
    public Requirement orLimitedBandwidth() {
        return new Requirement(
                text,
                test.or(situation -> situation.failures().contains(FailureMode.DELAY)
                        && situation.failures().contains(FailureMode.LOSS)));
    }

    /**
     * This requirement for any version in the cluster, since a node also reacts to what other
     * versions do.
     */
    public Requirement inAnyVersion() {
        return new Requirement(
                text,
                situation -> test.test(situation)
                        || situation.versions().stream()
                                .anyMatch(version -> test.test(new Situation(
                                        version,
                                        situation.versions(),
                                        situation.nodes(),
                                        situation.levels(),
                                        situation.readLevels(),
                                        situation.commands(),
                                        situation.failures(),
                                        situation.durationNanos()))));
    }

    /** This requirement and another one. */
    public Requirement and(Requirement other) {
        return new Requirement(text + " with " + other.text, test.and(other.test));
    }

    /** This requirement for one name in a list, such as a bug switch. */
    public Requirement forName(String name) {
        return new Requirement(text, test, name);
    }
}
