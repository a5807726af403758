package dev.anachron.check.linearizability;

import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.ObjectKind;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides all registers of a history whose written values are unique, in one pass, by the zones of
 * Gibbons and Korach ("Testing shared memories", SIAM Journal on Computing 26, 1997, section 4).
 *
 * <p>The <em>cluster</em> of a value is its write and the reads that return it. No other write
 * takes effect between them. So of two clusters, one comes wholly before the other. Let f be the
 * earliest return in a cluster and s the latest call. Cluster i must come before j if f(i) &lt;
 * s(j). A register is linearizable if, and only if, this never holds in both directions, and no
 * read returns a value before its write was called:
 *
 * <pre>
 *   c1   |--write x=1--|   |--write x=2--|
 *   c2                                       |--read x → 1--|
 *
 *   f(1) &lt; s(2): write x=1 returned before write x=2 was called.
 *   f(2) &lt; s(1): write x=2 returned before the read of 1 was called. So no order is possible.
 * </pre>
 *
 * <p>The initial value counts as a write before everything. An operation of unknown outcome never
 * returns, so the cluster of its value has no f until a read returns the value.
 *
 * <p>Intervals are closed: a call at the same instant as another's return is concurrent with it.
 */
final class Zones {
    static final Question<Zones> QUESTION = run -> of(run.history()).leavingCounters(run);

    private final SortedMap<String, ZonedRegister> registers = new TreeMap<>();
    private final Map<String, ZonedRegister> byKey = new LinkedHashMap<>();

    private Zones() {}

    static Zones of(History history) {
        Zones zones = new Zones();
        ZoneWalk walk = new ZoneWalk(zones.entries(history.operations()));
        zones.byKey.values().forEach(walk::through);
        zones.registers.putAll(zones.byKey);
        return zones;
    }

    /** Whether these operations on one register contradict each other. */
    static boolean clash(List<Operation> operations) {
        return of(new History(operations)).registers().iterator().next().clash() != null;
    }

    /**
     * Leaves to the search any counter whose read of 0 seemed wrong: it looks like a register at
     * first, but 0 needs no write.
     */
    private Zones leavingCounters(Dossier run) {
        for (ZonedRegister register : registers.values()) {
            Clash clash = register.clash();
            if (clash != null
                    && clash.stuck().value().equals(Value.of(0))
                    && run.kind(register.key()) instanceof ObjectKind.Counter) {
                register.leave();
            }
        }
        return this;
    }

    /** Every object of the history, in order of name. */
    Collection<ZonedRegister> registers() {
        return registers.values();
    }

    private Entries entries(List<Operation> operations) {
        int[] objectOf = new int[operations.size()];
        ZonedRegister register = null;
        int place = 0;
        int last = 0;
        for (Operation operation : operations) {
            String key = operation.command().key();
            if (register == null || !register.key().equals(key)) {
                register =
                        byKey.computeIfAbsent(key, name -> new ZonedRegister(name, byKey.size()));
            }
            boolean counts = !register.foreign() && Entries.counts(operation);
            if (counts) {
                register.add(operation.command());
                last = place;
            }
            objectOf[place++] = counts ? register.number() : Entries.NO_OBJECT;
        }
        int[] begins = new int[byKey.size()];
        int end = 0;
        for (ZonedRegister laidOut : byKey.values()) {
            begins[laidOut.number()] = end;
            laidOut.beginAt(end);
            end = laidOut.end();
        }
        return new Entries(operations.subList(0, Math.min(last + 1, place)), objectOf, begins);
    }
}
