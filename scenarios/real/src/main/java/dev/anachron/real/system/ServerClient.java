package dev.anachron.real.system;

import dev.anachron.base.Value;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A system's own client, for one server and any number of threads. After an {@link IOException} the
 * outcome of a change is unknown, unless it is a {@link RefusedException}. Any unchecked exception
 * is an error of our own, and fails the run. Each change stores its id in the same atomic step, so
 * that lost ones can be counted.
 */
public interface ServerClient {
    /** What the server believes itself to be. */
    Fact.Role role() throws IOException, InterruptedException;

    /**
     * The text under a key; null for none. Unless it is strong, any server answers from its own
     * data.
     */
    @Nullable
    String get(String key, boolean strong) throws IOException, InterruptedException;

    void put(String key, String text, String id) throws IOException, InterruptedException;

    /** Stores a text if the key has the expected one; returns whether it did. */
    boolean compareAndPut(String key, @Nullable String expected, String text, String id)
            throws IOException, InterruptedException;

    /** The ids of the changes that the server has. */
    Set<String> changes() throws IOException, InterruptedException;

    /** Executes a client's request. */
    default Value execute(Request request, Pacing pacing) throws IOException, InterruptedException {
        return KeyValueCommands.execute(request, this);
    }

    /** The number of statements that wait for a lock. */
    default int blocked() throws IOException {
        return 0;
    }

    /** Closes its connections; the next call opens new ones. */
    void disconnect();

    /** Spaces the statements of a transaction by the scenario's clock. */
    interface Pacing {
        void sleep(long nanos) throws InterruptedException;
    }
}
