package dev.anachron.base;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The value of an object or the answer to a command. The set is closed. */
public sealed interface Value extends Described {
    /** The value of an object that was never written. */
    Value NIL = new Nil("nil");

    /** A sentence lists all items up to this number. */
    int FEW_ITEMS = 20;

    /** Of more items, a sentence lists only this many. */
    int SAMPLE = 3;

    /** The greatest difference between a forged number and the true one. */
    int LIES_BY = 9;

    static Value of(long number) {
        return number >= 0 && number < Int.FEW.length ? Int.FEW[(int) number] : new Int(number);
    }

    /** Equal to {@link #NIL}, with the word that a history uses for it. */
    static Value nothing(String word) {
        return new Nil(word);
    }

    static Value of(boolean truth) {
        return truth ? Flag.TRUE : Flag.FALSE;
    }

    /** Another value of the same kind; a number in place of no value. */
    Value forged(RandomStream random);

    /** The items of a set or a list, in order; empty for any other value. */
    static List<Value> items(Value held) {
        return held instanceof Listing list ? list.values : Items.of(held).items;
    }

    /** The siblings in a value, or else the value itself. */
    static List<Value> siblings(Value held) {
        return held instanceof Siblings siblings ? siblings.values : List.of(held);
    }

    /** Whether a text or a list, or one of its siblings, has what was appended to it. */
    static boolean hasAppended(Value held, Value item) {
        if (held instanceof Siblings siblings) {
            return siblings.values.stream().anyMatch(value -> hasAppended(value, item));
        }
        return (item instanceof Text text && !(held instanceof Listing))
                ? Text.of(held).content.contains(text.content)
                : Listing.of(held).values.contains(item);
    }

    /** The value in a sentence: of many items only the first few, and their number. */
    static String brief(Value held) {
        List<Value> items = items(held);
        if (items.size() <= FEW_ITEMS) {
            return held.text();
        }
        StringBuilder some = new StringBuilder("{ ");
        items.stream().limit(SAMPLE).forEach(item -> some.append(item.text()).append(' '));
        return some + "… } (" + items.size() + " items)";
    }

    /** A number near another one, as a plausible forgery. */
    static long otherThan(long number, RandomStream random) {
        return number + random.between(1, LIES_BY);
    }

    /** Whether the value means that the object is empty, as if it had never been written. */
    static boolean isEmpty(Value held) {
        return switch (held) {
            case Nil _ -> true;
            case Text text -> text.content.isEmpty();
            case Listing listing -> listing.values.isEmpty();
            case Items items -> items.items.isEmpty();
            default -> false;
        };
    }

    /**
     * No value.
     *
     * @param said the word for it, which does not affect equality
     */
    record Nil(String said) implements Value {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Nil;
        }

        @Override
        public int hashCode() {
            return 0;
        }

        @Override
        public Value forged(RandomStream random) {
            return Value.of(Value.otherThan(0, random));
        }

        @Override
        public void describe(Description to) {
            to.word(said);
        }
    }

    record Int(long number) implements Value {
        private static final Int[] FEW =
                LongStream.range(0, 64).mapToObj(Int::new).toArray(Int[]::new);

        @Override
        public Value forged(RandomStream random) {
            return Value.of(Value.otherThan(number, random));
        }

        @Override
        public void describe(Description to) {
            to.value(number);
        }

        /** Written out for the same reason as {@link Version#equals}. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Int value && number == value.number;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(number);
        }
    }

    /** The answer of a conditional command: whether it took effect. */
    record Flag(boolean truth) implements Value {
        private static final Flag TRUE = new Flag(true);
        private static final Flag FALSE = new Flag(false);

        @Override
        public Value forged(RandomStream random) {
            return Value.of(!truth);
        }

        @Override
        public void describe(Description to) {
            to.word(truth ? "true" : "false");
        }
    }

    /**
     * Any other value in a history, such as a keyword, a fraction or a map. It is only compared.
     */
    record Word(String word) implements Value {
        @Override
        public Value forged(RandomStream random) {
            return new Word(word + Value.otherThan(0, random));
        }

        @Override
        public void describe(Description to) {
            to.value(word);
        }
    }

    record Text(String content) implements Value {
        private static final Text EMPTY = new Text("");

        /** The text that an object has; empty if its value is not a text. */
        public static Text of(Value held) {
            return held instanceof Text known ? known : EMPTY;
        }

        /** This text followed by another one; no value if both are empty. */
        public Value with(Text other) {
            String both = content + other.content;
            return both.isEmpty() ? NIL : new Text(both);
        }

        @Override
        public Value forged(RandomStream random) {
            return new Text(content + Value.otherThan(0, random));
        }

        @Override
        public void describe(Description to) {
            to.value(quoted(content));
        }

        /** Compares the quoted texts, which mostly needs no quoting. */
        private int compareQuoted(Text other) {
            int at = 0;
            while (at < content.length()
                    && at < other.content.length()
                    && content.charAt(at) == other.content.charAt(at)) {
                at++;
            }
            int order = quotedAt(at) - other.quotedAt(at);
            return order != 0 || at == content.length()
                    ? order
                    : quoted(content).compareTo(quoted(other.content));
        }

        /** The first character that quoting writes for a place. */
        private char quotedAt(int at) {
            if (at == content.length()) {
                return '"';
            }
            char letter = content.charAt(at);
            return isEscaped(letter) ? '\\' : letter;
        }

        private static boolean isEscaped(char letter) {
            return letter == '\\'
                    || letter == '"'
                    || letter == '\n'
                    || letter == '\r'
                    || letter == '\t';
        }

        /** The text on one line, quoted as in EDN and JSON. */
        public static String quoted(String text) {
            int at = 0;
            while (at < text.length() && !isEscaped(text.charAt(at))) {
                at++;
            }
            if (at == text.length()) {
                return '"' + text + '"';
            }
            StringBuilder quoted = new StringBuilder().append('"').append(text, 0, at);
            for (; at < text.length(); at++) {
                char character = text.charAt(at);
                switch (character) {
                    case '\\', '"' -> quoted.append('\\').append(character);
                    case '\n' -> quoted.append("\\n");
                    case '\r' -> quoted.append("\\r");
                    case '\t' -> quoted.append("\\t");
                    default -> quoted.append(character);
                }
            }
            return quoted.append('"').toString();
        }
    }

    /**
     * A list.
     *
     * @param values the items in order
     */
    record Listing(List<Value> values) implements Value {
        private static final Listing EMPTY = new Listing(List.of());

        public Listing {
            values = List.copyOf(values);
        }

        /** The list that an object has; empty if its value is not a list. */
        public static Listing of(Value held) {
            return held instanceof Listing listing ? listing : EMPTY;
        }

        /** This list with another item at its end. */
        public Listing with(Value last) {
            List<Value> longer = new ArrayList<>(values.size() + 1);
            longer.addAll(values);
            longer.add(last);
            return new Listing(longer);
        }

        /** The first item; no value if there is none. */
        public Value first() {
            return values.isEmpty() ? NIL : values.getFirst();
        }

        /** The list without its first item; no value if it is empty. */
        public Value withoutFirst() {
            return values.size() < 2 ? NIL : new Listing(values.subList(1, values.size()));
        }

        @Override
        public Value forged(RandomStream random) {
            return with(Value.of(Value.otherThan(0, random)));
        }

        @Override
        public void describe(Description to) {
            to.word("[").values(values).word("]");
        }
    }

    /**
     * A set.
     *
     * @param items the items in ascending order, each once: numbers first, then all others by their
     *     text
     */
    record Items(List<Value> items) implements Value {
        private static final Comparator<Value> ORDER = Items::compare;

        private static final Items EMPTY = new Items(List.of());

        public Items {
            items = List.copyOf(items);
        }

        /** Numbers come first. */
        private static int compare(Value value, Value other) {
            if (value instanceof Int first) {
                return other instanceof Int second ? Long.compare(first.number, second.number) : -1;
            }
            if (value instanceof Text first && other instanceof Text second) {
                return first.compareQuoted(second);
            }
            return other instanceof Int ? 1 : value.text().compareTo(other.text());
        }

        /** A set of items, which may be in any order and occur several times. */
        public static Items of(Collection<Value> items) {
            List<Value> sorted = new ArrayList<>(items);
            sorted.sort(ORDER);
            List<Value> distinct = new ArrayList<>(sorted.size());
            for (Value item : sorted) {
                if (distinct.isEmpty() || compare(distinct.getLast(), item) != 0) {
                    distinct.add(item);
                }
            }
            return new Items(distinct);
        }

        /** Whether the set contains an item. */
        public boolean has(Value item) {
            return Collections.binarySearch(items, item, ORDER) >= 0;
        }

        /** The set that an object has; empty if its value is not a set. */
        public static Items of(Value held) {
            return held instanceof Items items ? items : EMPTY;
        }

        /** This set with another item. */
        public Items with(Value item) {
            int place = Collections.binarySearch(items, item, ORDER);
            if (place >= 0) {
                return this;
            }
            List<Value> more = new ArrayList<>(items.size() + 1);
            more.addAll(items);
            more.add(-place - 1, item);
            return new Items(more);
        }

        /** This set with another number. */
        public Items with(long item) {
            return with(Value.of(item));
        }

        /** This set without an item. */
        public Items without(Value item) {
            int place = Collections.binarySearch(items, item, ORDER);
            if (place < 0) {
                return this;
            }
            List<Value> fewer = new ArrayList<>(items);
            fewer.remove(place);
            return new Items(fewer);
        }

        /** The items of either set. */
        public Items union(Items other) {
            if (other.items.size() < 2) {
                return other.items.isEmpty() ? this : with(other.items.getFirst());
            }
            List<Value> both = new ArrayList<>(Math.max(items.size(), other.items.size()) + 1);
            int inThis = 0;
            int inOther = 0;
            while (inThis < items.size() && inOther < other.items.size()) {
                int order = compare(items.get(inThis), other.items.get(inOther));
                both.add(order <= 0 ? items.get(inThis) : other.items.get(inOther));
                inThis += order <= 0 ? 1 : 0;
                inOther += order >= 0 ? 1 : 0;
            }
            both.addAll(items.subList(inThis, items.size()));
            both.addAll(other.items.subList(inOther, other.items.size()));
            return both.size() == items.size()
                    ? this
                    : both.size() == other.items.size() ? other : new Items(both);
        }

        @Override
        public Value forged(RandomStream random) {
            return with(Value.of(Value.otherThan(0, random)));
        }

        @Override
        public void describe(Description to) {
            to.word("{").values(items).word("}");
        }
    }

    /**
     * Several concurrent versions, none of which is the newest as far as the store knows (Dynamo,
     * section 4.4); Riak calls them siblings.
     *
     * @param values at least two
     */
    record Siblings(List<Value> values) implements Value {
        public Siblings {
            values = List.copyOf(values);
        }

        @Override
        public Value forged(RandomStream random) {
            return values.getFirst().forged(random);
        }

        /** {@code 2 | 1}, which is no sum, set or list. */
        @Override
        public String text() {
            return text(Value::text);
        }

        String text(Function<Value, String> spelling) {
            return values.stream().map(spelling).collect(Collectors.joining(" | "));
        }

        @Override
        public String prose() {
            return text();
        }

        /** The spelling of hashes and of {@link StoredText}. */
        @Override
        public void describe(Description to) {
            to.value(values.getFirst());
            values.stream().skip(1).forEach(value -> to.word("+").value(value));
        }
    }

    /**
     * The effects of a transaction.
     *
     * @param actions the effects in order
     */
    record Actions(List<Action> actions) implements Value {
        public Actions {
            actions = List.copyOf(actions);
        }

        /** Answers of transactions are never forged. */
        @Override
        public Value forged(RandomStream random) {
            return this;
        }

        @Override
        public void describe(Description to) {
            if (actions.isEmpty()) {
                to.word("nothing");
            }
            actions.forEach(to::value);
        }
    }

    /**
     * A lock that is held for a limited time.
     *
     * @param token greater than every earlier one (a sequencer in Burrows, "The Chubby lock
     *     service", 2006, section 2.4; a fencing token in Kleppmann, 2016)
     * @param leaseNanos the remaining time of the lease
     */
    record Grant(long token, long leaseNanos) implements Value {
        @Override
        public void describe(Description to) {
            to.word("token").value(token).word("for").span(leaseNanos);
        }

        @Override
        public Value forged(RandomStream random) {
            return new Grant(Value.otherThan(token, random), leaseNanos);
        }
    }
}
