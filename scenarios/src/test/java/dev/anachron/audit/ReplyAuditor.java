package dev.anachron.audit;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.report.script.Steps;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.stream.Stream;

/** Compares "no answer", "no result" and "refused" with the replies that reached the client. */
record ReplyAuditor(Judged judged, Audits audits) {
    /** Each request needs a pass through the trace. */
    private static final int REQUESTS = 4;

    void audit() {
        judged.run().history().operations().stream()
                .filter(one -> !one.ok())
                .limit(REQUESTS)
                .forEach(this::audit);
    }

    private void audit(Operation failed) {
        List<Sent> attempts = attempts(failed);
        if (attempts.isEmpty()) {
            return;
        }
        List<Boolean> refused =
                attempts.stream().map(one -> wasRefused(one, failed)).toList();
        for (String words : List.of(
                Steps.ending(failed, judged.dossier()), Steps.failure(failed, judged.dossier()))) {
            String sentence = failed.client() + " " + failed.command().text() + " " + words;
            if (words.contains("no answer")) {
                audits.expect("no answer", sentence, !refused.contains(true));
            } else if (words.contains("no result")) {
                audits.expect(
                        "no result",
                        sentence,
                        refused.contains(true)
                                && (refused.contains(false)
                                        || failed.command() instanceof Command.Transaction));
            } else if (words.startsWith("was refused")) {
                // Only the refusals of late attempts may still be on their way.
                audits.expect("was refused", sentence, refused.get(0));
            } else if (words.equals("refused")) {
                audits.expect("refused", sentence, refused.contains(true));
            }
        }
    }

    private List<Sent> attempts(Operation request) {
        return judged.run()
                .trace()
                .of(Sent.class)
                .filter(sent -> sent.from().equals(request.client())
                        && sent.atNanos() >= request.invokedNanos()
                        && sent.atNanos() < request.returnedNanos()
                        && sent.message() instanceof Request asked
                        && asked.command().equals(request.command()))
                .toList();
    }

    private boolean wasRefused(Sent attempt, Operation request) {
        Request asked = (Request) attempt.message();
        return replies(attempt.from(), attempt.atNanos(), request.returnedNanos())
                .anyMatch(reply -> !(reply instanceof Response.Done)
                        && reply.serial() == asked.serial()
                        && reply.attempt() == asked.attempt());
    }

    private Stream<Response> replies(NodeId client, long fromNanos, long toNanos) {
        return judged.run()
                .trace()
                .of(Delivered.class)
                .filter(got -> got.to().equals(client)
                        && got.atNanos() >= fromNanos
                        && got.atNanos() <= toNanos)
                .flatMap(got -> PathAuditor.response(got.message()).stream());
    }
}
