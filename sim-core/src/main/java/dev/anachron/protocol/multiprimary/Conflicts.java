package dev.anachron.protocol.multiprimary;

import dev.anachron.base.Command;
import dev.anachron.base.Value;

/** The rule for two concurrent changes of one object: neither primary knew of the other change. */
enum Conflicts {
    /** The change with the latest time wins, and the other one is lost. */
    LAST_WRITE_WINS,

    /**
     * Every primary executes all changes in the order of their times. A change that arrives late is
     * put into its place, and all later ones are executed again (Bayou, section 4.2). No change is
     * lost, but clients already have the answers of the first execution.
     */
    REPLAY,

    /**
     * The objects have data types whose concurrent changes give the same result in any order
     * (CRDTs; Shapiro and others, 2011).
     */
    MERGE,

    /**
     * Wrong: the change that arrives last replaces the others, and the order of arrival differs
     * between primaries.
     */
    LAST_ARRIVAL_WINS;

    /** An object without changes, which follows this rule. */
    ObjectState newObject() {
        return switch (this) {
            case LAST_WRITE_WINS -> new ObjectState.Replaced(true);
            case LAST_ARRIVAL_WINS -> new ObjectState.Replaced(false);
            case REPLAY -> new ReplayLog();
            case MERGE -> new ObjectState.Merged();
        };
    }

    static Value executed(Command command, Value before) {
        return command.matches(before) ? command.appliedTo(before) : before;
    }
}
