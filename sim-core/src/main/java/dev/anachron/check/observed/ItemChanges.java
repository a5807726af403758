package dev.anachron.check.observed;

import dev.anachron.base.Value;
import dev.anachron.history.Operation;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.ObjIntConsumer;

/**
 * Reports the items by which each read of a collection differs from the one before. Successive
 * values are mostly alike.
 */
public final class ItemChanges {
    private final ObjIntConsumer<Value> listener;
    private final BitSet wordLengths = new BitSet();
    private final BitSet firstLetters = new BitSet();
    private List<Value> before = List.of();

    /** The listener gets an item with 1 if a copy of it came, or with -1 if one went. */
    public ItemChanges(ObjIntConsumer<Value> listener) {
        this.listener = listener;
    }

    /**
     * Registers an appended word. A text does not mark its items, so every substring with such a
     * length and first letter is reported.
     */
    public void expect(Value.Text word) {
        wordLengths.set(word.content().length());
        firstLetters.set(word.content().charAt(0));
    }

    /** The next greater length that an expected word has; -1 if there is none. */
    public int nextWordLength(int length) {
        return wordLengths.nextSetBit(length + 1);
    }

    public void moveTo(Operation read) {
        List<Value> now = Accesses.values(read);
        for (int i = 0; i < Math.max(before.size(), now.size()); i++) {
            Value oldItem = i < before.size() ? before.get(i) : Value.NIL;
            Value newItem = i < now.size() ? now.get(i) : Value.NIL;
            compare(Value.items(oldItem), Value.items(newItem));
            compare(Value.Text.of(oldItem).content(), Value.Text.of(newItem).content());
        }
        before = now;
    }

    private void compare(List<Value> old, List<Value> next) {
        int shorter = Math.min(old.size(), next.size());
        int head = 0;
        while (head < shorter && Objects.equals(old.get(head), next.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter
                && Objects.equals(
                        old.get(old.size() - 1 - tail), next.get(next.size() - 1 - tail))) {
            tail++;
        }
        for (int i = head; i < old.size() - tail; i++) {
            listener.accept(old.get(i), -1);
        }
        for (int i = head; i < next.size() - tail; i++) {
            listener.accept(next.get(i), 1);
        }
    }

    private void compare(String old, String next) {
        int shorter = Math.min(old.length(), next.length());
        int head = 0;
        while (head < shorter && old.charAt(head) == next.charAt(head)) {
            head++;
        }
        countWords(old, head, -1);
        countWords(next, head, 1);
    }

    /** Counts the words that reach beyond the common beginning. */
    private void countWords(String text, int head, int sign) {
        for (int length = nextWordLength(0); length > 0; length = nextWordLength(length)) {
            for (int end = Math.max(length, head + 1); end <= text.length(); end++) {
                if (firstLetters.get(text.charAt(end - length))) {
                    listener.accept(new Value.Text(text.substring(end - length, end)), sign);
                }
            }
        }
    }
}
