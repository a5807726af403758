package dev.anachron.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.anachron.Brief;
import dev.anachron.check.SerialOrder;
import dev.anachron.check.Verdict;
import dev.anachron.cli.Ran;
import dev.anachron.histories.file.HistoryFile;
import dev.anachron.history.Operation;
import dev.anachron.page.FirstPicture;
import dev.anachron.page.HistoryView;
import dev.anachron.page.PageView;
import dev.anachron.picture.model.Text;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.FileReport;
import dev.anachron.run.HistoryJudgement;
import dev.anachron.subject.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ClassNotationTest {
    @TempDir
    private Path folder;

    /** @param value 0 for none */
    private record Step(int process, boolean writes, String key, int value, int from, int to) {
        String shown() {
            return value == 0 ? "NIL" : Integer.toString(value);
        }

        String call() {
            return (writes ? "W(" : "R(") + key + ")" + shown();
        }

        String edn(boolean end) {
            return "{:process %d, :type %s, :f %s, :key \"%s\", :value %s}\n"
                    .formatted(
                            process,
                            end ? ":ok" : ":invoke",
                            writes ? ":write" : ":read",
                            key,
                            writes || end ? shown().toLowerCase(Locale.ROOT) : "nil");
        }
    }

    private Ran check(String text, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("h.txt"), text);
        return Ran.of(Stream.concat(Stream.of("check", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private List<String> verdicts(String text) throws Exception {
        ReadHistory read = HistoryFile.read(
                Files.writeString(folder.resolve("h.txt"), text), HistoryFile.As.IT_SAYS);
        List<Finding> findings = HistoryJudgement.of(read, AskedPromises.all(), null);
        Predicate<Promise> held = model -> findings.stream()
                .anyMatch(one -> one.subject() == model && one.status() == Verdict.Status.VALID);
        assertThat(SerialOrder.of(read.history(), held).isPresent())
                .as(text)
                .isEqualTo(held.test(Promise.SEQUENTIAL));
        return findings.stream()
                .map(one -> one.subject().key() + " " + one.status())
                .toList();
    }

    @Test
    void eachNotationGetsTheVerdictsOfItsEdnForm() throws Exception {
        Random random = new Random(1);
        Set<List<String>> seen = new HashSet<>();
        for (int round = 0; round < 150; round++) {
            boolean bars = round % 2 == 0;
            List<Step> steps = steps(random, bars);
            List<String> expected = verdicts(edn(steps));
            seen.add(expected);
            assertThat(verdicts(lanes(steps, bars))).as(lanes(steps, bars)).isEqualTo(expected);
            assertThat(verdicts(lines(steps))).as(lines(steps)).isEqualTo(expected);
        }
        assertThat(seen).hasSizeGreaterThan(5);
    }

    private static List<Step> steps(Random random, boolean bars) {
        List<Step> steps = new ArrayList<>();
        for (int process = 0; process < 3; process++) {
            for (int i = 0, from = random.nextInt(12); i < 3; i++) {
                boolean writes = random.nextBoolean();
                Step text = new Step(
                        process,
                        writes,
                        random.nextInt(4) == 0 ? "y" : "x",
                        writes ? 1 + random.nextInt(2) : random.nextInt(3),
                        0,
                        0);
                int to = from + text.call().length() + (bars ? 1 + random.nextInt(12) : -1);
                steps.add(new Step(process, writes, text.key, text.value, from, to));
                from = to + 2 + random.nextInt(8);
            }
        }
        return steps;
    }

    /** Operations that meet in a moment overlap, so calls come before answers. */
    private static String edn(List<Step> steps) {
        SortedMap<Integer, String> events = new TreeMap<>();
        for (Step step : steps) {
            events.merge(2 * step.from, step.edn(false), String::concat);
            events.merge(2 * step.to + 1, step.edn(true), String::concat);
        }
        return String.join("", events.values());
    }

    private static String lanes(List<Step> steps, boolean bars) {
        SortedMap<Integer, String> lanes = new TreeMap<>();
        for (Step step : steps) {
            String lane = lanes.getOrDefault(step.process, "");
            String text = bars
                    ? "|" + step.call()
                            + "-".repeat(step.to - step.from - 1 - step.call().length()) + "|"
                    : step.call();
            lanes.put(step.process, lane + " ".repeat(step.from - lane.length()) + text);
        }
        return lanes.entrySet().stream()
                .map(lane -> "P" + lane.getKey() + ": " + lane.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private static String lines(List<Step> steps) {
        return steps.stream()
                .map(one -> "c%d %s%s from %d to %d ms\n"
                        .formatted(
                                one.process,
                                one.writes
                                        ? "write " + one.key + "="
                                        : "read " + one.key + (one.from % 2 == 0 ? " → " : " -> "),
                                one.shown(),
                                one.from,
                                one.to))
                .collect(Collectors.joining());
    }

    @Brief(rows = 1)
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            0; C1: |--Wx1--|--Rx1--|
            0; A: [--put(x,1)--]  [--get(x)=1--]
            1; C1: |--Wx1--|   |--Rx2--|
            0; P1: W(x,1)  R(x) -> 1
            0; P1: write(x, 1)  read(x)=1  cas(x, 1, 2) = true
            1; P1: W1(x)a ──► R1(x)NIL
            0; C1: |--Ax--| |--Ay--| |--Rxy--|
            1; C1: |--Ax--| |--Ay--| |--Ryx--|
            """)
    void theUsualSpellingsAreRead(int code, String lane) throws IOException {
        assertThat(check(lane).code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            P1: W(x)a\tR(x)a                 ; 1:10: a tab in a lane is ambiguous
            C1: |--Wx1--|  |--Rx?--|         ; 1:19: this read has no value
            C1: |--Wx1--|  |--Rx1--          ; 1:16: this bar does not end
            P1: W(x)a  Q(x)a                 ; 1:12: unknown operation 'Q'
            c1 write x=1 from 9 to 0 ms      ; 1:14: this ends before it begins
            c1 write x=1                     ; 1:13: this does not say when
            """)
    void anErrorNamesLineAndColumn(String text, String message) throws IOException {
        assertThat(check(text).err().replaceAll("\\s+", " ")).contains("h.txt:" + message);
    }

    /** Two backslashes separate the lines of a history. */
    private Ran checkLines(String lines, @Nullable String options) throws IOException {
        return check(
                lines.replace("\\\\", "\n"), options == null ? new String[0] : options.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¬', quoteCharacter = '`', textBlock = """
            0 ¬ C1: |--Wx1--|\\\\# C2 may invoke now\\\\#:ok\\\\C2:            |--Rx1--| ¬ ¬ a lane per process
            0 ¬ P1: write(x,1):ok  read(x):1                     ¬ ¬ read x → 1
            0 ¬ write(x,1):ok  read(x):1                         ¬ ¬ read x → 1
            0 ¬ c1 write x=1 from 0 to 9 ms\\\\c2 read x --> 1 from 10 to 20 ms ¬ ¬ on 1 object
            0 ¬ c1 write x=1 from 0 to 9 ms\\\\c2 read x-->1 from 10 to 20 ms   ¬ ¬ on 1 object
            0 ¬ c1 write x=1 from 0 to 9 ms\\\\c2 read x –> 1 from 10 to 20 ms  ¬ ¬ on 1 object
            0 ¬ c1 r.write(1) from 0 to 9 ms\\\\c2 r.read(1) from 10 to 20 ms   ¬ ¬ read r → 1
            0 ¬ P1: W(x,1) --> R(x) --> 1 --> Rx1                ¬ ¬ 3 operations
            1 ¬ C1: |−−Wx1−−|  |−−Wx2−−|\\\\C2:                        |−−Rx1−−| ¬ ¬ read x → 1
            0 ¬ P₁:\u2003│──𝑊(𝑥)“a”──│ ├──R(x) ⇒ a──┤       ¬ ¬ P1 read x → "a"
            1 ¬ |--Wk4--|  |--Wk6--|\\\\                      |--Rk4--| ¬ ¬ from the top: P1, P2.
            0 ¬ |--Wk4--|\\\\P1:  |--Rk4--|                      ¬ ¬ P2 write k=4
            1 ¬ P1: w(n, 1)\\\\P2: r(n)->1, w(l, 1)\\\\P3: r(l)->1; r(n)->nil ¬ --level causal ¬ 5 operations
            0 ¬ C1: |--Wx1--|, |--Rx1--|; |--Rx1--|              ¬ ¬ 3 operations
            0 ¬ A: |--q.enq(a)--|             |--q.deq(b)--|\\\\B:              |--q.enq(b)--| ¬ --level sequential ¬ queue
            1 ¬ A: q.enq(a) q.enq(b) q.deq():b                   ¬ ¬ queue
            0 ¬ A: r.write(1):void  r.read(1)  r.read() = 1      ¬ ¬ 3 operations
            0 ¬ C1: |--Wready=1--|                               ¬ ¬ write ready=1
            0 ¬ C1: |--Witem=1--| |--Ritem=1--| |--Wr1--| |--Rr1--| |--Wab--| |--Rab--| ¬ ¬ on 3 objects
            0 ¬ C1: |  Wx1  |  Rx1  |    |   Rx1 |               ¬ ¬ 3 operations
            1 ¬ C1: |--Afoo--| |--Abar--| |--Rfoo--|             ¬ ¬ Ax appends
            1 ¬ P1: |Wx1    |Wx2    |\\\\P2:                     |Rx1    | ¬ ¬ read x → 1
            0 ¬ P1: |    Wx1|  Wx2 |   Rx2|                      ¬ ¬ 3 operations
            1 ¬ C1: |--Afoo--|\\\\C2:             |--R--|        ¬ ¬ Ax appends
            1 ¬ C1: |--Ax--| |--Abar--| |--Rx--|                 ¬ ¬ Ax appends
            1 ¬ C1: |--Aa--|\\\\C2:   |--Ab--|\\\\C3:              |--Rac--| ¬ ¬ Ax appends
            0 ¬ P1: Wa1  Wb1  Wc1\\\\P2:               Rd0  Ra1  ¬ ¬ Objects start at 0
            0 ¬ P1: Wq1  Wr1  Rq1                                ¬ ¬ on 2 objects
            1 ¬ C1: |--Ax--| |--Ayz--| |--Rx--|                  ¬ ¬ Ax appends
            0 ¬ P1: W(k)5\\\\P2:        R(k)0   R(k)5 ¬ --level sequential ¬ Objects start at 0
            1 ¬ P1: W(k)5\\\\P2:        R(k)0   R(k)5 ¬ ¬ Objects start at 0
            0 ¬ c1 read x -> 0 from 0 to 9 ms                    ¬ ¬ Objects start at 0
            0 ¬ P1: cas(x, 0, 1) = true                          ¬ ¬ Objects start at 0
            1 ¬ P1: R(x)0                                        ¬ --initial NIL ¬ 0 was never written
            1 ¬ P1: R(x)0  R(y)NIL                               ¬ ¬ was never written
            1 ¬ P1: R(x)0  W(x)0                                 ¬ ¬ say --initial 0
            0 ¬ P1: R(x)a  W(x)b                                 ¬ --initial a ¬ read x → "a"
            1 ¬ P1: W(x)1\\\\P2:        R(x)7                    ¬ --level sequential ¬ say --initial 7
            0 ¬ P1: W(x)a\\\\P2: W(x)b\\\\P3: R(x)b R(x)b        ¬ ¬ If pasting lost spaces
            0 ¬ A: q.deq(empty) q.enq(x) ¬ ¬ queue
            1 ¬ A: q.enq(x) q.deq(Empty) ¬ ¬ queue
            0 ¬ A: q.enq(empty) q.deq(empty) p.deq(empty) ¬ ¬ queue
            1 ¬ A: W(x)1 R(x)0 W(y)0 ¬ ¬ 0 is read from x but never written to it
            0 ¬ A: W(X)1 R(x)NIL ¬ ¬ Warning: X and x differ only in case
            1 ¬ A: W(x)1 R(x)NIL ¬ --level sequential --level linearizable ¬ sequential consistency and linearizability are violated. Sequential consistency: no. Linearizability: no.
            0 ¬ A: |------Wx1------|\\\\B: |-Rx0-| |-Rx1-| ¬ ¬ with an older value in any one answer
            """)
    void aHistoryFromClassIsReadAsMeant(
            int code, String lines, @Nullable String options, String said) throws IOException {
        Ran ran = checkLines(lines, options);
        assertThat(ran.unwrapped()).as(ran.err()).contains(said);
        assertThat(ran.code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¬', quoteCharacter = '`', textBlock = """
            C1: |--Wx1--         |--Rx1--|       ¬ 1:13: a bar is missing after 'Wx1'
            C1: |-Wx1-| -Rx1-|                   ¬ 1:12: a bar is missing before 'Rx1'
            C1: |Wx1         |--Rx1--|           ¬ 1:9: a bar is missing after 'Wx1'
            C1: |--Wx1--|  |--Rd1--|             ¬ 1:19: 'Rd1' may be a word
            C1: |--Wx1--|  |--Alice--|           ¬ 1:19: 'Alice' is no operation
            C1: |--Ax--|  |--Release--|          ¬ 1:18: 'Release' may be a word
            C1: |--write:1--|  |--read:nil--|    ¬ 1:8: 'write:1' may be a word
            C1: |--Wx1--|  |--read=1--|          ¬ 1:19: 'read=1' may be a word
            C1: |--We1--|  |--Read1--|           ¬ 1:19: 'Read1' may be a word
            C1: |--Wr1--|  |--Rd1--|             ¬ 1:8: 'Wr1' may be a word
            C1: |--Wa1--|  |--wait--|            ¬ 1:19: 'wait' may be a word
            C1: |--Wx1--|  |--Rel--|             ¬ 1:19: 'Rel' may be a word
            C1: |--Wx1--|  |--ACK--|             ¬ 1:19: 'ACK' is no operation
            C1: |--Ax--|  |--Abort--|  |--Rx--|  ¬ 1:18: 'Abort' is no operation
            C1: |--Ax--|  |--Read--|             ¬ 1:18: 'Read' may be a word
            c2 read x returns 1 from 1 to 2 ms   ¬ 1:4: 'read x returns 1' is no operation
            C1: |--Wx1--| (we invoke it twice)   ¬ 1:15: this stands after the last bar
            - P1: W(x)a                          ¬ 1:1: this is no lane
            > P1: W(x)a                          ¬ 1:1: this is no lane
            P1 W(x)a                             ¬ 1:1: this is no lane
            P1 |--Wx1--|                         ¬ 1:1: this stands before the first bar
            | P1 | W(x)a |                       ¬ 1:3: 'P1' is no operation
            |--Wx1--| |--Rx1--|\\\\Wx1 Rx1       ¬ 2:1: this line has neither a name nor bars
            P1: W(x)1\\\\   W(x)2\\\\P2: R(x)1 ¬ 2:4: this line has neither a name nor bars
            A: |--write 1--| ¬ 1:7: this write names no object
            A: |--W(x)1--| |--R(0)--| ¬ 1:19: this read names no object
            A: |--W(1)2--| ¬ 1:7: '1' is not the name of an object
            w1(x)1 r2(x)1                        ¬ 1:1: 'w1(x)1' has the number of a process
            """)
    void whatCouldBeMisreadIsRefusedWithItsCause(String lines, String message) throws IOException {
        assertThat(checkLines(lines, null).err().replaceAll("\\s+", " "))
                .contains("h.txt:" + message);
    }

    @Test
    void lanesThatKeptTheirSpacesGetNoNote() throws IOException {
        assertThat(check("P1: W(x)a\nP2:    R(x)a").unwrapped())
                .contains("Valid")
                .doesNotContain("pasting", "start at 0", "without a name", "Warning");
    }

    @Test
    void lanesThatLoseAnyOneBarAreRefusedUnlessTheyAreCellsWithANote() throws Exception {
        Random random = new Random(2);
        for (int round = 0; round < 40; round++) {
            String lanes = barredLanes(random);
            Path file = Files.writeString(folder.resolve("h.txt"), lanes);
            HistoryFile.read(file, HistoryFile.As.IT_SAYS);
            for (int bar = lanes.indexOf('|'); bar >= 0; bar = lanes.indexOf('|', bar + 1)) {
                for (String instead : List.of("", " ")) {
                    String damaged = lanes.substring(0, bar) + instead + lanes.substring(bar + 1);
                    Files.writeString(file, damaged);
                    Throwable refusal =
                            catchThrowable(() -> HistoryFile.read(file, HistoryFile.As.IT_SAYS));
                    if (leavesPaddedCells(lanes, bar)) {
                        assertThat(refusal).as(damaged).isNull();
                        assertThat(check(damaged).unwrapped())
                                .as(damaged)
                                .contains("add a bar there");
                    } else {
                        assertThat(refusal)
                                .as(damaged)
                                .isInstanceOf(IllFormedHistoryException.class);
                    }
                }
            }
        }
    }

    /**
     * Whether only spaces surround the operations, and the bar borders the gap between two of them,
     * which then share the other bar.
     */
    private static boolean leavesPaddedCells(String lanes, int bar) {
        return !lanes.contains("-|")
                && !lanes.contains("─|")
                && (lanes.substring(bar).matches("(?s)\\| +\\|.*")
                        || lanes.substring(0, bar).matches("(?s).*\\| +"));
    }

    /**
     * Lanes with or without names, whose operations have lines, spaces or nothing around them, and
     * may share a bar.
     */
    private static String barredLanes(Random random) {
        List<String> calls = List.of("Wx1", "Rx1", "W(x)a", "R(x)NIL", "r.write(1)", "read x -> 1");
        String fill = List.of("-", "-", "─", " ", "").get(random.nextInt(5));
        boolean named = random.nextBoolean();
        StringBuilder lanes = new StringBuilder();
        for (int process = 0; process < 3; process++) {
            lanes.append(named ? "C" + process + ": " : "")
                    .append(" ".repeat(random.nextInt(6)))
                    .append('|');
            for (int left = random.nextInt(3); left >= 0; left--) {
                int before = 1 + random.nextInt(4);
                lanes.append(fill.repeat(before))
                        .append(calls.get(random.nextInt(calls.size())))
                        .append(fill.repeat(fill.equals(" ") ? before : 1 + random.nextInt(4)))
                        .append('|');
                int gap = random.nextInt(5);
                lanes.append(left == 0 ? "\n" : gap == 0 ? "" : " ".repeat(gap) + "|");
            }
        }
        return lanes.toString();
    }

    @Test
    void eachOfSeveralLevelsGetsALine() throws Exception {
        Path out = folder.resolve("out");
        Ran ran = checkLines("""
                P1: W(x)a
                P2:        W(x)b
                P3:               R(x)b         R(x)a
                P4:                      R(x)a  R(x)b
                """, "--level=sequential --level=causal");
        assertThat(ran.out().lines())
                .contains("  Causal consistency: yes.", "  Sequential consistency: no.");
        Ran.of(
                "check",
                folder.resolve("h.txt").toString(),
                "--level=sequential",
                "--level=causal",
                "--out",
                out.toString());
        assertThat(out.resolve("report.html"))
                .content()
                .contains(
                        "class=\"line\">Causal consistency: yes.",
                        "Why sequential consistency is violated: ");

        ReadHistory read = HistoryFile.read(folder.resolve("h.txt"), HistoryFile.As.IT_SAYS);
        List<Finding> asked = HistoryJudgement.of(
                read, AskedPromises.only(Promise.SEQUENTIAL, Promise.CAUSAL), null);
        PageView page = HistoryView.of(FileReport.of(read, List.of(), Operation::textWithoutClient)
                .with("h", asked, asked, "", ""));
        assertThat(FirstPicture.slide(page).drawing().texts())
                .extracting(Text::words)
                .contains("Causal consistency: yes.", "Sequential consistency: no.");
    }

    @ParameterizedTest
    @CsvSource({"--format=auto, It violates even", "--level=linearizable, It includes"})
    void aWeakerModelsProofReplacesAnExcerpt(String option, String words) throws IOException {
        Path out = folder.resolve("out");
        Ran ran = check("""
                A: |--Wy3--|  |------Wy4------|
                B:             |------Wy5------|
                C:           |--Ry5--|  |----Ry4----|
                D:           |--Ry4--|  |----Ry5----|
                """, option, "--out", out.toString());
        assertThat(ran.unwrapped())
                .contains("no order allows all of this")
                .doesNotContain("an excerpt");
        assertThat(out.resolve("report.html"))
                .content()
                .contains(words + " causal-convergence")
                .doesNotContain("are an excerpt");
    }

    @Test
    void theSlideSaysWhatItsAnswerRestsOn() throws Exception {
        ReadHistory read = HistoryFile.read(
                Files.writeString(folder.resolve("h.txt"), "A: W(X)1 R(x)0"),
                HistoryFile.As.IT_SAYS);
        List<Finding> asked =
                HistoryJudgement.of(read, AskedPromises.only(Promise.LINEARIZABLE), null);
        PageView page = HistoryView.of(FileReport.of(read, List.of(), Operation::textWithoutClient)
                .with("h", asked, asked, "", ""));
        assertThat(FirstPicture.slide(page).drawing().texts().stream()
                        .map(Text::words)
                        .collect(Collectors.joining(" ")))
                .contains("X and x differ only in case", "Objects start at 0.");
    }

    @Test
    void aLongHistoryIsRefused() throws IOException {
        assertThat(check("c1 write x=1 from 0 to 0 ms\n".repeat(1001))
                        .err()
                        .replaceAll("\\s+", " "))
                .contains("at most 1000 operations");
    }

    @Test
    void lanesHaveColumnsAndNoSeconds() throws IOException {
        assertThat(check("P1: W(x)a\nP2:         R(x)NIL").unwrapped())
                .contains("acknowledged at column 9")
                .doesNotContainPattern("\\d s\\b|millisecond");
    }

    @Test
    void aYesComesWithItsOrderAndASlide() throws IOException {
        Path out = folder.resolve("out");
        Ran ran = check("C1: |-------Wx1-------|\nC2:   |--Rx1--|", "--out", out.toString());
        assertThat(ran.unwrapped()).containsPattern("1\\. +C1 write x=1 2\\. +C2 read x → 1");
        assertThat(out.resolve("report.html"))
                .content()
                .contains("linearization point", "The proof");
        assertThat(out.resolve("charts/why.png")).isNotEmptyFile();
    }

    @Test
    void aYesThatNoAnswerCouldSpoilIsStillAYes() throws IOException {
        Path out = folder.resolve("out");
        check("A: W(x)a\nB:        R(x)NIL", "--level", "sequential", "--out", out.toString());
        assertThat(out.resolve("report.html"))
                .content()
                .contains("An older value in any one answer would satisfy it, too.")
                .doesNotContain("Yes, but");
    }
}
