package dev.anachron.search.parallel;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An engine as one with other machines is: all that goes to them and comes back does so as bytes.
 */
public final class Elsewhere implements Engine {
    @Override
    public String name() {
        return "elsewhere";
    }

    @Override
    public <T, R> Crew<T, R> crew(
            Tasks<T, R> work, @Nullable String master, @Nullable Integer jobs) {
        if (master != null) {
            throw new EngineException("nobody answers at " + master);
        }
        return new Machines<>(sent(work.errand()).open());
    }

    @SuppressWarnings({"unchecked", "BanSerializableRead"})
    private static <T> T sent(T value) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(value);
            }
            try (ObjectInputStream in =
                    new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
                return (T) in.readObject();
            }
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private record Machines<T, R>(Tasks<T, R> work) implements Crew<T, R> {
        @Override
        public int jobs() {
            return 2;
        }

        @Override
        public int batch(long tasks) {
            return 5;
        }

        @Override
        public List<R> run(List<T> tasks) {
            try {
                return sent(new ArrayList<>(work.inTurn(sent(new ArrayList<>(tasks)))));
            } catch (InterruptedException e) {
                throw new EngineException("interrupted");
            }
        }

        @Override
        public long patienceNanos() {
            return Long.MAX_VALUE / 2;
        }

        @Override
        public void close() {}
    }
}
