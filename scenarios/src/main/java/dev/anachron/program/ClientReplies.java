package dev.anachron.program;

import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.maelstrom.MaelstromReplies;
import dev.anachron.program.maelstrom.MaelstromWorkload;
import dev.anachron.program.maelstrom.ProgramMessage;
import dev.anachron.program.maelstrom.RawObject;
import dev.anachron.program.maelstrom.Services;
import dev.anachron.program.maelstrom.WireValues;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns a program's messages to clients into responses. */
record ClientReplies(NodeContext context, ProgramRun run, MaelstromWorkload workload) {
    private static final Long UNAVAILABLE_CODE = 11L;

    /**
     * Checks a program's reply and passes it on to its client. The node has applied its log up to
     * {@code applied}.
     */
    void answer(String client, ProgramMessage reply, Version applied, Outbox out) {
        Request request = run.lastOf(client);
        if (request == null) {
            throw new MisbehavedProgramException(
                    "the program sends '" + reply.type() + "' to '" + client
                            + "'; expected a node, a client that has asked, or one of "
                            + String.join(", ", Services.NAMES) + ", " + ProgramDisk.NAME);
        }
        Long id = reply.body().number("in_reply_to");
        if (id == null) {
            throw new MisbehavedProgramException("the program sends '" + reply.type() + "' to "
                    + client + " without a number in 'in_reply_to'; expected the 'msg_id' of the"
                    + " request, which was " + request.serial());
        }
        if (id != request.serial()) {
            return; // the client has given up this request
        }
        run.answered();
        MaelstromWorkload.End end = workload.end(request.command(), reply.body(), run.names);
        if (ProgramProtocol.isOn(ProgramProtocol.AS_MAELSTROM, context.settings())) {
            end = MaelstromReplies.counted(end, workload, request.command(), reply);
        }
        if (end instanceof MaelstromWorkload.End.Done done) {
            if (!request.command().readsOnly()
                    && !done.value().equals(Value.of(false))
                    && ProgramProtocol.isOn(ProgramProtocol.COMPLETE_FACTS, context.settings())
                    && !run.logs.isCommitted(request)) {
                throw new MisbehavedProgramException(
                        "the program acknowledges " + request.client().owner() + "'s "
                                + request.command().text()
                                + ", which is in no committed entry; expected the facts 'append' and 'commit' first");
            }
            Version version = run.logs.version(request, done.value(), applied);
            out.reply(request, request.done(done.value(), version, applied));
        } else if (end instanceof MaelstromWorkload.End.Refused refused) {
            boolean redirects = ProgramProtocol.isOn(ProgramProtocol.REDIRECTS, context.settings())
                    && UNAVAILABLE_CODE.equals(reply.body().number("code"));
            Response response = redirects
                    ? new Response.Redirect(
                            request.serial(), request.attempt(), leader(reply.body()))
                    : new Response.Refused(
                            request.serial(), request.attempt(), new Phrase(refused.why()));
            out.reply(request, response);
        }
    }

    private @Nullable NodeId leader(RawObject error) {
        if (List.of("null", "\"\"").contains(error.values().getOrDefault("leader", "null"))) {
            return null;
        }
        return context.nodes().stream()
                .filter(node -> node.name().equals(error.text("leader")))
                .findFirst()
                .orElseThrow(() -> WireValues.malformed(error, "leader", "the name of a node"));
    }
}
