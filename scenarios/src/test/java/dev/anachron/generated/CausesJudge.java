package dev.anachron.generated;

import dev.anachron.base.NodeId;
import dev.anachron.trace.TraceEvent;

import java.util.HashMap;
import java.util.Map;

/** The recorded cause of a message is an earlier input of its sender. */
final class CausesJudge implements Judge {
    @Override
    public void judge(Result result, Findings findings) {
        Map<Integer, NodeId> handledBy = new HashMap<>();
        for (TraceEvent event : result.run().trace().events()) {
            if (event instanceof TraceEvent.Input input) {
                handledBy.put(input.number(), input.process().owner());
            } else if (event instanceof TraceEvent.Sent sent
                    && sent.cause() != TraceEvent.NO_INPUT
                    && !sent.from().owner().equals(handledBy.get(sent.cause()))) {
                findings.defect("a message with another process's cause", sent.line());
                return;
            }
        }
    }
}
