package dev.anachron.report;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ReadPolicies;
import dev.anachron.fault.Targets;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.trace.RoleSpan;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the reason why a run could not test its question. */
final class UntestedQuestion {
    private static final String ELECTION_TIMEOUT = "election-timeout";

    /** The promises and measures that need a read at a lagging replica. */
    private static final Pattern OF_OLD_READS = Pattern.compile(
            "stale.*|linearizable|sequential|causal|pram|regular|read-your-writes|monotonic-reads|consistent-prefix");

    private final Judged judged;
    private final Setup setup;
    private final Service service;
    private final List<Operation> operations;

    private UntestedQuestion(Judged judged) {
        this.judged = judged;
        this.setup = judged.variant().setup();
        this.service = setup.cluster().service(setup.cluster().shards().all().get(0));
        this.operations = judged.run().history().operations();
    }

    static Optional<Caveat> reason(Judged judged) {
        if (judged.dossier().clientsOnly()
                || judged.variant().setup().cluster().nodes().size() < 2) {
            return Optional.empty();
        }
        UntestedQuestion run = new UntestedQuestion(judged);
        return run.noElection()
                .or(run::noLeaderToStrike)
                .or(run::leaderOutOfSight)
                .or(run::readsUnanswered)
                .or(run::noFinalReads)
                .map(text -> new Caveat(text, false))
                .or(run::noLaggingReplicaRead);
    }

    private List<RoleSpan> leaderships() {
        return judged.dossier().timeline().leaderships();
    }

    private Optional<String> noElection() {
        Settings settings = setup.cluster().settings();
        boolean ranged = settings.has(ELECTION_TIMEOUT)
                && setup.cluster().protocol().settings().stream()
                        .anyMatch(one -> one.name().equals(ELECTION_TIMEOUT)
                                && one.kind() == Setting.Kind.DURATION_RANGE);
        if (!ranged) {
            return Optional.empty();
        }
        Settings.Range timeout = settings.range(ELECTION_TIMEOUT);
        if (timeout.lowNanos() >= setup.durationNanos()
                && judged.hasRoles()
                && leaderships().isEmpty()) {
            return Optional.of("The run ended before the first election, which begins after "
                    + SimTime.length(timeout.lowNanos())
                    + " or later; it needs a longer 'duration'.");
        }
        if (timeout.lowNanos() < timeout.highNanos()) {
            return Optional.empty();
        }
        long lastWon = leaderships().stream().mapToLong(RoleSpan::epoch).max().orElse(0);
        return judged.dossier().timeline().roles().stream()
                                .filter(role -> role.epoch() > lastWon + 1)
                                .map(RoleSpan::node)
                                .distinct()
                                .count()
                        > 1
                ? Optional.of(
                        "Elections kept failing, and 'election-timeout' has no range; one such as 150ms..300ms ends split votes.")
                : Optional.empty();
    }

    private Optional<String> leaderOutOfSight() {
        if (service.writesAnywhere() || !setup.cluster().shards().routers().isEmpty()) {
            return Optional.empty();
        }
        return setup.clients().stream()
                .map(Setup.ClientPlan::settings)
                .flatMap(client -> leaderOutOfSight(client).stream())
                .findFirst();
    }

    private Optional<String> leaderOutOfSight(ClientSettings client) {
        boolean strong = !service.readsAnywhere(client.levels().reads());
        boolean sticky = strong
                && client.policy().equals(ReadPolicies.STICKY)
                && client.sees().size() > 1;
        List<NodeId> allowed = sticky ? client.sees().subList(0, 1) : client.sees();
        if (allowed.size() == setup.cluster().nodes().size()) {
            return Optional.empty();
        }
        List<Operation> forLeader =
                judged.dossier().byClient().getOrDefault(client.id(), List.of()).stream()
                        .filter(one -> one.isRead() ? strong : !sticky)
                        .toList();
        if (forLeader.stream().anyMatch(Operation::ok)
                || forLeader.stream().noneMatch(one -> one.outcome() == Outcome.FAIL)) {
            return Optional.empty();
        }
        List<NodeId> leaders = leaderships().stream()
                .filter(span -> span.toNanos() > forLeader.get(0).invokedNanos())
                .map(RoleSpan::node)
                .distinct()
                .toList();
        return leaders.isEmpty() || leaders.stream().anyMatch(allowed::contains)
                ? Optional.empty()
                : Optional.of("The client " + client.id() + " may not ask the leader "
                        + leaders.get(leaders.size() - 1) + ": its '"
                        + (sticky ? "routing" : "sees")
                        + "' allows only " + NodeId.list(allowed) + ".");
    }

    /** A store that answers no read for most of a run has few chances to return an old value. */
    private Optional<String> readsUnanswered() {
        if (setup.measuring().about().isEmpty()
                ? judged.variant().expectations().stream()
                        .limit(1)
                        .noneMatch(one -> needsOldRead(one.subject()))
                : !isAboutOldReads()) {
            return Optional.empty();
        }
        long lastNanos = judged.run()
                .history()
                .reads()
                .mapToLong(Operation::returnedNanos)
                .max()
                .orElse(0);
        long failed = operations.stream()
                .filter(one -> one.isRead()
                        && one.invokedNanos() >= lastNanos
                        && !one.ok()
                        && one.returnedNanos() != SimTime.NEVER)
                .count();
        return failed > 1 && lastNanos < judged.run().simulatedNanos() / 2 && !hasOldRead()
                ? Optional.of("No read was answered"
                        + (lastNanos == 0 ? "" : " after " + SimTime.moment(lastNanos)) + ".")
                : Optional.empty();
    }

    /** Random faults often strike during an election, which is no mistake of the scenario. */
    private Optional<String> noLeaderToStrike() {
        return judged.run().faults().stream()
                .filter(fault -> judged.variant().drawn().isNothing()
                        && fault.nobody().stream()
                                .map(Targets::role)
                                .anyMatch(Targets.LEADERS::contains))
                .findFirst()
                .map(fault -> "No node led at " + SimTime.moment(fault.atNanos())
                        + ", so 'leader' in the " + fault.type().noun() + " matched none.");
    }

    private Optional<String> noFinalReads() {
        return Findings.named(judged, setup.measuring().about())
                .filter(one ->
                        one.checker().equals("convergence") && !one.verdict().tested())
                .map(one -> "To compare the copies in the end, add 'final-reads'.");
    }

    private Optional<Caveat> noLaggingReplicaRead() {
        boolean missed = judged.expectations().stream()
                .anyMatch(one -> one.refuted() && needsOldRead(one.expectation().subject()));
        boolean weakOnly = setup.measuring().about().isEmpty()
                && !service.writesAnywhere()
                && !allReadsAreStrong();
        boolean open = judged.expectations().isEmpty() && (isAboutOldReads() || weakOnly);
        return (missed || open) && !hasOldRead()
                ? oneCopyRead()
                        .map(text -> new Caveat(
                                text, !missed && (service.leaderless() || allReadsAreStrong())))
                : Optional.empty();
    }

    private Optional<String> oneCopyRead() {
        List<Operation> reads = judged.run().history().reads().toList();
        List<NodeId> serving = (service.leaderless() ? operations : reads)
                .stream()
                        .flatMap(one -> Stream.ofNullable(one.servedBy()))
                        .distinct()
                        .toList();
        if (reads.isEmpty()
                || serving.size() != 1
                || setup.script().stream()
                        .anyMatch(step -> step.asks() != null && !serving.contains(step.asks()))) {
            return Optional.empty();
        }
        if (service.leaderless()) {
            return Optional.of(
                    "All reads and writes went to one node; 'routing: roaming' lets clients ask the others.");
        }
        // A change of the leader puts even strong reads to the test.
        if (!leaderships().stream()
                .filter(span -> span.toNanos() > reads.get(0).returnedNanos())
                .map(RoleSpan::node)
                .toList()
                .equals(serving)) {
            return Optional.empty();
        }
        if (allReadsAreStrong() && !setup.faults().isEmpty()) {
            return Optional.empty(); // the faults may have been too weak instead
        }
        return allReadsAreStrong()
                ? Optional.of(
                                "All reads were strong, so only the leader answered; a weaker 'consistency' lets replicas answer.")
                        .filter(text -> service.reads().stream().anyMatch(service::readsAnywhere))
                : Optional.of(
                        "All reads went to the leader, so no replica was tested; 'routing: roaming' lets clients ask the others.");
    }

    private boolean allReadsAreStrong() {
        return Stream.concat(
                        setup.clients().stream()
                                .map(one -> one.settings().levels().reads()),
                        setup.script().stream()
                                .filter(step -> step.command().readsOnly())
                                .flatMap(step -> Stream.ofNullable(step.level())))
                .noneMatch(service::readsAnywhere);
    }

    private boolean isAboutOldReads() {
        return needsOldRead(setup.measuring().about());
    }

    private static boolean needsOldRead(String subject) {
        return OF_OLD_READS.matcher(subject).matches();
    }

    private boolean hasOldRead() {
        return judged.findings().stream()
                        .anyMatch(one ->
                                one.status() == Status.INVALID && needsOldRead(one.checker()))
                || Staleness.of(judged.dossier()).stream().anyMatch(read -> read.stale());
    }
}
