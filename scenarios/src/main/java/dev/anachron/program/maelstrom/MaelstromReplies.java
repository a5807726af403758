package dev.anachron.program.maelstrom;

import dev.anachron.base.Command;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.maelstrom.MaelstromWorkload.End;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks and counts a program's replies as strictly as Maelstrom's clients do (its client.clj and
 * workloads.md), for {@code as-maelstrom}.
 */
public final class MaelstromReplies {
    private static final Map<String, String> RESULT_FIELDS = Map.of(
            "echo_ok",
            "echo",
            "generate_ok",
            "id",
            "txn_ok",
            "txn",
            "send_ok",
            "offset",
            "poll_ok",
            "msgs",
            "list_committed_offsets_ok",
            "offsets");

    /**
     * The workloads whose clients in Maelstrom do not use {@code with-errors}, so an error leaves
     * the outcome unknown.
     */
    private static final Set<MaelstromWorkload> WITHOUT_FAILURES = Set.of(
            MaelstromWorkload.G_SET, MaelstromWorkload.G_COUNTER, MaelstromWorkload.PN_COUNTER);

    private MaelstromReplies() {}

    /**
     * Converts {@code end}, Anachron's usual reading of a reply, into the result that Maelstrom
     * would record.
     */
    public static End counted(
            End end, MaelstromWorkload workload, Command command, ProgramMessage reply) {
        if (!reply.type().equals("error")) {
            checkFields(workload, reply);
            return end;
        } else if (WITHOUT_FAILURES.contains(workload) && !command.readsOnly()) {
            return new End.Unknown();
        }
        return end instanceof End.Refused || (end instanceof End.Unknown && !command.readsOnly())
                ? end
                : new End.Refused("error " + reply.body().raw("code"));
    }

    public static void checkFields(MaelstromWorkload workload, ProgramMessage reply) {
        String result =
                reply.type().equals("read_ok") ? workload.field() : RESULT_FIELDS.get(reply.type());
        List<String> allowed = Stream.concat(
                        Stream.of("type", "in_reply_to", "msg_id"), Stream.ofNullable(result))
                .toList();
        for (String field : reply.body().values().keySet()) {
            if (!allowed.contains(field)) {
                throw new MisbehavedProgramException("the program's '" + reply.type()
                        + "' has the field '" + field + "', which Maelstrom refuses; expected only "
                        + String.join(", ", allowed));
            }
        }
        if (reply.body().raw("msg_id") != null && reply.body().number("msg_id") == null) {
            throw WireValues.malformed(reply.body(), "msg_id", "a whole number");
        }
    }
}
