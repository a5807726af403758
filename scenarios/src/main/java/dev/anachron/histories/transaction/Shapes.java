package dev.anachron.histories.transaction;

import dev.anachron.check.IntList;
import dev.anachron.histories.edn.Edn;
import dev.anachron.text.MalformedException;

/**
 * Tells which keys hold lists and which hold registers, by the first transaction that writes them,
 * and refuses a key that is used as both.
 */
final class Shapes {
    /** By key, the line that first writes its whole value; 0 for none. */
    private final IntList written = new IntList();
    /** By key, the line that first appends to it; 0 for none. */
    private final IntList appended = new IntList();

    /** Notes a write of the whole value. */
    void writes(int key, Edn name, Edn place) throws MalformedException {
        if (noteIfFirst(written, key, place) && list(key)) {
            throw Edn.expected(
                    place,
                    ":append, since line " + appended.get(key) + " appends to " + name.text());
        }
    }

    /** Notes an append. */
    void appends(int key, Edn name, Edn place) throws MalformedException {
        if (noteIfFirst(appended, key, place) && register(key)) {
            throw Edn.expected(
                    place,
                    ":w, since line " + written.get(key) + " writes " + name.text()
                            + " as a whole");
        }
    }

    private static boolean noteIfFirst(IntList lines, int key, Edn place) {
        while (lines.size() <= key) {
            lines.add(0);
        }
        if (lines.get(key) != 0) {
            return false;
        }
        lines.set(key, place.line());
        return true;
    }

    boolean list(int key) {
        return key < appended.size() && appended.get(key) != 0;
    }

    boolean register(int key) {
        return key < written.size() && written.get(key) != 0;
    }

    /** The message about a value that was read from a list and is none. */
    MalformedException notList(int key, Edn name, Edn value) {
        return Edn.expected(
                value,
                "the list of " + name.text() + ", since line " + appended.get(key)
                        + " appends to it");
    }
}
