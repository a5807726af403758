package dev.anachron.histories.edn;

import dev.anachron.base.Value;
import dev.anachron.text.MalformedException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A value of EDN (github.com/edn-format/edn) with its place, as far as histories use it. */
public sealed interface Edn {
    int line();

    int column();

    /** The value in EDN's notation. */
    String text();

    /** A text that equal values share: the order in a map or a set means nothing. */
    default String canonical() {
        return text();
    }

    /** The name of a word, a keyword or a text, without the colon or quotation marks. */
    default String name() {
        return text();
    }

    /** An error at the place of this value. */
    default MalformedException wrong(String what) {
        return new MalformedException(line(), column(), what);
    }

    /** {@code nil} at the place of this value. */
    default Edn nilHere() {
        return new Nil(line(), column());
    }

    /** A word at the place of this value. */
    default Edn wordHere(String word) {
        return new Word(word, line(), column());
    }

    /** {@code nil}. */
    record Nil(int line, int column) implements Edn {
        @Override
        public String text() {
            return "nil";
        }
    }

    /** A whole number. */
    record Num(long number, int line, int column) implements Edn {
        @Override
        public String text() {
            return Long.toString(number);
        }
    }

    /** A string. */
    record Str(String string, int line, int column) implements Edn {
        @Override
        public String name() {
            return string;
        }

        @Override
        public String text() {
            return Value.Text.quoted(string);
        }
    }

    /** A keyword with its colon, a symbol, a truth value, a character or a fraction. */
    record Word(String word, int line, int column) implements Edn {
        public boolean isKeyword() {
            return word.startsWith(":");
        }

        @Override
        public String name() {
            return isKeyword() ? word.substring(1) : word;
        }

        @Override
        public String text() {
            return word;
        }
    }

    /** A vector or a list. */
    record Vec(List<Edn> items, int line, int column) implements Edn {
        public int size() {
            return items.size();
        }

        public Edn get(int index) {
            return items.get(index);
        }

        @Override
        public String text() {
            return joined(items.stream(), "[", "]");
        }

        @Override
        public String canonical() {
            return items.stream().map(Edn::canonical).collect(Collectors.joining(" ", "[", "]"));
        }
    }

    /** A set. */
    record Members(List<Edn> items, int line, int column) implements Edn {
        @Override
        public String text() {
            return joined(items.stream(), "#{", "}");
        }

        @Override
        public String canonical() {
            return items.stream()
                    .map(Edn::canonical)
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(" ", "#{", "}"));
        }
    }

    /**
     * A map.
     *
     * @param entries key, value, key, value …
     */
    record Fields(List<Edn> entries, int line, int column) implements Edn {
        /** The number of keys. */
        public int size() {
            return entries.size() / 2;
        }

        public Edn key(int index) {
            return entries.get(2 * index);
        }

        public Edn value(int index) {
            return entries.get(2 * index + 1);
        }

        @Override
        public String text() {
            return joined(entries.stream(), "{", "}");
        }

        @Override
        public String canonical() {
            return IntStream.range(0, size())
                    .mapToObj(i -> key(i).canonical() + " " + value(i).canonical())
                    .sorted()
                    .collect(Collectors.joining(" ", "{", "}"));
        }

        /** The value of a keyword, which is given with its colon; null for none. */
        public @Nullable Edn get(String keyword) {
            for (int i = 0; i < entries.size(); i += 2) {
                if (entries.get(i) instanceof Word word && word.word().equals(keyword)) {
                    return entries.get(i + 1);
                }
            }
            return null;
        }
    }

    private static String joined(Stream<Edn> items, String open, String close) {
        return items.map(Edn::text).collect(Collectors.joining(" ", open, close));
    }

    static MalformedException expected(Edn found, String what) {
        return found.wrong("found " + shortened(found) + "; expected " + what);
    }

    /** The value in EDN's notation, shortened if it is long. */
    static String shortened(Edn found) {
        String text = found.text();
        return text.length() <= 60 ? text : text.substring(0, 57) + "...";
    }
}
