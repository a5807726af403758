package dev.anachron.engine.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.invariant.Guard;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.OmittedFacts;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node has applied 300 entries, and has crashed. */
class RepeatedFactsTest {
    private static final NodeId NODE = new NodeId("n1");

    private final RepeatedFacts repeated = new RepeatedFacts();
    private final List<Insight> trace = new ArrayList<>();
    private final List<Fact> again = entries(1, 300);

    @BeforeEach
    void firstLife() {
        assertThat(note(entries(1, 300))).isEqualTo(300);
        trace.add(new ProcessChanged(0, NODE, ProcessChanged.Change.CRASHED));
    }

    @Test
    void ofTheSameEntriesTheTraceKeepsTwoAndCanRestoreAll() {
        assertThat(note(again)).isEqualTo(2);
        assertThat(breaches()).isEmpty();

        OmittedFacts omitted = new OmittedFacts();
        List<Fact> restored = new ArrayList<>();
        for (Insight event : trace) {
            if (event instanceof Noted noted) {
                restored.addAll(omitted.before(noted));
                restored.add(noted.fact());
            }
        }
        assertThat(restored.subList(300, restored.size())).isEqualTo(again);
    }

    @Test
    void anotherEntryInTheMiddleIsCaught() {
        again.set(149, new Fact.Apply(new Version(1, 150), Value.of(-1), null, false));

        assertThat(note(again)).isEqualTo(5);
        assertThat(breaches()).singleElement().asString().startsWith("n1 applied 150@1 ");
    }

    @Test
    void aSkippedEntryIsCaught() {
        again.remove(149);

        note(again);
        assertThat(breaches()).singleElement().asString().contains("index 151", "after index 149");
    }

    @Test
    void aStartInTheMiddleIsCaught() {
        note(entries(101, 300));

        assertThat(breaches()).singleElement().asString().contains("index 101", "after index 0");
    }

    @Test
    void itMayStartAfterASnapshotButNotGoBackToIt() {
        Fact snapshot = new Fact.Snapshot(new Version(1, 100), true);
        List<Fact> facts = entries(101, 300);
        facts.add(0, snapshot);

        assertThat(note(facts)).isEqualTo(3);
        assertThat(breaches()).isEmpty();
        note(List.of(snapshot));
        assertThat(breaches()).singleElement().asString().contains("index 300, went back");
    }

    private static List<Fact> entries(long first, long last) {
        return new ArrayList<>(LongStream.rangeClosed(first, last)
                .mapToObj(index ->
                        new Fact.Apply(new Version(1, index), Value.of(index), null, false))
                .toList());
    }

    /** Returns the number of facts that the trace keeps. */
    private int note(List<Fact> facts) {
        int before = trace.size();
        int[] marks = repeated.take(facts.toArray(Fact[]::new), facts.size());
        for (int i = 0; i < facts.size(); i++) {
            int mark = marks == null ? 0 : marks[i];
            if (mark != RepeatedFacts.OMITTED) {
                trace.add(new Noted(0, NODE, facts.get(i), 1, mark));
            }
        }
        return trace.size() - before;
    }

    private List<String> breaches() {
        Guard guard = new Guard(List.of(Promise.STATE_MACHINE_SAFETY));
        return trace.stream()
                .map(guard::see)
                .filter(Objects::nonNull)
                .map(breach -> breach.verdict().reason())
                .toList();
    }
}
