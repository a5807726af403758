package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The timers of a {@link Client}. It has at most one operation under way, so one timer of each kind
 * is enough.
 */
public sealed interface ClientTimer extends Timer {
    /** The timers that clients set, with or without a session. */
    List<Class<? extends Timer>> ALL = List.of(
            NextOperation.class,
            Arrival.class,
            RetryDue.class,
            WorkDone.class,
            GiveUp.class,
            ScriptStep.class,
            FinalRead.class,
            SessionClient.AliveDue.class);

    Timer NEXT_OPERATION = new NextOperation();
    Timer RETRY_DUE = new RetryDue();
    Timer GIVE_UP = new GiveUp();
    Timer WORK_DONE = new WorkDone();

    /** The next operation of the workload is due. */
    record NextOperation() implements ClientTimer {
        @Override
        public void describe(Description to) {
            to.word("NextOperation");
        }
    }

    /** An open client hands an operation to this connection; the engine sets this timer. */
    record Arrival(Command command) implements ClientTimer {
        @Override
        public void describe(Description to) {
            to.word("Arrival").value(command);
        }
    }

    /** Time to repeat a request, since the latest attempt had no answer. */
    record RetryDue() implements ClientTimer {
        @Override
        public void describe(Description to) {
            to.word("RetryDue");
        }
    }

    /** The workload has finished its work between two commands, for example under a lock. */
    record WorkDone() implements ClientTimer {
        @Override
        public void describe(Description to) {
            to.word("WorkDone");
        }
    }

    /** The operation has lasted for the client's {@code timeout}. */
    record GiveUp() implements ClientTimer {
        @Override
        public void describe(Description to) {
            to.word("GiveUp");
        }
    }

    /**
     * A step of the script is due; the engine sets this timer.
     *
     * @param level the level of the operation; null for the client's default
     * @param asks the first node to ask; null for the choice of the client
     */
    record ScriptStep(
            int index,
            Command command,
            @Nullable ConsistencyLevel level,
            @Nullable NodeId asks) implements ClientTimer {
        @Override
        public void describe(Description to) {
            to.word("ScriptStep").value(command);
        }
    }

    /** A final read is due; the engine sets this timer. */
    record FinalRead(int index, Command command, NodeId node) implements ClientTimer {
        @Override
        public void describe(Description to) {
            to.word("FinalRead").value(command).word("at").value(node);
        }
    }
}
