package dev.anachron.protocol.paxos;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Version;

import org.jspecify.annotations.Nullable;

/**
 * "A proposal consists of a proposal number and a value" (section 2.2), and of the instance that it
 * is for (section 3). An acceptor saves the proposals that it accepts.
 *
 * @param at the instance and the ballot, written {@code 5@21}
 * @param value the value that may be chosen
 */
record Proposal(Version at, Decree value) implements PaxosDurable {
    Proposal(long instance, long ballot, Decree value) {
        this(new Version(ballot, instance), value);
    }

    long instance() {
        return at.position();
    }

    long ballot() {
        return at.epoch();
    }

    /** This proposal with a command that no client gave; null if it has no command. */
    @Nullable
    Proposal forged(RandomStream random) {
        if (value instanceof Decree.ClientCommand honest) {
            Command other = honest.command().forged(random);
            if (other != null) {
                return new Proposal(
                        at, new Decree.ClientCommand(honest.client(), honest.serial(), other));
            }
        }
        return null;
    }

    @Override
    public void describe(Description to) {
        to.value(at).value(value);
    }
}
