package dev.anachron.page;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs two long tasks in parallel when it is constructed, and holds their results. */
final class ParallelResults<A, B> {
    private @Nullable A first;
    private @Nullable B second;

    /** Uses a stream, since the compiler for browsers has no other parallel tasks. */
    ParallelResults(Supplier<A> ofFirst, Supplier<B> ofSecond) {
        List.<Runnable>of(() -> first = ofFirst.get(), () -> second = ofSecond.get())
                .parallelStream()
                .forEach(Runnable::run);
    }

    A first() {
        return Objects.requireNonNull(first);
    }

    B second() {
        return Objects.requireNonNull(second);
    }
}
