package dev.anachron.protocol.paxos;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Version;
import dev.anachron.spi.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages between proposers, acceptors and learners (sections 2.2 and 2.3). */
sealed interface PaxosMessage extends Message {
    /** Forges the first proposal that has a command; null if none has. */
    private static @Nullable List<Proposal> forged(List<Proposal> honest, RandomStream random) {
        List<Proposal> others = new ArrayList<>(honest);
        for (int i = 0; i < others.size(); i++) {
            Proposal forged = others.get(i).forged(random);
            if (forged != null) {
                others.set(i, forged);
                return others;
            }
        }
        return null;
    }

    /**
     * Labels a list of proposals by its last one, with its slot (instance), so that values of
     * different slots do not look like rivals.
     */
    private static void labelLast(List<Proposal> all, Description to) {
        if (!all.isEmpty()) {
            Proposal last = all.getLast();
            Command command = last.value().command();
            to.word(all.size() > 1 ? "…, slot" : "slot").value(last.at().position());
            to.word(":").value(command == null ? last.value() : command);
        }
    }

    /**
     * Phase 1(a): a proposer asks for a promise, for every instance from this one on (section 3).
     */
    record Prepare(long ballot, long from) implements PaxosMessage {
        @Override
        public void describe(Description to) {
            to.word("Prepare").put("ballot", ballot).put("from", from);
        }

        @Override
        public void label(Description to) {
            to.word("Prepare").value(ballot).word("from slot").value(from);
        }
    }

    /**
     * Phase 1(b): the acceptor will accept nothing with a lower ballot any more.
     *
     * @param accepted what it has accepted in those instances
     */
    record Promise(long ballot, List<Proposal> accepted) implements PaxosMessage {
        @Override
        public @Nullable Message forged(RandomStream random) {
            List<Proposal> others = PaxosMessage.forged(accepted, random);
            return others == null ? null : new Promise(ballot, others);
        }

        @Override
        public void describe(Description to) {
            to.word("Promise").put("ballot", ballot).list(accepted);
        }

        @Override
        public void label(Description to) {
            to.word("Promise").value(ballot);
            if (!accepted.isEmpty()) {
                labelLast(accepted, to.word(","));
            }
        }
    }

    /**
     * Phase 2(a): a proposer asks acceptors to accept its proposal.
     *
     * @param chosen the proposer knows what is chosen in every instance up to this one
     */
    record Accept(Proposal proposal, long chosen) implements PaxosMessage {
        @Override
        public @Nullable Message forged(RandomStream random) {
            Proposal other = proposal.forged(random);
            return other == null ? null : new Accept(other, chosen);
        }

        @Override
        public void describe(Description to) {
            to.word("Accept").value(proposal).put("chosen", chosen);
        }

        @Override
        public void label(Description to) {
            to.word("Accept").value(proposal.at().epoch()).word(",");
            labelLast(List.of(proposal), to);
        }
    }

    /**
     * Phase 2(b): the acceptor has accepted it, and tells its proposer, the distinguished learner.
     */
    record Accepted(Version at) implements PaxosMessage {
        @Override
        public void describe(Description to) {
            to.word("Accepted").value(at);
        }

        @Override
        public void label(Description to) {
            to.word("Accepted").value(at.epoch()).word(", slot").value(at.position());
        }
    }

    /**
     * Instead of either answer: the acceptor has promised a higher ballot. It need not say so, but
     * then a proposer would go on in vain (section 2.2, at the end).
     */
    record Refused(long ballot, long promised) implements PaxosMessage {
        @Override
        public void describe(Description to) {
            to.word("Refused").put("ballot", ballot).put("promised", promised);
        }

        @Override
        public void label(Description to) {
            to.word("refused");
        }
    }

    /** A heartbeat of the distinguished proposer; {@code chosen} as in {@link Accept}. */
    record Heartbeat(long ballot, long chosen) implements PaxosMessage {
        @Override
        public void describe(Description to) {
            to.word("Heartbeat").put("ballot", ballot).put("chosen", chosen);
        }

        @Override
        public void label(Description to) {
            to.word("heartbeat");
        }
    }

    /** A learner asks what is chosen from this instance on. */
    record Ask(long from) implements PaxosMessage {
        @Override
        public void describe(Description to) {
            to.word("Ask").put("from", from);
        }
    }

    /** Tells a learner that these proposals are chosen. */
    record Chosen(List<Proposal> proposals) implements PaxosMessage {
        @Override
        public @Nullable Message forged(RandomStream random) {
            List<Proposal> others = PaxosMessage.forged(proposals, random);
            return others == null ? null : new Chosen(others);
        }

        @Override
        public void describe(Description to) {
            to.word("Chosen").list(proposals);
        }

        @Override
        public void label(Description to) {
            labelLast(proposals, to.word("Chosen"));
        }
    }
}
