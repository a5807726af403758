package dev.anachron.check.txn;

import dev.anachron.base.Value;
import dev.anachron.check.txn.Transactions.Kind;

import java.util.List;

/**
 * An operation within a transaction of a run.
 *
 * @param kind {@link Kind#READ_BY_CONDITION} also for an object that the condition did not find
 * @param value what it wrote, appended or read
 * @param writes its own write, or the writes that it read: one for each item of a list, and none
 *     for an initial value
 */
public record MicroOperation(Kind kind, String key, Value value, List<Write> writes) {
    static MicroOperation of(Write write) {
        return new MicroOperation(
                write.appends ? Kind.APPEND : Kind.WRITE, write.key, write.value, List.of(write));
    }
}
