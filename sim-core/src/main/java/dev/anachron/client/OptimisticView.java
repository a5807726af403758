package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The optimistic local view of a user interface: it shows a value as soon as its user has sent it,
 * without asking a node. This hides delays and promises nothing: other users do not see the value
 * yet, and it disappears if the write fails.
 */
final class OptimisticView {
    private final long windowNanos;
    private final Map<String, Mine> byKey = new LinkedHashMap<>();

    /** A value that the client wrote, its version once this is known, and the time. */
    record Mine(Value value, Version version, long atNanos) {}

    /** The reason for showing a value. */
    record Shown(long agoNanos) implements Described {
        @Override
        public void describe(Description to) {
            to.word("its own view, since it wrote that itself").span(agoNanos).word("earlier");
        }
    }

    OptimisticView(long windowNanos) {
        this.windowNanos = windowNanos;
    }

    /** Shows a value from the moment at which its write is sent. */
    void writes(Command command, long nowNanos) {
        if (windowNanos > 0 && command instanceof Command.Write write) {
            byKey.put(write.key(), new Mine(write.value(), Version.NONE, nowNanos));
        }
    }

    /** The write is done. */
    void wrote(Command command, Version version, long nowNanos) {
        Mine ownWrite = byKey.get(command.key());
        if (ownWrite != null && isShown(command, ownWrite)) {
            byKey.put(command.key(), new Mine(ownWrite.value(), version, nowNanos));
        }
    }

    /** The write failed, so the view forgets the value. Only a replica knows the one before. */
    void failed(Command command) {
        Mine ownWrite = byKey.get(command.key());
        if (ownWrite != null
                && (isShown(command, ownWrite) || !(command instanceof Command.Write))) {
            byKey.remove(command.key());
        }
    }

    /**
     * Whether the view shows this command's value. A client with several connections may have sent
     * a newer write meanwhile.
     */
    private static boolean isShown(Command command, Mine ownWrite) {
        return command instanceof Command.Write write && write.value().equals(ownWrite.value());
    }

    /** The value that a read gets from this view; null if a node must be asked. */
    @Nullable
    Mine of(Command command, long nowNanos) {
        Mine ownWrite = command instanceof Command.Read ? byKey.get(command.key()) : null;
        boolean fresh = ownWrite != null && nowNanos - ownWrite.atNanos() < windowNanos;
        return fresh ? ownWrite : null;
    }
}
