package dev.anachron.report.warning;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.StickyAfterWrite;
import dev.anachron.fault.FaultWords;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.election.StagedElections;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;
import dev.anachron.trace.RoleSpan;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns if a run could not test its scenario's question, and says what to change: no election
 * succeeded, a client could not reach the leader, reads got no answer, final reads are missing, or
 * no read went to a replica that could lag. Only the first reason is given.
 */
final class UntestedQuestion {
    private static final String ELECTION_TIMEOUT = "election-timeout";
    private static final String READ_QUORUM = "read-quorum";

    private final Judged judged;
    private final Setup setup;
    private final Service service;

    private UntestedQuestion(Judged judged) {
        this.judged = judged;
        this.setup = judged.setup();
        this.service = setup.cluster().service(setup.cluster().shards().all().getFirst());
    }

    static Optional<Warning> reason(Judged judged) {
        if (judged.dossier().clientsOnly() || judged.setup().cluster().nodes().size() < 2) {
            return Optional.empty();
        }
        UntestedQuestion run = new UntestedQuestion(judged);
        return run.noElection()
                .map(Warning::besideAnswer)
                .or(new UnreachableLeader(judged, run.service)::caveat)
                .or(run::readsUnanswered)
                .or(run::noFinalReads)
                .or(run::noLaggingReplicaRead);
    }

    private Stream<ClientSettings> clients() {
        return setup.clients().stream().map(Setup.ClientPlan::settings);
    }

    private List<RoleSpan> leaderships() {
        return judged.timeline().leaderships();
    }

    private Optional<String> noElection() {
        Settings settings = setup.cluster().settings();
        boolean hasRange = settings.has(ELECTION_TIMEOUT)
                && setup.cluster().protocol().settings().stream()
                        .anyMatch(setting -> setting.name().equals(ELECTION_TIMEOUT)
                                && setting.kind() == Setting.Kind.DURATION_RANGE);
        if (!hasRange) {
            return Optional.empty();
        }
        Settings.Range timeout = settings.range(ELECTION_TIMEOUT);
        if (timeout.lowNanos() >= setup.durationNanos()
                && judged.hasRoles()
                && !StagedElections.areStaged(judged)
                && leaderships().isEmpty()) {
            return Optional.of("The run ended before the first election, which begins after "
                    + SimTime.length(timeout.lowNanos())
                    + " or later; it needs a longer 'duration'.");
        }
        if (timeout.lowNanos() < timeout.highNanos()) {
            return Optional.empty();
        }
        long lastWon = leaderships().stream().mapToLong(RoleSpan::epoch).max().orElse(0);
        long losers = judged.timeline().roles().stream()
                .filter(role -> role.epoch() > lastWon + 1)
                .map(RoleSpan::node)
                .distinct()
                .count();
        return losers > 1
                ? Optional.of(
                        "Elections kept failing, and 'election-timeout' has no range; one such as 150ms..300ms ends split votes.")
                : Optional.empty();
    }

    /**
     * Warns if the store answered no read for most of the run, and so had few chances to return an
     * old value.
     */
    private Optional<Warning> readsUnanswered() {
        if (setup.measuring().about().is(Subject.NONE)
                ? judged.variant().expectations().stream()
                        .limit(1)
                        .noneMatch(expectation -> expectation.subject().has(Trait.NEEDS_OLD_READ))
                : !isAboutOldReads()) {
            return Optional.empty();
        }
        long lastNanos = judged.history()
                .reads()
                .mapToLong(Operation::returnedNanos)
                .max()
                .orElse(0);
        long failed = judged.operations().stream()
                .filter(operation -> operation.isRead()
                        && operation.invokedNanos() >= lastNanos
                        && !operation.ok()
                        && operation.returnedNanos() != SimTime.NEVER)
                .count();
        String since = lastNanos == 0 ? "" : " after " + SimTime.moment(lastNanos);
        return failed > 1 && lastNanos < judged.simulatedNanos() / 2 && !hasOldRead()
                ? Optional.of(Warning.besideAnswer(
                        "No read had a result" + since + ".",
                        "No read had a result in the second half of the run."))
                : Optional.empty();
    }

    private Optional<Warning> noFinalReads() {
        return Findings.named(judged, setup.measuring().about())
                .filter(finding -> finding.subject().is(Promise.CONVERGENCE)
                        && !finding.verdict().tested())
                .map(finding -> Warning.besideAnswer(
                        "To compare the copies in the end, add 'final-reads'."));
    }

    private Optional<Warning> noLaggingReplicaRead() {
        boolean expectationMissed = judged.expectations().stream()
                .anyMatch(met ->
                        met.refuted() && met.expectation().subject().has(Trait.NEEDS_OLD_READ));
        boolean weakOnly = setup.measuring().about().is(Subject.NONE)
                && !service.writesAnywhere()
                && !allReadsAreStrong()
                && clients().noneMatch(client -> client.policy() instanceof StickyAfterWrite);
        boolean questionUntested =
                judged.expectations().isEmpty() && (isAboutOldReads() || weakOnly);
        boolean faultsOnly = judged.expectations().isEmpty()
                && setup.measuring().about().is(Subject.NONE)
                && !laggards().isEmpty();
        if (!(expectationMissed || questionUntested || faultsOnly) || hasOldRead()) {
            return Optional.empty();
        }
        return oneCopyRead()
                .filter(text -> expectationMissed || questionUntested)
                .map(text -> new Warning(text, !expectationMissed && !weakOnly))
                .or(() -> unreadReplicas(!expectationMissed));
    }

    /**
     * The nodes that faults can leave behind. The sender of a delayed message is not among them.
     */
    private Set<NodeId> laggards() {
        return judged.faults().stream()
                .filter(fault -> fault.type().hindersMessages())
                .flatMap(fault -> fault.links().isEmpty()
                        ? fault.parties().stream()
                        : fault.links().stream().map(FaultReport.Gripped::to))
                .collect(Collectors.toSet());
    }

    private Optional<Warning> unreadReplicas(boolean onlyIfAll) {
        Set<NodeId> serving = judged.history()
                .reads()
                .flatMap(read -> Stream.ofNullable(read.servedBy()))
                .collect(Collectors.toSet());
        if (serving.isEmpty()
                || allReadsAreStrong()
                || quorumsOverlap()
                || !setup.cluster().shards().routers().isEmpty()) {
            return Optional.empty();
        }
        Settings settings = setup.cluster().settings();
        List<NodeId> nodes = setup.cluster().nodes();
        Set<NodeId> laggards = laggards();
        List<NodeId> unread = nodes.stream()
                .limit(nodes.size() - settings.number("watchers", 0))
                .filter(node -> !serving.contains(node)
                        && (laggards.isEmpty() ? service.leaderless() : laggards.contains(node)))
                .filter(node ->
                        leaderships().stream().noneMatch(span -> span.node().equals(node)))
                .filter(node -> clients()
                        .anyMatch(client ->
                                readers().contains(client.id()) && client.sees().contains(node)))
                .toList();
        String rest = " served no client's read" + adviceToRoam("every node", unread);
        return unread.isEmpty()
                ? Optional.empty()
                : Optional.of(new Warning(
                        FaultWords.parties(unread) + rest, "A replica" + rest, onlyIfAll));
    }

    private Optional<String> oneCopyRead() {
        List<Operation> reads = judged.history().reads().toList();
        List<NodeId> serving = (service.leaderless() ? judged.operations() : reads)
                .stream()
                        .flatMap(operation -> Stream.ofNullable(operation.servedBy()))
                        .distinct()
                        .toList();
        if (reads.isEmpty()
                || serving.size() != 1
                || setup.script().stream()
                        .anyMatch(step -> step.asks() != null && !serving.contains(step.asks()))) {
            return Optional.empty();
        }
        List<NodeId> others = setup.cluster().nodes().stream()
                .filter(node -> !serving.contains(node))
                .toList();
        if (service.leaderless()) {
            return quorumsOverlap()
                    ? Optional.empty()
                    : Optional.of("All reads and writes went to one node"
                            + adviceToRoam("the others", others));
        }
        // A change of the leader puts even strong reads to the test.
        if (!leaderships().stream()
                .filter(span -> span.toNanos() > reads.getFirst().returnedNanos())
                .map(RoleSpan::node)
                .toList()
                .equals(serving)) {
            return Optional.empty();
        }
        return allReadsAreStrong()
                ? Optional.empty()
                : Optional.of("All reads went to the leader, so no replica was tested"
                        + adviceToRoam("the others", others));
    }

    /**
     * The end of a sentence, with the advice only if a reader could then ask one of these nodes.
     */
    private String adviceToRoam(String whom, List<NodeId> unread) {
        Set<NodeId> readers = readers();
        boolean helps = setup.clients().stream()
                .filter(plan -> plan.workload() != null)
                .map(Setup.ClientPlan::settings)
                .anyMatch(client -> readers.contains(client.id())
                        && !client.policy().equals(ReadPolicies.ROAMING)
                        && client.sees().size() > 1
                        && unread.stream().anyMatch(client.sees()::contains));
        return helps ? "; 'routing: roaming' lets clients ask " + whom + "." : ".";
    }

    private Set<NodeId> readers() {
        return judged.history()
                .reads()
                .map(read -> read.client().owner())
                .collect(Collectors.toSet());
    }

    /** With R + W > N it does not matter which replica a client asks. */
    private boolean quorumsOverlap() {
        if (setup.cluster().protocol().settings().stream()
                .noneMatch(setting -> setting.name().equals(READ_QUORUM))) {
            return false;
        }
        long replicas = setup.cluster()
                .settings()
                .number("replicas", setup.cluster().nodes().size());
        return leastQuorum(READ_QUORUM, ClientSettings.Levels::reads, replicas)
                        + leastQuorum("write-quorum", ClientSettings.Levels::writes, replicas)
                > replicas;
    }

    private long leastQuorum(
            String setting,
            Function<ClientSettings.Levels, ConsistencyLevel> level,
            long replicas) {
        long majority = replicas / 2 + 1;
        return Stream.concat(
                        clients().map(ClientSettings::levels).map(level),
                        setup.script().stream().flatMap(step -> Stream.ofNullable(step.level())))
                .mapToLong(asked -> asked.equals(ConsistencyLevel.STRONG)
                        ? setup.cluster().settings().number(setting, majority)
                        : asked.equals(ConsistencyLevel.QUORUM) ? majority : 1)
                .min()
                .orElse(1);
    }

    private boolean allReadsAreStrong() {
        return Stream.concat(
                        clients().map(client -> client.levels().reads()),
                        setup.script().stream()
                                .filter(step -> step.command().readsOnly())
                                .flatMap(step -> Stream.ofNullable(step.level())))
                .noneMatch(service::readsAnywhere);
    }

    private boolean isAboutOldReads() {
        return judged.asked().has(Trait.NEEDS_OLD_READ);
    }

    private boolean hasOldRead() {
        return judged.findings().stream()
                        .anyMatch(finding -> finding.status() == Status.INVALID
                                && finding.subject().has(Trait.NEEDS_OLD_READ))
                || Staleness.of(judged.dossier()).stream().anyMatch(read -> read.stale());
    }
}
