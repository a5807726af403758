package dev.anachron.adapter.jgroupsraft;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.host.HostedNode;
import dev.anachron.host.LogWatcher;
import dev.anachron.host.Registers;
import dev.anachron.spi.Administer;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Settings;
import java.io.DataInput;
import java.io.DataOutput;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jgroups.Event;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * Runs JGroups-raft as one simulated node. It builds the stack of transport, {@code ELECTION} and
 * {@code RAFT}, passes client requests and operators' instructions to it, and applies committed
 * commands to the registers.
 */
@SuppressWarnings("FutureReturnValueIgnored") // operators get no answer, and heartbeats never end
final class JGroupsRaftNode extends HostedNode implements StateMachine {
    private final Commands commands = new Commands();
    private final ThreadlessRaft raft = new ThreadlessRaft(executor(), registers()::applyUpTo);
    private final Member self = new Member(context().self(), random().nextLong());
    private final Transport transport =
            new Transport(self, context().peers(), commands, executor(), this::send);
    private boolean started;

    JGroupsRaftNode(NodeContext context) {
        super(context);
    }

    @Override
    protected void boot() {
        registers().requireEachChange();
        Settings settings = context().settings();
        ThreadlessElection election = new ThreadlessElection(executor(), raft);
        election.voteTimeout(settings.duration("vote-timeout") / SimTime.millis(1));
        raft.raftId(self.node().name())
                .members(context().nodes().stream().map(NodeId::name).toList())
                .resendInterval(settings.duration("resend-interval") / SimTime.millis(1))
                .sendCommitsImmediately(settings.flag("send-commits-immediately"))
                .maxLogSize(Long.MAX_VALUE)
                .stateMachine(this)
                .log(new JournalLog(journal(), log(), commands, settings));
        election.setId(ClassConfigurator.getProtocolId(ELECTION.class));
        raft.setId(ClassConfigurator.getProtocolId(RAFT.class));
        List<Protocol> stack = List.of(transport, election, raft, new Protocol() {
            @Override
            public @Nullable Object up(Event event) {
                return null;
            }
        });
        for (int i = 1; i < stack.size(); i++) {
            stack.get(i - 1).setUpProtocol(stack.get(i));
            stack.get(i).setDownProtocol(stack.get(i - 1));
            stack.get(i).setAddress(self);
        }
        Unchecked.call(() -> {
            election.init();
            raft.init();
            raft.start();
            return raft;
        });
        started = true;
        long period = settings.duration("heartbeat");
        executor()
                .scheduleWithFixedDelay(
                        () -> executor().execute(transport::nextRound),
                        random().nextLong(period),
                        period,
                        TimeUnit.NANOSECONDS);
    }

    @Override
    protected LogWatcher.Status status() {
        return new LogWatcher.Status(
                raft.role().toLowerCase(Locale.ROOT),
                raft.currentTerm(),
                raft.committed(),
                raft.committed());
    }

    @Override
    protected void receive(NodeId from, Object message) {
        transport.receive(message);
    }

    /** A request that fails later gets no answer, since the library may still commit it. */
    @Override
    protected void serve(Request request) {
        if (!raft.isLeader()) {
            NodeId leader = raft.leader() instanceof Member member ? member.node() : null;
            out().reply(
                            request,
                            new Response.Redirect(request.serial(), request.attempt(), leader));
            return;
        }
        byte[] bytes = commands.encode(Registers.Change.of(request));
        boolean get = request.command().readsOnly()
                && context().settings().word("reads").equals("get");
        Unchecked.call(() -> get
                        ? raft.getAsync(bytes, 0, bytes.length)
                        : raft.setAsync(bytes, 0, bytes.length))
                .thenRun(() -> {
                    Response response = registers().answer(request);
                    if (response != null) {
                        out().reply(request, response);
                    }
                });
    }

    @Override
    public boolean heeds(Administer instruction) {
        return !(instruction instanceof Administer.TransferLeadership);
    }

    @Override
    protected void administer(Administer instruction) {
        if (raft.isLeader() && heeds(instruction)) {
            commands.encode(instruction);
            String name = instruction.node().name();
            Unchecked.call(() -> instruction instanceof Administer.AddServer
                    ? raft.addServer(name)
                    : raft.removeServer(name));
        }
    }

    /**
     * Outside of a commit, the library replays its log at the start, and later runs reads that have
     * no entry.
     */
    @Override
    public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse) {
        Described command = commands.decode(data, offset, length);
        boolean reads =
                command instanceof Registers.Change change && change.command().readsOnly();
        if (raft.applying() > 0) {
            registers().apply(raft.applying(), command);
        } else if (!started || !reads) {
            registers().applyNext(command);
        }
        return new byte[0];
    }

    @Override
    public void readContentFrom(DataInput in) {
        throw new UnsupportedOperationException("the adapter has no snapshots");
    }

    @Override
    public void writeContentTo(DataOutput out) {
        throw new UnsupportedOperationException("the adapter has no snapshots");
    }
}
