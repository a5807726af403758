package dev.anachron.histories.event;

import dev.anachron.base.SimTime;
import dev.anachron.histories.Function;
import dev.anachron.histories.RecordedTimes;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Processes.Client;
import dev.anachron.history.Outcome;

import org.jspecify.annotations.Nullable;

/** An operation as recorded in a history, before its terms are interpreted. */
public final class Recorded {
    /** Represents a number that the history does not have. */
    public static final long UNKNOWN = -1;

    public final Client process;
    public Function function;
    /** The place of the operation's name. */
    public final Edn place;
    /** The argument; nil for none. */
    public Edn argument;
    /** The key in Porcupine's format. */
    public @Nullable Edn key;
    /**
     * Whether the operation is a read after all other operations, when the store has had time to
     * converge.
     */
    public boolean last;

    /** The key in the end of an operation in Porcupine's format. */
    public @Nullable Edn answeredKey;

    public final @Nullable Edn token;
    /** The client to whose session the operation belongs, if the history names one. */
    public final @Nullable Edn client;
    /** The version of the value in the answer. */
    public @Nullable Edn version;
    /** The node that answered. */
    public @Nullable String node;

    /**
     * The number of the event that begins the operation, until {@link Moments} replaces it by its
     * time.
     */
    public long invokedNanos;
    /**
     * The number of the event that ends the operation, until {@link Moments} replaces it by its
     * time.
     */
    public long returnedNanos = SimTime.NEVER;

    /** The times of the file; null unless {@link Moments} has moved them. */
    public @Nullable RecordedTimes moved;

    public Outcome outcome = Outcome.INFO;

    public @Nullable Edn result;
    /** The result of an addition, or {@code false} for a condition that was not met. */
    public @Nullable Edn returned;
    /** The reason why the operation failed. */
    public @Nullable String error;

    Recorded(Client process, Function function, Event event, Edn place, long invoked) {
        this.process = process;
        this.function = function;
        this.place = place;
        this.argument = event.value() == null ? place.nilHere() : event.value();
        this.key = event.more(":key");
        this.token = event.more(":token");
        this.client = event.more(":client");
        this.node = event.node();
        this.last = last(event);
        this.invokedNanos = invoked;
    }

    static boolean last(Event event) {
        return event.more(":final?") instanceof Edn.Word word && word.word().equals("true");
    }
}
