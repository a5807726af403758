package dev.anachron.report.warning;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.report.script.Steps;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Service;
import dev.anachron.spi.internal.Instructions.Failure;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Warns where a run did something else than its scenario suggests: a restart struck a running node,
 * a change of members failed, another node answered a scripted read, or the cluster has no replica.
 */
final class UnintendedEffects {
    private UnintendedEffects() {}

    static Stream<Warning> of(Judged judged) {
        return judged.dossier().clientsOnly()
                ? Stream.empty()
                : Stream.of(
                                restartOfRunningNode(judged).map(Warning::besideAnswer),
                                failedChanges(judged).map(Warning::besideAnswer),
                                // This matters only if all variants pass reads on; otherwise
                                // passing on is the intended fix.
                                passedOnRead(judged).map(text -> new Warning(text, true)),
                                noReplica(judged.setup()).map(Warning::besideAnswer))
                        .flatMap(Optional::stream);
    }

    private static Optional<String> failedChanges(Judged judged) {
        return judged.faults().stream()
                .flatMap(fault -> Stream.of(Failure.values())
                        .filter(failure -> fault.effects().containsKey(failure.effect()))
                        .map(failure -> failed(fault, failure)))
                .limit(2)
                .reduce((joined, next) -> joined + " " + next);
    }

    private static String failed(FaultReport change, Failure failure) {
        String request = "the " + change.label() + " at " + SimTime.moment(change.atNanos());
        return switch (failure) {
            case ABORTED ->
                "The leader aborted " + request + ", since a new server did not catch up.";
            case REFUSED -> "The leader refused " + request + ", since too few members answered.";
        };
    }

    private static Optional<String> restartOfRunningNode(Judged judged) {
        List<FaultReport> faults =
                judged.variant().drawn().isNothing() ? judged.faults() : List.of();
        List<FaultReport> crashes =
                faults.stream().filter(fault -> fault.type().takesDown()).toList();
        for (FaultReport restart : faults.stream()
                .filter(fault -> fault.type() == FaultType.RESTART)
                .toList()) {
            List<NodeId> stayDown =
                    downThroughout(crashes, restart.atNanos(), judged.simulatedNanos());
            List<NodeId> wereDown = downThroughout(crashes, restart.atNanos(), restart.atNanos());
            if (!stayDown.isEmpty()
                    && !restart.parties().isEmpty()
                    && restart.parties().stream().noneMatch(wereDown::contains)) {
                return Optional.of("The restart at " + SimTime.moment(restart.atNanos())
                        + " struck the running " + NodeId.list(restart.parties())
                        + ", while the crashed " + NodeId.list(stayDown)
                        + " stayed down; 'for' in a crash starts the same node again.");
            }
        }
        return Optional.empty();
    }

    /** The nodes that were down for this whole time. */
    private static List<NodeId> downThroughout(
            List<FaultReport> crashes, long fromNanos, long untilNanos) {
        return crashes.stream()
                .filter(fault -> fault.atNanos() <= fromNanos && fault.untilNanos() >= untilNanos)
                .flatMap(fault -> fault.parties().stream())
                .distinct()
                .toList();
    }

    private static Optional<String> passedOnRead(Judged judged) {
        Setup setup = judged.setup();
        Service service = setup.cluster().service(setup.cluster().shards().all().getFirst());
        Map<Integer, Operation> operations = Steps.operations(setup.script(), judged);
        for (int i = 0; i < setup.script().size(); i++) {
            ScriptStep step = setup.script().get(i);
            Operation read = operations.get(i);
            NodeId asked = step.asks();
            if (asked != null
                    && read != null
                    && read.isRead()
                    && read.ok()
                    && read.servedBy() != null
                    && !asked.equals(read.servedBy())) {
                boolean needsLeader = !service.readsAnywhere(level(step, setup))
                        && service.reads().stream().anyMatch(service::readsAnywhere);
                return Optional.of(step.client().owner() + " asked " + asked + " at "
                        + SimTime.moment(read.invokedNanos()) + ", but " + read.servedBy()
                        + " answered that read."
                        + explanation(read, asked, needsLeader, judged.dossier().part(read)));
            }
        }
        return Optional.empty();
    }

    /**
     * A sentence after a space on what the asked node did with the read; empty if that explains
     * nothing.
     */
    private static String explanation(
            Operation read, NodeId asked, boolean needsLeader, Dossier run) {
        Set<Integer> requests = new TreeSet<>();
        List<Sent> reactions = new ArrayList<>();
        boolean askedAgain = false;
        for (TraceEvent event : run.trace().events()) {
            if (event.atNanos() > read.returnedNanos()) {
                break;
            } else if (event.atNanos() < read.invokedNanos()) {
                continue;
            }
            switch (event) {
                case Delivered got
                when got.to().equals(asked) && isRequest(got.message(), read) ->
                    requests.add(got.number());
                case Sent sent
                when sent.from().equals(asked)
                        && (requests.contains(sent.cause()) || sent.to().equals(read.client())) ->
                    reactions.add(sent);
                case Sent sent
                when sent.from().equals(read.client())
                        && !sent.to().equals(asked)
                        && sent.atNanos() > read.invokedNanos()
                        && isRequest(sent.message(), read) -> askedAgain = true;
                default -> {}
            }
        }
        if (askedAgain && reactions.stream().noneMatch(sent -> sent.to().equals(read.client()))) {
            return " " + read.client().owner() + " had asked another node, since " + asked
                    + " had not answered.";
        }
        boolean forwarded = !askedAgain
                && reactions.stream().anyMatch(sent -> !sent.to().equals(read.client()));
        boolean redirected =
                reactions.stream().anyMatch(sent -> sent.message() instanceof Response.Redirect);
        boolean byLeader = run.timeline().leaderships().stream()
                .anyMatch(led -> led.node().equals(read.servedBy())
                        && led.overlapNanos(read.invokedNanos(), read.returnedNanos()) > 0);
        return needsLeader && byLeader && (forwarded || redirected)
                ? (forwarded
                                ? " A strong read is passed on to the leader"
                                : " Only the leader answers a strong read")
                        + "; a weaker 'consistency' lets " + asked + " answer."
                : "";
    }

    private static boolean isRequest(Message message, Operation read) {
        return message instanceof Request request
                && request.client().equals(read.client())
                && request.command().equals(read.command());
    }

    private static ConsistencyLevel level(ScriptStep step, Setup setup) {
        return Optional.ofNullable(step.level())
                .orElseGet(() -> setup.clients().stream()
                        .map(Setup.ClientPlan::settings)
                        .filter(client -> client.id().equals(step.client()))
                        .findFirst()
                        .orElseThrow()
                        .levels()
                        .reads());
    }

    private static Optional<String> noReplica(Setup setup) {
        List<NodeId> nodes = setup.cluster().nodes();
        return setup.cluster().protocol().name().equals("primary-backup")
                        && setup.cluster().settings().has("watchers")
                        && nodes.size() > 1
                        && setup.cluster().settings().number("watchers") == nodes.size() - 1
                ? Optional.of("'nodes' includes the watchers, so only " + nodes.getFirst()
                        + " holds data, and no replica can be promoted.")
                : Optional.empty();
    }
}
