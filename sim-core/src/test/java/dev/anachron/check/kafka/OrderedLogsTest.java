package dev.anachron.check.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderedLogsTest {
    /**
     * Steps of one client in one log: {@code send MESSAGE OFFSET}, {@code fail MESSAGE},
     * {@code poll FROM OFFSET=MESSAGE…}.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "send 7 0; send 8 5; poll 0 0=7; poll 1 5=8     | VALID   | Each of 2",
                "send 7 0; send 8 1; poll 0 0=7 1=8; poll 0 0=7 | VALID   | Each of 2",
                "send 7 0; poll 0; final 0 0=7; final 1         | VALID   | acknowledged message",
                "send 7 0; poll 0 0=7; final 0; final 0 0=7     | VALID   | acknowledged message",
                "send 7 0; poll 0 0=7; final 0; silence 0       | VALID   | acknowledged message",
                "send 7 0; poll 0 0=7; final 0                  | INVALID | Lost write: 7 at offset 0 of x was acknowledged",
                "doubt 7; poll 0 0=7; final 0                   | INVALID | Lost write: 7 at offset 0 of x was polled",
                "send 7 0; send 8 0                             | INVALID | Inconsistent offsets",
                "send 7 0; poll 0 0=7 1=7                       | INVALID | Duplicate",
                "poll 0 0=9                                     | INVALID | A poll returned 9",
                "fail 7; poll 0 0=7                             | INVALID | Aborted read",
                "send 7 1; send 8 0                             | INVALID | Nonmonotonic send",
                "send 7 0; send 8 1; poll 0 0=7 1=8; poll 2 1=8 | INVALID | Nonmonotonic poll",
                "send 7 0; send 8 1; poll 0 1=8                 | INVALID | Skip",
                "send 7 0; send 8 1; final 0 0=7; final 1       | INVALID | Lost write: 8 at offset 1"
            })
    void findsEachAnomaly(String steps, Verdict.Status status, String reason) {
        List<Operation> operations = new ArrayList<>();
        long finalNanos = Long.MAX_VALUE;
        for (String step : steps.split("; ", -1)) {
            Operation operation = operation(operations.size(), List.of(step.split(" ")));
            operations.add(operation);
            if (step.startsWith("final")) {
                finalNanos = Math.min(finalNanos, operation.invokedNanos());
            }
        }
        Verdict verdict = new LogAnomalies(
                        new History(operations, new History.Circumstances(false, 0, finalNanos)))
                .verdict();
        assertThat(verdict.reason()).contains(reason);
        assertThat(verdict.status()).isEqualTo(status);
    }

    private static Operation operation(int id, List<String> words) {
        long first = Long.parseLong(words.get(1));
        Command send = new LogRequest.Send("x", Value.of(first));
        return switch (words.get(0)) {
            case "send" -> operation(id, send, Outcome.OK, Value.of(Long.parseLong(words.get(2))));
            case "fail" -> operation(id, send, Outcome.FAIL, Value.NIL);
            case "doubt" -> operation(id, send, Outcome.INFO, Value.NIL);
            case "silence" ->
                operation(
                        id,
                        new LogRequest.Poll(new TreeMap<>(Map.of("x", first))),
                        Outcome.INFO,
                        Value.NIL);
            default ->
                operation(
                        id,
                        new LogRequest.Poll(new TreeMap<>(Map.of("x", first))),
                        Outcome.OK,
                        LogRequest.Entry.answer(words.stream()
                                .skip(2)
                                .map(entry -> entry.split("=", -1))
                                .map(parts -> new LogRequest.Entry(
                                        "x",
                                        Long.parseLong(parts[0]),
                                        Value.of(Long.parseLong(parts[1]))))
                                .toList()));
        };
    }

    private static Operation operation(int id, Command command, Outcome outcome, Value value) {
        return new Operation(
                id,
                new NodeId("c1"),
                0,
                command,
                10L * id,
                10L * id + 5,
                outcome,
                value,
                Version.NONE,
                Version.NONE,
                null);
    }
}
