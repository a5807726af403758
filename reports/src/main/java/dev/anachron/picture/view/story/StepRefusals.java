package dev.anachron.picture.view.story;

import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.report.script.Replies;
import dev.anachron.spi.Response;
import dev.anachron.trace.Reason;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.Comparator;
import java.util.List;

/**
 * Finds out from the trace why a script's step was refused or kept waiting, and whether a leader
 * really acted as one for it.
 */
record StepRefusals(Dossier run) {
    /**
     * Why a step did not succeed, in the words of the first node that kept it waiting or refused
     * it.
     */
    String reason(Operation step) {
        if (step.ok()) {
            return "";
        }
        Reason.Kind decisive = Replies.to(step, run) == Replies.ONLY_REFUSALS
                ? Reason.Kind.REFUSES
                : Reason.Kind.WAITS;
        return run.trace().reasons().stream()
                .filter(reason -> reason.kind() != Reason.Kind.ACTS
                        && reason.party().equals(step.client())
                        && step.invokedNanos() <= reason.atNanos()
                        && reason.atNanos() <= step.returnedNanos())
                .min(Comparator.comparing(reason -> reason.kind() != decisive))
                .map(reason -> " " + reason.node()
                        + (reason.kind() == Reason.Kind.WAITS
                                ? " waited for " + reason.why() + "."
                                : " refused (" + reason.why() + ")."))
                .orElse("");
    }

    /**
     * A leader that tells clients that it knows no leader does not act as one. Its reply to this
     * step counts, or else its latest.
     */
    boolean actsAsLeader(RoleSpan role, Operation step, long atNanos) {
        if (!role.leads()) {
            return false;
        }
        List<Sent> replies = run.trace()
                .of(Sent.class)
                .filter(sent -> sent.from().equals(role.node())
                        && role.contains(sent.atNanos())
                        && sent.message() instanceof Response)
                .toList();
        return replies.stream()
                .filter(sent -> sent.to().equals(step.client())
                        && atNanos <= sent.atNanos()
                        && sent.atNanos() <= step.returnedNanos())
                .findFirst()
                .or(() -> replies.stream()
                        .filter(sent -> sent.atNanos() <= atNanos)
                        .reduce((_, later) -> later))
                .filter(sent -> sent.message() instanceof Response.Redirect redirect
                        && redirect.leader() == null)
                .isEmpty();
    }
}
