package dev.anachron.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The data type of an object, such as a counter or a set, inferred from the commands that may have
 * changed it. Checkers ask it how to read the object's values.
 */
public sealed interface ObjectKind {
    /**
     * Whether clients also deleted or overwrote, as a whole, an object that is built from additions
     * or items.
     */
    enum Resets {
        NONE,
        DELETIONS,
        WRITES
    }

    /** An object that is only written as a whole, or never changed. */
    record Register() implements ObjectKind {}

    record Counter(Resets resets, boolean grows, boolean deleted) implements ObjectKind {
        /**
         * A store may answer 0 for a counter without additions. After any addition, it never
         * answers nil. If clients delete the counter, a 0 may be the sum before a deletion, and so
         * is not nil.
         */
        @Override
        public boolean shows(Value held, Value answer) {
            return answer.equals(held)
                    || (!deleted && held.equals(Value.NIL) && answer.equals(Value.of(0)));
        }
    }

    record ItemSet(Resets resets, boolean grows) implements ObjectKind {}

    record ItemList(Resets resets, boolean grows) implements ObjectKind {}

    record Text(Resets resets, boolean grows) implements ObjectKind {}

    record Queue(Resets resets) implements ObjectKind {}

    /** An object that got the commands of several types, and has no meaning as any of them. */
    record Mixed() implements ObjectKind {}

    /** A lock, a log, a source of ids, a znode, or the objects of a transaction. */
    record Other() implements ObjectKind {}

    default Resets resets() {
        return Resets.NONE;
    }

    /** Whether a read may give this answer for a value. Nil equals an empty set, list or text. */
    default boolean shows(Value held, Value answer) {
        return answer.equals(held) || (Value.isEmpty(answer) && Value.isEmpty(held));
    }

    /** Whether no change takes anything away: no reset, no removal and no negative addition. */
    default boolean grows() {
        return false;
    }

    /** Whether its value consists of items that a read shows one by one. */
    default boolean hasItems() {
        return appends() || this instanceof ItemSet || this instanceof Queue;
    }

    default boolean appends() {
        return this instanceof ItemList || this instanceof Text;
    }

    /** Whether a value is made of several changes. */
    default boolean accumulates() {
        return !(this instanceof Register || this instanceof Other);
    }

    /** The kind of the only object of these operations. */
    static ObjectKind of(List<Operation> operations) {
        return ofCommands(operations.stream().filter(Operation::mayChange).map(Operation::command));
    }

    /** The kind of an object that gets these commands, whatever becomes of them. */
    static ObjectKind ofCommands(Stream<Command> commands) {
        Resets resets = Resets.NONE;
        boolean shrinks = false;
        boolean deleted = false;
        List<Command> parts = new ArrayList<>();
        for (Command change : commands.toList()) {
            if (change instanceof Command.Write || change.conditional()) {
                resets = Resets.WRITES;
            } else if (change instanceof Command.Delete) {
                resets = resets == Resets.NONE ? Resets.DELETIONS : resets;
                deleted = true;
            } else if (!change.readsOnly()) {
                parts.add(change);
                shrinks |= change instanceof Command.Remove || Operations.delta(change) < 0;
            }
        }
        ObjectKind kind = new Register();
        for (Command part : parts) {
            ObjectKind partKind = ofPart(part, resets, !shrinks && resets == Resets.NONE, deleted);
            if (kind instanceof Register || partKind instanceof Other) {
                kind = partKind;
            } else if (kind.accumulates() && kind.getClass() != partKind.getClass()) {
                kind = new Mixed();
            }
        }
        return kind;
    }

    private static ObjectKind ofPart(
            Command change, Resets resets, boolean grows, boolean deleted) {
        return switch (change) {
            case Command.Add _ -> new Counter(resets, grows, deleted);
            case Command.Insert _, Command.Remove _ -> new ItemSet(resets, grows);
            case Command.Append append
            when append.item() instanceof Value.Text -> new Text(resets, grows);
            case Command.Append _ -> new ItemList(resets, grows);
            case Command.Enqueue _, Command.Dequeue _ -> new Queue(resets);
            default -> new Other();
        };
    }
}
