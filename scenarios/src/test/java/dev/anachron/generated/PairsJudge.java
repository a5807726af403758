package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;

import dev.anachron.base.SimTime;
import dev.anachron.check.ClientView;
import dev.anachron.check.Dossier;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.generated.Findings.Count;
import dev.anachron.history.History;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.Events;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares a run with itself without facts, with an idle client, and with a longer quiet end. None
 * of these is good news.
 */
final class PairsJudge implements Judge {
    private static final String IDLE = "idle";
    private static final List<String> DAMAGE =
            List.of("stale-reads", "staleness.max", "lost-writes");

    /** A second simulation is costly, so each kind of it comes once in this many scenarios. */
    private static final int EVERY = 6;

    private static final double ROUNDING = 1e-9;

    @Override
    public void judge(Result result, Findings findings) {
        withoutFacts(result, findings);
        if (result.run().seed() % EVERY == 0) {
            withIdleClient(result, findings);
        } else if (result.run().seed() % EVERY == 1) {
            withLongerEnd(result, findings);
        }
    }

    private static void withoutFacts(Result result, Findings findings) {
        Trace trace = result.run().trace();
        History history = result.run().history();
        Dossier silent = new Dossier(
                history.with(ClientView.of(history).operations()),
                new Trace(
                        Events.of(trace.events().stream()
                                .filter(event -> !(event instanceof Noted))
                                .toList()),
                        "",
                        trace.shards()));
        for (String measure : DAMAGE) {
            double without = Result.measure(measure, silent);
            if (without > 0 && !(result.judged().measure(measure) >= without)) {
                findings.defect(
                        "facts take away from " + measure,
                        result.judged().measure(measure) + ", without them " + without);
            }
        }
    }

    /** The client reads once, at a random moment. */
    private static void withIdleClient(Result result, Findings findings) {
        long atMillis = result.run().seed() % (result.setup().durationNanos() / SimTime.MILLI);
        Map<String, Object> step = map("at", atMillis + "ms", "client", IDLE);
        step.putAll(
                result.transactions() ? map("transaction", List.of("read x")) : map("read", "x"));
        Run other = run(
                result.document()
                        .adding("clients", List.of(map("name", IDLE)))
                        .adding("script", List.of(step)),
                result,
                findings);
        if (other == null) {
            return;
        }
        // Its request shifts the times of other events, so both sides of the comparison come from
        // the second run.
        History busy = other.history()
                .with(other.history().operations().stream()
                        .filter(one -> !one.client().name().equals(IDLE))
                        .toList());
        if (findings.exempts(
                Exemption.OTHER_RUN,
                busy.byClient().values().stream().allMatch(own -> own.size() == 1))) {
            // Among clients with one request each, the new one is as busy as any.
            return;
        }
        Dossier with = new Dossier(other.history(), other.trace());
        Dossier without = new Dossier(busy, other.trace());
        findings.count(Count.PAIR);
        // Among scripts alone every step counts for availability, so the new one does, too.
        boolean workloads = busy.byClient().keySet().stream()
                .anyMatch(client -> with.load().client(client).workload().nanos() > 0);
        if ((workloads
                        && Result.measure("availability", with)
                                > Result.measure("availability", without) + ROUNDING)
                || Result.measure("unavailable-for", with)
                        < Result.measure("unavailable-for", without)) {
            findings.defect(
                    "an idle client improves availability",
                    Result.measure("availability", with) + ", without it "
                            + Result.measure("availability", without));
        }
    }

    private static void withLongerEnd(Result result, Findings findings) {
        long endNanos = result.run().simulatedNanos();
        List<String> clients = result.setup().clients().stream()
                .map(client -> client.settings().id().name())
                .toList();
        Run other = run(
                result.document()
                        .with("duration", endNanos + SimTime.SECOND + "ns")
                        .adding(
                                "faults",
                                List.of(map("at", endNanos + 1 + "ns", "pause", clients))),
                result,
                findings);
        if (other == null
                || findings.exempts(
                        Exemption.OTHER_RUN,
                        !other.history().operations().equals(result.operations()))) {
            return;
        }
        findings.count(Count.PAIR);
        Dossier longer = new Dossier(other.history(), other.trace());
        for (String measure : List.of("stale-reads", "staleness.max", "unavailable-for")) {
            if (Result.measure(measure, longer) < result.judged().measure(measure)) {
                findings.defect(
                        "a quiet end takes away from " + measure,
                        Result.measure(measure, longer) + ", without it "
                                + result.judged().measure(measure));
            }
        }
    }

    private static @Nullable Run run(Document changed, Result result, Findings findings) {
        Setup setup = changed.setup();
        findings.exempts(Exemption.OTHER_RUN, setup == null);
        return setup == null ? null : Simulation.run(setup, result.run().seed());
    }
}
