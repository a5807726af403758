package dev.anachron.spark;

import dev.anachron.search.parallel.Tasks;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The data that Spark sends to each executor once: the description of the work, and the user's
 * protocol files. Both are opened at the first use.
 */
final class Baggage<T, R> implements Serializable {

    private static final long serialVersionUID = 2L;

    private final Tasks.Errand<T, R> errand;
    private final OwnFiles own;
    private transient @Nullable Tasks<T, R> work;

    Baggage(Tasks.Errand<T, R> errand, OwnFiles own) {
        this.errand = errand;
        this.own = own;
    }

    synchronized Tasks<T, R> work() {
        if (work == null) {
            own.load();
            work = errand.open();
        }
        return work;
    }
}
