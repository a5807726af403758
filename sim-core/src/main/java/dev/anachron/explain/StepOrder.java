package dev.anachron.explain;

import java.util.Comparator;
import java.util.List;
import dev.anachron.trace.TraceEvent;

import dev.anachron.explain.ConsensusClaim.Miscounted;
import dev.anachron.explain.ConsensusClaim.Reported;
import dev.anachron.explain.ConsensusClaim.Decision;

/** Puts steps in the order of time. Within an instant, a cause comes before its effects. */
final class StepOrder {
    private StepOrder() {}

    static void sort(List<Claim> steps) {
        steps.sort(Comparator.comparingLong(Claim::atNanos).thenComparingInt(StepOrder::rank));
        // The steps whose handlers are known take each other's places in the order of those.
        List<Claim> handled = steps.stream().filter(step -> input(step) != TraceEvent.NO_INPUT)
                .sorted(Comparator.comparingLong(Claim::atNanos).thenComparingInt(StepOrder::input)).toList();
        int next = 0;
        for (int i = 0; i < steps.size(); i++) {
            if (input(steps.get(i)) != TraceEvent.NO_INPUT) {
                steps.set(i, handled.get(next++));
            }
        }
    }

    private static int rank(Claim claim) {
        if (claim instanceof Step.Fault || claim instanceof Step.Clock) {
            return 0;
        } else if (claim instanceof Step.Processes) {
            return 1;
        } else if (claim instanceof Step.Disturbed || claim instanceof Step.Outdated) {
            return 2;
        }
        return claim instanceof ConsensusClaim ? 3 : 4;
    }

    private static int input(Claim step) {
        if (step instanceof Miscounted wrong) {
            return wrong.reply().number();
        } else if (step instanceof Reported reported) {
            return reported.reply().number();
        } else if (step instanceof Decision decision) {
            return decision.noted().cause();
        } else if (step instanceof Step.Disturbed disturbed) {
            return disturbed.message().number();
        }
        return step instanceof Step.Stated stated ? stated.noted().cause() : TraceEvent.NO_INPUT;
    }
}
