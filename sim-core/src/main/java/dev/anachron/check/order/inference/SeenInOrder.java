package dev.anachron.check.order.inference;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Effect;
import dev.anachron.check.IntList;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.order.dependency.ClientOrder;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.UnansweredChanges;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.version.VersionOrder;
import dev.anachron.history.Operation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tries to prove, without a search, that the operations on registers are sequentially consistent in
 * the store's own order of writes. Then the session guarantees hold, too.
 *
 * <p>Versions give the write that each read saw, and the write that replaced it. The read belongs
 * between these two, as does a condition that failed. If that forms no cycle with the order of each
 * session, any topological order explains all answers. Each operation adds only a few edges,
 * however many clients there are.
 *
 * <p>If the proof fails, another order may still be valid.
 */
public final class SeenInOrder {
    private final VersionOrder versions;
    private final IntList from = new IntList();
    private final IntList to = new IntList();
    private int nodes;

    private SeenInOrder(VersionOrder versions) {
        this.versions = versions;
    }

    /** Whether the versions prove sequential consistency. */
    public static boolean by(Dossier run) {
        if (!run.byObject().stream()
                .allMatch(object -> run.kind(object) instanceof ObjectKind.Register)) {
            return false;
        }
        SeenInOrder seen = new SeenInOrder(VersionOrder.of(run));
        return run.answer(UnansweredChanges.GUESSED).byObject().stream()
                        .allMatch(object -> seen.addObject(object.operations()))
                && seen.fitsSessions(run.history().operations());
    }

    /**
     * Returns false if logs have diverged, or if the value of a version does not give an answer.
     */
    private boolean addObject(List<Operation> ofObject) {
        Map<Version, Operation> writes = new LinkedHashMap<>();
        Map<Version, Operation> replacedBy = new LinkedHashMap<>();
        Version last = Version.NONE;
        for (Operation write : ofObject.stream()
                .filter(Operation::mayChange)
                .sorted(Comparator.comparing(Operation::version))
                .toList()) {
            if (!versions.precedes(last, write.version()) || !fits(write, writes.get(last))) {
                return false;
            }
            replacedBy.put(last, write);
            add(writes.get(last), write);
            last = write.version();
            writes.put(last, write);
        }
        for (Operation read : ofObject) {
            if (read.ok() && !read.mayChange()) {
                Version version = versions.leaderless() ? versions.seen(read) : read.version();
                Operation source = writes.get(version);
                if ((source == null && !version.equals(Version.NONE)) || !fits(read, source)) {
                    return false;
                }
                add(source, read);
                add(read, replacedBy.get(version));
            }
        }
        return true;
    }

    /**
     * Whether an operation does what its outcome says, right after this write or at the very start.
     */
    private static boolean fits(Operation operation, @Nullable Operation write) {
        Value held = write == null ? Value.NIL : Objects.requireNonNull(Effect.of(write));
        return operation.isRead()
                ? Effect.found(operation.value()).equals(held)
                : operation.command().matches(held) == operation.mayChange();
    }

    private boolean fitsSessions(List<Operation> operations) {
        int idCount = operations.stream().mapToInt(Operation::id).max().orElse(0) + 1;
        nodes = idCount;
        ClientOrder.Graph graph = new ClientOrder.Graph() {
            @Override
            public int junction() {
                return nodes++;
            }

            @Override
            public void add(int before, int after) {
                from.add(before < idCount ? operations.get(before).id() : before);
                to.add(after < idCount ? operations.get(after).id() : after);
            }
        };
        ClientOrder clients = ClientOrder.of(operations);
        for (int client = 0; client < clients.clients(); client++) {
            clients.link(client, graph, _ -> 0, _ -> true, _ -> true);
        }
        int[] next = new int[nodes];
        Arrays.fill(next, Dependencies.NONE);
        return Order.sorted(Order.everything(nodes), next, from, to) != null;
    }

    private void add(@Nullable Operation before, @Nullable Operation after) {
        if (before != null && after != null) {
            from.add(before.id());
            to.add(after.id());
        }
    }
}
