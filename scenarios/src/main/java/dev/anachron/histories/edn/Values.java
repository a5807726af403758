package dev.anachron.histories.edn;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.text.MalformedException;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Converts EDN from a history file into the {@link Value}s and commands that checkers compare. */
public final class Values {
    private Values() {}

    /**
     * Converts any value. The empty text and the empty list count as no value, as in an object that
     * was never written. Keywords, fractions, maps and others are only compared.
     */
    public static Value of(Edn edn) {
        return switch (edn) {
            case Edn.Nil _ -> Value.NIL;
            case Edn.Num number -> Value.of(number.number());
            case Edn.Str string when string.string().isEmpty() -> Value.nothing(edn.text());
            case Edn.Str string -> new Value.Text(string.string());
            case Edn.Vec vec when vec.items().isEmpty() -> Value.nothing(edn.text());
            case Edn.Vec vec -> new Value.Listing(all(vec.items()));
            case Edn.Members set when set.items().isEmpty() -> Value.nothing(edn.text());
            case Edn.Members set -> Value.Items.of(all(set.items()));
            case Edn.Fields map -> new Value.Word(sorted(map));
            case Edn.Word _ -> ofWord(edn.text());
        };
    }

    private static Value ofWord(String word) {
        return word.equals("true") || word.equals("false")
                ? Value.of(Boolean.parseBoolean(word))
                : new Value.Word(word);
    }

    /** The text of a map, independent of the order of its entries. */
    private static String sorted(Edn.Fields map) {
        return IntStream.range(0, map.size())
                .mapToObj(i -> of(map.key(i)).text() + " " + of(map.value(i)).text())
                .sorted()
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static List<Value> all(List<Edn> items) {
        return items.stream().map(Values::of).toList();
    }

    /** Several values that a register returned at once. */
    public static Value siblings(Edn edn) {
        return edn instanceof Edn.Vec vec && vec.size() > 1
                ? new Value.Siblings(all(vec.items()))
                : of(edn);
    }

    /**
     * A set.
     *
     * @param shrinks whether items may be removed; if not, an empty set counts as no value
     */
    public static Value items(Edn edn, boolean shrinks) throws MalformedException {
        if (edn instanceof Edn.Nil) {
            return Value.NIL;
        }
        List<Value> items = each(edn, "a set", Values::of);
        return items.isEmpty() && !shrinks ? Value.nothing(edn.text()) : Value.Items.of(items);
    }

    /** Converts an item of a collection. */
    public interface Meaning<T> {
        T of(Edn item) throws MalformedException;
    }

    /**
     * The items of a set or a list, in order.
     *
     * @param expected the other possible values, for messages
     */
    public static <T> List<T> each(Edn edn, String expected, Meaning<T> meaning)
            throws MalformedException {
        List<Edn> items = switch (edn) {
            case Edn.Members members -> members.items();
            case Edn.Vec vec -> vec.items();
            default -> throw Edn.expected(edn, expected);
        };
        List<T> each = new ArrayList<>(items.size());
        for (Edn item : items) {
            each.add(meaning.of(item));
        }
        return each;
    }

    public static long number(Edn edn) throws MalformedException {
        if (edn instanceof Edn.Num number) {
            return number.number();
        }
        throw Edn.expected(edn, "a whole number");
    }

    /** A written value, which must not be nil. */
    public static Value written(Edn argument) throws MalformedException {
        if (argument instanceof Edn.Nil) {
            throw Edn.expected(argument, "the value to write");
        }
        return of(argument);
    }

    /**
     * A list whose items may be texts. These become words, since checkers would otherwise join
     * appended texts into one.
     */
    public static Value list(Edn edn) {
        return edn instanceof Edn.Vec vec && !vec.items().isEmpty()
                ? new Value.Listing(vec.items().stream().map(Values::element).toList())
                : of(edn);
    }

    /** An item of a {@link #list}. */
    public static Value element(Edn item) {
        return item instanceof Edn.Str ? new Value.Word(item.text()) : of(item);
    }

    /** An item of a queue. An empty text or list is an item, too. */
    public static Value queued(Edn item) {
        Value value = of(item);
        return Value.isEmpty(value) && !(item instanceof Edn.Nil)
                ? new Value.Word(item.text())
                : value;
    }

    /** An item. An empty text is an item, too. */
    public static Value item(Edn argument) throws MalformedException {
        return argument instanceof Edn.Str string
                ? new Value.Text(string.string())
                : written(argument);
    }

    /** A compare-and-set from {@code [expected new]}. */
    public static Command swap(String key, Edn argument) throws MalformedException {
        if (argument instanceof Edn.Vec pair && pair.size() == 2) {
            return new Command.CompareAndSet(key, of(pair.get(0)), of(pair.get(1)));
        }
        throw Edn.expected(argument, "[expected new]");
    }
}
