package dev.anachron.report.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.blame.Blame.Suspect;
import dev.anachron.spi.Message;
import dev.anachron.subject.Promise;
import dev.anachron.trace.FaultType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A student understands who is to blame. */
class BlameTextTest {
    /** Sets of faults by their places: {@code 0 1, 2} is the first two together, and the third. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PARTITION    | 0            | 0        | Without the partition the violation does not happen.
            PARTITION    | -            |          | The violation happens without any fault, too: \
            the partition is not needed for it.
                         | -            |          | There was no fault: the violation comes without any.
            PAUSE, CRASH       | -      |          | The violation happens without any fault, too: \
            none of the 2 is needed for it.
            PAUSE, CRASH       | -      | 1        | The violation happens without any fault, too. \
            Yet it disappears if only the crash is left out.
            PAUSE, CRASH, LOSS | 1 | 1 | Without the crash the violation does not happen. \
            The pause and the message loss are not needed for it.
            PAUSE, CRASH       | 0 1    | 0, 1     | It takes the pause and the crash together: \
            without either of them the violation does not happen.
            PAUSE, CRASH       | 0, 1   | 0 1      | Either the pause or the crash is enough: \
            the violation disappears only without both.
            PAUSE, CRASH, JAM | 0, 1, 2 | 0 1 2 | Any one of the pause, the crash and the jam is \
            enough: the violation disappears only without all of them.
            PAUSE, CRASH, JAM | 0, 1 2 | 0 1, 0 2 | There are 2 ways to the violation, and each is \
            enough: the pause; and the crash and the jam. It disappears without the pause and the crash, \
            or without the pause and the jam.
            """)
    void allThatCanBeSaid(String faults, String enough, String without, String told) {
        assertThat(BlameText.of(new Blame(
                        Promise.SAFE,
                        suspects(faults),
                        sets(enough),
                        sets(without),
                        false,
                        9,
                        true,
                        null)))
                .isEqualTo(told);
    }

    /** Messages by their numbers. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                  | 0 | 0  | Until then no message was lost or late.
                  | 0 | 1  | No message could have prevented it: it happens even if the one that was \
            lost or late comes through in time.
                  | 0 | 7  | No message could have prevented it: it happens even if all 7 that were \
            lost or late come through in time.
                  | 0 | 99 | No small set of messages would have prevented it, but all 99 that were lost or \
            late would have, had they come through in time.
            3     | 0 | 7  | It would not have happened if this message had come through in time: \
            Beat from n1 to n2, which left at 3s and was lost.
            3     | 1 | 7  | It would not have happened if this message had come through in time: \
            Beat from n1 to n2, which left at 3s and was lost. One other would have prevented it, too.
            3 4   | 0 | 7  | It would not have happened if these 2 messages had come through in time: \
            Beat from n1 to n2, which left at 3s and was lost; and Beat from n1 to n2, which left at \
            4s and was lost.
            """)
    void theMessagesThatWouldHavePreventedIt(
            String messages, int others, int candidates, String told) {
        List<Missed.Message> missed = Stream.of(
                        messages == null ? new String[0] : messages.split(" "))
                .map(Long::valueOf)
                .map(number -> new Missed.Message(
                        number,
                        SimTime.seconds(number),
                        new NodeId("n1"),
                        new NodeId("n2"),
                        new Beat(),
                        "was lost",
                        SimTime.MILLI))
                .toList();
        Blame blame =
                new Blame(Promise.SAFE, List.of(), sets("-"), List.of(), false, 9, true, null);
        assertThat(BlameText.of(
                        blame.with(new Missed(missed, others, candidates, candidates > 9, 5))))
                .isEqualTo(BlameText.of(blame) + " " + told);
    }

    private record Beat() implements Message {
        @Override
        public void describe(Description to) {
            to.word("Beat");
        }
    }

    private static List<Suspect> suspects(String faults) {
        List<Suspect> suspects = new ArrayList<>();
        for (String type : faults == null ? new String[0] : faults.split(", ")) {
            suspects.add(new Suspect(
                    suspects.size(),
                    new FaultReport(
                            SimTime.seconds(1),
                            SimTime.seconds(2),
                            "a fault",
                            List.of(),
                            List.of(),
                            new TreeMap<>(),
                            List.of(),
                            0,
                            0,
                            FaultType.valueOf(type),
                            "a fault",
                            List.of())));
        }
        return suspects;
    }

    private static List<List<Integer>> sets(String text) {
        return text == null
                ? List.of()
                : Stream.of(text.split(", "))
                        .map(set -> Arrays.stream(set.split(" "))
                                .filter(number -> !number.equals("-"))
                                .map(Integer::valueOf)
                                .collect(Collectors.toList()))
                        .collect(Collectors.toList());
    }
}
