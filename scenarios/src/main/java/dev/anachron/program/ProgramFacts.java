package dev.anachron.program;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.base.Version;
import dev.anachron.program.facts.FactLine;
import dev.anachron.program.facts.NotedLogs;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.Fact;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.text.Nearest;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns the {@code @anachron} lines of one process into facts for the trace, and tracks the role,
 * commit index and state that they report.
 */
final class ProgramFacts implements ConsensusState {
    private static final Described NO_OP = new Phrase("no-op");

    private final NodeContext context;
    private final ProgramRun run;
    private final boolean checksRaft;
    private final SortedMap<NodeId, Long> matchIndexes = new TreeMap<>();
    private Fact.@Nullable Role role;
    private long committed;
    private Version applied = Version.NONE;
    private @Nullable Described state;

    ProgramFacts(NodeContext context, ProgramRun run) {
        this.context = context;
        this.run = run;
        this.checksRaft = context.settings().has(ProgramProtocol.RULES)
                && context.settings().choice(ProgramProtocol.RULES).equals("raft");
    }

    void take(FactLine line, Outbox out) {
        switch (line.kind) {
            case ROLE -> takeRole(line, out);
            case VOTE ->
                note(out, new Fact.Voted(node(line, "candidate"), "term", line.number("term")));
            case PROMISE ->
                note(out, new Fact.Voted(node(line, "proposer"), "ballot", line.number("ballot")));
            case APPEND -> note(out, new Fact.Append(entry(line, "term"), store(line, "term")));
            case ACCEPT ->
                note(out, new Fact.Accepted(entry(line, "ballot"), store(line, "ballot")));
            case CHOSEN -> note(out, chosen(line));
            case TRUNCATE -> note(out, new Fact.Truncate(line.index(1)));
            case RECOVER -> note(out, new Fact.Recover(line.index(0)));
            case COMMIT -> {
                if (line.index(0) != committed) {
                    committed = line.index(0);
                    run.logs.committed(committed);
                    note(out, new Fact.Commit(committed));
                }
            }
            case APPLY ->
                note(out, run.logs.applied(context.self(), apply(line), line.flag("duplicate")));
            case SNAPSHOT -> note(out, new Fact.Snapshot(lastIncluded(line), false));
            case INSTALL -> note(out, new Fact.Snapshot(apply(line), true));
            case MATCH -> matchIndexes.put(node(line, "node"), line.index(0));
            case READ -> note(out, served(line));
            case REFUSE -> out.refuses(party(line), new Phrase(line.text("why")));
            case WAIT -> out.waits(party(line), new Phrase(line.text("what")));
        }
    }

    private Fact chosen(FactLine line) {
        return new Fact.Chosen(
                entry(line, "ballot"),
                store(line, "ballot"),
                line.has("client") ? request(line).command() : null);
    }

    private Fact served(FactLine line) {
        NotedLogs.ClientEntry request = request(line);
        Described how = line.has("how") ? new Phrase(line.text("how")) : Fact.Served.OWN_COPY;
        return new Fact.Served(request.client(), request.serial(), how);
    }

    /** A program may repeat its role, as with each heartbeat. */
    private void takeRole(FactLine line, Outbox out) {
        String word = line.text("role").toLowerCase(Locale.ROOT);
        Fact.Role next = line.has("leads")
                ? new Fact.Role(word, "term", line.number("term"), line.flag("leads"))
                : new Fact.Role(word, line.number("term"));
        if (!next.equals(role)) {
            role = next;
            matchIndexes.clear();
            note(out, next);
        }
    }

    private static Version entry(FactLine line, String epochField) {
        return new Version(line.number(epochField), line.index(1));
    }

    /** Elections compare the term of a snapshot in place of its last entry's (Raft, section 7). */
    private Version lastIncluded(FactLine line) {
        Version last = entry(line, "term");
        if (checksRaft && last.position() == applied.position() && !last.equals(applied)) {
            throw line.malformed("the snapshot ends with an entry of term " + applied.epoch()
                    + "; expected that as 'term'");
        }
        return last;
    }

    private Version apply(FactLine line) {
        applied = entry(line, "term");
        state = line.value("state");
        return applied;
    }

    private Described store(FactLine line, String epochField) {
        Described content = line.has("client")
                ? request(line)
                : Objects.requireNonNullElse(line.value("entry"), NO_OP);
        run.logs.stored(context.self(), entry(line, epochField), content);
        return content;
    }

    private NotedLogs.ClientEntry request(FactLine line) {
        NotedLogs.ClientEntry request =
                run.logs.request(line.text("client"), line.number("msg_id"));
        if (request == null) {
            throw line.malformed(
                    "there was no such request; expected its 'src' as 'client', and its 'msg_id'");
        }
        return request;
    }

    private NodeId party(FactLine line) {
        Request request = run.lastOf(line.text("party"));
        return request == null ? node(line, "party") : request.client();
    }

    private NodeId node(FactLine line, String field) {
        String name = line.text(field);
        return context.nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> line.malformed("unknown node '" + name + "'"
                        + Nearest.expectation(
                                name, context.nodes().stream().map(NodeId::name).toList())));
    }

    boolean hasRole() {
        return role != null;
    }

    Version applied() {
        return applied;
    }

    @Override
    public long matchIndex(NodeId follower) {
        return matchIndexes.getOrDefault(follower, UNKNOWN);
    }

    @Override
    public @Nullable Described stateMachine() {
        return state;
    }

    /** Null if the program has noted no role. */
    @Nullable
    NodeState nodeState() {
        if (role == null) {
            return null;
        }
        NodeState.Fields fields = new NodeState.Fields()
                .epoch(role.era(), role.epoch())
                .count("commit", committed)
                .count("applied", applied.position());
        matchIndexes.forEach(fields::match);
        return new NodeState(role.role(), role.epoch(), role.leads(), fields.list());
    }

    /** The node gets an input with this vector clock. */
    void begins(Map<NodeId, Long> clock) {
        if (checksRaft) {
            run.evidence.begins(context.self(), clock);
        }
    }

    private void note(Outbox out, Fact fact) {
        out.note(fact);
        if (checksRaft) {
            run.evidence.take(context.self(), fact, context.nodes().size());
        }
    }
}
