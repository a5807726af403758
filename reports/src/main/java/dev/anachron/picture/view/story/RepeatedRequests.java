package dev.anachron.picture.view.story;

import dev.anachron.base.Counts;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

/**
 * Words a remark for a script's write whose request reached its node more than once, since it may
 * then have been applied more than once.
 */
final class RepeatedRequests {
    private RepeatedRequests() {}

    /**
     * A sentence after a space; empty if the node got the step's request once. A redirected attempt
     * does not count.
     */
    static String of(Operation step, Trace trace) {
        if (step.isRead()) {
            return "";
        }
        long serial = -1;
        int deliveries = 0;
        int executed = 0;
        boolean answered = false;
        boolean askedAgain = false;
        for (TraceEvent event : trace.events()) {
            if (event.atNanos() > step.returnedNanos()) {
                break;
            } else if (event.atNanos() < step.invokedNanos()) {
                continue;
            }
            switch (event) {
                case Delivered came
                when came.from().equals(step.client())
                        && came.to().equals(step.servedBy())
                        && came.message() instanceof Request request
                        && request.command().equals(step.command()) -> {
                    serial = request.serial();
                    deliveries++;
                    askedAgain |= answered;
                }
                case Sent sent
                when sent.from().equals(step.servedBy())
                        && sent.to().equals(step.client())
                        && sent.message() instanceof Response response -> {
                    if (response.serial() == serial) {
                        deliveries -= response instanceof Response.Redirect ? 1 : 0;
                        answered |= response instanceof Response.Done;
                    }
                }
                case Noted noted
                when noted.node().equals(step.servedBy())
                        && noted.fact() instanceof Fact.Apply apply
                        && apply.effective()
                        && step.command().equals(apply.command()) -> executed++;
                default -> {}
            }
        }
        return deliveries < 2
                ? ""
                : " " + step.servedBy() + " got it " + Counts.times(deliveries)
                        + (step.ok() && askedAgain && executed == 1
                                ? ", knew the request and repeated its answer."
                                : ".");
    }
}
