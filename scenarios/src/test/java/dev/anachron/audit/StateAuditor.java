package dev.anachron.audit;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.engine.SecondLook;
import dev.anachron.explain.ReplicationClaim.Merged;
import dev.anachron.explain.text.Narrator;
import dev.anachron.report.Judged;
import dev.anachron.report.story.Stories;
import dev.anachron.trace.States.LocalValue;
import dev.anachron.trace.TraceEvent;

import java.util.List;

/**
 * Compares claims with the values that the nodes themselves held, which no story can see: the run
 * is repeated to read them.
 */
record StateAuditor(Judged judged, Audits audits) {

    void audit() {
        List<Merged> merges = new Stories(judged)
                .explained().stream()
                        .flatMap(finding -> new Stories(judged).claims(finding).stream())
                        .filter(Merged.class::isInstance)
                        .map(Merged.class::cast)
                        .toList();
        if (merges.isEmpty()) {
            return;
        }
        List<LocalValue> values = SecondLook.watched(
                        judged.run(), judged.variant().setup(), atNanos -> true)
                .states()
                .values();
        for (Merged merged : merges) {
            audits.expect(
                    "had it again",
                    SimTime.moment(merged.atNanos()) + " "
                            + new Narrator(judged.dossier()).sentence(merged).text(),
                    hadItAgain(merged, values));
        }
    }

    /**
     * The node had the item once, lacked it when the copy came, and had it when it had handled the
     * copy.
     */
    private boolean hadItAgain(Merged merged, List<LocalValue> all) {
        List<LocalValue> own = all.stream()
                .filter(one -> one.node().equals(merged.message().to())
                        && one.key().equals(merged.removal().key()))
                .toList();
        long cameNanos = merged.message().atNanos();
        long handledNanos = judged.run().trace().events().stream()
                .filter(event -> !(event instanceof TraceEvent.Input)
                        && event.cause() == merged.message().number())
                .mapToLong(TraceEvent::atNanos)
                .findFirst()
                .orElse(cameNanos + SimTime.MILLI);
        Value item = merged.removal().item();
        return own.stream().anyMatch(one -> one.atNanos() < cameNanos && has(one, item))
                && !hasAt(cameNanos, own, item)
                && hasAt(handledNanos, own, item);
    }

    private static boolean hasAt(long atNanos, List<LocalValue> own, Value item) {
        return own.stream()
                .filter(one -> one.atNanos() <= atNanos)
                .reduce((one, later) -> later)
                .filter(one -> has(one, item))
                .isPresent();
    }

    private static boolean has(LocalValue held, Value item) {
        Value value = held.value();
        return value != null
                && Value.siblings(value).stream()
                        .anyMatch(one -> Value.items(one).contains(item));
    }
}
