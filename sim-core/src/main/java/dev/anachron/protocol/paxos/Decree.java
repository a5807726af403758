package dev.anachron.protocol.paxos;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Request;

import org.jspecify.annotations.Nullable;

/**
 * A value that Paxos can choose for an instance: a client's command, or a no-op. The word is from
 * Lamport's "The Part-Time Parliament".
 */
sealed interface Decree extends Described {
    /** The command of a client's request. */
    static ClientCommand of(Request request) {
        return new ClientCommand(request.client(), request.serial(), request.command());
    }

    /** The command to execute; null for a no-op. */
    default @Nullable Command command() {
        return null;
    }

    /** Changes nothing: a new leader fills gaps with it (section 3). */
    record NoOp() implements Decree {
        @Override
        public void describe(Description to) {
            to.word("no-op");
        }
    }

    /**
     * A client's command. Client and serial number identify a retry.
     *
     * @param fingerprint of the other fields, made once because every node sends, saves and
     *     executes the command
     */
    record ClientCommand(NodeId client, long serial, Command command, long fingerprint)
            implements Decree {
        ClientCommand(NodeId client, long serial, Command command) {
            this(
                    client,
                    serial,
                    command,
                    Fingerprint.of(to -> to.operation(client, serial).value(command)));
        }

        @Override
        public void mixInto(Fingerprint to) {
            to.mix(fingerprint);
        }

        @Override
        public void describe(Description to) {
            to.operation(client, serial).value(command);
        }
    }
}
