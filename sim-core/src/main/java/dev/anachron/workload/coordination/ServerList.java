package dev.anachron.workload.coordination;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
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
 * Service discovery. The client keeps a list of the servers, which it reads and watches in one
 * request, and again each time it is told of a change. It calls the first server of its list, also
 * while it has no connection to the coordination service: an old list is better than none.
 */
public final class ServerList implements Recipe {
    /** The name in the history for what all servers offer. */
    static final String SERVICE = "service";

    public static final WorkloadKind KIND = new WorkloadKind(
            "discovery",
            "Keeps a list of the clients with the workload service, and calls the first of them again and again.",
            List.of(
                    Setting.duration("every", "100ms", "The pause between two calls."),
                    Setting.duration("patience", "200ms", "How long it waits for an answer."),
                    Setting.names(
                            "bugs",
                            List.of(
                                    Spelling.of(WatchBug.WATCH_ONCE),
                                    Spelling.of(WatchBug.READ_THEN_WATCH)),
                            "Rules to break, for scenarios that show why they are needed.")),
            false,
            (settings, client) -> new ServerList(settings));

    private final long everyNanos;
    private final long patienceNanos;
    private final Set<WatchBug> bugs;

    private List<String> servers = List.of();
    /** What a call waits for. Every call needs this description, so it is made once. */
    private final transient Described callee = to -> to.value(awaited());

    /** Whether the last request for the list set a watch. Only stories need this. */
    private transient boolean watched = true;

    private boolean calling;
    private long calls;

    private ServerList(Settings settings) {
        this.everyNanos = settings.duration("every");
        this.patienceNanos = settings.duration("patience");
        this.bugs = Spelling.constants(WatchBug.class, settings.names("bugs"));
    }

    @Override
    public Command next(RandomStream random) {
        return new Command.Read(SERVICE);
    }

    // The list

    /**
     * Also restarts the timer for calls, which stops if a session ends before the client is
     * connected.
     */
    @Override
    public void joined(RecipeContext context) {
        read(true, context);
        context.work(everyNanos);
    }

    /** The list may have been asked for and not answered. */
    @Override
    public void reconnected(RecipeContext context) {
        read(true, context);
    }

    @Override
    public void told(String path, RecipeContext context) {
        read(!bugs.contains(WatchBug.WATCH_ONCE), context);
    }

    private void read(boolean watch, RecipeContext context) {
        if (bugs.contains(WatchBug.READ_THEN_WATCH)) {
            context.ask(Verb.CHILDREN, Registration.PARENT, false);
        }
        context.ask(Verb.CHILDREN, Registration.PARENT, watch);
    }

    @Override
    public void answered(ZnodeRequest asked, Value answer, Version changed, RecipeContext context) {
        boolean onlyToWatch = asked.watch() && bugs.contains(WatchBug.READ_THEN_WATCH);
        if (!onlyToWatch) {
            servers = Value.items(answer).stream().map(Value::text).toList();
            watched = asked.watch();
        }
    }

    // Calls

    private String awaited() {
        return (servers.isEmpty()
                        ? "a server to appear in its copy of the list /" + Registration.PARENT
                        : "an answer from " + servers.getFirst() + ", the first server in its list")
                + (watched
                        ? ""
                        : " (it had read the list without a watch, and was told of no change)");
    }

    @Override
    public void worked(RecipeContext context) {
        if (calling) {
            context.failed();
        }
        calling = true;
        calls++;
        context.begin(new Command.Read(SERVICE));
        if (!servers.isEmpty()) {
            context.call(new NodeId(servers.getFirst()), calls);
        }
        context.waits(callee);
        context.work(patienceNanos);
    }

    @Override
    public void called(long number, NodeId server, RecipeContext context) {
        if (calling && number == calls) {
            calling = false;
            context.doneBy(server);
            context.work(everyNanos);
        }
    }

    /** The lost connection has stopped the timer, so it is set again. */
    @Override
    public void suspended(RecipeContext context) {
        context.work(patienceNanos);
    }

    @Override
    public void ended(RecipeContext context) {
        context.work(patienceNanos);
    }
}
