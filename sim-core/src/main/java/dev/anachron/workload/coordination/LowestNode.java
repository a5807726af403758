package dev.anachron.workload.coordination;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.base.ZnodeRequest.Verb;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Lease.Change;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Znodes;
import dev.anachron.workload.Recipe;
import dev.anachron.workload.RecipeContext;
import dev.anachron.workload.WorkloadKind;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A client that takes part in a leader election or queues for a lock, by ZooKeeper's recipe; a node
 * here is a znode in ZooKeeper's tree. (1) Create a numbered node that lives as long as the
 * session. (2) List the nodes. (3) The owner of the lowest one leads, or has the lock. (4) All
 * others watch the next lower node, (5) and go to 2 when it is gone. A lock is given back by
 * deleting the node.
 */
public final class LowestNode implements Recipe {
    private static final Setting BUGS = Setting.names(
            "bugs",
            Spelling.all(Bug.values()),
            "Rules to break, for scenarios that show why they are needed.");

    public static final WorkloadKind ELECTION = new WorkloadKind(
            "election",
            "Becomes a candidate and leads when its node is the lowest, until its session ends.",
            List.of(BUGS),
            false,
            (settings, client) -> new LowestNode(Command.Acquire.ELECTION, settings));

    public static final WorkloadKind LOCK_QUEUE = new WorkloadKind(
            "lock-queue",
            "Queues for a lock, has it when its node is the lowest, works, and deletes the node.",
            List.of(
                    Setting.duration("work", "100ms", "How long it works under the lock."),
                    Setting.duration(
                            "rest",
                            "",
                            "How long it rests before it queues again; without it, it takes the lock once."),
                    BUGS),
            false,
            (settings, client) -> new LowestNode("lock", settings));

    private final String parent;
    private final Set<Bug> bugs;
    /**
     * How long the client works under the lock; 0 for a leader, which leads until its session ends.
     */
    private final long workNanos;
    /** How long the client rests before it queues again; 0 if it takes the lock only once. */
    private final long restNanos;

    private Phase phase = Phase.CREATING;
    /** The name of the client's node; empty before the service has answered. */
    private String ownNode = "";
    /**
     * The entry that created the client's node, which is its fencing token; 0 before the service
     * has answered.
     */
    private long token;

    private enum Phase {
        CREATING,
        WAITING,
        HOLDING,
        RELEASING,
        RESTING,
        DONE
    }

    private LowestNode(String parent, Settings settings) {
        this.parent = parent;
        this.bugs = Spelling.constants(Bug.class, settings.names("bugs"));
        this.workNanos = settings.duration("work", 0);
        this.restNanos = settings.duration("rest", 0);
    }

    @Override
    public Command next(RandomStream random) {
        return new Command.Acquire(parent);
    }

    // The session

    @Override
    public void joined(RecipeContext context) {
        if (phase != Phase.DONE) {
            begin(context);
        }
    }

    /** The node may have been created or deleted although no answer came. */
    @Override
    public void reconnected(RecipeContext context) {
        switch (phase) {
            case CREATING -> {
                if (bugs.contains(Bug.CREATE_AGAIN)) {
                    create(context);
                } else { // The client's node may be proposed, but not yet in this server's copy.
                    context.askSynced(Verb.CHILDREN, parent);
                }
            }
            case WAITING -> list(context);
            case HOLDING -> work(context);
            case RELEASING -> {
                if (bugs.contains(Bug.FORGET_RELEASE)) {
                    released(context);
                } else {
                    delete(context);
                }
            }
            case RESTING -> context.work(restNanos);
            case DONE -> {}
        }
    }

    /** The end of the session takes the lock or the office away, so the client's release fails. */
    @Override
    public void ended(RecipeContext context) {
        if (phase == Phase.HOLDING) {
            context.begin(new Command.Release(parent, token));
        }
        if (phase != Phase.RESTING && phase != Phase.DONE) {
            context.failed();
            phase = Phase.CREATING;
        }
        ownNode = "";
        token = 0;
    }

    // Steps 1 to 5

    private void begin(RecipeContext context) {
        phase = Phase.CREATING;
        context.begin(new Command.Acquire(parent));
        create(context);
    }

    private void create(RecipeContext context) {
        context.ask(Verb.CREATE_NUMBERED, parent + "/" + context.client() + "-", false);
    }

    private void list(RecipeContext context) {
        context.ask(Verb.CHILDREN, parent, false);
    }

    /** A client that has the lock has left the queue: a second answer about it changes nothing. */
    @Override
    public void answered(ZnodeRequest asked, Value answer, Version changed, RecipeContext context) {
        if (phase == Phase.CREATING || phase == Phase.WAITING) {
            onQueueAnswer(asked, answer, changed, context);
        } else if (phase == Phase.RELEASING && asked.verb() == Verb.DELETE) {
            released(context);
        }
    }

    private void onQueueAnswer(
            ZnodeRequest asked, Value answer, Version changed, RecipeContext context) {
        if (asked.verb() == Verb.CREATE_NUMBERED && answer instanceof Value.Word name) {
            ownNode = name.word();
            token = changed.position();
            list(context);
        } else if (asked.verb() == Verb.CHILDREN) {
            onListing(Value.items(answer).stream().map(Value::text).toList(), context);
        } else if (asked.verb() == Verb.EXISTS && asked.key().equals(path(ownNode))) {
            token = changed.position();
            hold(context);
        } else if (asked.verb() == Verb.EXISTS && answer.equals(Value.of(false))) {
            list(context); // the watched node has gone since the list was made
        } else if (asked.watch()) {
            context.waits(to -> to.value(
                    "the deletion of /" + asked.key() + ", a node before its own that it watched"));
        }
    }

    private String path(String name) {
        return parent + "/" + name;
    }

    private static boolean isOwn(String name, RecipeContext context) {
        return name.substring(0, Math.max(0, name.lastIndexOf('-'))).equals(context.client());
    }

    private boolean leavesNodes() {
        return bugs.contains(Bug.CREATE_AGAIN) || bugs.contains(Bug.FORGET_RELEASE);
    }

    private void onListing(List<String> names, RecipeContext context) {
        List<String> byNumber =
                names.stream().sorted(Comparator.comparingLong(Znodes::number)).toList();
        if (ownNode.isEmpty()) {
            ownNode = byNumber.stream()
                    .filter(name -> isOwn(name, context))
                    .findFirst()
                    .orElse("");
        }
        // A request that was given up may have created a node after all, for which its owner would
        // wait for ever.
        Optional<String> duplicate = byNumber.stream()
                .filter(name -> isOwn(name, context) && !name.equals(ownNode))
                .findFirst();
        if (duplicate.isPresent() && !leavesNodes()) {
            context.ask(Verb.DELETE, path(duplicate.get()), false);
            list(context);
            return;
        }
        int place = byNumber.indexOf(ownNode);
        if (place < 0) {
            ownNode = "";
            create(context);
            return;
        }
        phase = Phase.WAITING;
        if (place > 0) {
            int watched = bugs.contains(Bug.WATCH_FIRST) ? 0 : place - 1;
            context.ask(Verb.EXISTS, path(byNumber.get(watched)), true);
        } else if (token == 0) {
            context.ask(Verb.EXISTS, path(ownNode), false);
        } else {
            hold(context);
        }
    }

    @Override
    public void told(String path, RecipeContext context) {
        if (phase != Phase.WAITING) {
            return;
        }
        if (bugs.contains(Bug.LEAD_WHEN_TOLD)) {
            hold(context);
        } else {
            list(context);
        }
    }

    // Holding

    private void hold(RecipeContext context) {
        phase = Phase.HOLDING;
        context.note(new Fact.Lease(parent, new NodeId(context.client()), token, Change.GIVEN));
        context.done(new Value.Grant(token, context.timeoutNanos()));
        work(context);
    }

    private void work(RecipeContext context) {
        if (workNanos > 0) {
            context.work(workNanos);
        }
    }

    @Override
    public void worked(RecipeContext context) {
        if (phase == Phase.RESTING) {
            begin(context);
        } else if (phase == Phase.HOLDING) {
            phase = Phase.RELEASING;
            context.begin(new Command.Release(parent, token));
            delete(context);
        }
    }

    private void delete(RecipeContext context) {
        context.ask(Verb.DELETE, path(ownNode), false);
    }

    private void released(RecipeContext context) {
        context.done(Value.NIL);
        ownNode = "";
        token = 0;
        phase = restNanos > 0 ? Phase.RESTING : Phase.DONE;
        if (restNanos > 0) {
            context.work(restNanos);
        }
    }
}
