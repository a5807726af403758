package dev.anachron.protocol.quorum;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Request;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A state of an object on which replicas shall agree. It is the whole object and not a change of
 * it, so that a proposal needs only the one before it (Rystsov, "CASPaxos: replicated state
 * machines without logs", 2018).
 *
 * @param ballot the proposal's number; the proposal with the highest one counts
 * @param cell the object
 * @param told the answer to the latest change of each client, so that a request takes effect once,
 *     even if it is sent again or if another coordinator finishes it
 */
record Proposal(Version ballot, Cell cell, SortedMap<NodeId, ClientReply> told)
        implements Described {
    /** The state before the first proposal. */
    static final Proposal NONE = new Proposal(Version.NONE, Cell.EMPTY, new TreeMap<>());

    Proposal {
        told = Collections.unmodifiableSortedMap(new TreeMap<>(told));
    }

    /** The answer to a request, and the version that its change became. */
    record ClientReply(long serial, long attempt, Value value, Version version)
            implements Described {
        ClientReply(Request request, Value value, Version version) {
            this(request.serial(), request.attempt(), value, version);
        }

        @Override
        public void describe(Description to) {
            to.serial(serial).value(value).word("from").value(version);
        }
    }

    @Override
    public void describe(Description to) {
        to.value(ballot).value(cell);
        told.forEach((client, answer) -> to.word("told").value(client).value(answer));
    }
}
