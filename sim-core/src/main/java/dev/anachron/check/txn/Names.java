package dev.anachron.check.txn;

import dev.anachron.check.LongTable;
import dev.anachron.check.order.IntList;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The numbers of the keys or values of a history: 0 stands for nil, and the others count from 1.
 */
public final class Names {
    private static final Pattern SHORT = Pattern.compile("-?\\d{1,9}");
    /** Whole numbers that do not fit into an int are kept as texts; these certainly fit into a long. */
    private static final Pattern LARGE = Pattern.compile("-?\\d{10,18}");

    private final LongTable byNumber = new LongTable();
    /** By small whole number, its number here; 0 for a new one. Most histories count their values. */
    private int[] small = new int[64];

    private final Map<String, Integer> byText = new TreeMap<>();
    private final Set<String> shorterNames = new TreeSet<>();
    private final List<String> texts = new ArrayList<>();
    /** Whole numbers that fit into an int. For other names, the place of their text. */
    private final IntList said = new IntList();

    private final IntList isText = new IntList();

    /** The values of the writes that are known by their ids. */
    private final Map<Integer, String> shown = new TreeMap<>();

    /** A number is small if it is less than so many times the number of names. */
    private static final int SPARSE = 4;

    /** An empty table. */
    public Names() {
        add(texts("nil"), 1);
    }

    /** Gives nil another name: the initial value of a register. */
    public void callNothing(String name) {
        texts.set(0, name);
    }

    /** The number of the value of the write with an id. Another value with this id is another one. */
    public int ofWrite(long id, String value) {
        int number = of(id);
        return shown.computeIfAbsent(number, _ -> value).equals(value) ? number : of(value);
    }

    /** The number of a whole number. */
    public int of(long number) {
        if (number != (int) number) {
            return of(Long.toString(number));
        }
        if (number >= 0 && number < SPARSE * (said.size() + 16L)) {
            return ofSmall((int) number);
        }
        int known = byNumber.get(number);
        if (known != LongTable.NONE) {
            return known;
        }
        byNumber.put(number, said.size());
        return add((int) number, 0);
    }

    private int ofSmall(int number) {
        if (number >= small.length) {
            small = Arrays.copyOf(small, Math.max(2 * small.length, number + 1));
        }
        if (small[number] == 0) {
            int known = byNumber.get(number); // it was not small then
            small[number] = known == LongTable.NONE ? add(number, 0) : known;
        }
        return small[number];
    }

    /** The number of a text that is called by a shorter name, unless another text has that. */
    public int of(String text, String shorter) {
        Integer known = byText.get(text);
        if (known != null) {
            return known;
        }
        byText.put(text, said.size());
        boolean free = !isNumber(shorter) && shorterNames.add(shorter);
        return add(texts(free ? shorter : text), 1);
    }

    /** Whether this is how a whole number is called that has a number here. */
    private boolean isNumber(String name) {
        if (!SHORT.matcher(name).matches()) {
            return false;
        }
        int number = Integer.parseInt(name);
        return (number >= 0 && number < small.length && small[number] != 0)
                || byNumber.get(number) != LongTable.NONE;
    }

    /** The number of anything else, by its text. */
    public int of(String text) {
        return byText.computeIfAbsent(text, _ -> add(texts(text), 1));
    }

    private int texts(String text) {
        texts.add(text);
        return texts.size() - 1;
    }

    private int add(int what, int text) {
        said.add(what);
        isText.add(text);
        return said.size() - 1;
    }

    /** The name behind a number. */
    public String text(int number) {
        String value = shown.isEmpty() ? null : shown.get(number);
        if (value != null) {
            return value;
        }
        return isText.get(number) == 1
                ? texts.get(said.get(number))
                : Integer.toString(said.get(number));
    }

    /** The whole number behind a number; 0 for any other name. */
    long number(int number) {
        if (isText.get(number) == 0) {
            return said.get(number);
        }
        String text = texts.get(said.get(number));
        return LARGE.matcher(text).matches() ? Long.parseLong(text) : 0;
    }

    /** The number of names, including nil. */
    public int size() {
        return said.size();
    }
}
