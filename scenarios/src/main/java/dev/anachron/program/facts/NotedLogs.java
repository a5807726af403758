package dev.anachron.program.facts;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Store;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the replicated log from the facts that a run's programs note. From it, a reply gets the
 * version (log entry) that it read or wrote, which checkers need and Maelstrom's messages lack.
 */
public final class NotedLogs {
    private static final Described UNKNOWN = new Phrase("an entry that was never appended");

    private final Map<String, Map<Long, ClientEntry>> requests = new HashMap<>();
    private final Map<NodeId, Map<Version, Described>> entries = new HashMap<>();
    private final Map<ClientEntry, Version> appended = new HashMap<>();
    private final Map<ClientEntry, Version> executed = new HashMap<>();

    /** By key, the states that follow from the first execution of each position. */
    private final Map<String, NavigableMap<Long, Store.Cell>> states = new HashMap<>();

    private long lastExecuted;
    private long lastCommitted;
    private final Map<ClientEntry, Long> firstPositions = new HashMap<>();

    /** The content of an entry for a request. */
    public record ClientEntry(NodeId client, long serial, Command command) implements Described {
        static ClientEntry of(Request request) {
            return new ClientEntry(request.client(), request.serial(), request.command());
        }

        @Override
        public void describe(Description to) {
            to.operation(client, serial).value(command);
        }
    }

    public void asked(String client, Request request) {
        requests.computeIfAbsent(client, _ -> new HashMap<>())
                .put(request.serial(), ClientEntry.of(request));
    }

    /** Null if no node has received such a request. */
    public @Nullable ClientEntry request(String client, long serial) {
        return requests.getOrDefault(client, Map.of()).get(serial);
    }

    public void stored(NodeId node, Version entry, Described content) {
        entries.computeIfAbsent(node, _ -> new HashMap<>()).put(entry, content);
        if (content instanceof ClientEntry request) {
            appended.put(request, entry);
            firstPositions.merge(request, entry.position(), Math::min);
        }
    }

    public Fact.Apply applied(NodeId node, Version entry, boolean duplicate) {
        Described content = entries.getOrDefault(node, Map.of()).getOrDefault(entry, UNKNOWN);
        boolean first = entry.position() > lastExecuted;
        lastExecuted = Math.max(lastExecuted, entry.position());
        if (!(content instanceof ClientEntry request)) {
            return new Fact.Apply(entry, content, null, false);
        }
        Command command = request.command();
        boolean effective = !duplicate && !command.readsOnly();
        if (!duplicate && isOfRegister(command)) {
            Version earlier = executed.putIfAbsent(request, entry);
            Value before = cellsUpTo(command, entry.position() - 1)
                    .findFirst()
                    .map(Store.Cell::value)
                    .orElse(Value.NIL);
            effective &= !command.conditional() || command.matches(before);
            if (effective && first) {
                states.computeIfAbsent(command.key(), _ -> new TreeMap<>())
                        .put(entry.position(), new Store.Cell(command.appliedTo(before), entry));
            }
            // A second execution counts even if it changes nothing, since it gives the client
            // another answer.
            effective |= earlier != null && earlier.precedes(entry) && !command.readsOnly();
        }
        return new Fact.Apply(entry, content, command, effective);
    }

    private static boolean isOfRegister(Command command) {
        return command instanceof Command.Read
                || command instanceof Command.Write
                || command instanceof Command.CompareAndSet;
    }

    /** The states of a command's key up to a position, the latest first. */
    private Stream<Store.Cell> cellsUpTo(Command command, long position) {
        NavigableMap<Long, Store.Cell> all =
                states.getOrDefault(command.key(), Collections.emptyNavigableMap());
        return Stream.iterate(
                        all.floorEntry(position),
                        Objects::nonNull,
                        entry -> all.lowerEntry(entry.getKey()))
                .map(Map.Entry::getValue);
    }

    /**
     * The write that an answer shows or acknowledges; {@link Version#NONE} if the facts do not
     * account for the answer.
     *
     * @param applied the last entry that the answering node has applied
     */
    public Version version(Request request, Value answer, Version applied) {
        Command command = request.command();
        if (appended.isEmpty() || !isOfRegister(command)) {
            return Version.NONE;
        }
        ClientEntry entry = ClientEntry.of(request);
        if (!command.readsOnly() && !answer.equals(Value.of(false))) {
            return executed.getOrDefault(entry, appended.getOrDefault(entry, Version.NONE));
        }
        Stream<Store.Cell> fitting = command.readsOnly()
                ? cellsUpTo(command, applied.position())
                        .filter(cell -> cell.value().equals(answer))
                : cellsUpTo(command, executed.getOrDefault(entry, applied).position())
                        .limit(1)
                        .filter(cell -> !command.matches(cell.value()));
        return fitting.findFirst().map(Store.Cell::version).orElse(Version.NONE);
    }

    public void committed(long position) {
        lastCommitted = Math.max(lastCommitted, position);
    }

    /** Whether the request has been at a position up to which the log is committed. */
    public boolean isCommitted(Request request) {
        return firstPositions.getOrDefault(ClientEntry.of(request), Long.MAX_VALUE)
                <= lastCommitted;
    }
}
