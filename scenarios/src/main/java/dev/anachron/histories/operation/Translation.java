package dev.anachron.histories.operation;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.histories.Function;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.RecordedTimes;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.edn.Values;
import dev.anachron.histories.event.Findings;
import dev.anachron.histories.event.Recorded;
import dev.anachron.histories.format.JsonHistory;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.text.MalformedException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates recorded operations into {@link Command}s with their results, and infers the type of
 * their objects, such as set or counter, if the user named none.
 *
 * <p>Operations without a command of their own become equivalent ones. An id becomes an
 * object that only one client may create. A lock without a lease becomes a register that is set if
 * it is empty.
 */
public final class Translation {
    /** The name for an operation without an id, because it got no answer. */
    private static final String UNKNOWN_ID = "?";

    /** An error that means that a value was not the expected one, such as Maelstrom's error 22. */
    private static final Pattern CONDITION_FAILED = Pattern.compile(
            "precondition.failed|key.does.not.exist|did.not.match|not.equal"
                    + "|(value|cas|compare).(mismatch|differ)",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern NO_SUCH_KEY =
            Pattern.compile("key.does.not.exist", Pattern.CASE_INSENSITIVE);

    private final Findings findings;
    private final List<Recorded> recorded;
    private final ObjectNaming naming;
    private final boolean addsByWriting;
    private final Set<Function> functions = EnumSet.noneOf(Function.class);
    private final ObjectType type;
    private final boolean hasSets;
    private final boolean hasLists;
    /** Whether lists have texts as items. */
    private final boolean listsOfTexts;

    private final Locks locks;

    private final Map<String, Command> reads = new HashMap<>();
    private final Map<String, NodeId> parties = new HashMap<>();
    /** By counter, the sum of all additions without their signs. */
    private final Map<String, Long> absoluteSums = new HashMap<>();

    private final List<Operation> operations;
    private final List<Integer> lines;
    private final Map<Integer, RecordedTimes> moved = new TreeMap<>();

    /**
     * Prepares the translation.
     *
     * @param namedType the type of objects that the user named
     * @param initial the initial value that the user named; null for none
     */
    public Translation(
            List<Recorded> recorded,
            ObjectType namedType,
            @Nullable Edn initial,
            Findings findings) {
        this.recorded = recorded;
        this.findings = findings;
        this.operations = new ArrayList<>(recorded.size());
        this.lines = new ArrayList<>(recorded.size());
        this.naming = ObjectNaming.in(recorded);
        this.addsByWriting =
                (namedType == ObjectType.AUTO || namedType == ObjectType.SET) && writesAdd();
        if (addsByWriting) {
            recorded.stream()
                    .filter(operation -> operation.function == Function.WRITE)
                    .forEach(operation -> operation.function = Function.INSERT);
        }
        recorded.forEach(operation -> functions.add(operation.function));
        this.hasSets = namedType == ObjectType.SET
                || (functions.contains(Function.INSERT)
                        && !functions.contains(Function.ADD)
                        && ObjectType.SET.functions().containsAll(functions))
                || (namedType != ObjectType.COUNTER
                        && functions.contains(Function.ADD)
                        && !functions.contains(Function.INSERT)
                        && areSets());
        this.listsOfTexts = appendsTexts(namedType);
        this.hasLists = functions.contains(Function.APPEND)
                || functions.contains(Function.TRANSACTION)
                || namedType == ObjectType.LIST_APPEND
                || initial instanceof Edn.Vec
                || hasArgument(Function.WRITE, Edn.Vec.class)
                || hasArgument(Function.PUT_IF_ABSENT, Edn.Vec.class)
                || recorded.stream().anyMatch(this::swapsLists);
        this.locks = Locks.in(recorded, naming);
        this.type = namedType == ObjectType.AUTO ? guessType() : namedType;
    }

    /** Whether texts are appended to lists, and not to other texts. */
    private boolean appendsTexts(ObjectType namedType) {
        return hasArgument(Function.APPEND, Edn.Str.class)
                && (namedType == ObjectType.LIST_APPEND || someReadReturns(Edn.Vec.class));
    }

    /** Whether some operation with this function has an argument of this kind. */
    private boolean hasArgument(Function function, Class<? extends Edn> kind) {
        return recorded.stream()
                .anyMatch(call -> call.function == function
                        && kind.isInstance(naming.unwrapped(call.argument)));
    }

    private boolean someReadReturns(Class<? extends Edn> kind) {
        return successfulReads().anyMatch(read -> kind.isInstance(naming.unwrapped(read.result)));
    }

    private Stream<Recorded> successfulReads() {
        return recorded.stream()
                .filter(call -> call.function == Function.READ && call.outcome == Outcome.OK);
    }

    /** Whether a write adds an item to a set, as in Jepsen's test of comments. */
    public boolean addsByWriting() {
        return addsByWriting;
    }

    /** Whether reads return sets, although no set was written. */
    private boolean writesAdd() {
        return recorded.stream()
                        .allMatch(call ->
                                call.function == Function.READ || call.function == Function.WRITE)
                && !hasArgument(Function.WRITE, Edn.Members.class)
                && someReadReturns(Edn.Members.class);
    }

    /**
     * Whether {@code :add} inserts items. Only the reads of the objects that are added to can show
     * it.
     */
    private boolean areSets() {
        Set<String> addedTo = new HashSet<>();
        for (Recorded operation : recorded) {
            if (operation.function == Function.ADD) {
                if (!isNumber(naming.unwrapped(operation.argument))) {
                    return true;
                }
                addedTo.add(object(operation));
            }
        }
        return successfulReads().anyMatch(read -> addedTo.contains(object(read)) && isSet(read));
    }

    /**
     * The name of an operation's object; empty if it is malformed, which its translation reports.
     */
    private String object(Recorded operation) {
        try {
            return OperationPayload.of(operation, naming).key();
        } catch (MalformedException e) {
            return "";
        }
    }

    /**
     * Whether a value is a number. Fractions are included, so that the error for counters can
     * mention them.
     */
    private static boolean isNumber(@Nullable Edn value) {
        return value instanceof Edn.Num
                || (value instanceof Edn.Word word && word.word().matches("-?\\d.*"));
    }

    /**
     * A vector with a version comes from a run, which writes the siblings of a counter like this.
     */
    private boolean isSet(Recorded read) {
        Edn result = naming.unwrapped(read.result);
        return result instanceof Edn.Members || (result instanceof Edn.Vec && read.version == null);
    }

    private boolean swapsLists(Recorded operation) {
        return operation.function == Function.CAS
                && naming.unwrapped(operation.argument) instanceof Edn.Vec pair
                && pair.items().stream().anyMatch(Edn.Vec.class::isInstance);
    }

    private ObjectType guessType() {
        if (functions.contains(Function.TRANSACTION)) {
            boolean appends = recorded.stream()
                    .anyMatch(recorded -> recorded.argument.text().startsWith("[[:append"));
            return appends ? ObjectType.LIST_APPEND : ObjectType.REGISTER;
        }
        if (hasSets && ObjectType.SET.functions().containsAll(functions)) {
            return ObjectType.SET;
        }
        boolean onlyLists = functions.contains(Function.APPEND)
                && (listsOfTexts || !hasArgument(Function.APPEND, Edn.Str.class));
        return onlyLists && ObjectType.LIST_APPEND.functions().containsAll(functions)
                ? ObjectType.LIST_APPEND
                : ObjectType.of(functions);
    }

    /** Whether values had versions, which are not checked. */
    public boolean versioned() {
        return naming.versioned();
    }

    public ObjectType type() {
        return type;
    }

    /**
     * Translates all operations, and collects errors. One error about transactions stands for all
     * of them.
     */
    public void translate() {
        for (Recorded operation : recorded) {
            if (operation.function == Function.TRANSACTION
                    && operation.argument instanceof Edn.Vec all
                    && all.size() > 1) {
                findings.add(all, transactionError(all.size()));
                return;
            }
        }
        for (Recorded call : recorded) {
            if (findings.full()) {
                return;
            }
            try {
                if (!type.knows(call.function)) {
                    throw call.place.wrong(type.refusal(call.function));
                }
                OperationPayload payload = OperationPayload.of(call, naming);
                if (call.function == Function.DRAIN) {
                    addDrain(call, payload);
                } else {
                    add(call, command(call, payload), payload);
                }
            } catch (MalformedException e) {
                findings.add(e);
            }
        }
    }

    /** The message about a transaction of several operations. */
    private String transactionError(int number) {
        String expected =
                "a transaction of " + number + " operations; expected a single operation here";
        return recorded.stream()
                .filter(recorded -> recorded.function != Function.TRANSACTION)
                .findFirst()
                .map(recorded -> expected + ", since line " + recorded.place.line() + " has a :"
                        + recorded.function.text() + " without a transaction")
                .orElse(expected + ". Without --model the whole history is judged as transactions");
    }

    /** The operations in the order of their beginnings. */
    public List<Operation> operations() {
        return operations;
    }

    /** The line of each operation. */
    public List<Integer> lines() {
        return lines;
    }

    /** The file's times of the operations that have others, by their numbers. */
    public Map<Integer, RecordedTimes> moved() {
        return moved;
    }

    /**
     * Adds one removal for each item that was removed together, and a last one that finds nothing.
     */
    private void addDrain(Recorded operation, OperationPayload payload) throws MalformedException {
        if (type != ObjectType.UNORDERED_QUEUE) {
            throw operation.place.wrong(
                    "a :drain in a history that has other objects than queues; expected only "
                            + ":enqueue, :dequeue and :drain");
        }
        Command take = new Command.Dequeue(payload.key(), Command.Dequeue.Takes.ALL);
        Edn result = payload.result();
        List<Edn> items = result == null || result instanceof Edn.Nil
                ? List.of()
                : Values.each(result, "a list of what came out", item -> item);
        for (Edn item : items) {
            add(operation, take, operation.outcome, Values.queued(item));
        }
        add(operation, take, operation.outcome, Value.NIL);
    }

    private void add(Recorded operation, Command command, OperationPayload payload)
            throws MalformedException {
        if (foundNothing(operation)) {
            add(operation, command, Outcome.OK, Value.NIL);
            return;
        }
        boolean locks =
                operation.function == Function.ACQUIRE || operation.function == Function.RELEASE;
        if (locks && operation.outcome == Outcome.OK && OperationPayload.denied(payload.result())) {
            add(operation, command, Outcome.FAIL, Value.NIL);
            return;
        }
        if (refused(operation, payload)) {
            add(operation, command, Outcome.OK, Value.of(false));
        } else {
            add(operation, command, operation.outcome, value(operation, payload, command));
        }
    }

    private void add(Recorded operation, Command command, Outcome outcome, Value value) {
        String client =
                operation.client instanceof Edn.Str name ? name.string() : operation.process.text();
        if (operation.moved != null) {
            moved.put(operations.size(), operation.moved);
        }
        operations.add(new Operation(
                operations.size(),
                party(client),
                operation.process.number(),
                command,
                operation.invokedNanos,
                operation.returnedNanos,
                outcome,
                value,
                version(operation),
                Version.NONE,
                operation.node == null ? null : party(operation.node)));
        lines.add(operation.place.line());
    }

    /** Whether the error is really an answer: the queue is empty, or the object has no value. */
    private static boolean foundNothing(Recorded operation) {
        return operation.function == Function.DEQUEUE
                ? ":empty".equals(operation.error)
                : operation.function == Function.READ
                        && operation.outcome == Outcome.FAIL
                        && operation.error != null
                        && NO_SUCH_KEY.matcher(operation.error).find();
    }

    private NodeId party(String name) {
        return parties.computeIfAbsent(name, NodeId::new);
    }

    private static Version version(Recorded operation) {
        Version version = operation.version instanceof Edn.Str text
                ? JsonHistory.version(text.string())
                : null;
        return version == null ? Version.NONE : version;
    }

    /**
     * Whether the condition was not met, which is an answer. A failure alone only means that
     * nothing happened.
     */
    private static boolean refused(Recorded operation, OperationPayload payload) {
        if (!operation.function.conditional() || operation.outcome == Outcome.INFO) {
            return false;
        }
        if (operation.outcome == Outcome.OK) {
            return OperationPayload.denied(payload.result())
                    && !OperationPayload.denied(payload.argument());
        }
        return (operation.returned != null && operation.returned.text().equals("false"))
                || (operation.error != null
                        && CONDITION_FAILED.matcher(operation.error).find());
    }

    private Command command(Recorded operation, OperationPayload payload)
            throws MalformedException {
        String key = payload.key();
        Edn argument = payload.argument();
        return switch (payload.function()) {
            case READ -> reads.computeIfAbsent(key, Command.Read::new);
            case WRITE ->
                new Command.Write(
                        key,
                        listsOfTexts ? Values.list(argument) : Values.of(argument),
                        token(operation));
            case CAS -> Values.swap(key, argument);
            case ADD ->
                hasSets
                        ? new Command.Insert(key, Values.of(argument))
                        : addition(key, Values.number(argument), operation);
            case INCREMENT -> addition(key, step(argument), operation);
            case DECREMENT -> addition(key, -step(argument), operation);
            case INSERT -> new Command.Insert(key, Values.of(argument));
            case REMOVE -> new Command.Remove(key, Values.of(argument));
            case APPEND ->
                new Command.Append(
                        key, listsOfTexts ? Values.element(argument) : Values.item(argument));
            case DELETE -> new Command.Delete(key);
            case PUT_IF_ABSENT -> new Command.PutIfAbsent(key, Values.of(argument));
            case ACQUIRE -> locks.acquire(payload);
            case RELEASE -> locks.release(payload);
            case ENQUEUE -> new Command.Enqueue(key, queued(argument));
            case DEQUEUE -> type.dequeue(key);
            case GENERATE ->
                new Command.PutIfAbsent(
                        payload.result() == null ? UNKNOWN_ID : payload.result().text(),
                        operation.process.number());
            case DRAIN, TRANSACTION -> throw new AssertionError("handled before");
        };
    }

    /**
     * An addition to a counter, whose sum must stay a 64-bit number, whichever additions took
     * effect.
     */
    private Command addition(String key, long number, Recorded operation)
            throws MalformedException {
        long size = number == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(number);
        long before = absoluteSums.getOrDefault(key, 0L);
        if (before > Long.MAX_VALUE - size) {
            throw operation.place.wrong(
                    "with this addition a sum may leave the range of 64-bit numbers; expected smaller numbers");
        }
        absoluteSums.put(key, before + size);
        return new Command.Add(key, number, operation.returned != null);
    }

    private static Value queued(Edn item) throws MalformedException {
        Values.written(item);
        return Values.queued(item);
    }

    private static long token(Recorded operation) throws MalformedException {
        return operation.token == null ? Command.Write.NO_TOKEN : Values.number(operation.token);
    }

    private static long step(Edn argument) throws MalformedException {
        return argument instanceof Edn.Nil ? 1 : Values.number(argument);
    }

    private Value value(Recorded operation, OperationPayload payload, Command command)
            throws MalformedException {
        if (operation.outcome != Outcome.OK) {
            return Value.NIL;
        }
        if (command.conditional()) {
            return Value.of(true);
        }
        if (command instanceof Command.Add) {
            return operation.returned == null ? Value.NIL : Values.of(operation.returned);
        }
        Edn result = payload.result();
        if (result == null || !command.answers()) {
            return Value.NIL;
        }
        if (command instanceof Command.Acquire) {
            return locks.granted(operation, naming);
        }
        return command instanceof Command.Read ? read(result) : Values.queued(result);
    }

    private Value read(Edn result) throws MalformedException {
        if (hasSets || result instanceof Edn.Members) {
            return Values.items(result, functions.contains(Function.REMOVE));
        }
        if (listsOfTexts) {
            return Values.list(result);
        }
        return hasLists ? Values.of(result) : Values.siblings(result);
    }
}
