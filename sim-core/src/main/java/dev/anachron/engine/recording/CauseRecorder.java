package dev.anachron.engine.recording;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.spi.AwaitedAnswers;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.Disturbance.Effect;
import dev.anachron.trace.JournalEntry;
import dev.anachron.trace.LogLine;
import dev.anachron.trace.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the causes that a run with a whole trace needs: the faults behind late messages, the
 * reasons and logs of nodes, and the journal of transactions.
 */
public final class CauseRecorder {
    /** The log is in memory, unlike the events of a long run. */
    private static final int MAX_LOG_LINES = 100_000;

    private static final int MAX_LINE_LENGTH = 1_000;

    private final List<LogLine> log = new ArrayList<>();

    private final List<JournalEntry> journal = new ArrayList<>();

    /** By the id of a message under way, what its next delivery has met. */
    private final SortedMap<Long, Disturbance> underWay = new TreeMap<>();

    /** By the id of a message, the fault that has made a copy of it. */
    private final SortedMap<Long, Disturbance> copies = new TreeMap<>();

    private final List<Reason> reasons = new ArrayList<>();

    /** One shared string for each reason, since most are given again and again. */
    private final Map<String, String> clauses = new LinkedHashMap<>();

    /** A rule has affected a message that may still arrive. */
    public void disturbed(long id, DeliveryDecision decision, int fault) {
        switch (decision) {
            case DeliveryDecision.Hold _ -> underWay.put(id, new Disturbance(Effect.HELD, fault));
            case DeliveryDecision.Delay _ ->
                underWay.putIfAbsent(id, new Disturbance(Effect.DELAYED, fault));
            case DeliveryDecision.Alter _ ->
                underWay.put(id, new Disturbance(Effect.ALTERED, fault));
            case DeliveryDecision.Duplicate _ ->
                copies.put(id, new Disturbance(Effect.DUPLICATED, fault));
            case DeliveryDecision.Drop _, DeliveryDecision.Spare _ -> {}
        }
    }

    /** A message is delivered or lost; returns what it had met on its way. */
    @Nullable
    Disturbance ended(long id) {
        Disturbance disturbance = underWay.remove(id);
        Disturbance copy = copies.remove(id);
        if (copy != null) {
            underWay.put(id, copy);
        }
        return disturbance;
    }

    public void reason(
            long atNanos, NodeId node, int cause, Reason.Kind kind, NodeId party, Described why) {
        reasons.add(new Reason(
                atNanos,
                node,
                cause,
                kind,
                party,
                clauses.computeIfAbsent(why.prose(), clause -> clause),
                why instanceof AwaitedAnswers answers ? answers.needed().getAsInt() : 0));
    }

    public void log(LogLine line) {
        String text = line.text();
        if (log.size() == MAX_LOG_LINES) {
            text = "Later lines of all nodes are not kept: a run keeps " + MAX_LOG_LINES + ".";
        } else if (log.size() > MAX_LOG_LINES) {
            return;
        } else if (text.length() > MAX_LINE_LENGTH) {
            int end = Character.isLowSurrogate(text.charAt(MAX_LINE_LENGTH))
                    ? MAX_LINE_LENGTH - 1
                    : MAX_LINE_LENGTH;
            text = text.substring(0, end) + "…";
        }
        log.add(new LogLine(line.atNanos(), line.node(), line.cause(), line.level(), text));
    }

    public List<LogLine> log() {
        return Collections.unmodifiableList(log);
    }

    public SortedMap<Long, Disturbance> underWay() {
        return Collections.unmodifiableSortedMap(underWay);
    }

    public List<Reason> reasons() {
        return Collections.unmodifiableList(reasons);
    }

    public void step(
            long atNanos, NodeId node, int cause, AttemptId attempt, TransactionStep step) {
        if (journal.size() < JournalEntry.AT_MOST) {
            journal.add(new JournalEntry(journal.size(), atNanos, node, cause, attempt, step));
        }
    }

    public List<JournalEntry> journal() {
        return Collections.unmodifiableList(journal);
    }
}
