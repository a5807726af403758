package dev.anachron.adapter.jgroupsraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInput;
import java.io.DataOutput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.Runner;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;

/**
 * One of the members A, B and C, with a real {@code FileBasedLog}. The test is its network and the
 * thread of its queue.
 */
final class Server extends RAFT implements StateMachine, AutoCloseable {
    final List<String> applied = new ArrayList<>();
    private final List<Message> sent = new ArrayList<>();

    Server(String name, Path folder) throws Exception {
        raftId(name).members(List.of("A", "B", "C")).logDir(folder.toString()).stateMachine(this);
        setId(ClassConfigurator.getProtocolId(RAFT.class));
        setAddress(ExtendedUUID.randomUUID(name).put(raft_id_key, Util.stringToBytes(name)));
        setDownProtocol(new Protocol() {
            @Override
            public @Nullable Object down(Message message) {
                sent.add(message.setSrc(Server.this.getAddress()));
                return null;
            }
        });
        init();
        runner = new Runner("unused", () -> {}, null) {
            @Override
            public synchronized Runner start() {
                return this;
            }
        };
        start();
    }

    /**
     * Installs a view and the result of its election, as {@code ELECTION} does. Messages under way
     * are lost.
     */
    static void elect(long term, Server leader, Server... followers) {
        List<Server> all = new ArrayList<>(List.of(leader));
        all.addAll(List.of(followers));
        List<Address> members = all.stream().<Address>map(Server::getAddress).toList();
        for (Server server : all) {
            server.sent.clear();
            server.handleView(View.create(leader.getAddress(), term, members));
            server.setLeaderAndTerm(leader.getAddress(), term);
        }
    }

    CompletableFuture<byte[]> write(String command) throws Exception {
        CompletableFuture<byte[]> result = setAsync(command.getBytes(UTF_8), 0, command.length());
        processQueue();
        return result;
    }

    CompletableFuture<byte[]> read() throws Exception {
        CompletableFuture<byte[]> result = getAsync(new byte[0], 0, 0);
        processQueue();
        return result;
    }

    CompletableFuture<byte[]> remove(String name) throws Exception {
        CompletableFuture<byte[]> result = removeServer(name);
        processQueue();
        return result;
    }

    /** Delivers the messages sent so far to this receiver. All others are lost. */
    void deliverTo(Server receiver) {
        for (Message message : sent) {
            if (message.dest() == null || message.dest().equals(receiver.getAddress())) {
                receiver.up(message);
                receiver.processQueue();
            }
        }
        sent.clear();
    }

    /** Delivers the messages to this follower, and its answers back. */
    void exchangeWith(Server follower) {
        deliverTo(follower);
        follower.deliverTo(this);
    }

    @Override
    public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse) {
        if (length > 0) {
            applied.add(new String(data, offset, length, UTF_8));
        }
        return applied.toString().getBytes(UTF_8);
    }

    @Override
    public void readContentFrom(DataInput in) {}

    @Override
    public void writeContentTo(DataOutput out) {}

    @Override
    public void close() {
        stop();
    }
}
