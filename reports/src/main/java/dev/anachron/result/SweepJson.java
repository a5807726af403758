package dev.anachron.result;

import dev.anachron.answer.SweepAnswer;
import dev.anachron.base.Digits;
import dev.anachron.check.FailureCount;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Outcome.Unserved;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.report.warning.Warning;
import dev.anachron.scenario.Expectation.Written;
import dev.anachron.scenario.Legend;
import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.Latencies;
import dev.anachron.sweep.Paired;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.RunLine.Failed;
import dev.anachron.sweep.RunLine.How;
import dev.anachron.sweep.RunLine.Ran;
import dev.anachron.sweep.RunLine.Unmet;
import dev.anachron.sweep.RunMarks;
import dev.anachron.sweep.Share;
import dev.anachron.sweep.Spread;
import dev.anachron.sweep.Story;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.TableNumbers;
import dev.anachron.sweep.Tally;
import dev.anachron.sweep.Tally.ExpectationResult;
import dev.anachron.sweep.Tally.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Writes and reads the JSON files of a sweep, which are meant for programs.
 *
 * <p>{@code sweep.jsonl}, one run per line, ordered by choice of the grid, variant and seed: {@code
 * format}, {@code variant}, {@code sets} (the choice, each {@code path=value}), {@code seed},
 * {@code ended} ({@code ran}, {@code crashed}, {@code hung}, {@code out-of-budget}); of those that
 * ran {@code traceHash}, {@code events}, {@code vacuous}, {@code violated} and {@code undecided}
 * (names of promises), {@code measures} ({@code "never"} for the time of something that did not
 * come), {@code unmet} (expectations, with what was measured); of the others {@code why}; of all
 * {@code replay}, the command that makes its result.
 *
 * <p>{@code summary.json}: what was to run, and for each cell the share of runs that broke a
 * promise with its 95 % interval, every measure over the seeds, the expectations, and what differs
 * from the first variant seed by seed.
 */
public final class SweepJson {
    /** The version of the format. Only a change that breaks readers increases it. */
    public static final int FORMAT = 2;

    private static final int DECIMALS = RunLine.DECIMALS;
    private static final String NEVER = "never";

    private SweepJson() {}

    // Lines

    /** One line of {@code sweep.jsonl}, without its end. */
    public static String line(RunLine run) {
        JsonObject node = new JsonObject();
        node.put("format", FORMAT);
        node.put("variant", run.variant());
        run.sets().forEach(node.putArray("sets")::add);
        node.put("seed", run.seed());
        switch (run.ending()) {
            case Ran ran -> put(node.put("ended", "ran"), ran);
            case Failed failed -> node.put("ended", failed.how().text()).put("why", failed.why());
        }
        node.put("replay", run.replay());
        return node.line();
    }

    private static void put(JsonObject node, Ran ran) {
        node.put("traceHash", ran.traceHash());
        node.put("events", ran.events());
        node.put("vacuous", ran.vacuous());
        if (!ran.tested().isEmpty()) {
            ran.tested().forEach(node.putArray("tested")::add);
        }
        ran.violated().forEach(node.putArray("violated")::add);
        ran.undecided().forEach(node.putArray("undecided")::add);
        JsonObject measures = node.putObject("measures");
        ran.measures().forEach((name, number) -> measures.set(name, number(number)));
        ran.held().forEach(node.putArray("held")::add);
        JsonObject latencies = node.putObject("latencies");
        ran.latencies().forEach((kind, times) -> {
            JsonArray millis =
                    latencies.putObject(kind).put("count", times.count()).putArray("millis");
            times.millis().forEach(time -> millis.add(number(time)));
        });
        ran.marks().atLeast().forEach(node.putArray("atLeast")::add);
        JsonObject failures = node.putObject("failures");
        ran.marks()
                .failures()
                .forEach((kind, count) -> failures.putObject(kind)
                        .put("failed", count.failed())
                        .put("of", count.all()));
        if (!ran.caveats().isEmpty()) {
            JsonArray caveats = node.putArray("caveats");
            for (Warning caveat : ran.caveats()) {
                caveats.addObject().put("text", caveat.text()).put("onlyIfAll", caveat.onlyIfAll());
            }
        }
        put(node.putObject("table"), ran.table());
        if (ran.requests() != null) {
            RunCountsJson.put(node.putObject("requests"), ran.requests());
        }
        JsonArray unmet = node.putArray("unmet");
        for (Unmet missed : ran.unmet()) {
            JsonObject expectation = unmet.addObject();
            expectation.put("expect", missed.expect());
            expectation.put("measured", missed.measured());
            expectation.put("undecided", missed.undecided());
        }
    }

    private static void put(JsonObject node, TableNumbers table) {
        table.clients().forEach(node.putArray("clients")::add);
        JsonObject numbers = node.putObject("numbers");
        table.numbers().forEach((name, number) -> numbers.set(name, number(number)));
        table.atLeast().forEach(node.putArray("atLeast")::add);
        Unserved outage = table.outage();
        if (outage != null) {
            node.putObject("outage")
                    .put("millis", Digits.rounded(outage.length().value(), DECIMALS))
                    .put("atLeast", outage.length().atLeast())
                    .put("requests", outage.requests())
                    .put("client", outage.client());
        }
    }

    private static JsonValue number(double number) {
        return Double.isInfinite(number)
                ? JsonValue.of(NEVER)
                : JsonValue.of(Digits.rounded(number, DECIMALS));
    }

    /**
     * Reads a line.
     *
     * @throws RuntimeException if it is not a line of a sweep
     */
    static RunLine run(String line) {
        JsonNode node = JsonTree.of(line);
        String ended = node.required("ended").asString();
        return new RunLine(
                node.required("variant").asString(),
                texts(node.required("sets")),
                node.required("seed").asLong(),
                ended.equals("ran")
                        ? ran(SweepMigration.line(node))
                        : new Failed(how(ended), text(node, "why")),
                text(node, "replay"));
    }

    private static How how(String text) {
        return Arrays.stream(How.values())
                .filter(how -> how.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no run ends " + text));
    }

    private static Ran ran(JsonNode node) {
        SortedMap<String, Double> measures = numbers(node.required("measures"));
        JsonNode table = node.required("table");
        SortedMap<String, Latencies> latencies = new TreeMap<>();
        node.path("latencies").forEachEntry((kind, times) -> latencies.put(kind, latencies(times)));
        List<Unmet> unmet = new ArrayList<>();
        for (JsonNode entry : node.required("unmet")) {
            unmet.add(new Unmet(
                    text(entry, "expect"),
                    text(entry, "measured"),
                    entry.required("undecided").asBoolean()));
        }
        List<Warning> caveats = new ArrayList<>();
        for (JsonNode caveat : node.path("caveats")) {
            caveats.add(
                    new Warning(text(caveat, "text"), caveat.path("onlyIfAll").asBoolean()));
        }
        SortedMap<String, FailureCount> failures = new TreeMap<>();
        node.path("failures")
                .forEachEntry((kind, count) -> failures.put(kind, failures(kind, count)));
        return new Ran(
                text(node, "traceHash"),
                node.required("events").asLong(),
                node.required("vacuous").asBoolean(),
                texts(node.path("tested")),
                texts(node.required("violated")),
                texts(node.required("undecided")),
                measures,
                unmet,
                texts(node.path("held")),
                latencies,
                caveats,
                new RunMarks(texts(node.path("atLeast")), failures),
                table(table),
                node.has("requests") ? RunCountsJson.read(node.required("requests")) : null);
    }

    private static Latencies latencies(JsonNode node) {
        return new Latencies(
                node.required("count").asLong(),
                node.required("millis").valueStream().map(SweepJson::number).toList());
    }

    private static FailureCount failures(String kind, JsonNode node) {
        return new FailureCount(
                SelectedMeasure.wholeOf(kind),
                node.required("failed").asLong(),
                node.required("of").asLong());
    }

    private static TableNumbers table(JsonNode table) {
        JsonNode outage = table.path("outage");
        return new TableNumbers(
                texts(table.path("clients")),
                numbers(table.path("numbers")),
                texts(table.path("atLeast")),
                outage.isMissingNode()
                        ? null
                        : new Unserved(
                                Amount.millis(
                                        outage.required("millis").asDouble(),
                                        outage.required("atLeast").asBoolean()),
                                text(outage, "requests"),
                                text(outage, "client")));
    }

    private static SortedMap<String, Double> numbers(JsonNode object) {
        SortedMap<String, Double> numbers = new TreeMap<>();
        object.forEachEntry((name, number) -> numbers.put(name, number(number)));
        return numbers;
    }

    private static double number(JsonNode node) {
        return node.isString() ? Double.POSITIVE_INFINITY : node.asDouble();
    }

    private static String text(JsonNode node, String key) {
        return node.required(key).asString();
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    // The summary

    /** {@code summary.json}. */
    public static byte[] summary(Summary summary) {
        Design design = summary.design();
        JsonObject node = new JsonObject();
        node.put("format", FORMAT);
        node.set("sweep", design(design));
        node.put("met", summary.outcome() == SearchOutcome.MET);
        node.put("answer", new SweepAnswer(summary).text());
        node.put("seeds", summary.seeds());
        node.put("runs", summary.runs());
        node.put("failed", summary.failed());
        JsonArray cells = node.putArray("cells");
        summary.tallies().forEach(tally -> cells.add(cell(tally)));
        JsonArray pairs = node.putArray("pairs");
        summary.pairs().forEach(pair -> pairs.add(pair(pair)));
        JsonArray steps = node.putArray("steps");
        summary.steps().forEach(pair -> steps.add(pair(pair)));
        return node.pretty().getBytes(StandardCharsets.UTF_8);
    }

    static JsonObject design(Design design) {
        JsonObject node = new JsonObject();
        MadeBy.put(node, design.version());
        MadeBy.put(node, design.jars());
        node.put("scenario", design.scenario());
        node.put("command", design.command());
        if (!design.inputs().scenario().isEmpty()) {
            node.putObject("inputs")
                    .put("scenario", design.inputs().scenario())
                    .put("code", design.inputs().code());
        }
        if (!design.story().equals(Story.NONE)) {
            JsonObject story =
                    node.putObject("story").put("text", design.story().text());
            design.story().variants().forEach(story.putArray("variants")::add);
        }
        put(node.putObject("legend"), design.legend());
        node.put("firstSeed", design.firstSeed());
        node.put("lastSeed", design.lastSeed());
        if (!design.part().equals(Design.Part.WHOLE)) {
            node.put("part", design.part().index());
            node.put("parts", design.part().of());
        }
        JsonArray cells = node.putArray("cells");
        for (Cell cell : design.cells()) {
            JsonObject entry = cells.addObject();
            entry.put("variant", cell.variant());
            cell.sets().forEach(entry.putArray("sets")::add);
            JsonArray expectations = entry.putArray("expectations");
            for (Cell.Expected expected : cell.expectations()) {
                expectations
                        .addObject()
                        .put("expect", expected.text())
                        .put("sometimes", expected.sometimes());
            }
        }
        return node;
    }

    private static void put(JsonObject node, Legend legend) {
        node.put("shared", legend.shared());
        legend.sets().forEach(node.putArray("sets")::add);
        JsonObject variants = node.putObject("variants");
        legend.variants().forEach(entry -> variants.put(entry.variant(), entry.words()));
    }

    private static Legend legend(JsonNode node) {
        List<Legend.Entry> variants = node.path("variants").properties().stream()
                .map(entry -> new Legend.Entry(entry.getKey(), entry.getValue().asString()))
                .toList();
        return new Legend(node.path("shared").asString(""), texts(node.path("sets")), variants);
    }

    /**
     * Reads the design from {@code summary.json}.
     *
     * @throws RuntimeException if it has none
     */
    static Design design(JsonNode node) {
        List<Cell> cells = new ArrayList<>();
        for (JsonNode cell : node.required("cells")) {
            List<Cell.Expected> expectations = new ArrayList<>();
            for (JsonNode entry : cell.required("expectations")) {
                expectations.add(new Cell.Expected(
                        Written.read(text(entry, "expect")),
                        entry.required("sometimes").asBoolean()));
            }
            cells.add(new Cell(text(cell, "variant"), texts(cell.required("sets")), expectations));
        }
        return new Design(
                text(node, "scenario"),
                MadeBy.joined(text(node, "anachron"), node),
                text(node, "command"),
                node.required("firstSeed").asLong(),
                node.required("lastSeed").asLong(),
                new Design.Part(node.path("part").asInt(1), node.path("parts").asInt(1)),
                cells,
                MadeBy.jars(node),
                new Design.Inputs(
                        node.path("inputs").path("scenario").asString(""),
                        node.path("inputs").path("code").asString("")),
                new Story(
                        node.path("story").path("text").asString(""),
                        texts(node.path("story").path("variants"))),
                legend(node.path("legend")));
    }

    private static JsonObject cell(Tally tally) {
        JsonObject node = new JsonObject();
        node.put("variant", tally.cell().variant());
        tally.cell().sets().forEach(node.putArray("sets")::add);
        node.put("runs", tally.runs());
        JsonObject failed = node.putObject("failed");
        tally.failed().forEach((how, seeds) -> failed.set(how, seeds(seeds)));
        node.set("vacuous", seeds(tally.vacuous()));
        JsonObject violated = node.putObject("violated");
        tally.violated().forEach((promise, seeds) -> {
            JsonObject entry = seeds(seeds);
            Share share = tally.violated(promise);
            entry.put("share", Digits.rounded(share.value(), DECIMALS));
            entry.put("low", Digits.rounded(share.low(), DECIMALS));
            entry.put("high", Digits.rounded(share.high(), DECIMALS));
            violated.set(promise.key(), entry);
        });
        JsonObject undecided = node.putObject("undecided");
        tally.undecided().forEach((promise, seeds) -> undecided.set(promise.key(), seeds(seeds)));
        JsonObject measures = node.putObject("measures");
        tally.measures()
                .forEach((name, spread) ->
                        measures.set(name, spread(spread).put("atLeast", tally.lowerBounds(name))));
        JsonArray expectations = node.putArray("expectations");
        tally.expectations().forEach(result -> expectations.add(result(result)));
        return node;
    }

    private static JsonObject seeds(Seeds seeds) {
        JsonObject node = new JsonObject();
        node.put("count", seeds.count());
        JsonArray first = node.putArray("firstSeeds");
        seeds.first().forEach(example -> first.add(example.seed()));
        return node;
    }

    private static JsonObject spread(Spread spread) {
        JsonObject node = new JsonObject();
        node.put("count", spread.count());
        node.put("never", spread.endless());
        node.put("mean", Digits.rounded(spread.mean(), DECIMALS));
        node.put("deviation", Digits.rounded(spread.moments().deviation(), DECIMALS));
        node.put("plusMinus", Digits.rounded(spread.moments().half(), DECIMALS));
        node.put("min", Digits.rounded(spread.least(), DECIMALS));
        for (int percent : new int[] {5, 50, 95}) {
            node.put("p" + percent, Digits.rounded(spread.percentile(percent), DECIMALS));
        }
        node.put("max", Digits.rounded(spread.most(), DECIMALS));
        return node;
    }

    private static JsonObject result(ExpectationResult result) {
        return new JsonObject()
                .put("expect", result.expected().text())
                .put("sense", result.expected().sometimes() ? "sometimes" : "always")
                .put("met", result.outcome() == SearchOutcome.MET)
                .put("metBy", result.met())
                .set("unmet", seeds(result.unmet()))
                .set("undecided", seeds(result.undecided()))
                .set("untested", seeds(result.untested()));
    }

    private static JsonObject pair(Paired pair) {
        JsonObject node = new JsonObject();
        node.put("variant", pair.other().variant());
        node.put("against", pair.base().variant());
        pair.other().sets().forEach(node.putArray("sets")::add);
        pair.base().sets().forEach(node.putArray("againstSets")::add);
        node.put("pairs", pair.pairs());
        JsonObject promises = node.putObject("violated");
        pair.promises()
                .forEach((promise, split) -> promises.putObject(promise.key())
                        .put("byThisAlone", split.otherAlone())
                        .put("byTheOtherAlone", split.baseAlone()));
        JsonObject measures = node.putObject("measures");
        pair.measures().forEach((name, difference) -> {
            JsonObject entry = measures.putObject(name);
            entry.put("pairs", difference.count());
            entry.put("meanDifference", Digits.rounded(difference.mean(), DECIMALS));
            entry.put("plusMinus", Digits.rounded(difference.half(), DECIMALS));
        });
        return node;
    }
}
