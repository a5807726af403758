package dev.anachron.explain;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The story of a wrong answer: which change it missed, and why its node did not have that change. */
final class ReadStory {
    private static final int OTHER_READS_AT_MOST = 2;

    private final StoryBuilder story;
    private final Operation answer;
    private final NodeId server;
    private final Exchange exchange;

    private ReadStory(StoryBuilder story, Operation answer) {
        this.story = story;
        this.answer = answer;
        this.server = Objects.requireNonNull(answer.servedBy());
        this.exchange = Exchange.of(answer, story.trace());
    }

    /**
     * Tells of a read, or of a change whose answer shows the object.
     *
     * @param blamed all operations of the verdict
     */
    static List<Claim> of(Operation answer, List<Operation> blamed, StoryBuilder story) {
        return new ReadStory(story, answer).tell(blamed);
    }

    private List<Claim> tell(List<Operation> blamed) {
        long answeredNanos = exchange.answeredNanos();
        if (exchange.wasAltered(story.trace())) {
            story.add(new Step.Asked(answer.invokedNanos(), answer, null));
            Stream.ofNullable(exchange.completed()).forEach(story::goBackFrom);
            return story.end(
                    answer.invokedNanos(),
                    answer.returnedNanos(),
                    new Conclusion.Altered(answer.returnedNanos(), answer));
        }
        MissedChange missed = MissedChange.of(answer, blamed, story.part);
        Conclusion conclusion = missed.conclusion();
        long sinceNanos = blamed.stream()
                .mapToLong(Operation::invokedNanos)
                .reduce(answer.invokedNanos(), Math::min);
        Change change = missed.change();
        if (change != null) {
            sinceNanos = follow(change);
        } else {
            conclusion = tellWithoutChange(blamed, conclusion);
        }
        List<Operation> reads = blamed.stream()
                .filter(one -> one.ok()
                        && one.isRead()
                        && one.id() != answer.id()
                        && one.invokedNanos() < answeredNanos)
                .toList();
        StoryBuilder.last(reads, OTHER_READS_AT_MOST)
                .forEach(read -> story.add(
                        new Step.Seen(read.returnedNanos(), read, missed.item(), sources(read))));
        tellExchange(missed.item());
        return story.end(sinceNanos, answeredNanos, conclusion);
    }

    private void tellExchange(@Nullable Value item) {
        Sent asked = exchange.asked();
        if (!server.equals(answer.client())) {
            story.add(
                    asked == null
                            ? new Step.Asked(answer.invokedNanos(), answer, null)
                            : new Step.Asked(asked.atNanos(), answer, server));
        }
        boolean logged = answer.isRead()
                && !story.part.history().circumstances().leaderless()
                && story.trace()
                        .of(Noted.class)
                        .takeWhile(noted -> noted.atNanos() <= exchange.answeredNanos())
                        .anyMatch(noted -> answer.version()
                                .equals(
                                        noted.fact() instanceof Fact.Append append
                                                ? append.entry()
                                                : noted.fact() instanceof Fact.Apply apply
                                                        ? apply.entry()
                                                        : null));
        story.add(new Step.Answered(
                exchange.answeredNanos(),
                answer,
                server,
                exchange.account(),
                logged ? answer.version() : Version.NONE,
                item));
        Stream.ofNullable(exchange.completed()).forEach(story::goBackFrom);
    }

    /** The replicas that gave a node the version with which it answered. */
    private List<NodeId> sources(Operation read) {
        return Exchange.of(read, story.trace()).heard().stream()
                .filter(heard -> heard.version().equals(read.version()))
                .map(Fact.Served.Heard::replica)
                .toList();
    }

    /** Follows the change up to the answer; returns when it was made. */
    private long follow(Change change) {
        long answeredNanos = exchange.answeredNanos();
        ChangePaths paths = new ChangePaths(story, change, answeredNanos);
        Copies copies = paths.copies;
        paths.tellMade();
        List<NodeId> lacking = copies.presence() instanceof VersionPresence versions
                ? ofVersions(change, paths, versions)
                : ofLog(change, paths);
        // A node that had it and lost it could have got it back from the others.
        List<NodeId> concerned = lacking.stream().allMatch(copies::got) && !copies.losses.isEmpty()
                ? story.part.shard().nodes()
                : lacking;
        paths.tellMessages(
                concerned.stream()
                        .filter(node -> !copies.gains.containsKey(node))
                        .toList(),
                answeredNanos);
        return paths.madeNanos(answer.invokedNanos());
    }

    /** Tells why a node with a log answered without an entry; returns it if its log lacked the entry. */
    private List<NodeId> ofLog(Change change, ChangePaths paths) {
        long answeredNanos = exchange.answeredNanos();
        ReplicaState state = paths.copies.states.get(server);
        if (tellUnaware(server, answeredNanos, story) || state == null) {
            return List.of(server);
        }
        Copy.ElectedWithout usurper = paths.copies.usurper;
        if (usurper != null
                && state.applied().epoch() > change.version().epoch()
                && !paths.copies.holders().contains(server)) {
            paths.tellUsurper();
            paths.tellLosses(node -> true);
        } else if (!paths.tellLosses(server::equals)
                && state.applied().position() < change.version().position()
                && story.trace().events().hasNoted(Fact.Apply.class)) {
            story.add(new Copy.Behind(
                    answeredNanos,
                    change,
                    server,
                    state.applied(),
                    ((EntryPresence) paths.copies.presence()).isLogged(state)));
        }
        return List.of(server);
    }

    /** Tells which replicas lacked a version when they were asked, and returns them. */
    private List<NodeId> ofVersions(Change change, ChangePaths paths, VersionPresence versions) {
        long answeredNanos = exchange.answeredNanos();
        Operation told = change.operation();
        long knownNanos = Math.min(
                told == null ? SimTime.NEVER : told.returnedNanos(), answer.invokedNanos());
        List<NodeId> asked =
                exchange.heard().stream().map(Fact.Served.Heard::replica).toList();
        List<NodeId> lacking = asked.isEmpty() ? List.of(server) : asked;
        paths.tellHolders(knownNanos);
        paths.tellLosses(
                node -> lacking.contains(node) || paths.copies.holders().isEmpty());
        paths.tellOlder(knownNanos, answer.version()::equals);
        if (asked.isEmpty()
                && !paths.copies.holders().contains(server)
                && story.part.shard().nodes().contains(server)) {
            story.add(new Copy.Lacked(answeredNanos, change, server));
        } else if (!asked.isEmpty()
                && exchange.heard().stream().noneMatch(heard -> versions.covers(heard.version()))) {
            story.add(new Copy.Heard(answeredNanos, change, server, asked));
        }
        Noted made = versions.made();
        Noted writing = made == null ? null : ringStep(made.node(), made.atNanos());
        Noted reading = ringStep(server, answeredNanos);
        if (writing != null && (reading == null || !writing.fact().equals(reading.fact()))) {
            Stream.of(writing, reading).filter(Objects::nonNull).forEach(story::state);
        }
        return lacking;
    }

    private @Nullable Noted ringStep(NodeId node, long untilNanos) {
        Noted last = null;
        for (Noted noted : story.trace().events().noted(Fact.Ring.class)) {
            last = noted.node().equals(node) && noted.atNanos() <= untilNanos ? noted : last;
        }
        return last;
    }

    /** Tells that a node still led although another one led a later epoch; returns whether that is so. */
    static boolean tellUnaware(NodeId node, long atNanos, StoryBuilder story) {
        RoleSpan own = story.timeline().role(node, atNanos);
        if (own == null || !own.leads()) {
            return false;
        }
        Optional<Noted> later = story.timeline().leaderships().stream()
                .filter(led -> led.fromNanos() <= atNanos && led.epoch() > own.epoch())
                .max(Comparator.comparingLong(RoleSpan::epoch))
                .map(Span::began);
        later.ifPresent(election -> {
            story.state(election);
            story.add(new Step.Unaware(atNanos, own.began(), election));
        });
        return later.isPresent();
    }

    /** An answer that missed nothing may show too much: a request that was executed twice, or siblings. */
    private Conclusion tellWithoutChange(List<Operation> blamed, Conclusion otherwise) {
        String key = answer.command().key();
        long untilNanos = blamed.stream()
                .mapToLong(Operation::latestEffectNanos)
                .reduce(answer.returnedNanos(), Math::max);
        Map<Described, SortedMap<Version, Noted>> byContent = new LinkedHashMap<>();
        for (Noted noted : story.trace().events().noted(Fact.Apply.class)) {
            Fact.Apply apply = (Fact.Apply) noted.fact();
            Command command = apply.command();
            if (noted.node().equals(server)
                    && noted.atNanos() <= untilNanos
                    && apply.effective()
                    && command != null
                    && !command.readsOnly()
                    && command.key().equals(key)) {
                byContent
                        .computeIfAbsent(apply.content(), unused -> new TreeMap<>())
                        .putIfAbsent(apply.entry(), noted);
            }
        }
        List<Noted> repeated = byContent.values().stream()
                .filter(entries -> entries.size() > 1)
                .findFirst()
                .map(entries -> List.copyOf(entries.values()))
                .orElse(List.of());
        if (!repeated.isEmpty() && otherwise instanceof Conclusion.Unexplained) {
            story.add(new Copy.Repeated(repeated.get(repeated.size() - 1).atNanos(), repeated));
            return new Conclusion.DoneAgain(
                    story.latestNanos(answer.returnedNanos()), repeated.size());
        }
        List<Value> siblings =
                answer.value() instanceof Value.Siblings all ? all.values() : List.of();
        Stream<Operation> writers = story.part.history().operations().stream()
                .filter(one -> one.command() instanceof Command.Write write
                        && write.key().equals(key)
                        && siblings.contains(write.value()));
        for (Operation change : Stream.concat(blamed.stream(), writers)
                .filter(one -> one.ok() && !one.isRead() && one.precedes(answer))
                .toList()) {
            new ChangePaths(story, Change.of(change), exchange.answeredNanos()).tellMade();
        }
        return otherwise;
    }
}
