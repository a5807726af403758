package dev.anachron.program;

import dev.anachron.base.SimTime;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.maelstrom.MaelstromReplies;
import dev.anachron.program.maelstrom.MaelstromWorkload;
import dev.anachron.program.maelstrom.ProgramMessage;
import dev.anachron.program.maelstrom.Topology;
import dev.anachron.program.maelstrom.WireValues;
import dev.anachron.spi.NodeContext;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes the first messages to one process, {@code init} and {@code topology}, checks its answers,
 * and decides when it may get requests. With {@code as-maelstrom}, each step waits until all nodes
 * have answered {@code init} (Maelstrom's db.clj).
 */
final class Handshake {
    /** Maelstrom gives nodes as long to answer {@code init}. */
    private static final long WITHIN_SECONDS = 10;

    private final NodeContext context;
    private final ProgramRun run;
    private final MaelstromWorkload workload;
    private final boolean asMaelstrom;
    private final long startNanos;
    private boolean topologySent;
    private int answers;

    Handshake(NodeContext context, ProgramRun run, MaelstromWorkload workload) {
        this.context = context;
        this.run = run;
        this.workload = workload;
        this.asMaelstrom = ProgramProtocol.isOn(ProgramProtocol.AS_MAELSTROM, context.settings());
        this.startNanos = context.clock().nowNanos();
    }

    JsonObject init() {
        return MaelstromWorkload.body("init")
                .put("msg_id", 1)
                .put("node_id", context.self().name())
                .set("node_ids", Topology.names(context.nodes()));
    }

    /** The message {@code topology}; null unless it is to be sent now. */
    @Nullable
    JsonObject topology() {
        if (!isTopologyDue()) {
            return null;
        }
        topologySent = true;
        return Topology.message(
                        context.settings().choice(ProgramProtocol.TOPOLOGY), context.nodes())
                .put("msg_id", 2);
    }

    boolean isTopologyDue() {
        return workload == MaelstromWorkload.BROADCAST
                && !topologySent
                && (!asMaelstrom || haveAllAnswered());
    }

    private boolean haveAllAnswered() {
        return answers > 0 && run.areInitialized(context.nodes());
    }

    /** Whether the node may get requests. */
    boolean isOver() {
        return !asMaelstrom
                || (haveAllAnswered() && (workload != MaelstromWorkload.BROADCAST || answers > 1));
    }

    void answered(ProgramMessage answer, String line) {
        if (answer.type().equals("error")
                && (asMaelstrom
                        || ProgramProtocol.isOn(
                                ProgramProtocol.STRICT_START, context.settings()))) {
            throw new MisbehavedProgramException("the program refuses 'init' or 'topology': "
                    + WireValues.shown(line) + "\n  (expected 'init_ok' and 'topology_ok')");
        }
        if (asMaelstrom) {
            if (!Objects.equals(answer.body().number("in_reply_to"), answers + 1L)) {
                return; // Maelstrom goes on waiting
            } else if (!answer.type().equals(awaited() + "_ok")) {
                throw new MisbehavedProgramException("the program answered '" + answer.type()
                        + "' to '" + awaited() + "'; expected '" + awaited() + "_ok'");
            } else if (topologySent) {
                MaelstromReplies.checkFields(workload, answer);
            }
        }
        answers++;
        run.initialized(context.self());
    }

    private String awaited() {
        return answers == 0 ? "init" : "topology";
    }

    void checkTime() {
        boolean awaiting = answers == 0 || (asMaelstrom && topologySent && answers == 1);
        if (awaiting && context.clock().nowNanos() - startNanos > WITHIN_SECONDS * SimTime.SECOND) {
            throw new MisbehavedProgramException("the program has not answered '" + awaited()
                    + "' for " + WITHIN_SECONDS + " s; does it flush its output"
                    + (asMaelstrom ? ", and set 'in_reply_to'?" : "?"));
        }
    }
}
