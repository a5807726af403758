package dev.anachron.picture.view.chart;

import dev.anachron.check.Dossier;
import dev.anachron.report.Judged;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches data that several charts of a variant need, by storing them in the variant's
 * {@link Dossier}.
 *
 * @param owner the class that computes them, which is the cache key
 */
public record SharedData<T>(Class<?> owner, Supplier<T> computed) implements Dossier.Question<T> {
    /** The data, computed at the first call for this variant. */
    public T in(Judged judged) {
        return judged.dossier().answer(this);
    }

    @Override
    public T answer(Dossier run) {
        return computed.get();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SharedData<?> once && owner.equals(once.owner);
    }

    @Override
    public int hashCode() {
        return owner.hashCode();
    }
}
