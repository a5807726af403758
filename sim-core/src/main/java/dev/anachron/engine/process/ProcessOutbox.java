package dev.anachron.engine.process;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.recording.CauseRecorder;
import dev.anachron.engine.recording.FaultCounters;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.Heartbeats;
import dev.anachron.spi.internal.Instructions;
import dev.anachron.spi.internal.Journal;
import dev.anachron.spi.internal.RuleLog;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.trace.LogLine;
import dev.anachron.trace.Reason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outbox that a handler gets. It collects the handler's {@link Effects}, and passes its log
 * lines and reasons for waiting or refusing to the records.
 */
final class ProcessOutbox implements Outbox, Journal, RuleLog, Heartbeats, Instructions {
    /** Null between handlers. */
    @Nullable
    Effects effects;

    private final NodeId id;
    private final EventLoop loop;
    private final ProcessContext.Sender sender;
    private final @Nullable CauseRecorder causes;
    private final @Nullable FaultCounters faults;

    ProcessOutbox(
            NodeId id,
            ProcessContext context,
            @Nullable CauseRecorder causes,
            @Nullable FaultCounters faults) {
        this.faults = faults;
        this.id = id;
        this.loop = context.loop();
        this.sender = context.sender();
        this.causes = causes;
    }

    private Effects checked(@Nullable Object argument, String kind) {
        if (effects == null) {
            throw new IllegalStateException(
                    "this outbox belongs to a handler that has ended, or to another node; use the one"
                            + " that the handler is given");
        }
        if (argument == null) {
            throw new IllegalArgumentException("the " + kind + " is null");
        }
        return effects;
    }

    @Override
    public void send(NodeId to, Message message) {
        checked(to, "receiver of a message");
        checked(message, "message").send(to, message);
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        if (delayNanos < 0) {
            throw new IllegalArgumentException("the timer " + timer.text() + " was set for "
                    + SimTime.span(delayNanos) + "; a delay cannot be negative");
        }
        checked(timer, "timer").addTimer(timer, delayNanos);
    }

    @Override
    public void cancelTimer(Timer timer) {
        checked(timer, "timer").addTimer(timer, Effects.CANCEL);
    }

    @Override
    public void save(Durable durable) {
        checked(durable, "value to save").save(durable);
    }

    @Override
    public void note(Fact fact) {
        checked(fact, "fact").note(fact);
    }

    @Override
    public void refuses(NodeId asker, Described why) {
        explain(Reason.Kind.REFUSES, asker, why);
    }

    @Override
    public void addFailure(NodeId node, Failure failure) {
        if (faults != null) {
            faults.ofInstruction(node, failure.effect());
        }
    }

    @Override
    public void waits(NodeId asker, Described what) {
        explain(Reason.Kind.WAITS, asker, what);
    }

    @Override
    public void log(String level, String text) {
        checked(level, "level");
        int cause = checked(text, "line").cause;
        if (causes != null) {
            causes.log(new LogLine(loop.nowNanos(), id, cause, level, text));
        }
    }

    @Override
    public boolean keepsLog() {
        return causes != null;
    }

    @Override
    public boolean keepsSteps() {
        return keepsLog();
    }

    @Override
    public void add(AttemptId attempt, TransactionStep step) {
        checked(step, "step").steps.add(new Effects.Step(attempt, step));
    }

    @Override
    public void addRule(NodeId party, String rule) {
        explain(Reason.Kind.ACTS, party, to -> to.value(rule));
    }

    @Override
    public List<Silent> silentAmong(List<NodeId> nodes) {
        return sender.silentAt(id, nodes);
    }

    @Override
    public void treatAsDown(NodeId silent) {
        if (faults != null) {
            for (int fault : sender.silencers(id, silent)) {
                faults.atLeast(fault, "nodeCountedAsDown", 1);
            }
        }
    }

    private void explain(Reason.Kind kind, NodeId asker, Described why) {
        checked(asker, "node or client that asked");
        int cause = checked(why, "reason").cause;
        if (causes != null) {
            causes.reason(loop.nowNanos(), id, cause, kind, asker, why);
        }
    }
}
