package dev.anachron.explain.text;

import dev.anachron.base.SimTime;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.Copy;
import dev.anachron.explain.Step;
import dev.anachron.spi.Request;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.FaultType;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cause of a story in which a request came twice or late, or its answer was forged. */
record RequestSummary(Notation say, Claims story, CopyFaultSummary faults) {

    Optional<String> cause() {
        return story.last(Copy.Executed.class)
                .map(this::repeated)
                .or(() -> story.first(Copy.Believed.class).map(this::believed))
                .or(() -> story.first(Conclusion.Altered.class).map(unused -> altered()))
                .or(() -> story.first(Conclusion.TookEffectLate.class).flatMap(this::late))
                .or(() -> story.first(Conclusion.Unwritten.class).flatMap(unused -> forged()));
    }

    private String repeated(Copy.Executed again) {
        String executed = say.name(again.node()) + " executed ";
        if (story.has(Copy.Retried.class)) {
            return say.name(again.operation().client()) + " got no result in time"
                    + faults.obstacle() + " and retried, and " + executed
                    + "the same request again";
        } else if (story.all(Step.Disturbed.class)
                .anyMatch(one -> effect(one) == Disturbance.Effect.DUPLICATED)) {
            faults.mention(FaultType.DUPLICATION);
            return "the network delivered a message twice, and " + executed
                    + "the copy as a new request";
        }
        return executed + "it again as a new request";
    }

    private static Disturbance.@Nullable Effect effect(Step.Disturbed disturbed) {
        Disturbance disturbance = disturbed.message().disturbance();
        return disturbance == null ? null : disturbance.effect();
    }

    private String believed(Copy.Believed believed) {
        faults.mention(FaultType.BYZANTINE);
        int count = believed.nodes().size();
        if (story.has(Copy.Contradicted.class)) {
            faults.mention(FaultType.DELAY);
        }
        return "the Byzantine " + say.names(believed.nodes())
                + (count == 1 ? " sent this reply" : " sent the same reply")
                + story.first(Copy.Contradicted.class)
                        .map(late -> " ahead of the honest " + say.names(late.nodes()))
                        .orElse("")
                + ", and a client believes "
                + (count == 1 ? "a single reply" : count + " equal replies");
    }

    private String altered() {
        faults.mention(FaultType.CORRUPTION);
        return "the answer was altered on its way to the client";
    }

    private Optional<String> forged() {
        Optional<FaultType> type = Stream.of(FaultType.BYZANTINE, FaultType.CORRUPTION)
                .filter(faults::needs)
                .findFirst();
        type.ifPresent(faults::mention);
        return type.map(one -> one == FaultType.BYZANTINE
                ? "a Byzantine node broke the protocol"
                : "the network corrupted a message");
    }

    private Optional<String> late(Conclusion.TookEffectLate late) {
        return story.all(Step.Disturbed.class)
                .filter(one -> one.message().message() instanceof Request
                        && one.atNanos() > late.operation().returnedNanos())
                .findFirst()
                .map(this::lateRequest)
                .or(() -> story.first(Copy.Holders.class)
                        .filter(then -> !then.with().isEmpty())
                        .map(then -> "a time-out undoes nothing: the write had reached "
                                + say.names(then.with()) + faults.obstacle()
                                + ", and stayed there"));
    }

    private String lateRequest(Step.Disturbed request) {
        Stream.of(FaultType.HOLD, FaultType.JAM, FaultType.DELAY).forEach(faults::mention);
        return "the request was held up for "
                + SimTime.length(request.atNanos() - request.sentNanos()) + ", and "
                + say.name(request.message().to()) + " then executed it"
                + story.last(Copy.Stamped.class)
                        .map(one -> " with a new " + VersionSentences.noun(one.stamp()))
                        .orElse("");
    }
}
