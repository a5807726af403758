package dev.anachron.spi;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.base.ZnodeRequest.Verb;
import dev.anachron.spi.internal.UndoLog;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The state machine that protocols replicate: named objects, changed by {@link Command}s alone. */
public final class Store implements Described {
    private final Map<String, Cell> cells = new LinkedHashMap<>();
    private final Znodes znodes = new Znodes();
    private final transient UndoLog<Cell> undo = new UndoLog<>();

    /**
     * An object's value and the write that put it there.
     *
     * @param value its value
     * @param version the entry that wrote it
     */
    public record Cell(Value value, Version version) {
        static final Cell EMPTY = new Cell(Value.NIL, Version.NONE);
    }

    /** The object's current value and version. */
    public Cell read(String key) {
        return undo.visible(key, cells.getOrDefault(key, Cell.EMPTY));
    }

    /** For the built-in protocols' {@link ParallelFlush}. It does not cover {@link #znodes}. */
    public UndoLog<Cell> undo() {
        return undo;
    }

    /** The tree of a coordination service; empty in all other stores. */
    public Znodes znodes() {
        return znodes;
    }

    /**
     * Answers a read of a ZooKeeper node (znode), with the version of the last change of what was
     * read.
     */
    public Cell look(ZnodeRequest asked) {
        if (asked.verb() == Verb.GET) {
            return read(asked.key());
        }
        boolean children = asked.verb() == Verb.CHILDREN;
        return new Cell(znodes.look(asked), changed(asked.key(), children));
    }

    /**
     * The last change of a znode or object at this path, or with {@code children} of the names
     * below it.
     */
    public Version changed(String path, boolean children) {
        Version ofNode = znodes.changed(path, children);
        return children || !ofNode.equals(Version.NONE) ? ofNode : read(path).version();
    }

    /** The number of objects that were ever written. */
    public int size() {
        return cells.size();
    }

    /** A copy that changes independently. */
    public Store copy() {
        Store copy = new Store();
        copy.cells.putAll(cells);
        copy.znodes.take(znodes);
        return copy;
    }

    /** A copy in which one object has a wrong value; there must be an object. */
    public Store forged(RandomStream random) {
        Store lie = copy();
        String key = random.pick(List.copyOf(cells.keySet()));
        Cell honest = read(key);
        lie.cells.put(key, new Cell(honest.value().forged(random), honest.version()));
        return lie;
    }

    @Override
    public void describe(Description to) {
        cells.forEach((key, cell) -> to.value(key).value(cell.value()).value(cell.version()));
    }

    /**
     * The outcome of a command.
     *
     * @param value its result
     * @param cell the object afterwards
     */
    public record Executed(Value value, Cell cell) {}

    /** Executes the command at position {@code at} of the order. */
    public Executed apply(Command command, Version at) {
        if (command instanceof ZnodeRequest znode && znode.verb() == Verb.GET) {
            Cell held = read(znode.key());
            return new Executed(held.value(), held);
        }
        if (command instanceof ZnodeRequest znode) {
            return new Executed(znodes.apply(znode, at), new Cell(Value.NIL, at));
        }
        Cell before = read(command.key());
        if (command.locks()) {
            throw new AssertionError("a command this store does not know: " + command);
        }
        boolean reads = command.readsOnly();
        boolean changes = !reads && (!command.conditional() || command.matches(before.value()));
        Cell after = changes ? put(command, before, at) : before;
        Value value = reads ? before.value() : command.answer(before.value(), after.value());
        return new Executed(value, after);
    }

    private Cell put(Command command, Cell before, Version at) {
        Cell after = new Cell(command.appliedTo(before.value()), at);
        undo.changes(command.key(), before);
        cells.put(command.key(), after);
        return after;
    }
}
