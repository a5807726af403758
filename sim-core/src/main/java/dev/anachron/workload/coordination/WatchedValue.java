package dev.anachron.workload.coordination;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.base.ZnodeRequest.Verb;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.workload.Recipe;
import dev.anachron.workload.RecipeContext;
import dev.anachron.workload.WorkloadKind;

import java.util.List;
import java.util.Set;

/**
 * Configuration by watch. The client keeps a copy of one value, which it reads and watches in one
 * request, and again each time it is told of a change. Changes between the event and the next read
 * look like one change: the client sees only the last value.
 */
public final class WatchedValue implements Recipe {
    /** The object that all such clients watch. */
    private static final String CONFIG = "config";

    public static final WorkloadKind KIND = new WorkloadKind(
            "configuration",
            "Keeps a copy of the object config by watching it, and works by this copy.",
            List.of(
                    Setting.duration("every", "100ms", "How often it looks at its copy."),
                    Setting.names(
                            "bugs",
                            Spelling.all(WatchBug.values()),
                            "Rules to break, for scenarios that show why they are needed.")),
            false,
            (settings, client) -> new WatchedValue(settings));

    private final long everyNanos;
    private final Set<WatchBug> bugs;

    private Value value = Value.NIL;
    private Version version = Version.NONE;
    /** Whether the client has read the value at least once. */
    private boolean hasValue;

    private WatchedValue(Settings settings) {
        this.everyNanos = settings.duration("every");
        this.bugs = Spelling.constants(WatchBug.class, settings.names("bugs"));
    }

    @Override
    public Command next(RandomStream random) {
        return new Command.Read(CONFIG);
    }

    // The copy

    @Override
    public void joined(RecipeContext context) {
        read(true, context);
        restartTimer(context);
    }

    /** The value may have been asked for and not answered. */
    @Override
    public void reconnected(RecipeContext context) {
        read(true, context);
    }

    @Override
    public void told(String path, RecipeContext context) {
        if (bugs.contains(WatchBug.COUNT_EVENTS) && value instanceof Value.Int number) {
            value = Value.of(number.number() + 1);
            version = context.seen(); // the change of which it was told
        }
        read(!bugs.contains(WatchBug.WATCH_ONCE), context);
    }

    private void read(boolean watch, RecipeContext context) {
        if (bugs.contains(WatchBug.READ_THEN_WATCH)) {
            context.ask(Verb.GET, CONFIG, false);
        }
        context.ask(Verb.GET, CONFIG, watch);
    }

    @Override
    public void answered(ZnodeRequest asked, Value answer, Version changed, RecipeContext context) {
        boolean countsEvents = hasValue && bugs.contains(WatchBug.COUNT_EVENTS);
        boolean onlyToWatch = asked.watch() && bugs.contains(WatchBug.READ_THEN_WATCH);
        if (!countsEvents && !onlyToWatch) {
            value = answer;
            version = changed;
        }
        if (asked.watch()) {
            context.waits(to -> to.word("a change of /" + CONFIG + ", which it watched"));
        }
        if (!hasValue) {
            hasValue = true;
            context.work(everyNanos);
        }
    }

    // Using the client's copy

    @Override
    public void worked(RecipeContext context) {
        context.begin(new Command.Read(CONFIG));
        context.doneFromCopy(value, version);
        context.work(everyNanos);
    }

    @Override
    public void suspended(RecipeContext context) {
        restartTimer(context);
    }

    @Override
    public void ended(RecipeContext context) {
        restartTimer(context);
    }

    /**
     * The end of a connection has stopped the timer. An old value is better than none, if there is
     * one.
     */
    private void restartTimer(RecipeContext context) {
        if (hasValue) {
            context.work(everyNanos);
        }
    }
}
