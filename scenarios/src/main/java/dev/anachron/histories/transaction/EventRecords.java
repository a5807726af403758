package dev.anachron.histories.transaction;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.IntList;
import dev.anachron.histories.RecordedTimes;
import dev.anachron.histories.TransactionRecords;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Event;
import dev.anachron.histories.event.Moments;
import dev.anachron.history.Outcome;
import dev.anachron.observation.FaultReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the times, node and line of each transaction for reports. There may be millions, so an
 * event is kept only as its number in {@link Moments}.
 */
final class EventRecords implements TransactionRecords {
    private static final int NONE = -1;

    private final Moments moments;
    private final Map<String, NodeId> names = new HashMap<>();
    private final Map<Integer, String> words = new HashMap<>();
    private final IntList calls = new IntList();
    private final IntList returns = new IntList();
    private final IntList lines = new IntList();
    private final List<@Nullable NodeId> nodes = new ArrayList<>();

    EventRecords(Moments moments) {
        this.moments = moments;
    }

    /** @param place the number of the event among those of clients */
    void began(int transaction, Event event, int place) {
        while (calls.size() <= transaction) {
            calls.add(NONE);
            returns.add(NONE);
            lines.add(event.place().line());
            nodes.add(null);
        }
        calls.set(transaction, place);
        noteNode(transaction, event);
    }

    void ended(int transaction, Outcome outcome, Event event, int place) {
        returns.set(transaction, place);
        if (outcome == Outcome.OK) {
            lines.set(transaction, event.place().line());
        }
        noteNode(transaction, event);
    }

    private void noteNode(int transaction, Event event) {
        String node = event.node();
        if (node != null) {
            nodes.set(transaction, names.computeIfAbsent(node, NodeId::new));
        }
    }

    void keepWords(int transaction, Event event) {
        Edn value = event.value();
        words.put(
                transaction,
                event.functionName()
                        + (value == null || value instanceof Edn.Nil ? "" : " " + value.text()));
    }

    @Override
    public Optional<String> words(int transaction) {
        return Optional.ofNullable(words.get(transaction));
    }

    @Override
    public boolean timed() {
        return moments.remark() == null;
    }

    @Override
    public List<FaultReport> faults() {
        return moments.faults();
    }

    @Override
    public Map<Integer, RecordedTimes> moved() {
        Map<Integer, RecordedTimes> moved = new TreeMap<>();
        for (int transaction = 0; transaction < calls.size(); transaction++) {
            int call = calls.get(transaction);
            RecordedTimes times =
                    call == NONE ? null : moments.moved(call, returns.get(transaction));
            if (times != null) {
                moved.put(transaction, times);
            }
        }
        return moved;
    }

    @Override
    public @Nullable Call call(int transaction) {
        if (transaction >= calls.size() || calls.get(transaction) == NONE) {
            return null;
        }
        int returned = returns.get(transaction);

        return new Call(
                moments.at(calls.get(transaction)),
                returned == NONE ? SimTime.NEVER : moments.at(returned),
                nodes.get(transaction),
                lines.get(transaction));
    }
}
