package dev.anachron.result;

import dev.anachron.answer.CountedFailure;
import dev.anachron.answer.VariantHeadline;
import dev.anachron.base.Digits;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.measure.StalePercentage;
import dev.anachron.check.measure.StalenessTime;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.engine.Run;
import dev.anachron.history.Outcome;
import dev.anachron.observation.FaultReport;
import dev.anachron.observation.MessageCounts;
import dev.anachron.report.FaultComparison;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.blame.Blame;
import dev.anachron.report.blame.BlameText;
import dev.anachron.report.blame.Missed;
import dev.anachron.report.blame.Odds;
import dev.anachron.report.content.Report;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.measure.LoadSummary;
import dev.anachron.report.story.Stories;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.vacuity.FaultEffects;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.scenario.Drawn;
import dev.anachron.spi.Spelling;
import dev.anachron.subject.Subject;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code result.json}: the result of a run, for programs. Users' scripts rely on its keys
 * and their order. Milliseconds are numbers, also those of faults ({@code at}, {@code until}). A
 * measure without a value is null.
 */
public final class ResultJson {
    /** The version of the format. Only a change that breaks readers increases it. */
    public static final int FORMAT = 2;

    private static final int DECIMALS = 6;

    private ResultJson() {}

    /** The text of {@code result.json}. */
    public static String text(Report report) {
        return node(report, judged -> variant(judged, report.summary())).pretty();
    }

    /**
     * The result for a report page: each variant also has the {@code mark} that the page shows.
     *
     * @param summary made for the whole scenario, even if only one variant ran
     */
    public static String text(Report report, RunSummary summary) {
        return node(
                        report,
                        judged ->
                                variant(judged, summary).set("mark", mark(judged, report, summary)))
                .pretty();
    }

    private static JsonObject mark(Judged judged, Report report, RunSummary summary) {
        VariantHeadline mark = VariantHeadline.of(judged, summary);
        boolean otherHarm = !mark.wrong()
                && judged.expectations().isEmpty()
                && !Harm.of(judged).isEmpty();
        return new JsonObject()
                .put("about", summary.subject().label())
                .put("text", mark.text())
                .put("brief", mark.brief())
                .put("style", mark.style())
                .put("otherHarm", otherHarm)
                .put("size", rounded(judged, summary.subject()))
                .set("failures", failures(judged, report, summary));
    }

    /** What a page needs to count failures over seeds. */
    private static JsonObject failures(Judged judged, Report report, RunSummary summary) {
        JsonObject node = new JsonObject().put("undisturbed", new Vacuity(judged).undisturbed());
        Subject.keys(CountedFailure.asked(judged, report, summary))
                .forEach(node.putArray("asked")::add);
        Subject.keys(CountedFailure.shown(judged, summary)).forEach(node.putArray("shown")::add);
        JsonObject all = node.putObject("all");
        for (CountedFailure failure : CountedFailure.all(judged, summary.subject())) {
            all.putObject(failure.subject().key())
                    .put("promise", failure.promise().key())
                    .put("noun", failure.noun())
                    .put("clause", failure.clause())
                    .put("state", Spelling.of(failure.state()));
        }
        return node;
    }

    /** The text of {@code result.json} in UTF-8. */
    public static byte[] bytes(Report report) {
        return text(report).getBytes(StandardCharsets.UTF_8);
    }

    private static JsonObject node(Report report, Function<Judged, JsonObject> variant) {
        JsonObject node = new JsonObject();
        node.put("format", FORMAT);
        MadeBy.put(node, report.version());
        MadeBy.put(node, report.jars());
        node.put("scenario", report.scenario().name());
        node.put("seed", report.seed());
        node.put("met", report.met());
        JsonArray variants = node.putArray("variants");
        report.variants().forEach(judged -> variants.add(variant.apply(judged)));
        return node;
    }

    private static JsonObject variant(Judged compared, RunSummary summary) {
        // A script must not take a run for a real test while that is unknown.
        Judged judged = compared.withstood() ? compared : compared.compared(FaultComparison.NONE);
        Run run = judged.run();
        JsonObject node = new JsonObject();
        node.put("name", judged.name());
        node.put("traceHash", run.trace().hash());
        node.put("events", run.events());
        node.put("simulatedMillis", Digits.millis(run.simulatedNanos()));
        node.put("vacuous", !new Vacuity(judged).reasons().isEmpty());
        node.set("operations", outcomes(run.history()::count));
        if (!run.trace().visibility().isEmpty()) {
            node.put("trials", run.trace().visibility().trials().size());
        }
        node.set("verdicts", verdicts(judged.findings()));
        node.set("latencyMillis", latency(judged));
        node.set("stalenessMillis", staleness(judged));
        node.put(Measures.AVAILABILITY.key(), rounded(judged, Measures.AVAILABILITY));
        node.set("messages", messages(judged));
        node.set("faults", faults(run));
        node.set("expectations", expectations(judged));
        new Vacuity(judged).reasons().forEach(node.putArray("vacuousBecause")::add);
        if (!judged.variant().drawn().isNothing()) {
            node.set("drawn", drawn(judged.variant().drawn()));
        }
        if (judged.blame() != null) {
            node.set("blame", blame(judged.blame()));
        }
        JsonObject largest = new JsonObject();
        for (Judged.Finding finding : judged.findings()) {
            new Stories(judged)
                    .largest(finding)
                    .ifPresent(piece -> largest.set(finding.subject().key(), evidence(piece)));
        }
        if (!largest.isEmpty()) {
            node.set("largest", largest);
        }
        JsonObject waits = waits(judged);
        if (!waits.isEmpty()) {
            node.set("waits", waits);
        }
        if (judged.odds().known()) {
            node.set("odds", odds(judged.odds()));
        }
        node.set("requests", requests(judged, ""));
        Outages.longest(judged.dossier())
                .ifPresent(outage -> node.set("longestOutage", outage(outage)));
        Outages.measured(judged.dossier()).stream()
                .filter(outage -> outage.kind() == Outage.Kind.WRITES
                        && outage.time().nanos() >= Outages.NOTABLE_NANOS)
                .max(Comparator.comparingLong(outage -> outage.time().nanos()))
                .ifPresent(outage -> node.set("readOnly", outage(outage)));
        JsonObject measures = node.putObject("measures");
        JsonArray atLeast = node.putArray("atLeast");
        for (Judged.Measured measured : judged.measures()) {
            if (!Double.isNaN(measured.value())) {
                measures.put(measured.measure().key(), Digits.rounded(measured.value(), DECIMALS));
            }
            if (measured.result().atLeast()) {
                atLeast.add(measured.measure().key());
            }
        }
        JsonObject byClients = node.putObject("clients");
        LoadSummary.names(judged).forEach(name -> byClients.set(name, clients(judged, name)));
        JsonArray notices = node.putArray("notices");
        summary.warnings(judged)
                .filter(warning -> !warning.kind().isOfFaults())
                .forEach(warning -> notices.add(warning.text()));
        return node;
    }

    private static JsonObject outage(Outage outage) {
        JsonObject node = new JsonObject();
        node.put("client", outage.client().name());
        node.put("fromMillis", Digits.millis(outage.time().fromNanos()));
        node.put("untilMillis", Digits.millis(outage.time().toNanos()));
        node.put("of", Spelling.of(outage.kind()));
        if (outage.ofOneShard()) {
            node.put("shard", outage.shard());
        }
        if (!outage.replicas().isEmpty()) {
            JsonArray replicas = node.putArray("replicas");
            outage.replicas().forEach(replica -> replicas.add(replica.name()));
        }
        return node;
    }

    private static JsonObject clients(Judged judged, String name) {
        JsonObject node = new JsonObject();
        node.set("requests", requests(judged, name));
        for (ClientMeasure measure :
                List.of(new StalePercentage(), new StalenessTime(Percentile.MAX))) {
            node.put(
                    measure.key(),
                    Digits.rounded(measure.measure(judged.dossier(), name), DECIMALS));
        }
        return node;
    }

    /** The latencies as the charts show them, in which operations without an answer count. */
    private static JsonObject requests(Judged judged, String clients) {
        JsonObject node = new JsonObject();
        for (RequestAccount latencies : RequestAccount.of(judged.dossier(), clients)) {
            JsonObject entry = node.putObject(latencies.kind().key());
            entry.put("answered", latencies.answered().size());
            entry.put("timedOut", latencies.timedOut().size());
            entry.put("abandoned", latencies.abandoned().size());
            entry.put("failed", latencies.refused().size());
            entry.put("neverSent", latencies.skipped());
            entry.set(
                    "sent", latencies.measured() ? percentiles(latencies.sent()) : JsonValue.NULL);
            entry.set("due", latencies.measured() ? percentiles(latencies.due()) : JsonValue.NULL);
            entry.put("pending", latencies.pending());
            entry.put("offered", latencies.offered());
        }
        return node;
    }

    private static JsonValue percentiles(Quantiles quantiles) {

        return new JsonObject()
                .set("p50", percentile(quantiles.median()))
                .set("p99", percentile(quantiles.p99()))
                .set("max", percentile(quantiles.max()));
    }

    private static JsonObject percentile(Quantiles.Sample sample) {
        return new JsonObject()
                .put("millis", Digits.millis(sample.nanos()))
                .put("over", sample.over());
    }

    /** The stories of outages, by the number that an expectation is about; empty without one. */
    private static JsonObject waits(Judged judged) {
        JsonObject node = new JsonObject();
        for (Judged.Finding finding : new Stories(judged).unanswered()) {
            JsonArray steps = node.putArray(finding.subject().key());
            new Stories(judged).steps(finding).forEach(step -> steps.add(evidence(step)));
        }
        return node;
    }

    /**
     * The faults that the violation needs, if this was examined. Numbers are indexes of
     * {@code faults}, from 0.
     */
    private static JsonObject blame(Blame blame) {
        JsonObject node = new JsonObject();
        node.put("promise", blame.promise().key());
        node.put("text", BlameText.of(blame));
        sets(node.putArray("enough"), blame, blame.enough());
        sets(node.putArray("without"), blame, blame.without());
        JsonArray irrelevant = node.putArray("irrelevant");
        blame.innocent().forEach(suspect -> add(irrelevant, blame.suspects().get(suspect)));
        node.put("complete", blame.complete());
        node.put("runs", blame.runs());
        if (blame.missed() != null) {
            node.set("messages", missed(blame.missed()));
        }
        return node;
    }

    /**
     * The messages that would have prevented the violation, if this was examined. Numbers are those
     * of {@code id} in {@code trace.jsonl}.
     */
    private static JsonObject missed(Missed missed) {
        JsonObject node = new JsonObject();
        JsonArray without = node.putArray("missed");
        missed.messages().forEach(message -> without.add(message.number()));
        node.put("others", missed.others());
        node.put("candidates", missed.candidates());
        node.put("preventable", missed.preventable());
        node.put("runs", missed.runs());
        return node;
    }

    /** The probability of the violation, if this was examined. */
    private static JsonObject odds(Odds odds) {
        JsonObject node = new JsonObject();
        node.put("promise", odds.promise().key());
        node.put("futures", odds.points().getFirst().violated().of());
        JsonArray points = node.putArray("points");
        for (Odds.Point point : odds.points()) {
            JsonObject entry = points.addObject();
            entry.put("at", Digits.millis(point.atNanos()));
            entry.put("violated", point.violated().count());
        }
        JsonArray turns = node.putArray("turns");
        for (Odds.Turn turn : odds.turns()) {
            JsonObject entry = turns.addObject();
            entry.put("at", Digits.millis(turn.before().atNanos()));
            entry.put("until", Digits.millis(turn.after().atNanos()));
            turn.before().events().forEach(entry.putArray("events")::add);
        }
        return node;
    }

    private static void sets(JsonArray node, Blame blame, List<List<Integer>> sets) {
        for (List<Integer> set : sets) {
            JsonArray suspects = node.addArray();
            set.forEach(suspect -> add(suspects, blame.suspects().get(suspect)));
        }
    }

    /**
     * Adds a suspect: the index of a fault, or the name of a wrong clock, which is not among the
     * faults.
     */
    private static void add(JsonArray to, Blame.Suspect suspect) {
        if (suspect.report() == Blame.Suspect.NO_REPORT) {
            to.add(suspect.fault().what());
        } else {
            to.add(suspect.report());
        }
    }

    /** The faults that the nemesis drew, if there was one. */
    private static JsonObject drawn(Drawn drawn) {
        JsonObject node = new JsonObject();
        JsonObject values = node.putObject("values");
        drawn.values().forEach(value -> values.put(value.name(), value.text()));
        drawn.faults().forEach(node.putArray("faults")::add);
        return node;
    }

    static JsonObject outcomes(ToLongFunction<Outcome> count) {
        JsonObject node = new JsonObject();
        node.put("invoked", Stream.of(Outcome.values()).mapToLong(count).sum());
        for (Outcome outcome : Outcome.values()) {
            node.put(outcome.text(), count.applyAsLong(outcome));
        }
        return node;
    }

    static JsonObject verdicts(List<Judged.Finding> findings) {
        JsonObject node = new JsonObject();
        for (Judged.Finding finding : findings) {
            JsonObject verdict = node.putObject(finding.subject().key());
            verdict.put("verdict", finding.verdict().status().text());
            verdict.put("reason", finding.verdict().reason());
            JsonArray evidence = verdict.putArray("evidence");
            finding.verdict().evidence().forEach(piece -> evidence.add(evidence(piece)));
            verdict.put("tested", finding.verdict().tested());
        }
        return node;
    }

    private static JsonObject evidence(Verdict.Evidence piece) {
        JsonObject node = new JsonObject();
        if (piece.operation() < 0) {
            node.set("operation", JsonValue.NULL);
        } else {
            node.put("operation", piece.operation());
        }
        node.put("atMillis", Digits.millis(piece.atNanos()));
        node.put("text", piece.text());
        return node;
    }

    private static JsonObject latency(Judged judged) {
        JsonObject node = new JsonObject();
        for (boolean reads : List.of(true, false)) {
            JsonObject entry = node.putObject(reads ? "read" : "write");
            for (Percentile point : List.of(
                    Percentile.P50,
                    Percentile.P95,
                    Percentile.P99,
                    Percentile.P999,
                    Percentile.MAX)) {
                entry.put(
                        point.text(),
                        rounded(
                                judged,
                                new OperationLatency(
                                        reads, OperationLatency.Among.ANSWERED, point)));
            }
        }
        return node;
    }

    private static JsonObject staleness(Judged judged) {
        JsonObject node = new JsonObject();
        double stale = Findings.number(judged, Measures.STALE_READS);
        node.put("staleReads", Digits.rounded(stale, 0));
        for (Percentile point : List.of(Percentile.P50, Percentile.P99, Percentile.MAX)) {
            // the keys describe stale reads, so they have no value without one
            node.put(point.text(), stale == 0 ? null : rounded(judged, new StalenessTime(point)));
        }
        return node;
    }

    private static JsonObject messages(Judged judged) {
        MessageCounts messages = judged.run().messages();
        return new JsonObject()
                .put("sent", messages.sent())
                .put("delivered", messages.delivered())
                .put("dropped", messages.dropped())
                .put(
                        "perOperation",
                        Digits.rounded(
                                Findings.number(judged, Measures.MESSAGES_PER_OPERATION), 3));
    }

    private static JsonArray faults(Run run) {
        JsonArray node = new JsonArray();
        List<SortedMap<String, Long>> all = FaultEffects.of(run);
        for (int i = 0; i < all.size(); i++) {
            FaultReport fault = run.faults().get(i);
            JsonObject entry = node.addObject();
            entry.put("at", Digits.millis(fault.atNanos()));
            entry.put("until", Digits.millis(fault.untilNanos()));
            entry.put("what", fault.what());
            all.get(i).forEach(entry.putObject("effects")::put);
        }
        return node;
    }

    private static JsonArray expectations(Judged judged) {
        JsonArray node = new JsonArray();
        for (Judged.Met met : judged.expectations()) {
            JsonObject entry = node.addObject();
            entry.put("expect", met.expectation().text());
            entry.put("met", met.met() && !new Vacuity(judged).idle(met));
            entry.put("measured", met.measured());
            entry.put("vacuous", new Vacuity(judged).idle(met));
        }
        return node;
    }

    private static @Nullable BigDecimal rounded(Judged judged, Subject measure) {
        return Digits.rounded(Findings.number(judged, measure), DECIMALS);
    }
}
