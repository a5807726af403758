package dev.anachron.generated;

import dev.anachron.base.SimTime;
import dev.anachron.trace.TraceEvent;

import java.util.BitSet;

/** No message of a handler leaves its node before the handler's saves are flushed. */
final class FlushJudge implements Judge {
    @Override
    public void judge(Result result, Findings findings) {
        BitSet sentFor = new BitSet();
        for (TraceEvent event : result.run().trace().events()) {
            if (event instanceof TraceEvent.Sent sent && sent.cause() > TraceEvent.NO_INPUT) {
                sentFor.set(sent.cause());
            } else if (event instanceof TraceEvent.Saved saved
                    && saved.cause() > TraceEvent.NO_INPUT
                    && sentFor.get(saved.cause())) {
                findings.defect(
                        "a message left before its flush",
                        saved.node() + " at " + SimTime.moment(saved.atNanos()));
                return;
            }
        }
    }
}
