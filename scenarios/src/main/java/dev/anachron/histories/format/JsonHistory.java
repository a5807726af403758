package dev.anachron.histories.format;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.histories.Function;
import dev.anachron.histories.Limits;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.edn.EdnReader;
import dev.anachron.histories.edn.Values;
import dev.anachron.histories.event.ClientNames;
import dev.anachron.histories.event.FieldNames;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.event.LateValues;
import dev.anachron.history.History.Circumstances;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.result.JsonTree;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;
import dev.anachron.text.Nearest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads Anachron's {@code history.jsonl} into operations or transactions, and reports each wrong
 * field with its line and column. The file has one operation per line, in the order of their
 * beginnings.
 */
public final class JsonHistory {
    /** The operations that Anachron writes. For increment and decrement there is a hint. */
    private static final Set<Function> SUPPORTED = EnumSet.complementOf(
            EnumSet.of(Function.DRAIN, Function.GENERATE, Function.TRANSACTION));

    private static final List<String> LOG_OPERATIONS =
            List.of("send", "poll", "commit-offsets", "list-offsets");

    private static final Pattern VERSION = Pattern.compile("(\\d{1,18})(?:@(\\d{1,18}))?");

    /** A comment, or a mark around code in Markdown. */
    private static final Pattern COMMENT = Pattern.compile("^\\s*(?:```|//|#)");

    /** A read without a value returned nil, unless it has its answer under one of these names. */
    private static final List<String> OTHER_WORDS_FOR_VALUE =
            List.of("result", "output", "answer", "response", "returned", "val", "v");

    private final ObjectType type;
    private final boolean transactions;
    private final SortedSet<Integer> aborted = new TreeSet<>();
    private final List<Operation> operations = new ArrayList<>();
    private final Map<String, NodeId> parties = new HashMap<>();
    private final Map<String, String> keys = new HashMap<>();
    /** The last operation of each process. */
    private final Map<Integer, Operation> last = new HashMap<>();

    private final List<Integer> lines = new ArrayList<>();
    private long lastNanos = Long.MIN_VALUE;
    private Circumstances circumstances = Circumstances.UNKNOWN;

    /** Whether some change has its argument only in 'value'. */
    private boolean hasLateArguments;

    /**
     * The errors for changes of unknown outcome without an argument; reported only if others have
     * late arguments.
     */
    private final List<MalformedException> neverNamed = new ArrayList<>();

    /** A line of the file. */
    private record Line(String text, int number, JsonNode node) {
        MalformedException wrong(String field, String what) {
            return new MalformedException(number, column(field), what);
        }

        int column(String field) {
            return Math.max(1, text.indexOf('"' + field + '"') + 1);
        }

        /** Reports misspelt fields; returns whether the line cannot be read because of them. */
        boolean misspelt(FieldNames names) {
            boolean misspelt = false;
            for (String name : node.propertyNames()) {
                misspelt |= names.meant(name, node::has, "", number, () -> column(name)) != null;
            }
            return misspelt;
        }

        /** Whether the line has a non-null {@code value}. */
        boolean answers() {
            return node.hasNonNull("value");
        }

        Edn answerAsEdn() throws MalformedException {
            String json = required("value").toString();
            return EdnReader.first(1, json, number, column("value")).getFirst();
        }

        JsonNode required(String field) throws MalformedException {
            if (!node.has(field)) {
                throw wrong(field, "this has no '" + field + "'");
            }
            return node.path(field);
        }

        long number(String field) throws MalformedException {
            JsonNode value = node.path(field);
            if (!value.canConvertToLong()) {
                throw wrong(field, "this has no whole number '" + field + "'");
            }
            return value.longValue();
        }

        long number(String field, long otherwise) throws MalformedException {
            return node.has(field) ? number(field) : otherwise;
        }

        String string(String field) throws MalformedException {
            JsonNode value = node.path(field);
            if (!value.isString()) {
                throw wrong(field, "this has no text '" + field + "'");
            }
            return value.stringValue();
        }
    }

    private JsonHistory(ObjectType type, boolean transactions) {
        this.type = type;
        this.transactions = transactions;
    }

    /** For operations on objects of this type. */
    public static JsonHistory of(ObjectType type) {
        return new JsonHistory(type, false);
    }

    /** For the transactions of a run. */
    public static JsonHistory ofTransactions() {
        return new JsonHistory(ObjectType.AUTO, true);
    }

    /** Reads all lines, skips remarks, and continues after a problem. */
    public void read(Characters in, Findings findings) throws IOException, MalformedException {
        FieldNames names = FieldNames.ofOperations(findings);
        ClientNames clients = new ClientNames(findings);
        while (in.peek() != Characters.END && !findings.full()) {
            int number = in.line();
            String text = Limits.line(in);
            if (text.isBlank() || COMMENT.matcher(text).find() || Noise.is(text)) {
                continue;
            }
            try {
                Line line =
                        new Line(text, number, object(text, number, in.peek() == Characters.END));
                if (!line.misspelt(names)) {
                    take(line);
                    clients.take(line.string("client"), (int) line.number("process"), number);
                }
            } catch (MalformedException e) {
                findings.add(e);
            }
        }
        if (hasLateArguments) {
            neverNamed.forEach(findings::add);
        }
    }

    /** Reads one line as a run wrote it. */
    public void take(String text, int number) throws MalformedException {
        take(new Line(text, number, object(text, number, false)));
    }

    private void take(Line line) throws MalformedException {
        Operation operation = operation(line);
        check(operation, line);
        if (operations.isEmpty()) {
            circumstances = circumstances(line);
        }
        if (transactions && line.node().path("aborted").asBoolean(false)) {
            aborted.add(operation.id());
        }
        operations.add(operation);
        lines.add(line.number());
    }

    /** The operations, after the last line. */
    public List<Operation> operations() {
        return JsonArrays.settled(operations, type);
    }

    /** The transactions without an answer that the store aborted. */
    public SortedSet<Integer> aborted() {
        return aborted;
    }

    private static Circumstances circumstances(Line line) throws MalformedException {
        return new Circumstances(
                line.node().path("leaderless").asBoolean(false),
                line.number("lastFaultNanos", Circumstances.UNKNOWN.lastFaultNanos()),
                line.number("finalReadsNanos", SimTime.NEVER));
    }

    /** The properties of the whole run, from the first line. */
    public Circumstances circumstances() {
        return circumstances;
    }

    private static JsonNode object(String text, int number, boolean last)
            throws MalformedException {
        try {
            JsonNode node = JsonTree.strict(text);
            if (!node.isObject()) {
                throw new MalformedException(
                        number, 1, "this is no JSON object; expected one operation a line");
            }
            return node;
        } catch (JacksonException e) {
            TokenStreamLocation location = e.getLocation();
            throw new MalformedException(
                    number,
                    location == null ? 1 : Math.max(1, location.getColumnNr()),
                    errorText(e, last));
        }
    }

    private static String errorText(JacksonException e, boolean last) {
        if (e instanceof JsonTree.KeyTwiceException) {
            return "one of its fields is there twice; expected each once";
        } else if (e instanceof StreamConstraintsException) {
            return "this has more than " + Limits.DEPTH
                    + " values within each other, or a number or a text in it is too long";
        }
        return "this is not JSON from here on; expected one operation a line"
                + (last ? "; was the file cut off?" : "");
    }

    /** The line of each operation. */
    public List<Integer> lines() {
        return lines;
    }

    private void check(Operation operation, Line line) throws MalformedException {
        if (operation.invokedNanos() < lastNanos) {
            throw line.wrong(
                    "invokedNanos",
                    "time goes backwards, from " + lastNanos + " to " + operation.invokedNanos()
                            + "; expected operations in the order of their invocations");
        }
        lastNanos = operation.invokedNanos();
        if (operation.returnedNanos() < operation.invokedNanos()) {
            throw line.wrong("returnedNanos", "this ends before it begins");
        }
        Operation before = last.put(operation.process(), operation);
        if (before != null && before.returnedNanos() > operation.invokedNanos()) {
            throw line.wrong(
                    "process",
                    "process " + operation.process() + " invokes this while its operation "
                            + before.id() + " is open; expected the end of that first");
        }
    }

    private Operation operation(Line line) throws MalformedException {
        Command command = transactions ? transaction(line) : command(line);
        Outcome outcome = outcome(line);
        boolean never = line.node().path("returnedNanos").isNull();
        if (never && outcome == Outcome.OK) {
            throw line.wrong(
                    "returnedNanos",
                    "this is ok, but never returned; expected when it returned, or the outcome info");
        }
        JsonNode servedBy = line.node().path("servedBy");
        return new Operation(
                operations.size(),
                party(line.string("client")),
                (int) line.number("process"),
                command,
                line.number("invokedNanos"),
                never ? SimTime.NEVER : line.number("returnedNanos"),
                outcome,
                transactions
                        ? actions(line)
                        : outcome == Outcome.OK ? value(command, line) : Value.NIL,
                version(line, "version"),
                version(line, "position"),
                servedBy.isString() ? party(servedBy.stringValue()) : null);
    }

    private NodeId party(String name) {
        return parties.computeIfAbsent(name, NodeId::new);
    }

    private static Outcome outcome(Line line) throws MalformedException {
        String written = line.string("outcome");
        return switch (written) {
            case "ok" -> Outcome.OK;
            case "fail" -> Outcome.FAIL;
            case "info" -> Outcome.INFO;
            default ->
                throw line.wrong(
                        "outcome",
                        "unknown outcome '" + written + "'; expected one of ok, fail, info"
                                + Nearest.hint(written, List.of("ok", "fail", "info")));
        };
    }

    private static Version version(Line line, String field) throws MalformedException {
        JsonNode node = line.node().path(field);
        if (!node.isString()) {
            return Version.NONE;
        }
        Version version = version(node.stringValue());
        if (version == null) {
            throw line.wrong(field, "no version; expected position@epoch");
        }
        return version;
    }

    /**
     * The version in a text such as {@code 7@2}, or {@code 7} without epochs; null for any other
     * text.
     */
    public static @Nullable Version version(String text) {
        Matcher version = VERSION.matcher(text);
        if (!version.matches()) {
            return null;
        }
        long epoch = version.group(2) == null ? 0 : Long.parseLong(version.group(2));
        return new Version(epoch, Long.parseLong(version.group(1)));
    }

    private Command command(Line line) throws MalformedException {
        String written = line.string("f");
        Function function = Function.of(written);
        if (written.equals("transaction") || function == Function.GENERATE) {
            throw line.wrong(
                    "f",
                    (function == Function.GENERATE
                                    ? "this asks for an id"
                                    : "this is a transaction")
                            + "; expected the file history.edn beside this one");
        } else if (LOG_OPERATIONS.contains(written)) {
            throw line.wrong(
                    "f",
                    "this is an operation on a log, which only a run can judge; result.json has its verdict");
        }
        if (function == null || !SUPPORTED.contains(function)) {
            throw line.wrong(
                    "f",
                    "unknown operation '" + written + "'"
                            + Nearest.expectation(written, Function.names()));
        }
        if (!type.knows(function)) {
            throw line.wrong("f", type.refusal(function));
        }
        String key = keys.computeIfAbsent(line.string("key"), name -> name);
        Edn argument = argument(line);
        // The value of an addition to a counter is the sum.
        if (argument instanceof Edn.Nil
                && function.needsArgument()
                && (function != Function.ADD || type == ObjectType.SET)) {
            argument = lateArgument(argument, line);
        }
        if (argument instanceof Edn.Nil
                && function.needsArgument()
                && !line.node().has("argument")) {
            throw line.wrong(
                    "argument", "this has no text 'argument'; expected the value to " + written);
        }
        return switch (function) {
            case READ -> new Command.Read(key);
            case WRITE ->
                new Command.Write(
                        key, value(argument), line.number("token", Command.Write.NO_TOKEN));
            case CAS -> Values.swap(key, argument);
            case ADD ->
                type == ObjectType.SET || (type == ObjectType.AUTO && argument instanceof Edn.Str)
                        ? new Command.Insert(key, value(argument))
                        : new Command.Add(key, Values.number(argument), line.answers());
            case INCREMENT, DECREMENT -> throw line.wrong("f", "expected add");
            case INSERT -> new Command.Insert(key, value(argument));
            case REMOVE -> new Command.Remove(key, value(argument));
            case APPEND -> new Command.Append(key, Values.item(argument));
            case DELETE -> new Command.Delete(key);
            case PUT_IF_ABSENT -> new Command.PutIfAbsent(key, value(argument));
            case ACQUIRE -> new Command.Acquire(key);
            case RELEASE -> new Command.Release(key, Values.number(argument));
            case ENQUEUE -> new Command.Enqueue(key, value(argument));
            case DEQUEUE -> type.dequeue(key);
            case DRAIN, GENERATE, TRANSACTION -> throw new AssertionError("refused before");
        };
    }

    private Edn lateArgument(Edn nil, Line line) throws MalformedException {
        Edn argument = line.answers() ? LateValues.filled(nil, line.answerAsEdn()) : nil;
        if (!(argument instanceof Edn.Nil)) {
            hasLateArguments = true;
            ((ObjectNode) line.node()).putNull("value"); // it is no answer
        } else if (outcome(line) == Outcome.INFO) {
            neverNamed.add(line.wrong("argument", LateValues.NEVER_NAMED));
        }
        return argument;
    }

    private static Command transaction(Line line) throws MalformedException {
        return new Command.Transaction(
                line.node().hasNonNull("argument")
                        ? JsonStatements.of(line.string("argument"))
                        : List.of());
    }

    /** What a transaction read and wrote, which an aborted one has, too. */
    private static Value actions(Line line) throws MalformedException {
        if (line.required("value").isNull()) {
            return Value.NIL;
        }
        List<Action> actions = new ArrayList<>();
        for (JsonNode node : line.required("value")) {
            Line action = new Line(line.text(), line.number(), node);
            actions.add(new Action(
                    Action.Kind.valueOf(action.string("did").toUpperCase(Locale.ROOT)),
                    action.string("key"),
                    value(action.required("value"), line, 1),
                    action.number("version", 0),
                    node.has("writer") ? action.string("writer") : ""));
        }
        return new Value.Actions(actions);
    }

    /** The argument, which is EDN in a JSON text. */
    private static Edn argument(Line line) throws MalformedException {
        JsonNode node = line.node().path("argument");
        int column = line.column("argument");
        if (node.isNull() || node.isMissingNode()) {
            return new Edn.Nil(line.number(), column);
        }
        if (!node.isString()) {
            throw line.wrong(
                    "argument",
                    "the argument " + node + " is no text; expected one, in quotes: \"" + node
                            + "\"");
        }
        List<Edn> values = EdnReader.first(2, node.stringValue(), line.number(), column);
        if (values.size() > 1) {
            throw line.wrong("argument", "found several values; expected one");
        }
        return values.isEmpty() ? new Edn.Nil(line.number(), column) : values.getFirst();
    }

    /**
     * The value of an argument. A word that is not a text in EDN counts as one, since answers
     * repeat it as a JSON text.
     */
    private static Value value(Edn argument) {
        Value value = Values.of(argument);
        return value instanceof Value.Word word ? new Value.Text(word.word()) : value;
    }

    /** The result of a conditional command. If it took effect, the result may be missing. */
    private static Value value(Command command, Line line) throws MalformedException {
        JsonNode node = line.node().path("value");
        if (command.conditional() && !line.answers()) {
            return Value.of(true);
        }
        if (command instanceof Command.Acquire && node.canConvertToLong()) {
            return new Value.Grant(node.longValue(), 0);
        }
        for (String other : OTHER_WORDS_FOR_VALUE) {
            if (command.answers() && !line.node().has("value") && line.node().has(other)) {
                throw line.wrong(other, "this has no 'value'; is '" + other + "' meant to be it?");
            }
        }
        return value(node, line, 1);
    }

    private static Value value(JsonNode node, Line line, int depth) throws MalformedException {
        if (depth > Limits.DEPTH) {
            throw Limits.tooDeep(line.number(), line.column("value"));
        }
        if (node.isString() && node.stringValue().length() > Limits.TEXT) {
            throw Limits.tooLong("text", Limits.TEXT, line.number(), line.column("value"));
        }
        if (node.isNull() || node.isMissingNode()) {
            return Value.NIL;
        } else if (node.isBoolean()) {
            return Value.of(node.booleanValue());
        } else if (node.canConvertToLong()) {
            return Value.of(node.longValue());
        } else if (node.isString()) {
            return new Value.Text(node.stringValue());
        } else if (node.isArray()) {
            List<Value> items = new ArrayList<>();
            for (JsonNode item : node) {
                items.add(value(item, line, depth + 1));
            }
            return new Value.Listing(items);
        }
        throw line.wrong(
                "value", "no value of an object; expected a number, a text, a list or null");
    }
}
