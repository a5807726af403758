package dev.anachron.explain.copy;

import dev.anachron.base.Command;
import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.check.Operations;
import dev.anachron.check.Violation.WrongAnswer;
import dev.anachron.check.WrongAnswers;
import dev.anachron.check.lost.Losses;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.copy.ChangePaths.Absence;
import dev.anachron.explain.evidence.Copies;
import dev.anachron.explain.evidence.EntryPresence;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.explain.evidence.VersionPresence;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the story of a wrong answer, usually a stale read. It first tries special causes: an
 * altered message, lying nodes, or a request that ran twice. Otherwise it follows the change that
 * the answer missed, and tells why the answering node did not have it.
 */
public final class ReadStory {
    private static final int OTHER_READS_AT_MOST = 2;

    private final StoryBuilder story;
    private final Operation answer;
    private final NodeId server;
    private final Exchange exchange;
    private final NodeRules rules;

    private ReadStory(StoryBuilder story, Operation answer) {
        this.story = story;
        this.answer = answer;
        this.rules = new NodeRules(story);
        this.server = Objects.requireNonNull(answer.servedBy());
        this.exchange = Exchange.of(answer, story.trace());
    }

    /**
     * Tells of a read, or of a change whose answer shows the object. The story is empty if the node
     * that answered is not known.
     */
    public static List<Claim> of(WrongAnswer wrong, StoryBuilder story) {
        return of(wrong, UnaryOperator.identity(), story);
    }

    /** Tells of a wrong answer, and lets {@code ending} replace the conclusion. */
    static List<Claim> of(WrongAnswer wrong, UnaryOperator<Conclusion> ending, StoryBuilder story) {
        return wrong.answer().servedBy() == null
                ? List.of()
                : new ReadStory(story, wrong.answer()).tell(wrong, ending);
    }

    private Conclusion conclusion(WrongAnswer wrong) {
        long atNanos = answer.returnedNanos();
        Operation before = wrong.before();
        Change change = wrong.missed();
        if (before != null) {
            Value item = wrong.item();
            boolean vanished = item != null
                    && Value.items(before.value()).contains(item)
                    && !Value.items(answer.value()).contains(item);
            return new Conclusion.WentBack(
                    atNanos, answer, before, wrong.older(), vanished ? item : null);
        } else if (change != null) {
            return new Conclusion.Stale(
                    atNanos, answer, change, wrong.sinceNanos(), change.operation() != null);
        }
        List<Operation> changes = story.part.history().operations().stream()
                .filter(operation -> !operation.isRead()
                        && operation.command().key().equals(answer.command().key()))
                .toList();
        long minimumSum = changes.stream()
                .filter(operation -> operation.ok() && operation.precedes(answer))
                .mapToLong(Operations::delta)
                .sum();
        if (answer.isRead()
                && answer.value() instanceof Value.Int sum
                && sum.number() < minimumSum
                && changes.stream()
                        .allMatch(operation -> operation.command() instanceof Command.Add add
                                && add.delta() > 0)) {
            return new Conclusion.ShortSum(atNanos, answer, minimumSum);
        }
        return WrongAnswers.isUnwritten(answer, story.part.history())
                ? new Conclusion.Unwritten(atNanos, answer)
                : new Conclusion.Unexplained(atNanos, answer);
    }

    private List<Claim> tell(WrongAnswer wrong, UnaryOperator<Conclusion> ending) {
        List<Operation> blamed = wrong.proof();
        long answeredNanos = exchange.answeredNanos();
        if (exchange.wasAltered(story.trace())) {
            story.add(EventClaim.Asked.of(answer));
            Stream.ofNullable(exchange.completed()).forEach(story::goBackFrom);
            return story.end(
                    answer.invokedNanos(),
                    answer.returnedNanos(),
                    new Conclusion.Altered(answer.returnedNanos(), answer));
        }
        Conclusion conclusion = conclusion(wrong);
        long sinceNanos = blamed.stream()
                .mapToLong(Operation::invokedNanos)
                .reduce(answer.invokedNanos(), Math::min);
        Change change = wrong.missed();
        if (BelievedAnswers.tell(answer, story)) {
            story.add(EventClaim.Asked.of(answer));
            return story.end(
                    sinceNanos,
                    answer.returnedNanos(),
                    conclusion instanceof Conclusion.Unwritten
                            ? new Conclusion.Unwritten(story.latestNanos(0), answer)
                            : new Conclusion.Unexplained(story.latestNanos(0), answer));
        }
        Optional<Conclusion> repeated = RetryStory.tell(
                answer, blamed, change, conclusion instanceof Conclusion.Unexplained, story);
        if (repeated.isPresent()) {
            return story.end(sinceNanos, repeated.get().atNanos(), repeated.get());
        } else if (change != null) {
            sinceNanos = follow(change, wrong.before());
        } else {
            tellWithoutChange(blamed);
        }
        List<Operation> reads = blamed.stream()
                .filter(operation -> operation.ok()
                        && operation.isRead()
                        && operation.id() != answer.id()
                        && operation.invokedNanos() < answeredNanos)
                .toList();
        StoryBuilder.last(reads, OTHER_READS_AT_MOST).forEach(read -> tellOtherRead(read, wrong));
        tellExchange(wrong.item());
        if (conclusion instanceof Conclusion.Unexplained unexplained) {
            conclusion =
                    new Conclusion.Unexplained(story.latestNanos(unexplained.atNanos()), answer);
        }
        return story.end(sinceNanos, answeredNanos, ending.apply(conclusion));
    }

    private void tellExchange(@Nullable Value item) {
        Sent asked = exchange.asked();
        if (!server.equals(answer.client())) {
            story.add(
                    asked == null
                            ? EventClaim.Asked.of(answer)
                            : new EventClaim.Asked(asked.atNanos(), answer, server));
        }
        boolean logged = answer.isRead()
                && !story.part.history().circumstances().leaderless()
                && story.facts.upTo(exchange.answeredNanos()).anyMatch(this::isEntryOfAnswer);
        story.add(new EventClaim.Answered(
                exchange.answeredNanos(),
                answer,
                server,
                exchange.account(),
                logged ? answer.version() : Version.NONE,
                item));
        Stream.ofNullable(exchange.completed()).forEach(story::goBackFrom);
    }

    private boolean isEntryOfAnswer(Noted noted) {
        return switch (noted.fact()) {
            case Fact.Append append -> append.entry().equals(answer.version());
            case Fact.Apply apply -> apply.entry().equals(answer.version());
            default -> false;
        };
    }

    /** Tells of another read of the verdict, and from which replicas it had its answer. */
    private void tellOtherRead(Operation read, WrongAnswer wrong) {
        Exchange readExchange = Exchange.of(read, story.trace());
        List<NodeId> sources = readExchange.heard().stream()
                .filter(heard -> heard.version().equals(read.version()))
                .map(Fact.Served.Heard::replica)
                .toList();
        Change change = wrong.missed();
        if (change != null && change.version().equals(read.version())) {
            new QuorumSets(story, change).tellHeard(read, readExchange);
        }
        story.add(new EventClaim.Seen(read.returnedNanos(), read, wrong.item(), sources));
    }

    /** Follows the change up to the answer; returns when it was made. */
    private long follow(Change change, @Nullable Operation before) {
        long answeredNanos = exchange.answeredNanos();
        ChangePaths paths = new ChangePaths(
                story,
                change,
                ownChange().map(made -> made.atNanos() - 1).orElse(answeredNanos),
                write -> write.version().equals(answer.version()));
        Copies copies = paths.copies;
        paths.tellMade();
        Absence absence = copies.presence() instanceof VersionPresence versions
                ? tellWhyReplicasLacked(change, paths, versions)
                : new Absence(List.of(server), tellWhyLogLacked(change, paths));
        // If the lacking nodes all had the change once, any node could have sent it back.
        List<NodeId> concerned =
                absence.nodes().stream().allMatch(copies::got) && !copies.losses.isEmpty()
                        ? story.part.shard().nodes()
                        : absence.nodes();
        List<NodeId> unreached = concerned.stream()
                .filter(node -> !copies.gains.containsKey(node))
                .toList();
        boolean unrepaired = before != null && tellUnrepaired(before, change, copies, unreached);
        // After a missing read repair, hints matter only if one counted for the write's quorum.
        if (!unrepaired
                || story.steps()
                        .all(ReplicationClaim.Confirmed.class)
                        .anyMatch(write -> !write.hints().isEmpty())) {
            paths.tellHints(unreached, answeredNanos);
        }
        paths.tellMessages(
                new Absence(unreached, absence.cause()),
                answeredNanos,
                exchange.heard().isEmpty());
        return paths.madeNanos(answer.invokedNanos());
    }

    /**
     * Tells if the read that had seen the change sent no repair to replicas which both reads asked;
     * returns whether it did.
     */
    private boolean tellUnrepaired(
            Operation before, Change change, Copies copies, List<NodeId> unreached) {
        if (!(copies.presence() instanceof VersionPresence versions)
                || !before.isRead()
                || !before.precedes(answer)
                || !before.version().equals(change.version())) {
            return false;
        }
        Exchange earlierExchange = Exchange.of(before, story.trace());
        List<Fact.Served.Heard> heard = earlierExchange.heard();
        List<NodeId> nodes = heard.stream()
                .filter(reply ->
                        !versions.covers(reply.version()) && unreached.contains(reply.replica()))
                .map(Fact.Served.Heard::replica)
                .filter(node -> !sentRepair(before, earlierExchange, node, versions))
                .toList();
        if (nodes.isEmpty()
                || heard.stream().noneMatch(reply -> versions.covers(reply.version()))) {
            return false;
        }
        story.add(new ReplicationClaim.Unrepaired(answer.invokedNanos(), before, change, nodes));
        return true;
    }

    /**
     * Whether the node that served a read sent the change to a replica meanwhile, other than as
     * part of the write itself.
     */
    private boolean sentRepair(
            Operation read, Exchange readExchange, NodeId replica, VersionPresence versions) {
        Noted made = versions.made();
        return story.facts
                .upTo(Sent.class, readExchange.answeredNanos())
                .anyMatch(sent -> sent.atNanos() >= read.invokedNanos()
                        && sent.from().equals(read.servedBy())
                        && sent.to().equals(replica)
                        && (made == null || sent.cause() != made.cause())
                        && DescriptionSearch.saysKey(sent.message(), versions.key())
                        && DescriptionSearch.saysVersion(sent.message(), versions::covers));
    }

    /**
     * If the answered operation is itself a change, the fact with which its node made it. The story
     * must look at the node just before that.
     */
    private Optional<Noted> ownChange() {
        return answer.isRead() || !answer.command().answers()
                ? Optional.empty()
                : Optional.ofNullable(new VersionPresence(Change.of(answer), story.part).made())
                        .filter(made -> made.node().equals(server)
                                && made.atNanos() > answer.invokedNanos());
    }

    /** Tells why a node with a log answered without an entry. */
    private LossCause tellWhyLogLacked(Change change, ChangePaths paths) {
        long answeredNanos = exchange.answeredNanos();
        ReplicaState state = paths.copies.states.get(server);
        Operation write = change.operation();
        UnnotedLosses unnoted = new UnnotedLosses(story);
        if (story.facts.hasNoted(Fact.Role.class)) {
            rules.tellClockOfRead(server, exchange);
            rules.servingRule(answer).ifPresent(rules::tell);
        }
        if (FormerLeader.tell(server, answeredNanos, story)) {
            return LossCause.UNKNOWN;
        } else if (write != null
                && unnoted.nodesNoteNothing()
                && unnoted.tellUnreached(write, answer)) {
            rules.servingRule(answer).ifPresent(rules::tell);
            unnoted.tellUnsaved(write, answeredNanos);
            return LossCause.UNKNOWN;
        } else if (state == null || unnoted.nodesNoteNothing()) {
            return paths.tellLosses(server::equals);
        }
        if (paths.copies.usurper != null
                && state.applied().epoch() > change.version().epoch()
                && !paths.copies.holders().contains(server)) {
            paths.tellUsurper();
            LossCause cause = paths.tellLosses(node -> true);
            if (write != null) {
                cause = paths.tellHolders(write.returnedNanos(), cause).cause();
                paths.tellRuleOfWriter(cause);
            }
            return cause;
        }
        LossCause cause = paths.tellLosses(server::equals);
        if (!cause.isKnown()
                && state.applied().position() < change.version().position()
                && story.facts.hasNoted(Fact.Apply.class)) {
            RoleSpan role = story.timeline().role(server, answeredNanos);
            if (role != null && role.leads()) {
                story.state(role.began());
            }
            boolean logged = ((EntryPresence) paths.copies.presence()).isLogged(state);
            story.add(new ReplicationClaim.Behind(
                    answeredNanos, change, server, state.applied(), logged));
            Noted committed = paths.copies.presence().made();
            if (logged && committed != null) {
                ChangeMessages.tellNewsOfCommit(committed, server, answeredNanos, story);
            }
        }
        return cause;
    }

    /** Tells which replicas lacked a version when they were asked, and returns them. */
    private Absence tellWhyReplicasLacked(
            Change change, ChangePaths paths, VersionPresence versions) {
        long answeredNanos = exchange.answeredNanos();
        Operation write = change.operation();
        long knownNanos = Math.min(
                write == null ? SimTime.NEVER : write.returnedNanos(), answer.invokedNanos());
        List<NodeId> asked =
                exchange.heard().stream().map(Fact.Served.Heard::replica).toList();
        List<NodeId> lacking = asked.isEmpty() ? List.of(server) : asked;

        LossCause cause = paths.tellLosses(
                node -> lacking.contains(node) || paths.copies.holders().isEmpty());
        if (!new QuorumSets(story, change).mayBeOnlyAccepted()) {
            cause = paths.tellHolders(knownNanos, cause).cause();
        }
        boolean hadChange = asked.isEmpty()
                ? paths.copies.holders().contains(server)
                : exchange.heard().stream().anyMatch(heard -> versions.covers(heard.version()));
        if (Survivors.tell(change, answer, story)) {
            hadChange = true;
        } else if (!cause.isKnown()
                && (hadChange || (write != null && Losses.writes(story.part).contains(write)))) {
            cause = paths.tellEarlierWinner();
        }
        paths.tellOlder(
                knownNanos,
                (node, version) -> version.equals(answer.version())
                        && (lacking.contains(node) || !paths.copies.losses.isEmpty()));
        rules.tellLoweredGuarantee(answer);
        if (!hadChange && !cause.isKnown()) {
            rules.servingRule(answer)
                    .ifPresentOrElse(rules::tell, () -> paths.tellRuleOfWriter(LossCause.UNKNOWN));
        }
        if (asked.isEmpty()
                && !paths.copies.holders().contains(server)
                && story.facts.isNode(server)) {
            story.add(new ReplicationClaim.Lacked(
                    ownChange().map(Noted::atNanos).orElse(answeredNanos), change, server));
        }
        new QuorumSets(story, change).tellHeard(answer, exchange);
        Noted made = versions.made();
        Noted writerRing = made == null ? null : ringStep(made.node(), made.atNanos());
        Noted readerRing = ringStep(server, answeredNanos);
        if (writerRing == null
                || readerRing == null
                || !writerRing.fact().equals(readerRing.fact())) {
            Stream.of(writerRing, readerRing).filter(Objects::nonNull).forEach(step -> {
                story.state(step);
                rules.tellClock(step.node(), step.atNanos());
            });
        }
        return new Absence(lacking, cause);
    }

    /** The last step that a node had taken in a change of the ring; null if there was none. */
    private @Nullable Noted ringStep(NodeId node, long untilNanos) {
        Noted last = null;
        for (Noted noted : story.trace().events().noted(Fact.Ring.class)) {
            last = noted.node().equals(node) && noted.atNanos() <= untilNanos ? noted : last;
        }
        return last;
    }

    /**
     * Tells of an answer that missed no change. It may show siblings, or the result of a wrong
     * merge.
     */
    private void tellWithoutChange(List<Operation> blamed) {
        String key = answer.command().key();
        UnnotedLosses unnoted = new UnnotedLosses(story);
        if (unnoted.nodesNoteNothing()) {
            unnoted.tellMerge(key, 0, exchange.answeredNanos(), reason -> true);
            blamed.stream()
                    .filter(operation -> operation.ok()
                            && !operation.isRead()
                            && !operation.equals(answer)
                            && !operation.precedes(answer))
                    .limit(1)
                    .forEach(operation -> story.add(RetryStory.result(operation)));
        }
        story.acknowledgedChanges(key)
                .filter(operation -> operation.command().equals(new Command.Delete(key))
                        && operation.precedes(answer))
                .reduce((_, later) -> later)
                .ifPresent(deletion -> Survivors.tell(Change.of(deletion), answer, story));
        List<Value> siblings =
                answer.value() instanceof Value.Siblings all ? all.values() : List.of();
        List<Operation> writers = story.part.history().operations().stream()
                .filter(operation -> operation.command() instanceof Command.Write write
                        && write.key().equals(key)
                        && siblings.contains(write.value()))
                .toList();
        if (writers.size() > 1) {
            UnreadWrites.tell(writers.get(1), writers.get(0), story);
        }
        for (Operation change : Stream.concat(blamed.stream(), writers.stream())
                .filter(operation ->
                        operation.ok() && !operation.isRead() && operation.precedes(answer))
                .toList()) {
            new ChangePaths(story, Change.of(change), exchange.answeredNanos()).tellMade();
        }
    }
}
