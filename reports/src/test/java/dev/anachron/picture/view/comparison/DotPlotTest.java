package dev.anachron.picture.view.comparison;

import static dev.anachron.picture.view.comparison.SampleTables.changed;
import static dev.anachron.picture.view.comparison.SampleTables.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.check.SubjectNames;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.comparison.Row.Requests;
import dev.anachron.comparison.Row.Stale;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class DotPlotTest {
    private static final String QUESTION =
            "What do five consistency levels cost in three regions, and what happens when a region is lost?";
    private static final Map<String, ComparisonTable> TABLES = SampleTables.all();

    static Set<String> tables() {
        return TABLES.keySet();
    }

    @ParameterizedTest
    @MethodSource("tables")
    void noTextIsHiddenCutOrTiny(String name) {
        for (String title : List.of("", QUESTION.repeat(5))) {
            for (Drawing part :
                    DotPlot.of(asking(table(name)), title, "levels.yaml, seeds 1..20")) {
                assertThat(part.omitted()).isEmpty();
                assertThat(joined(part)).contains(squeezed(title)).doesNotContain("…");
                List<Box> boxes = new ArrayList<>(ReadPlot.dots(part));
                for (Text text : part.texts()) {
                    Box box = text.box();
                    assertThat(text.lettering().size()).isGreaterThanOrEqualTo(11);
                    assertThat(box.x() > 0
                                    && box.y() > 0
                                    && box.right() < 960
                                    && box.bottom() < 540)
                            .as(text.words())
                            .isTrue();
                    assertThat(boxes.stream().anyMatch(box::overlaps))
                            .as(text.words())
                            .isFalse();
                    boxes.add(box);
                }
            }
        }
    }

    /** Reads each slide as a person would, and compares it with the rows' own numbers. */
    @ParameterizedTest
    @MethodSource("tables")
    void eachNumberOfTheTableIsPrintedOnceBesideItsDot(String name) {
        ComparisonTable table = table(name).distinct();
        List<String> headings = DotPlot.columns(asking(table)).stream()
                .map(column -> column.heading(table))
                .toList();
        Map<List<String>, Amount> amounts = new HashMap<>();
        for (Phase phase : table.phases()) {
            for (Row row : table.in(phase)) {
                String names = String.join("", row.setting().values())
                        + (table.namesVariants() ? row.setting().variant() : "")
                        + row.clients();
                numbers(table, row).forEach((heading, amount) -> {
                    if (headings.contains(heading) && !amount.text().isEmpty()) {
                        amounts.put(
                                List.of(table.heading(phase), squeezed(names), squeezed(heading)),
                                amount);
                    }
                });
            }
        }
        List<ReadPlot.Printed> read = DotPlot.of(asking(table), QUESTION, "").stream()
                .flatMap(part -> new ReadPlot(part).numbers().stream())
                .toList();
        assertThat(read.stream().map(ReadPlot.Printed::place))
                .containsExactlyInAnyOrderElementsOf(amounts.keySet());
        for (ReadPlot.Printed number : read) {
            Amount amount = Objects.requireNonNull(amounts.get(number.place()));
            boolean share = amount.unit().equals("%");
            assertThat(number.text())
                    .isEqualTo(share ? Row.percent(amount.value()) : amount.text());
            assertThat(number.arrowhead()).as("%s", number).isEqualTo(amount.atLeast());
            assertThat(Double.isNaN(number.fraction()))
                    .as("%s has no dot", number)
                    .isEqualTo(!amount.exists());
            if (amount.exists()) {
                assertThat(number.fraction())
                        .as("%s", number)
                        .isCloseTo(
                                share
                                        ? amount.value() / 100
                                        : fraction(amount.value(), number, read, amounts),
                                within(0.001));
            }
        }
    }

    /**
     * The place of a time between the ends of its scale, whose grid has a line for each power of
     * ten.
     */
    private static double fraction(
            double millis,
            ReadPlot.Printed number,
            List<ReadPlot.Printed> all,
            Map<List<String>, Amount> amounts) {
        double highest = all.stream()
                .filter(other -> other.place().getLast().equals("byupto")
                        == number.place().getLast().equals("byupto"))
                .map(other -> Objects.requireNonNull(amounts.get(other.place())))
                .filter(amount -> amount.exists() && amount.unit().equals("ms"))
                .mapToDouble(Amount::value)
                .max()
                .orElseThrow();
        double end = number.end().isEmpty() ? Math.ceil(Math.log10(highest)) : power(number.end());
        return millis == 0 ? 0 : 1 - (end - Math.log10(millis)) / number.steps();
    }

    private static double power(String label) {
        return Math.log10(Double.parseDouble(label.replaceAll(" .*", "")))
                + (label.endsWith(" s") ? 3 : 0);
    }

    private static Map<String, Amount> numbers(ComparisonTable table, Row row) {
        Map<String, Amount> numbers = new HashMap<>();
        Map.of("read", row.reads(), table.writes(), row.writes(), "lock request", row.locks())
                .forEach((noun, requests) -> {
                    numbers.put(noun + "s answered", Amount.of(requests.answeredPercent(), "%"));
                    numbers.put(noun + " median", requests.median());
                    numbers.put(noun + " p99", requests.p99());
                });
        numbers.put("stale reads", Amount.of(row.stale().percent(), "%"));
        numbers.put(
                "by up to",
                row.stale().any() ? Amount.millis(row.stale().maxMillis(), false) : Amount.NONE);
        return numbers;
    }

    @ParameterizedTest
    @CsvSource({
        "levels, 3",
        "twelve variants, 3",
        "five groups, 3",
        "60 settings, 3",
        "transactions, 1"
    })
    void takesFewSlidesAndBeginsWithTheFault(String name, int count) {
        List<Drawing> parts = DotPlot.of(asking(table(name)), QUESTION, "levels.yaml");
        assertThat(parts).hasSize(count);
        assertThat(joined(parts.get(0)))
                .contains(squeezed(
                        table(name).phases().size() == 1
                                ? ""
                                : table(name).heading(SampleTables.DURING)));
        assertThat(words(parts.get(count - 1)).contains("Part " + count + " of " + count))
                .isEqualTo(count > 1);
    }

    @Test
    void variantsWithTheSameValuesAreNeighbours() {
        assertThat(words(first(table("60 settings"))))
                .containsSubsequence(
                        "rate", "100/s", "1", "one-by-one", "batched", "2", "one-by-one", "200/s");
    }

    @Test
    void theFooterExplainsTheSignsThatTheSlideHas() {
        assertThat(String.join(" ", words(first(table("levels")))))
                .contains(
                        "All requests of 20 seeds.",
                        "† Lost acknowledged writes.",
                        "session†",
                        "eventual*",
                        "* Many requests are not counted",
                        "Arrowhead")
                .doesNotContain("p99 needs");
        assertThat(String.join(" ", words(first(table("only zeros")))))
                .doesNotContain("†", "*", "Arrowhead");
        assertThat(String.join(
                        " ",
                        words(DotPlot.of(
                                        asking(
                                                table("zero latency without p99"),
                                                "latency.read.p99"),
                                        "",
                                        "")
                                .getFirst())))
                .contains("A p99 needs 100 requests.");
    }

    @Test
    void panelsThatSayNothingAreLeftOutUnlessTheQuestionIsAboutThem() {
        ComparisonTable two = SampleTables.variants(List.of("a", "b"), SampleTables.ALL);
        ComparisonTable calm = changed(
                two,
                row -> with(
                        row,
                        taking(18, 30),
                        taking(20 + row.setting().index(), 30),
                        new Stale(0, Double.NaN, 0)));
        assertThat(headings(asking(calm))).containsExactly("readmedian");
        assertThat(headings(asking(calm, "latency.write.p99")))
                .containsExactly("readmedian", "writep99");
        assertThat(headings(asking(table("transactions"))))
                .containsExactly("transactionsanswered", "transactionmedian", "transactionp99");
    }

    @Test
    void aSlideHasNoEmptyPanel() {
        ComparisonTable staleLater = changed(
                table("levels"),
                row -> row.phase().equals(Phase.AFTER)
                        ? row
                        : with(row, row.reads(), row.writes(), new Stale(0, Double.NaN, 0)));
        assertThat(DotPlot.of(asking(staleLater), QUESTION, ""))
                .extracting(part -> words(part).contains("by up to"))
                .containsExactly(false, false, true);
    }

    @Test
    void aPhonePinsTheNamesAndPhasesButNoNumber() {
        Drawing plot = first(SampleTables.variants(List.of("a", "b"), SampleTables.ALL));
        assertThat(words(PinnedNames.of(plot)))
                .containsExactly(
                        "Before the partition",
                        "a",
                        "b",
                        "During the partition",
                        "a",
                        "b",
                        "After the partition",
                        "a",
                        "b");
    }

    @Test
    void aTableWithoutRowsHasNoPlot() {
        assertThat(DotPlot.of(
                        asking(SampleTables.variants(List.of(), SampleTables.ALL)), QUESTION, ""))
                .isEmpty();
    }

    private static ComparisonTable table(String name) {
        return Objects.requireNonNull(TABLES.get(name));
    }

    private static ResultTables asking(ComparisonTable table, String... subjects) {
        return new ResultTables(
                table, List.of(), Stream.of(subjects).map(SubjectNames::parse).toList(), true);
    }

    private static Requests taking(double median, double p99) {
        return new Requests(1000, 100, Amount.millis(median, false), Amount.millis(p99, false));
    }

    private static Drawing first(ComparisonTable table) {
        return DotPlot.of(asking(table), QUESTION, "").getFirst();
    }

    private static List<String> headings(ResultTables tables) {
        return new ReadPlot(DotPlot.of(tables, QUESTION, "").getFirst())
                .numbers().stream()
                        .map(number -> number.place().getLast())
                        .distinct()
                        .toList();
    }

    private static List<String> words(Drawing part) {
        return part.texts().stream().map(Text::words).toList();
    }

    private static String joined(Drawing part) {
        return squeezed(String.join("", words(part)));
    }

    private static String squeezed(String words) {
        return words.replace(" ", "");
    }
}
