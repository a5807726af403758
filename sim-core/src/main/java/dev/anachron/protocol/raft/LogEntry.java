package dev.anachron.protocol.raft;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.MemberList;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Version;
import dev.anachron.spi.Durable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the log.
 *
 * @param version the entry's place, from 1, and the term in which a leader created it
 * @param content the command for the state machine, for example
 */
record LogEntry(Version version, Content content) implements RaftDurable {
    /** The content of an entry. */
    sealed interface Content extends Described {}

    /**
     * A leader's first entry. Once it is committed, the leader knows the commit index (section 8).
     */
    record NoOp() implements Content {
        @Override
        public void describe(Description to) {
            to.word("no-op");
        }
    }

    /**
     * The members of the cluster from this entry on, in the scenario's order (dissertation, section
     * 4.1).
     *
     * @param old the members before, while majorities of both are needed (joint consensus, section
     *     6); else empty
     */
    record Configuration(List<NodeId> members, List<NodeId> old) implements Content, MemberList {
        /** A configuration in which one majority is enough. */
        Configuration(List<NodeId> members) {
            this(members, List.of());
        }

        boolean isJoint() {
            return !old.isEmpty();
        }

        /** Old and new members. */
        List<NodeId> all() {
            return isJoint()
                    ? Stream.concat(old.stream(), members.stream()).distinct().toList()
                    : members;
        }

        /** The groups of servers. A majority of each group is needed. */
        List<List<NodeId>> groups() {
            return isJoint() ? List.of(members, old) : List.of(members);
        }

        @Override
        public void describe(Description to) {
            to.word("configuration").value(text(members));
            if (isJoint()) {
                to.word("joint with").value(text(old));
            }
        }

        static String text(List<NodeId> members) {
            return members.stream().map(NodeId::name).collect(Collectors.joining(" "));
        }
    }

    /**
     * A client's command, with a serial number that identifies retries (section 8).
     *
     * @param fingerprint the hash of the other components, computed once, since every server sends,
     *     saves and executes the command
     */
    record ClientCommand(NodeId client, long serial, Command command, long fingerprint)
            implements Content {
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

    /** The data of another protocol, which keeps it in this log as on a disk. */
    record Records(List<Durable> all) implements Content {
        Records {
            all = List.copyOf(all);
        }

        @Override
        public void describe(Description to) {
            if (all.isEmpty()) {
                to.word("still leads"); // the leader only wanted to know whether it does
            }
            to.list(all);
        }
    }

    /** What a message's label shows for this entry; null for nothing. */
    @Nullable
    Described telling() {
        return switch (content) {
            case ClientCommand asked -> asked.command();
            case Configuration _ -> content;
            case Records(List<Durable> all) -> all.isEmpty() ? content : null;
            case NoOp _ -> null;
        };
    }

    long index() {
        return version.position();
    }

    long term() {
        return version.epoch();
    }

    /**
     * A forged copy: another command, or a configuration without one member. Null if there is
     * nothing to forge.
     */
    @Nullable
    LogEntry forged(RandomStream random) {
        if (content instanceof ClientCommand honest) {
            Command other = honest.command().forged(random);
            if (other != null) {
                return new LogEntry(
                        version, new ClientCommand(honest.client(), honest.serial(), other));
            }
        }
        if (content instanceof Configuration honest && honest.members().size() > 1) {
            List<NodeId> fewer = new ArrayList<>(honest.members());
            fewer.remove(random.nextInt(fewer.size()));
            return new LogEntry(version, new Configuration(List.copyOf(fewer), honest.old()));
        }
        return null;
    }

    /**
     * The same as the default method, but repeated so that the JIT compiler can inline
     * {@code describe}. A message may have many entries.
     */
    @Override
    public void mixInto(Fingerprint to) {
        describe(to);
    }

    @Override
    public void describe(Description to) {
        to.entry(version, content);
    }
}
