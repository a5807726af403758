package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Value;
import dev.anachron.client.ClientSettings;
import dev.anachron.load.systems.ConsistencyKeys;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.NameFormats;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Unicode;
import dev.anachron.scenario.Caption;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares and reads {@code script:}, whose steps are single operations at exact moments, and
 * refuses those that the protocol or client cannot perform.
 */
public final class ScriptReader {
    private static final String UNDER_LOCK = "locked-write";
    private static final String TRANSACTION = "transaction";
    /** The commands that have a key and no value. */
    private static final List<String> KEY_ONLY =
            List.of("read", "delete", "acquire", "release", "generate");

    private static final List<Key> OPERATIONS = List.of(
            new Key("read", "Reads an object: read: x."),
            onObjects("write", "Writes a value: { x: 1 }."),
            onObjects("add", "Adds to a counter: { likes: 1 }."),
            onObjects("cas", "Compares and sets: { x: [1, 2] } sets 2 if it is 1."),
            onObjects("put-if-absent", "Writes a value if there is none: { x: 1 }."),
            new Key("delete", "Deletes an object: delete: x."),
            onObjects("insert", "Puts an item into a set: { cart: milk }."),
            onObjects("remove", "Takes an item out of a set: { cart: milk }."),
            new Key("acquire", "Asks for a lock: acquire: lock."),
            onObjects(
                    UNDER_LOCK,
                    "Writes with the lock's token if the lease has not expired by the client's"
                            + " clock: { x: 1 }."),
            new Key("release", "Gives a lock back: release: lock."),
            new Key("generate", "Asks a program for a unique id: generate: id."),
            onObjects("send", "Appends a message to a program's log: { x: 7 }."),
            onObjects(
                    LogRequestReader.POLL,
                    "Reads a program's logs from these offsets on: { x: 0, y: 2 }."),
            onObjects(
                    LogRequestReader.COMMIT,
                    "Tells a program how far the client has read: { x: 1 }."),
            new Key(
                    LogRequestReader.LIST,
                    Syntax.words(),
                    "Asks a program for committed offsets: [x, y]."),
            new Key(TRANSACTION, Syntax.words(), "Statements, for example [read a, write b=5]."));

    private static final List<String> COMMANDS = Key.names(OPERATIONS);
    private static final String ASKS = "asks";
    public static final List<Key> DECLARED = Stream.of(
                    List.of(
                            new Key("at", "The moment of the step, for example 1s."),
                            new Key("client", "The client that sends the operation.")),
                    OPERATIONS,
                    List.of(
                            new Key(ConsistencyKeys.KEY, "The level of this operation."),
                            new Key(ASKS, "The node that the client asks first."),
                            new Key(CaptionsReader.KEY, "A caption for readers.")))
            .flatMap(List::stream)
            .toList();

    public static final List<String> KEYS = Key.names(DECLARED);

    private static final int LONGEST_TEXT = 10_000;

    private final Problems problems;
    private final Parties parties;
    private final Moments moments;
    private final @Nullable Cluster cluster;
    private final CaptionsReader captions;
    private final StatementReader statements;
    private final MixedTypes types = new MixedTypes();

    /** @param cluster the cluster that the clients use; null if it cannot be read */
    public ScriptReader(
            Problems problems,
            Parties parties,
            Moments moments,
            @Nullable Cluster cluster,
            CaptionsReader captions) {
        this.problems = problems;
        this.parties = parties;
        this.moments = moments;
        this.cluster = cluster;
        this.captions = captions;
        this.statements = new StatementReader(problems);
    }

    /** The key of a command whose value is a map of objects. */
    private static Key onObjects(String command, String meaning) {
        return new Key(command, Syntax.mapOf(Syntax.any()), meaning);
    }

    public List<ScriptStep> read(@Nullable Tree tree, List<ClientPlan> clients) {
        List<ScriptStep> steps = new ArrayList<>();
        for (Tree item : Fields.itemsOnly(tree, "'script'", problems)) {
            if (Tree.textOf(item).equals("none")) {
                continue; // removed by its number; the other steps keep their numbers
            }
            Fields fields = Fields.of(item, "a step", KEYS, problems);
            if (fields != null && isNoteOnly(fields)) {
                captions.read(fields, moments.withinRun(fields), Caption.NO_STEP);
            } else if (fields != null) {
                addStep(fields, clients, steps);
            }
        }
        if (cluster != null) {
            types.refuse(cluster, clients, problems);
        }
        return steps;
    }

    /** Adds the step, unless its command cannot be read. */
    private void addStep(Fields step, List<ClientPlan> clients, List<ScriptStep> steps) {
        Command command = command(step);
        long at = moments.at(step);
        String client = client(step);
        if (command == null) {
            return;
        }
        if (cluster != null) {
            refuseUnserved(step, command, cluster);
            refuseConditional(step, command, cluster);
            refuseLocks(step, command, cluster);
            refuseTransactions(step, command, cluster);
        }
        refuseSessions(step, client, clients);
        Tree.entriesOf(step.find(command.function()))
                .forEach(object -> types.add(command, object.place()));
        captions.read(step, at, steps.size());
        List<NodeId> sees = sees(client, clients);
        ConsistencyLevel level = Consistency.level(step, command, cluster, sees);
        steps.add(new ScriptStep(
                at, new NodeId(client), command, level, asks(step, client, command, sees)));
    }

    /** Whether the step has a note and nothing to do. */
    private static boolean isNoteOnly(Fields step) {
        return step.has(CaptionsReader.KEY)
                && List.of("at", CaptionsReader.KEY).containsAll(Tree.keysOf(step.mapping()));
    }

    /** The node that the client asks first; null if the client chooses it. */
    private @Nullable NodeId asks(Fields step, String client, Command command, List<NodeId> sees) {
        Tree tree = step.find(ASKS);
        if (tree == null || cluster == null || sees.isEmpty()) {
            return null;
        }
        Shards shards = cluster.shards();
        List<String> possible = sees.stream()
                .filter(node -> shards.routers().contains(node)
                        || shards.of(command.key()).nodes().contains(node))
                .map(NodeId::name)
                .toList();
        String name = step.read(ASKS, text -> text, "");
        if (!possible.contains(name)) {
            problems.add(
                    tree.place(),
                    client + " cannot ask " + Text.quoted(name) + " for '" + command.key() + "'"
                            + Nearest.expectation(name, possible));
            return null;
        }
        return new NodeId(name);
    }

    private void refuseUnserved(Fields step, Command command, Cluster cluster) {
        if (!cluster.protocol()
                .serves(command instanceof LogRequest ? LogRequest.class : command.getClass())) {
            problems.add(
                    step.place(),
                    "'" + command.function() + "'" + WorkloadSupport.notServed(cluster));
        }
    }

    /** Reports a conditional command if the protocol has no order of all commands. */
    private static void refuseConditional(Fields step, Command command, Cluster cluster) {
        String objection = command.conditional()
                ? WorkloadSupport.objection(cluster, new Demand.Conditions())
                : "";
        if (!objection.isEmpty()) {
            step.refuse(
                    command.function(),
                    "'" + command.function() + "' has a condition: " + objection);
        }
    }

    private static void refuseLocks(Fields step, Command command, Cluster cluster) {
        boolean locked = command instanceof Command.Write write && write.fenced();
        if ((command.locks() || locked) && !Consistency.service(cluster).keepsLocks()) {
            String name = locked ? UNDER_LOCK : command.function();
            step.refuse(
                    name,
                    "'" + name + "' is about a lock, and the protocol '"
                            + cluster.protocol().name() + "' has none; expected protocol: lock");
        }
    }

    /**
     * Reports a transaction if the protocol has none, and any other command if it has only
     * transactions.
     */
    private void refuseTransactions(Fields step, Command command, Cluster cluster) {
        boolean wanted = command instanceof Command.Transaction;
        if (cluster.transactions() != wanted) {
            String name = cluster.protocol().name();
            problems.add(
                    step.place(),
                    wanted
                            ? "the protocol '" + name
                                    + "' has no transactions; expected protocol: transactions, or for a"
                                    + " system its level: settings: { isolation: serializable }"
                            : "the protocol '" + name
                                    + "' takes transactions only; expected for example"
                                    + " transaction: [read x]");
        }
    }

    /** Refuses a step of a client with a session, which does only what its workload says. */
    private void refuseSessions(Fields step, String client, List<ClientPlan> clients) {
        boolean reacts = clients.stream()
                .filter(plan -> plan.settings().id().name().equals(client))
                .anyMatch(ClientPlan::hasSession);
        if (reacts) {
            step.refuse(
                    "client",
                    client + " has a session, and does only what its workload says;"
                            + " expected another client");
        }
    }

    private List<NodeId> sees(String client, List<ClientPlan> clients) {
        return clients.stream()
                .map(ClientPlan::settings)
                .filter(settings -> parties.certain() && settings.id().name().equals(client))
                .findFirst()
                .map(ClientSettings::sees)
                .orElse(List.of());
    }

    private String client(Fields fields) {
        String name = fields.read("client", text -> text, "");
        Tree tree = fields.find("client");
        if (tree == null) {
            // An unknown key may be meant as a note, which needs no client.
            fields.missingKey("client", "c1");
        }
        boolean unknown = !name.isEmpty() && !parties.clients().contains(name);
        if (tree != null && unknown && parties.certain()) {
            if (parties.nodes().contains(name)) {
                problems.add(
                        tree.place(),
                        Text.quoted(name)
                                + " is a node, not a client; a step chooses its node with " + ASKS
                                + ": " + name);
            } else {
                String entry =
                        "; each client needs an entry under 'clients', for example clients: [{ name: "
                                + name + " }]";
                problems.unknown(
                        tree.place(),
                        "client",
                        name,
                        parties.clients(),
                        name.matches("[A-Za-z][\\w-]*") ? entry : "");
            }
        }
        return name;
    }

    private @Nullable Command command(Fields fields) {
        List<String> given = COMMANDS.stream().filter(name -> fields.has(name)).toList();
        if (given.size() != 1) {
            String text = "a step has one command, not " + given.size() + "; expected "
                    + Nearest.oneOf(COMMANDS);
            if (given.isEmpty()) {
                fields.missing(fields.place(), text);
            } else {
                problems.add(fields.place(), text);
            }
            return null;
        }
        String function = given.getFirst();
        Tree argument = Objects.requireNonNull(fields.find(function));
        if (KEY_ONLY.contains(function)) {
            String key = Fields.scalar(argument, NameFormats::key, problems);
            return key == null ? null : bare(function, key);
        }
        return switch (function) {
            case TRANSACTION -> statements.read(argument);
            case LogRequestReader.POLL, LogRequestReader.COMMIT, LogRequestReader.LIST ->
                LogRequestReader.read(function, argument, problems);
            default -> change(function, argument);
        };
    }

    private static Command bare(String function, String key) {
        return switch (function) {
            case "read" -> new Command.Read(key);
            case "delete" -> new Command.Delete(key);
            case "generate" -> new Command.Generate(key);
            case "acquire" -> new Command.Acquire(key);
            default -> new Command.Release(key, Command.Write.OWN_TOKEN);
        };
    }

    /**
     * Reads the argument of a change: {@code { x: 1 }}, or {@code { x: [1, 2] }} for
     * compare-and-set.
     */
    private @Nullable Command change(String function, Tree argument) {
        String example = function.equals("cas") ? "{ x: [1, 2] }" : "{ x: 1 }";
        if (!(argument instanceof Tree.Mapping map) || map.entries().size() != 1) {
            problems.wrongKind(
                    argument,
                    "'" + function + "'",
                    "one key and its value," + " for example " + example);
            return null;
        }
        Tree.Entry entry = map.entries().get(0);
        String key = Fields.key(entry, NameFormats::key, problems);
        if (function.equals("add")) {
            Long delta = Fields.scalar(entry.value(), Quantities::whole, problems);
            boolean sums = cluster == null
                    || (cluster.protocol().answersSums()
                            && Consistency.service(cluster).sums());
            return key == null || delta == null ? null : new Command.Add(key, delta, sums);
        }
        List<Value> values = values(entry.value(), function.equals("cas") ? 2 : 1, example);
        if (key == null || values == null) {
            return null;
        }
        Value value = values.get(0);
        return switch (function) {
            case "write" -> new Command.Write(key, value, Command.Write.NO_TOKEN);
            case UNDER_LOCK -> new Command.Write(key, value, Command.Write.OWN_TOKEN);
            case "insert" -> new Command.Insert(key, value);
            case "put-if-absent" -> new Command.PutIfAbsent(key, value);
            case "send" -> new LogRequest.Send(key, value);
            case "remove" -> new Command.Remove(key, value);
            default -> new Command.CompareAndSet(key, value, values.get(1));
        };
    }

    private @Nullable List<Value> values(Tree tree, int count, String example) {
        if (tree instanceof Tree.Items != count > 1 || Tree.itemsOf(tree).size() != count) {
            problems.wrongKind(tree, "this", "for example " + example);
            return null;
        }
        List<Value> values = Fields.readEach(Tree.itemsOf(tree), item -> {
            boolean quoted = item instanceof Tree.Scalar scalar && scalar.quotedNumber();
            return Fields.scalar(item, text -> value(text, quoted), problems);
        });
        return values.size() == count ? values : null;
    }

    /** Reads a whole number or a text. A text that looks like a number needs quotes. */
    private static Value value(String written, boolean quoted) throws Malformed {
        if (!quoted && Quantities.looksNumeric(written)) {
            try {
                return Value.of(Quantities.whole(written));
            } catch (Malformed e) {
                throw new Malformed(e.text() + " (a text needs quotes)");
            }
        }
        if (written.length() > LONGEST_TEXT || !written.codePoints().allMatch(Unicode::printable)) {
            throw new Malformed(
                    written,
                    "is no value; expected a whole number, or a" + " text on one line with at most "
                            + LONGEST_TEXT + " characters");
        }
        return new Value.Text(written);
    }
}
