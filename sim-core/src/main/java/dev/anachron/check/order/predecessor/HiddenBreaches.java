package dev.anachron.check.order.predecessor;

import dev.anachron.base.Value;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.Source;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tells whether a violation of monotonic writes could go unnoticed. If a client changed x and then
 * y, another may see that change of y and then miss that of x. That stays hidden if either answer
 * does not tell which change it saw.
 */
public final class HiddenBreaches {
    /** The objects that some client changed before it changed another one. */
    private final Set<String> changedEarlier = new LinkedHashSet<>();

    /** The objects that some client changed after it had changed another one. */
    private final Set<String> changedLater = new LinkedHashSet<>();

    private HiddenBreaches(Dependencies deps) {
        Map<String, String> last = new LinkedHashMap<>();
        for (Operation operation : deps.history().operations()) {
            if (operation.command().readsOnly() || operation.outcome() == Outcome.FAIL) {
                continue;
            }
            String key = operation.command().key();
            String before = last.getOrDefault(operation.client().owner().name(), key);
            if (!before.equals(key)) {
                changedEarlier.add(before);
                changedLater.add(key);
            }
            if (operation.ok()) {
                last.put(operation.client().owner().name(), key);
            }
        }
    }

    /** Whether a client finds something and then reads another object, and either is ambiguous. */
    public static boolean possible(Dependencies deps) {
        if (deps.knowledge().ofSources() == null) {
            return false;
        }
        HiddenBreaches breaches = new HiddenBreaches(deps);
        // Operations that overlap count as ordered here, which can only add a doubt.
        for (int client = 0; client < deps.clientOrder().clients(); client++) {
            if (breaches.possibleIn(deps, deps.clientOrder().select(client, _ -> true))) {
                return true;
            }
        }
        return false;
    }

    private boolean possibleIn(Dependencies deps, int[] session) {
        Set<String> foundKeys = new LinkedHashSet<>();
        Set<String> ambiguousKeys = new LinkedHashSet<>();
        for (int index : session) {
            Operation operation = deps.operation(index);
            String key = operation.command().key();
            boolean ambiguous = deps.source(index) == Source.UNKNOWN;
            Set<String> before = ambiguous ? foundKeys : ambiguousKeys;
            if (operation.isRead()
                    && changedEarlier.contains(key)
                    && before.size() > (before.contains(key) ? 1 : 0)) {
                return true;
            }
            if (deps.observes(index)
                    && changedLater.contains(key)
                    && !Value.isEmpty(operation.value())) {
                foundKeys.add(key);
                if (ambiguous) {
                    ambiguousKeys.add(key);
                }
            }
        }
        return false;
    }
}
