package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.measure.RequestCount;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ClientTimer;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.TraceEvent;

import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The account of requests agrees with a count from the trace, and with Little's law. */
final class AccountJudge implements Judge {
    @Override
    public void judge(Result result, Findings findings) {
        Judged judged = result.judged();
        double sent = Stream.of("answered", "refused", "timed-out", "abandoned", "pending")
                .mapToDouble(name -> judged.measure("requests." + name))
                .sum();
        long skipped = skipped(result);
        if (sent != result.operations().stream().filter(result::measures).count()
                || judged.measure("requests.skipped") != (double) skipped
                || judged.measure("requests.offered") != sent + (double) skipped) {
            findings.defect(
                    "the account does not add up",
                    RequestCount.text(judged.dossier()) + "; the trace has " + skipped
                            + " skipped");
        }
        littlesLaw(result, findings);
        for (String kind : List.of("latency.read.", "latency.write.")) {
            if (judged.measure(kind + "p99") < judged.measure(kind + "answered.p99")) {
                findings.defect("requests without an answer improve a percentile", kind);
            }
        }
    }

    private static boolean waitsForFirstLeader(TraceEvent.TimerFired tick, Result result) {
        return result.operations().stream()
                .anyMatch(one -> one.client().owner().equals(tick.node())
                        && one.invokedNanos() <= tick.atNanos()
                        && tick.atNanos() < one.returnedNanos()
                        && result.judged().dossier().waitedForFirstLeader(one));
    }

    /** The ticks of a rate that begin no operation of the workload. */
    private static long skipped(Result result) {
        Set<Command> scripted = Collections.newSetFromMap(new IdentityHashMap<>());
        result.setup().script().forEach(step -> scripted.add(step.command()));
        Set<Integer> ticks = new HashSet<>();

        Set<NodeId> atRate = result.setup().clients().stream()
                .map(Setup.ClientPlan::settings)
                .filter(one -> one.pace() instanceof ClientSettings.Pace.Rate)
                .map(ClientSettings::id)
                .collect(Collectors.toSet());
        for (TraceEvent event : result.run().trace().events()) {
            if (event instanceof TraceEvent.TimerFired fired) {
                if (fired.timer() instanceof ClientTimer.Arrival) {
                    ticks.remove(fired.cause());
                } else if (atRate.contains(fired.node())
                        && fired.timer().text().equals("NextOperation")
                        && result.judged()
                                .dossier()
                                .load()
                                .client(fired.node())
                                .workload()
                                .contains(fired.atNanos())
                        && result.window().contains(fired.atNanos())
                        && !waitsForFirstLeader(fired, result)) {
                    ticks.add(fired.number());
                }
            } else if (event instanceof TraceEvent.Invoked invoked
                    && !scripted.contains(invoked.command())) {
                // A client that gives up on a lock releases it, in place of the request that was
                // due.
                if (!(invoked.command() instanceof Command.Release)) {
                    ticks.remove(invoked.cause());
                }
            }
        }
        return ticks.size();
    }

    /** The mean number of requests under way is their rate times their mean latency. */
    private static void littlesLaw(Result result, Findings findings) {
        Predicate<Operation> counts = one -> one.ok() && result.measures(one);
        double areaMillis = 0;
        long sinceNanos = 0;
        int underWay = 0;
        for (TraceEvent event : result.run().trace().events()) {
            areaMillis += underWay * SimTime.toMillis(event.atNanos() - sinceNanos);
            sinceNanos = event.atNanos();
            if (event instanceof TraceEvent.Invoked one
                    && counts.test(result.operations().get(one.operation()))) {
                underWay++;
            } else if (event instanceof TraceEvent.Completed one
                    && counts.test(result.operations().get(one.operation()))) {
                underWay--;
            }
        }
        double productMillis = RequestAccount.of(result.judged().dossier()).stream()
                .filter(one -> !one.answered().isEmpty())
                .mapToDouble(
                        one -> one.answered().size() * one.sent().answered().meanMillis())
                .sum();
        if (Math.abs(areaMillis - productMillis) > 1e-3) {
            findings.defect("Little's law fails", areaMillis + " against " + productMillis);
        }
    }
}
