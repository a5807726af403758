package dev.anachron.browser.jdk;

import java.util.function.BinaryOperator;

/**
 * What Jackson uses of {@link java.util.concurrent.atomic.AtomicReferenceArray}; a browser has one
 * thread.
 */
public class AtomicReferenceArray<E> {
    private final Object[] elements;

    public AtomicReferenceArray(int length) {
        elements = new Object[length];
    }

    @SuppressWarnings("unchecked") // only elements of that type are put in
    public final E get(int index) {
        return (E) elements[index];
    }

    public final void set(int index, E element) {
        elements[index] = element;
    }

    public final E getAndSet(int index, E element) {
        E before = get(index);
        elements[index] = element;
        return before;
    }

    public final E accumulateAndGet(int index, E other, BinaryOperator<E> function) {
        set(index, function.apply(get(index), other));
        return get(index);
    }

    public final int length() {
        return elements.length;
    }
}
