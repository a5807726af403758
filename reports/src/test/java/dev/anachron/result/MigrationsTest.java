package dev.anachron.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.FailureCount;
import dev.anachron.check.SubjectNames;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.subject.Promise;
import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Quantity;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.Tally;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The single steps from {@code report.json} of format 4, and from lines of a sweep that lack
 * fields.
 */
class MigrationsTest {
    @ParameterizedTest
    @CsvSource({"anachron run a, FILE", "anachron run a --set seed=2, COMMAND"})
    void theCommandShowsWhetherItChangedTheScenario(String command, String origin) {
        assertThat(page("{'imprint':{'command':'" + command + "'}}")
                        .at("/imprint/origin")
                        .asString())
                .isEqualTo(origin);
    }

    @Test
    void theAnswerBecomesTheReply() {
        assertThat(page("{'answer':'It held.'}").get("reply"))
                .isEqualTo(json("{'word':'','more':'','parts':[{'text':'It held.','role':''}]}"));
    }

    @Test
    void aTimelineListsTheClassesOfItsDrawings() {
        JsonNode page = page(
                "{'variants':[{'timeline':{'overview':'<path class=\\'bars read\\'/>stale','closeUp':'<rect class=\\'focus\\'/>'}}]}");

        assertThat(page.at("/variants/0/timeline/marks"))
                .isEqualTo(json("['bars','read','focus']"));
    }

    @Test
    void aDistinctionEndsTheStory() {
        JsonNode row =
                page("{'variants':[{'row':{'story':'Safe.','distinction':{'phrases':['leases','5 nodes']}}}]}")
                        .at("/variants/0/row");
        assertThat(row.path("story").asString()).isEqualTo("Safe. With leases, 5 nodes.");
        assertThat(row.has("distinction")).isFalse();
    }

    @Test
    void theDeparturesOfASystemEndTheStory() {
        JsonNode row =
                page("{'variants':[{'row':{'story':'','departures':{'sentences':['No `hints`.','5 %s.']}}}]}")
                        .at("/variants/0/row");
        assertThat(row.path("story").asString())
                .isEqualTo("Not the vendor’s defaults: No hints. 5 %s.");
        assertThat(row.has("departures")).isFalse();
    }

    @Test
    void everyTableGetsMarksOfToday() {
        String table = "'headings':['a','b'],'rows':[['x','1']],'texts':1";
        JsonNode parts = page("{'table':{'parts':[{" + table + "},{" + table
                        + ",'marks':{'kinds':['WORDS','MINOR_NUMBER'],'harm':[[1]]}}]}}")
                .at("/table/parts");
        assertThat(parts.at("/0/marks"))
                .isEqualTo(json("{'kinds':['WORDS','NUMBER'],'harm':[[]]}"));
        assertThat(parts.at("/1/marks"))
                .isEqualTo(json("{'kinds':['WORDS','NUMBER'],'harm':[[1]]}"));
    }

    @Test
    void aLineGetsItsFailuresAndItsMainViolations() {
        RunLine run = SweepJson.run(
                ("{'variant':'base','sets':[],'seed':1,'ended':'ran','traceHash':'a','events':9,"
                                + "'vacuous':false,'violated':['linearizable','regular','safe'],'undecided':[],'unmet':[],'replay':'',"
                                + "'measures':{'requests.answered':7,'requests.refused':2,'requests.timed-out':1}}")
                        .replace('\'', '"'));
        Tally tally = new Tally(new Cell("base", List.of(), List.of()));
        tally.add(run);
        assertThat(tally.failures(Quantity.of(SubjectNames.parse("latency.read.p99"))))
                .isEqualTo(new FailureCount("request", 3, 10));
        assertThat(BrokenPromises.named(tally.violated().keySet()))
                .containsExactly(Promise.LINEARIZABLE);
        assertThat(SweepJson.run(SweepJson.line(run)))
                .as("merge writes the line again")
                .isEqualTo(run);
    }

    @Test
    void thePercentilesOfAPageWereThoseOfAnswers() {
        String expected = "[{'text':'latency.read.p99: < 5ms'}]";
        ObjectNode page = (ObjectNode) json("{'variants':[{'row':{'expectations':" + expected
                + "},'measures':[{'name':'latency.read.max@eu'},{'name':'latency.read.sent.p99'},{'name':'latency.read.mean'}]}],"
                + "'published':{'family':'latency.read.','measures':['p99','mean'],'rows':[{'cells':[{'demanded':"
                + expected + "}]}]}}");

        ReportMigration.apply(page, 6);

        assertThat(page.findValuesAsString("text"))
                .containsExactly(
                        "latency.read.answered.p99: < 5ms", "latency.read.answered.p99: < 5ms");
        assertThat(page.findValuesAsString("name"))
                .containsExactly(
                        "latency.read.answered.max@eu",
                        "latency.read.sent.p99",
                        "latency.read.mean");
        assertThat(page.at("/published/family").asString()).isEmpty();
        assertThat(page.at("/published/measures"))
                .isEqualTo(json("['latency.read.answered.p99','latency.read.mean']"));
    }

    @Test
    void thePercentilesOfALineWereThoseOfAnswers() {
        RunLine run = SweepJson.run(
                ("{'variant':'base','sets':[],'seed':1,'ended':'ran','traceHash':'a','events':9,"
                                + "'vacuous':false,'violated':[],'undecided':[],'replay':'',"
                                + "'unmet':[{'expect':'latency.read.p99: < 1ms','measured':'4ms','undecided':false}],"
                                + "'failures':{'read':{'failed':3,'of':10},'write':{'failed':0,'of':10}},"
                                + "'measures':{'latency.read.p95':3,'latency.read.p99':4,'latency.read.sent.p99':'never','latency.write.p95':7}}")
                        .replace('\'', '"'));
        RunLine.Ran ran = (RunLine.Ran) run.ending();

        assertThat(ran.measures())
                .containsEntry("latency.read.answered.p99", 4.0)
                .containsEntry("latency.read.p99", Double.POSITIVE_INFINITY)
                .containsEntry("latency.write.answered.p95", 7.0)
                .containsEntry("latency.write.p95", 7.0);
        assertThat(ran.marks().atLeast())
                .as("the line lacks the p95 of all reads, and some of them failed")
                .containsExactly("latency.read.p95");
        assertThat(ran.unmet().getFirst().expect()).isEqualTo("latency.read.answered.p99: < 1ms");
        assertThat(SweepJson.run(SweepJson.line(run)))
                .as("a line of today is not migrated again")
                .isEqualTo(run);
    }

    @Test
    void aPageWithoutATableGetsOneFromTheRowsOfItsVariants() {
        JsonNode page =
                page("{'asked':'causal','variants':[{'row':{'name':'base','asked':{'word':'held'},"
                        + "'promises':{'word':'violated','style':'bad'},'staleReads':'3','readMedian':'2 ms',"
                        + "'longestWait':'1 s','transactions':{'aborts':'','mean':''}}}]}");
        assertThat(page.at("/table/parts/0/headings"))
                .isEqualTo(
                        json("['variant','causal','stale reads','read median','longest outage']"));
        assertThat(page.at("/table/parts/0/rows"))
                .isEqualTo(json("[['base','held','3','2 ms','1 s']]"));
        assertThat(page.at("/variants/0/row/mark/what").asString()).isEqualTo("violated");
    }

    @Test
    void theComparisonAndTheSidesOfAPartitionJoinTheTable() {
        String part = "{'headings':['a'],'rows':[['%s']],'texts':1}";
        JsonNode page = page(
                "{'table':{'parts':[" + part.formatted("own") + "],'notes':['One.']},"
                        + "'comparison':{'table':{'parts':[" + part.formatted("compared")
                        + "],'notes':['Two.']}},"
                        + "'sides':{'when':'1 s to 2 s','sides':['c1 with n2'],"
                        + "'rows':[{'variant':'base','cells':[{'available':'76.8 %','answered':'9 of 9 writes'}]}]}}");
        assertThat(page.at("/table/parts").findValues("rows"))
                .containsExactly(
                        json("[['own']]"),
                        json("[['compared']]"),
                        json("[['base','available 76.8 %; 9 of 9 writes answered']]"));
        assertThat(page.at("/table/parts/2/headings/1").asString())
                .isEqualTo("c1 with n2, 1 s to 2 s");
        assertThat(page.at("/table/notes")).isEqualTo(json("['One.','Two.']"));
        assertThat(page.has("sides")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'numbers':{}}                                                         | 20 ms
            {'numbers':{'unavailable-for.writes':900}}                             | 900 ms (writes)
            {'numbers':{'unavailable-for.writes':900},'atLeast':['unavailable-for.writes']} | > 900 ms (writes)
            {'numbers':{'clients.few-steps':1}}                                    |
            """)
    void aLineGetsItsLongestOutage(String table, @Nullable String outage) {
        RunLine run = run("'measures':{'unavailable-for':20},'table':" + table);
        assertThat(Optional.ofNullable(((RunLine.Ran) run.ending()).table().outage())
                        .map(one -> one.length().text() + one.whose()))
                .isEqualTo(Optional.ofNullable(outage));
        assertThat(SweepJson.run(SweepJson.line(run))).isEqualTo(run);
    }

    @Test
    void aLineOfTodayKeepsFaultsRefusalsLocksAndWhoseOutageItWas() {
        String table = "{'millis':1500,'atLeast':true,'requests':'reads','client':'c1'}";
        String phase = "{'clients':'c1','phase':'during','fault':'partition',"
                + "'refusedReads':{'maxNanos':2000000,'counts':[2000,3]},"
                + "'locks':{'maxNanos':4000000,'counts':[4000,5]},"
                + "'judgedReads':0,'unsent':0,'pending':0,'lostWrites':0}";
        RunLine run = run(
                "'format':2,'measures':{},'table':{'outage':" + table + "},'requests':{'faults':[],"
                        + "'transactions':false,'knowsLosses':true,'phases':[" + phase + "]}");
        JsonNode written = JsonTree.of(SweepJson.line(run));
        assertThat(written.at("/table/outage")).isEqualTo(json(table));
        assertThat(written.at("/requests/phases/0")).isEqualTo(json(phase));
        assertThat(SweepJson.run(SweepJson.line(run))).isEqualTo(run);
    }

    private static RunLine run(String keys) {
        return SweepJson.run(
                ("{'variant':'base','sets':[],'seed':1,'ended':'ran','traceHash':'a','events':9,"
                                + "'vacuous':false,'violated':[],'undecided':[],'unmet':[],'replay':'',"
                                + keys + "}")
                        .replace('\'', '"'));
    }

    private static JsonNode page(String text) {
        ObjectNode page = (ObjectNode) json(text);
        ReportMigration.apply(page, 4);
        return page;
    }

    private static JsonNode json(String text) {
        return JsonTree.of(text.replace('\'', '"'));
    }
}
