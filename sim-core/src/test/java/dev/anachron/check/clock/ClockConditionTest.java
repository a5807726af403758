package dev.anachron.check.clock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Description;
import dev.anachron.base.LogicalTime;
import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.history.History;
import dev.anachron.spi.Fact.Event;
import dev.anachron.spi.Fact.Event.Kind;
import dev.anachron.spi.Message;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A word is an event: node, what it does ({@code >} letter, {@code <} letter, {@code .}), and its
 * time.
 */
class ClockConditionTest {
    private record Letter(String name) implements Message {
        @Override
        public void describe(Description to) {
            to.value(new Phrase(name));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # both                                        | lamport    | strong
            a>x=1   b<x=2   b>y=3   c<y=4                 | valid      | valid, untested
            a>x=1   b<x=2   b>y=2   c<y=3                 | invalid    | invalid
            a>x=1   b<x=1                                 | invalid    | invalid
            a>x=1   a.=2    b<x=2                         | valid      | valid
            a.=1    b.=1    b.=2                          | valid      | invalid
            b.=5    a>x=1   b<x=2                         | invalid    | invalid
            a>x=1-0 b.=0-1  b<x=1-2 a.=2-0                | valid      | valid
            a>x=1-0 b.=1-1  b<x=1-2                       | valid      | invalid
            a>x=1-0 b<x=0-1                               | invalid    | invalid
            """)
    void timesSayWhatHappenedBeforeWhat(String events, String lamport, String strong) {
        assertThat(verdict(new ClockCondition(), events)).isEqualTo(lamport);
        assertThat(verdict(new StrongClockCondition(), events)).isEqualTo(strong);
    }

    private static String verdict(Checker checker, String events) {
        Verdict verdict = checker.check(new Dossier(new History(List.of()), trace(events)));
        return verdict.status().name().toLowerCase(Locale.ROOT)
                + (verdict.tested() ? "" : ", untested");
    }

    private static Trace trace(String events) {
        List<TraceEvent> trace = new ArrayList<>();
        for (String word : events.strip().split(" +")) {
            long at = SimTime.millis(trace.size());
            NodeId node = new NodeId(word.substring(0, 1));
            String letter = word.substring(2, word.indexOf('='));
            Message message = new Letter(letter);
            long id = letter.isEmpty() ? 0 : letter.charAt(0);
            List<Long> counts = Arrays.stream(
                            word.substring(word.indexOf('=') + 1).split("-"))
                    .map(Long::valueOf)
                    .toList();
            LogicalTime time = new LogicalTime(counts);
            switch (word.charAt(1)) {
                case '>' -> {
                    trace.add(new TraceEvent.Noted(at, node, new Event(Kind.SENDS, time)));
                    trace.add(new TraceEvent.Sent(at, id, node, node, message));
                }
                case '<' -> {
                    trace.add(new TraceEvent.Delivered(at, at, id, node, node, message));
                    trace.add(new TraceEvent.Noted(at, node, new Event(Kind.RECEIVES, time)));
                }
                default -> trace.add(new TraceEvent.Noted(at, node, new Event(Kind.WORKS, time)));
            }
        }
        return new Trace(trace, "0".repeat(64));
    }
}
