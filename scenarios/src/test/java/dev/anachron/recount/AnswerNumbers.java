package dev.anachron.recount;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lost.Losses;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.recount.Recount.RowKey;
import dev.anachron.recount.RequestCount.Fate;
import dev.anachron.report.text.Texts;
import dev.anachron.report.violation.SimilarViolations;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Compares every number of an answer with a recount, and every price with its cell. */
final class AnswerNumbers {
    private static final String LENGTH = "((?:over |> )?[\\d.]+ m?s)";
    private static final String WHEN = "(?i)((?:before|during|after) the \\w+), ";
    private static final Pattern VARIANT = Pattern.compile("In ‘(\\w+)’");
    private static final Pattern OF_TABLES =
            Pattern.compile("%|\\d (reads?|writes?|acknowledged)|outage|median|p99|stale\\b");

    private final Recount recount;
    private final PrintedTables tables;
    private String variant = "";

    /** What is left of the current sentence. */
    private String rest = "";

    private List<String> worded = List.of();

    AnswerNumbers(Recount recount, PrintedTables tables) {
        this.recount = recount;
        this.tables = tables;
    }

    void assertRight(String answer) {
        worded = VARIANT.matcher(answer).results().map(one -> one.group(1)).toList();
        for (String sentence : answer.split("(?<=\\.) +", -1)) {
            VARIANT.matcher(sentence).results().forEach(one -> variant = one.group(1));
            rest = sentence;
            prices();
            values(recount.whole(variant));
            assertThat(isCause(sentence) ? "" : rest)
                    .as("a number without a recount in: %s", answer)
                    .doesNotContainPattern("\\b\\d");
        }
    }

    /**
     * The story of a single run gives the cause. Its moments are in no table, and the tests of
     * stories check them.
     */
    private boolean isCause(String sentence) {
        return recount.runs(variant).size() == 1
                && variant.equals(worded.getFirst())
                && !OF_TABLES.matcher(sentence).find();
    }

    /**
     * A read can lack only lost writes if it is stale, and a lost write of its key came before it.
     */
    private long staleAfterLosses() {
        Dossier run = recount.runs(variant).getFirst().dossier();
        return Staleness.measured(run, "").stream()
                .filter(ReadStaleness::stale)
                .map(ReadStaleness::read)
                .filter(read -> Losses.writes(run).stream()
                        .anyMatch(lost -> lost.precedes(read)
                                && lost.command().key().equals(read.command().key())))
                .count();
    }

    private void prices() {
        String instead = ", instead of ([\\d.]+ (?:%|m?s))";
        take(
                WHEN + "([\\d.]+ %) of the (\\w+) of (\\w+) were answered" + instead,
                one -> price(one, one.group(4), one.group(3) + " answered", one.group(2)));
        take(
                WHEN + "the median (\\w+) of (\\w+) took " + LENGTH + instead,
                one -> price(one, one.group(3), one.group(2) + " median", one.group(4)));
    }

    private void price(MatchResult price, String clients, String column, String own) {
        String phase = Texts.capital(price.group(1));
        RowKey key = new RowKey(variant, clients, phase);
        assertThat(own).as(price.group()).isIn(recount.row(key).cell(column));
        assertThat(tables.shows(key, column, own))
                .as("a cell with %s", price.group())
                .isTrue();
        assertThat(worded)
                .as("a rival with %s", price.group())
                .anyMatch(rival -> !rival.equals(variant)
                        && recount.row(new RowKey(rival, clients, phase))
                                .cell(column)
                                .contains(price.group(5)));
    }

    private void values(RequestCount whole) {
        long stale = whole.staleNanos.size();
        take(
                "([\\d,]+) of ([\\d,]+) reads? w(?:as|ere) stale",
                one -> assertCounts(one, stale, whole.judged));
        take(
                "([\\d.]+) % of (?:the )?reads were stale",
                one -> assertThat(one.group(1))
                        .isIn(
                                Digits.percent(100.0 * stale / whole.judged, 0),
                                Digits.percent(100.0 * stale / whole.judged, 1)));
        take(
                ", by (?:up to )?" + LENGTH,
                one -> assertThat(one.group(1)).isEqualTo(SimTime.length(whole.stalest())));
        take(
                "longest outage took (?:over )?([\\d.]+ m?s \\([\\w ]+\\))",
                one -> assertThat(one.group(1)).isEqualTo(recount.outage(variant)));
        take(
                "\\((\\d+) lacked only lost writes\\)",
                found -> assertThat(Long.parseLong(found.group(1)))
                        .isBetween(1L, staleAfterLosses()));
        take("there was no outage", _ -> assertThat(recount.outage(variant)).isEqualTo("none"));
        take("no read was stale", _ -> assertThat(stale).isZero());
        take("no acknowledged write was lost", _ -> assertThat(whole.lost).isZero());
        take(
                "([\\d,]+) acknowledged writes? w(?:as|ere) lost",
                one -> assertCounts(one, whole.lost));
        take(
                "median read took " + LENGTH,
                one -> assertThat(one.group(1).replace("over", ">"))
                        .isIn(whole.cell("read median")));
        take(
                "([\\d,]+) of ([\\d,]+) reads were refused",
                one -> assertCounts(
                        one,
                        whole.reads.stream()
                                .filter(read -> read.fate() == Fate.REFUSED)
                                .count(),
                        whole.reads.size()));
        take(
                "([\\d,]+) of ([\\d,]+) reads (?:timed out|failed|got no \\w+)",
                one -> assertCounts(
                        one,
                        whole.reads.size() - RequestCount.answered(whole.reads),
                        whole.reads.size()));
        take(
                "([\\d,]+) reads went back in time",
                one -> assertCounts(
                        one,
                        SimilarViolations.backwards(recount.runs(variant).getFirst())
                                .size()));
        take(
                " in (\\d+) of (\\d+) runs",
                one -> assertThat(recount.violated(variant))
                        .as(one.group())
                        .anyMatch(promise -> one.group()
                                .equals(" in "
                                        + recount.runs(variant, promise.key(), Status.INVALID)
                                        + " of " + recount.runs(variant).size() + " runs")));
        take(" in (\\d+) runs", one -> assertCounts(one, recount.runs(variant).size()));
        take("\\(measured only from 1 s to [\\d.]+ s\\)", _ -> {});
    }

    private static void assertCounts(MatchResult found, long... counts) {
        for (int i = 0; i < counts.length; i++) {
            assertThat(found.group(i + 1).replace(",", ""))
                    .as(found.group())
                    .isEqualTo(Long.toString(counts[i]));
        }
    }

    private void take(String regex, Consumer<MatchResult> check) {
        Pattern.compile(regex).matcher(rest).results().forEach(check);
        rest = rest.replaceAll(regex, "");
    }
}
