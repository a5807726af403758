package dev.anachron.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict.Status;
import dev.anachron.histories.file.HistoryFile;
import dev.anachron.histories.file.ReadTransactions;
import dev.anachron.histories.file.Rereadable;
import dev.anachron.histories.file.TransactionFile;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.HistoryJudgement;
import dev.anachron.run.TransactionJudgement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without invocations or processes a verdict may become undecided, but never another one. */
class OmittedOrderTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"register", "set", "counter", "transactions"})
    void noVerdictContradictsThatOfTheWholeHistory(String kind) throws Exception {
        Random random = new Random(49);
        for (int i = 0; i < 40; i++) {
            List<String> events = events(kind, random);
            List<Finding> whole = judged(events);
            List<String> results = new ArrayList<>();
            for (String process : List.of(":process 2", ":process 1", ":process 0")) {
                events.stream()
                        .filter(one -> one.contains(process) && one.contains(":ok"))
                        .forEach(results::add);
            }
            for (List<String> part : List.of(results, anonymous(events), anonymous(results))) {
                List<Finding> found = judged(part);
                for (int level = 0; level < whole.size(); level++) {
                    Status own = found.get(level).status();
                    Status right = whole.get(level).status();
                    assertThat(own == right || own == Status.UNKNOWN || right == Status.UNKNOWN)
                            .as("%s of %s, from %s", found.get(level), part, events)
                            .isTrue();
                }
            }
        }
    }

    private static List<String> anonymous(List<String> events) {
        return events.stream()
                .map(event -> event.replaceFirst(":process \\d, ", ""))
                .toList();
    }

    private static List<String> events(String kind, Random random) {
        List<String> events = new ArrayList<>();
        List<Integer> written = new ArrayList<>();
        for (int i = 1; i <= 6; i++) {
            List<Integer> seen = new ArrayList<>(
                    written.subList(0, Math.max(0, written.size() - random.nextInt(2))));
            if (random.nextInt(6) == 0) {
                Collections.shuffle(seen, random);
            }
            String items = seen.stream().map(String::valueOf).collect(Collectors.joining(" "));
            boolean reads = i == 6 || (i > 1 && random.nextBoolean());
            String asked = reads
                    ? ":read, :value nil"
                    : (kind.equals("register") ? ":write" : ":add") + ", :value " + i;
            String answer = switch (kind) {
                case "register" ->
                    seen.isEmpty() ? "nil" : seen.get(seen.size() - 1).toString();
                case "set" -> "#{" + items + "}";
                case "counter" ->
                    Integer.toString(seen.stream().mapToInt(Integer::intValue).sum());
                default -> "[" + items + "]";
            };
            if (kind.equals("transactions")) {
                asked = ":txn, :value [[:r :x nil]" + (reads ? "]" : " [:append :x " + i + "]]");
            }
            String begin = "{:process " + random.nextInt(3) + ", :type ";
            events.add(begin + ":invoke, :f " + asked + "}");
            events.add(begin + ":ok, :f " + asked.replace("nil", answer) + "}");
            if (!reads) {
                written.add(i);
            }
        }
        return events;
    }

    private List<Finding> judged(List<String> events) throws Exception {
        Path file = Files.write(folder.resolve("history"), events);
        ReadTransactions read = TransactionFile.read(
                new Rereadable(file), HistoryFile.As.IT_SAYS, null, TransactionFile.Single.NONE);
        return read != null
                ? TransactionJudgement.of(read, List.of(), null)
                : HistoryJudgement.of(
                        HistoryFile.read(file, HistoryFile.As.IT_SAYS), AskedPromises.all(), null);
    }
}
