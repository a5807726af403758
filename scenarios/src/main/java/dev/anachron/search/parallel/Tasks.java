package dev.anachron.search.parallel;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/**
 * Work that an {@link Engine} can do on any machine. Several threads may use it.
 *
 * @param <T> a task, which must be serializable
 * @param <R> its result, which must be serializable
 */
public interface Tasks<T, R> {

    R result(T task);

    /** The result of a task that has hung. */
    R givenUp(T task);

    /** The real time that a task may take without progress. */
    long patienceNanos();

    /** Whether a task has made progress since this was last asked. */
    default boolean progresses(T task) {
        return false;
    }

    /** What another machine needs for this work, beside the user's protocols. */
    Errand<T, R> errand();

    /** The work as data. */
    interface Errand<T, R> extends Serializable {
        Tasks<T, R> open();
    }

    /** The results of some tasks. They run one after the other on a thread of their own. One that hangs is given up, and the others continue. */
    default List<R> inTurn(List<T> tasks) throws InterruptedException {
        List<R> all = new ArrayList<>();
        InOrder.Work<R> work = new InOrder.Work<>() {
            @Override
            public R result(long task) {
                return Tasks.this.result(tasks.get((int) task));
            }

            @Override
            public R givenUp(long task) {
                return Tasks.this.givenUp(tasks.get((int) task));
            }

            @Override
            public long patienceNanos() {
                return Tasks.this.patienceNanos();
            }

            @Override
            public boolean progresses(long task) {
                return Tasks.this.progresses(tasks.get((int) task));
            }
        };
        new InOrder<>(1, work).run(0, tasks.size(), (task, result) -> all.add(result));
        return all;
    }
}
