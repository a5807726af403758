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
public interface Tasks<T, R> extends InOrder.Work<T, R> {

    /** What another machine needs for this work, beside the user's protocols. */
    Errand<T, R> errand();

    /** The work as data. */
    interface Errand<T, R> extends Serializable {
        Tasks<T, R> open();
    }

    /**
     * The results of some tasks. They run one after the other on a thread of their own. One that
     * hangs is given up, and the others continue.
     */
    default List<R> inTurn(List<T> tasks) throws InterruptedException {
        List<R> all = new ArrayList<>();
        new InOrder<T, R>(1, index -> tasks.get((int) index), this)
                .run(0, tasks.size(), (task, result) -> all.add(result));
        return all;
    }
}
