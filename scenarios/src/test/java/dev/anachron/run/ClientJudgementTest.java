package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientJudgementTest {
    /**
     * Each operation is: kind, value, millisecond of its call, and that of its answer or ? for
     * none.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write 1 0 1, write 2 2 3, read 1 8 9                | 1   | 5   | NaN
            write 1 0 1, write 2 2 8, read 1 8 9                | 0   | 0   | NaN
            write 1 0 4, write 2 2 3, read 1 8 9                | 0   | 0   | NaN
            write 1 0 1, write 2 2 ?, read 1 8 9                | 0   | 0   | NaN
            write 1 0 ?, write 2 3 4, read 1 8 9                | 0   | 0   | NaN
            write 1 0 ?, read 1 1 2, write 2 3 4, read 1 8 9    | 1   | 4   | NaN
            write 1 0 1, write 2 2 3, read 1 4 5, write 1 6 7   | 1   | 1   | NaN
            write 1 0 1, write 2 2 3, read 1 4 7, write 1 6 7   | 0   | 0   | NaN
            write 1 0 1, read 7 4 5                             | NaN | NaN | NaN
            insert 1 0 1, insert 2 2 3, insert 3 4 ?, set 1 6 7 | 1   | 3   | 1
            insert 1 0 1, insert 2 2 3, set 1 4 5, set 2 6 7    | 1   | 1   | 0
            insert 1 0 1                                        | NaN | NaN | NaN
            add 1 0 1, add 1 2 3, add 1 4 5, read 1 6 7         | 1   | 3   | 2
            add 1 0 1, add 5 2 3, read 1 6 7                    | 1   | 3   | 1
            """)
    void measuresFollowFromValuesAndTimes(String text, double stale, double millis, double lost) {
        List<Operation> operations = new ArrayList<>();
        for (String one : text.split(", ", -1)) {
            operations.add(operation(operations.size(), one.split(" ", -1)));
        }

        Judged judged = ClientJudgement.of(
                "h", new History(operations), List.of(), List.of(), SimTime.millis(10));

        assertThat(Stream.of("stale-reads", "staleness.max", "lost-writes").map(judged::measure))
                .containsExactly(stale, millis, lost);
    }

    private static Operation operation(int id, String[] words) {
        long number = Long.parseLong(words[1]);
        boolean open = words[3].equals("?");
        Command command = switch (words[0]) {
            case "write" -> new Command.Write("x", number);
            case "insert" -> new Command.Insert("x", Value.of(number));
            case "add" -> new Command.Add("x", number, false);
            default -> new Command.Read("x");
        };
        Value value = words[0].equals("set")
                ? Value.Items.of(
                        LongStream.rangeClosed(1, number).mapToObj(Value::of).toList())
                : Value.of(number);
        return new Operation(
                id,
                new NodeId("c" + id),
                id,
                command,
                SimTime.millis(Long.parseLong(words[2])),
                open ? SimTime.NEVER : SimTime.millis(Long.parseLong(words[3])),
                open ? Outcome.INFO : Outcome.OK,
                command.readsOnly() ? value : Value.NIL,
                Version.NONE,
                Version.NONE,
                null);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"write-skew", "lost-update", "phantom-reservation", "read-only-anomaly"})
    void noVerdictContradictsThatOfTheWholeRun(String name) throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Library().find(name), new Overrides(List.of(), null, List.of()))
                .scenario();
        for (Scenario.Variant variant : scenario.variants()) {
            Run run = Simulation.run(variant.setup(), scenario.seed());
            Judged whole = Judgement.check(List.of(new Simulated(variant, run))).get(0);

            Judged seen = ClientJudgement.of(
                    name, run.history(), run.faults(), List.of(), run.simulatedNanos());

            assertThat(seen.verdict("serializable").status())
                    .isEqualTo(whole.verdict("serializable").status());
            assertThat(seen.findings())
                    .isNotEmpty()
                    .allSatisfy(one -> assertThat(one.status())
                            .as(variant.name())
                            .isEqualTo(whole.verdict(one.subject()).status()));
        }
    }
}
