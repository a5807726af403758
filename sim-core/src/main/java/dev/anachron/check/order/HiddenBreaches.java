package dev.anachron.check.order;

import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Whether ambiguous answers may hide that a client's change was seen without its earlier one. */
public final class HiddenBreaches {
    /** The objects that some client changed before it changed another one. */
    private final Set<String> earlier = new LinkedHashSet<>();

    /** The objects that some client changed after it had changed another one. */
    private final Set<String> later = new LinkedHashSet<>();

    private HiddenBreaches(Dependencies on) {
        Map<String, String> last = new LinkedHashMap<>();
        for (Operation operation : on.history().operations()) {
            if (operation.command().readsOnly() || operation.outcome() == Outcome.FAIL) {
                continue;
            }
            String key = operation.command().key();
            String before = last.getOrDefault(operation.client().owner().name(), key);
            if (!before.equals(key)) {
                earlier.add(before);
                later.add(key);
            }
            if (operation.ok()) {
                last.put(operation.client().owner().name(), key);
            }
        }
    }

    /** Whether a client finds something and then reads another object, and either is ambiguous. */
    public static boolean possible(Dependencies on) {
        if (on.knowledge().ofSources() == null) {
            return false;
        }
        HiddenBreaches breaches = new HiddenBreaches(on);
        // Operations that overlap count as ordered here, which can only add a doubt.
        for (int client = 0; client < on.clientOrder().clients(); client++) {
            if (breaches.possibleIn(on, on.clientOrder().select(client, _ -> true))) {
                return true;
            }
        }
        return false;
    }

    private boolean possibleIn(Dependencies on, int[] session) {
        Set<String> found = new LinkedHashSet<>();
        Set<String> unclear = new LinkedHashSet<>();
        for (int index : session) {
            Operation operation = on.operation(index);
            String key = operation.command().key();
            boolean ambiguous = on.source(index) == Source.UNKNOWN;
            Set<String> before = ambiguous ? found : unclear;
            if (operation.isRead()
                    && earlier.contains(key)
                    && before.size() > (before.contains(key) ? 1 : 0)) {
                return true;
            }
            if (Answers.reads(on, index)
                    && later.contains(key)
                    && !Value.isEmpty(operation.value())) {
                found.add(key);
                if (ambiguous) {
                    unclear.add(key);
                }
            }
        }
        return false;
    }
}
