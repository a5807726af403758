package dev.anachron.picture.view.story;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.HeldVersion;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.Stamp;
import dev.anachron.explain.text.Narrator;
import dev.anachron.history.Operation;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.story.VersionRow.Arrow;
import dev.anachron.picture.view.story.VersionRow.Cell;
import dev.anachron.picture.view.story.VersionRow.Line;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the claims of a story into rows of a {@link VersionDiagram}: a caption, with cells for what
 * replicas held or an arrow for a message.
 */
final class VersionRows {

    /**
     * The colours for the write that the story follows, one that competes with it, and an older
     * one.
     */
    private static final Role FOLLOWED = Role.WRITE;

    private static final Role RIVAL = Role.THIRD;
    private static final Role OLD = Role.FAINT;

    private static final int LETTERS_AT_MOST = 40;

    private final Claims story;
    private final Narrator narrator;
    private final List<Stamp> stamps;
    private final Version followed;

    VersionRows(Claims story, Narrator narrator) {
        this.story = story;
        this.narrator = narrator;
        this.stamps = story.all(ReplicationClaim.Stamped.class)
                .map(ReplicationClaim.Stamped::stamp)
                .toList();
        this.followed = story.first(ReplicationClaim.Replaced.class)
                .map(replaced -> replaced.held().version())
                .or(() -> story.first(ReplicationClaim.Made.class)
                        .map(made -> made.change().version()))
                .or(() -> story.first(Conclusion.Lost.class)
                        .map(lost -> lost.change().version()))
                .or(() -> story.first(Conclusion.Stale.class)
                        .map(stale -> stale.change().version()))
                .or(() -> stamps.stream().map(Stamp::version).findFirst())
                .or(() -> story.first(EventClaim.Acknowledged.class)
                        .map(acknowledged -> acknowledged.operation().version()))
                .orElse(Version.NONE);
    }

    /** The row of a claim; null if the claim adds nothing to the picture. */
    @Nullable
    VersionRow of(Claim claim) {
        return switch (claim) {
            case ReplicationClaim.OfVersions versions -> ofVersions(versions);
            case ReplicationClaim.OfRequest request -> ofRequest(request, request.operation());
            case ReplicationClaim copy -> ofCopy(copy);
            case Path.Messages messages when isFirstObstacle(messages) -> obstacle(messages);
            case Claim _
            when isPartitionWithoutArrow(claim) || isLoweredGuarantee(claim) ->
                message(claim, null);
            case EventClaim.Disturbed late ->
                message(claim, new Arrow(late.message().from(), late.message().to()));
            case EventClaim.Answered answered -> answer(claim, answered.operation());
            case EventClaim.Seen seen -> answer(claim, seen.operation());
            case EventClaim.Completed completed -> answer(claim, completed.operation());
            case EventClaim.Acknowledged acknowledged
            when !story.has(ReplicationClaim.Made.class) && stamps.isEmpty() ->
                answer(claim, acknowledged.operation());
            default -> null;
        };
    }

    private VersionRow obstacle(Path.Messages messages) {
        boolean lost = messages.end() == Path.End.LOST
                || messages.end() == Path.End.RECEIVER_DOWN
                || messages.end() == Path.End.QUEUE_FULL;
        String delay = messages.tookNanos() > 0
                ? "takes " + SimTime.length(messages.tookNanos())
                : "held up";
        return message(
                messages,
                messages.by().size() == 1
                        ? new Arrow(
                                messages.by().getFirst(), messages.to(), lost, lost ? "" : delay)
                        : null);
    }

    private boolean isPartitionWithoutArrow(Claim claim) {
        return claim instanceof EventClaim.Fault fault
                && fault.event().began()
                && fault.event().description().type() == FaultType.PARTITION
                && !story.has(Path.Messages.class);
    }

    private static boolean isLoweredGuarantee(Claim claim) {
        return claim instanceof Path.Refused refused && refused.lowersGuarantee();
    }

    private boolean isFirstObstacle(Path.Messages messages) {
        return story.all(Path.Messages.class)
                .filter(some -> some.end() != Path.End.IGNORED)
                .min(Comparator.comparing(some -> some.fault() == null))
                .filter(messages::equals)
                .isPresent();
    }

    private @Nullable VersionRow ofVersions(ReplicationClaim.OfVersions claim) {
        return switch (claim) {
            case ReplicationClaim.Stamped stamped ->
                row(claim, Role.MARK, cell(stamped.stamp().node(), stamped.stamp()));
            case ReplicationClaim.Outnumbered lost ->
                row(claim, Role.VIOLATION, lost.nodes(), node -> cell(node, lost.winner()));
            case ReplicationClaim.KeptLast kept ->
                row(claim, Role.VIOLATION, cell(kept.node(), kept.last()));
            case ReplicationClaim.Confirmed confirmed -> confirmed(confirmed, confirmed.write());
            case ReplicationClaim.Heard heard -> heard(heard, heard.operation());
            case ReplicationClaim.HintDiscarded hint ->
                gone(claim, List.of(hint.node()), "discarded");
            // An overlap has no row, and a story of a surviving value has no such diagram.
            case ReplicationClaim.Overlap _, ReplicationClaim.Survived _ -> null;
        };
    }

    private @Nullable VersionRow ofCopy(ReplicationClaim claim) {
        return switch (claim) {
            case ReplicationClaim.Made made
            when made.noted().fact() instanceof Fact.Written write
                    && stamp(write.version()).isEmpty()
                    && !story.has(ReplicationClaim.Confirmed.class) ->
                row(claim, Role.MARK, cell(made.noted().node(), write));
            case ReplicationClaim.Replaced replaced ->
                row(claim, Role.VIOLATION, replaced.nodes(), node -> cell(node, replaced.by()));
            case ReplicationClaim.Older older
            when story.has(ReplicationClaim.Gone.class) ->
                row(claim, Role.MARK, cell(older.node(), older.older()));
            case ReplicationClaim.Gone gone ->
                gone(
                        claim,
                        gone.nodes(),
                        gone.event() instanceof Noted ? "forgotten" : "not on disk");
            case ReplicationClaim.Rule _ -> message(claim, null);
            case ReplicationClaim.Unsaved unsaved ->
                gone(claim, List.of(unsaved.node()), "crashed");
            case ReplicationClaim.Decided decided ->
                merge(claim, decided.reason().party(), decided.reason().node());
            case ReplicationClaim.Merged merged
            when !story.has(ReplicationClaim.Decided.class) ->
                merge(claim, merged.message().from(), merged.message().to());
            default -> null;
        };
    }

    private VersionRow ofRequest(ReplicationClaim.OfRequest claim, Operation operation) {
        Command command = operation.command();
        String call = CommandWords.brief(command);
        NodeId client = operation.client().owner();
        return switch (claim) {
            case ReplicationClaim.Executed executed
            when executed.again() ->
                row(
                        claim,
                        Role.VIOLATION,
                        new Cell(executed.node(), FOLLOWED, call, "second time"));
            case ReplicationClaim.Executed executed ->
                row(claim, Role.MARK, new Cell(executed.node(), FOLLOWED, call, "first time"));
            case ReplicationClaim.Retried retried ->
                message(claim, new Arrow(client, retried.node()));
            case ReplicationClaim.Believed believed -> {
                Line lie = value(command, operation.value());
                yield row(
                                claim,
                                Role.VIOLATION,
                                believed.nodes(),
                                node -> new Cell(node, Role.VIOLATION, lie, "Byzantine"))
                        .framing(believed.nodes());
            }
            case ReplicationClaim.Contradicted late ->
                row(
                        claim,
                        Role.MARK,
                        late.nodes(),
                        node -> new Cell(node, FOLLOWED, value(command, late.value()), "too late"));
            case ReplicationClaim.GaveUp _ ->
                row(claim, Role.MARK, new Cell(client, OLD, call, "timed out"));
        };
    }

    private VersionRow confirmed(ReplicationClaim.Confirmed confirmed, Fact.Written write) {
        Stream<Cell> counted = confirmed.replicas().stream()
                .map(node -> new Cell(
                        node,
                        FOLLOWED,
                        value(write.command(), write.value()),
                        confirmed.hints().contains(node) ? "only a hint" : "confirmed"));
        Stream<Cell> others =
                confirmed.others().stream().map(held -> cell(held, write.command(), ""));
        int size = confirmed.replicas().size();
        String caption = write.client().owner() + "'s " + CommandWords.owned(write.command())
                + " was acknowledged by "
                + (size == 1 ? "one replica." : "a write quorum of " + size + ".");
        List<Cell> cells = Stream.concat(counted, others).toList();
        return new VersionRow(confirmed.atNanos(), caption, Role.WRITE, cells)
                .framing(confirmed.replicas());
    }

    private VersionRow heard(ReplicationClaim.Heard heard, Operation read) {
        List<NodeId> current = HeldVersion.currentNodes(heard.replicas());

        String caption = result(read) + " from a read quorum of "
                + heard.replicas().size() + ", in which "
                + (current.isEmpty() ? "no replica" : NodeId.list(current)) + " had the write.";
        List<Cell> cells = new ArrayList<>();
        heard.replicas().forEach(held -> cells.add(cell(held, read.command(), "answered")));
        heard.others().forEach(held -> cells.add(cell(held, read.command(), "")));
        Role role = isWrong(read) ? Role.VIOLATION : Role.READ;
        return new VersionRow(heard.atNanos(), caption, role, cells)
                .framing(HeldVersion.nodes(heard.replicas()));
    }

    private @Nullable VersionRow answer(Claim claim, Operation operation) {
        NodeId server = operation.servedBy();
        if (server == null
                || story.all(ReplicationClaim.Heard.class)
                        .anyMatch(heard -> heard.operation().equals(operation))) {
            return null;
        }
        Role role = isWrong(operation) ? Role.VIOLATION : Role.MARK;
        if (operation.isRead()) {
            Role colour =
                    stamp(operation.version()).isPresent() ? colour(operation.version()) : OLD;
            Line value = value(operation.command(), operation.value());
            Cell cell = new Cell(server, colour, value, "answered");
            String caption = result(operation) + " at " + server + ".";
            return new VersionRow(claim.atNanos(), caption, role, List.of(cell));
        }
        Line returned = operation.command().answers()
                ? new Line("returned ", Value.brief(operation.value()))
                : Line.of("done");
        Line call = Line.of(CommandWords.brief(operation.command()));
        Cell cell = new Cell(server, colour(operation.version()), call, returned);
        return row(claim, role, cell);
    }

    private boolean isWrong(Operation operation) {
        return story.first(Conclusion.class)
                .filter(end -> end instanceof Conclusion.TookEffectLate late
                        ? late.found().equals(operation)
                        : !(end instanceof Conclusion.Diverged)
                                && end instanceof Claim.OfOperation ofOperation
                                && ofOperation.operation().equals(operation))
                .isPresent();
    }

    private String result(Operation read) {
        String key = read.command().key();
        Line value = value(read.command(), read.value());
        return read.client().owner()
                + (read.value().equals(Value.NIL)
                        ? " got no value of " + key
                        : " read " + value.prefix()
                                + TextWidth.brief(value.text(), LETTERS_AT_MOST));
    }

    private VersionRow gone(Claim claim, List<NodeId> nodes, String cellText) {
        return row(
                claim, Role.VIOLATION, nodes, node -> new Cell(node, Role.VIOLATION, cellText, ""));
    }

    private VersionRow message(Claim claim, @Nullable Arrow arrow) {
        return withoutCells(claim, Role.PLAIN, arrow);
    }

    private VersionRow merge(Claim claim, NodeId from, NodeId to) {
        return withoutCells(claim, Role.VIOLATION, new Arrow(from, to));
    }

    private VersionRow withoutCells(Claim claim, Role role, @Nullable Arrow arrow) {
        return new VersionRow(claim.atNanos(), sentence(claim), role, List.of(), List.of(), arrow);
    }

    private VersionRow row(Claim claim, Role role, Cell cell) {
        return new VersionRow(claim.atNanos(), sentence(claim), role, List.of(cell));
    }

    private VersionRow row(
            Claim claim, Role role, List<NodeId> nodes, Function<NodeId, Cell> cell) {
        return new VersionRow(
                claim.atNanos(), sentence(claim), role, nodes.stream().map(cell).toList());
    }

    private String sentence(Claim claim) {
        return narrator.sentence(claim).text();
    }

    private Optional<Stamp> stamp(Version version) {
        return stamps.stream().filter(stamp -> stamp.version().equals(version)).findFirst();
    }

    private Role colour(Version version) {
        return version.equals(followed) ? FOLLOWED : RIVAL;
    }

    private Cell cell(NodeId node, Stamp stamp) {
        Stamp other = stamps.stream()
                .filter(candidate -> !candidate.version().equals(stamp.version()))
                .findFirst()
                .orElse(stamp);
        return new Cell(
                node,
                colour(stamp.version()),
                value(stamp.command(), stamp.value()),
                new Line(stamp.isTime() ? "timestamp " : "version ", stamp.text(other)));
    }

    private Cell cell(NodeId node, Fact.Written write) {
        return stamp(write.version())
                .map(stamp -> cell(node, stamp))
                .orElseGet(() -> new Cell(
                        node, colour(write.version()), value(write.command(), write.value()), ""));
    }

    private Cell cell(HeldVersion held, Command command, String note) {
        Role role = held.current() ? FOLLOWED : stamp(held.version()).isPresent() ? RIVAL : OLD;
        return new Cell(held.node(), role, value(command, held.value()), note);
    }

    /**
     * The text of a value. For a larger set, the text only says whether it has the story's item.
     */
    private Line value(Command command, Value value) {
        Command change = story.first(EventClaim.Acknowledged.class)
                .map(acknowledged -> acknowledged.operation().command())
                .orElse(command);
        Value item = change instanceof Command.Insert insert
                ? insert.item()
                : change instanceof Command.Remove remove ? remove.item() : null;
        if (item != null && Value.items(value).size() > 2) {
            return new Line(
                    command.key() + " ",
                    (Value.items(value).contains(item) ? "with " : "without ") + item.text());
        }
        return value.equals(Value.NIL)
                ? Line.of("no value")
                : new Line(command.key() + " = ", Value.brief(value));
    }
}
