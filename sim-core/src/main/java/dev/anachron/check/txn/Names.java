package dev.anachron.check.txn;

import dev.anachron.check.IntList;
import dev.anachron.check.LongTable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Gives each key or value of a history a small id, and turns ids back into texts. 0 stands for nil,
 * and the others count from 1.
 */
public final class Names {
    private static final Pattern SHORT = Pattern.compile("-?\\d{1,9}");
    /**
     * Whole numbers that do not fit into an int are kept as texts; these certainly fit into a long.
     */
    private static final Pattern LARGE = Pattern.compile("-?\\d{10,18}");

    private final LongTable byNumber = new LongTable();
    /**
     * By small whole number, its id; 0 if it has none yet. Most histories use 1, 2, 3 … as values.
     */
    private int[] idOfSmall = new int[64];

    private final Map<String, Integer> byText = new TreeMap<>();
    private final Set<String> shorterNames = new TreeSet<>();
    private final List<String> texts = new ArrayList<>();
    /** By id, the whole number itself or, if {@link #isText} is 1, the index in {@link #texts}. */
    private final IntList contents = new IntList();

    private final IntList isText = new IntList();

    /** By id, the text of a value that was registered through its write. */
    private final Map<Integer, String> writeValues = new TreeMap<>();

    /** A number is small if it is less than about this many times the number of names. */
    private static final int SMALL_FACTOR = 4;

    /** An empty table. */
    public Names() {
        add(addText("nil"), 1);
    }

    /** Gives nil another name: the initial value of a register. */
    public void callNothing(String name) {
        texts.set(0, name);
    }

    /**
     * The id of a write's value, looked up by the write's own {@code id}. If that already has
     * another value, the text decides.
     */
    public int ofWrite(long id, String value) {
        int number = of(id);
        return writeValues.computeIfAbsent(number, _ -> value).equals(value) ? number : of(value);
    }

    /** The id of a whole number. */
    public int of(long number) {
        if (number != (int) number) {
            return of(Long.toString(number));
        }
        if (number >= 0 && number < SMALL_FACTOR * (contents.size() + 16L)) {
            return ofSmall((int) number);
        }
        int known = byNumber.get(number);
        if (known != LongTable.NONE) {
            return known;
        }
        byNumber.put(number, contents.size());
        return add((int) number, 0);
    }

    private int ofSmall(int number) {
        if (number >= idOfSmall.length) {
            idOfSmall = Arrays.copyOf(idOfSmall, Math.max(2 * idOfSmall.length, number + 1));
        }
        if (idOfSmall[number] == 0) {
            int known = byNumber.get(number); // it was not small then
            idOfSmall[number] = known == LongTable.NONE ? add(number, 0) : known;
        }
        return idOfSmall[number];
    }

    /** The id of a text. It is shown as {@code shorter}, unless that name is taken. */
    public int of(String text, String shorter) {
        Integer known = byText.get(text);
        if (known != null) {
            return known;
        }
        byText.put(text, contents.size());
        boolean free = !isNumber(shorter) && shorterNames.add(shorter);
        return add(addText(free ? shorter : text), 1);
    }

    /** Whether the name is that of a whole number that already has an id. */
    private boolean isNumber(String name) {
        if (!SHORT.matcher(name).matches()) {
            return false;
        }
        int number = Integer.parseInt(name);
        return (number >= 0 && number < idOfSmall.length && idOfSmall[number] != 0)
                || byNumber.get(number) != LongTable.NONE;
    }

    /** The id of anything else, by its text. */
    public int of(String text) {
        return byText.computeIfAbsent(text, _ -> add(addText(text), 1));
    }

    private int addText(String text) {
        texts.add(text);
        return texts.size() - 1;
    }

    private int add(int content, int text) {
        contents.add(content);
        isText.add(text);
        return contents.size() - 1;
    }

    /** The text of the key or value with this id. */
    public String text(int number) {
        String value = writeValues.isEmpty() ? null : writeValues.get(number);
        if (value != null) {
            return value;
        }
        return isText.get(number) == 1
                ? texts.get(contents.get(number))
                : Integer.toString(contents.get(number));
    }

    /** The whole number with this id; 0 for any other name. */
    long number(int number) {
        if (isText.get(number) == 0) {
            return contents.get(number);
        }
        String text = texts.get(contents.get(number));
        return LARGE.matcher(text).matches() ? Long.parseLong(text) : 0;
    }

    /** The number of names, including nil. */
    public int size() {
        return contents.size();
    }
}
