package dev.anachron.protocol.multiprimary;

import dev.anachron.base.Value;
import dev.anachron.base.crdt.ReplicatedObjects;
import dev.anachron.spi.Fact.Stored.Holding;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An object at one primary. Each rule of {@link Conflicts} keeps it in its own way. */
sealed interface ObjectState permits ObjectState.Replaced, ObjectState.Merged, ReplayLog {
    /**
     * Applies a change; returns whether it replaces the earlier ones ({@code TAKEN}) or joins them
     * ({@code BESIDE}); null if it is ignored.
     */
    @Nullable
    Holding take(Change change);

    /** The last of the changes that count. */
    @Nullable
    Change last();

    Value value();

    /** The object as a replicated data type, with {@link Conflicts#MERGE}. */
    default ReplicatedObjects merged() {
        return ReplicatedObjects.NONE;
    }

    /** Only one change counts. */
    final class Replaced implements ObjectState {
        private final boolean byTime;
        private @Nullable Change last;

        Replaced(boolean byTime) {
            this.byTime = byTime;
        }

        @Override
        public @Nullable Holding take(Change change) {
            if (byTime && last != null && change.isOlderThan(last)) {
                return null;
            }
            last = change;
            return Holding.TAKEN;
        }

        @Override
        public @Nullable Change last() {
            return last;
        }

        @Override
        public Value value() {
            return last == null ? Value.NIL : last.value();
        }
    }

    /** All changes count, in any order. */
    final class Merged implements ObjectState {
        private ReplicatedObjects merged = ReplicatedObjects.NONE;
        private @Nullable Change last;

        @Override
        public Holding take(Change change) {
            merged = merged.after(Objects.requireNonNull(change.effect()).update());
            if (last == null || !change.isOlderThan(last)) {
                last = change;
            }
            return Holding.BESIDE;
        }

        @Override
        public @Nullable Change last() {
            return last;
        }

        @Override
        public Value value() {
            return last == null ? Value.NIL : merged.value(last.key());
        }

        @Override
        public ReplicatedObjects merged() {
            return merged;
        }
    }
}
