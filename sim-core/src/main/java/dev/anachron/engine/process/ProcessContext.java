package dev.anachron.engine.process;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.client.Tcp;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.spi.Message;
import dev.anachron.spi.internal.Heartbeats;

import java.util.List;
import java.util.Set;

/** What the processes of a run share. */
public record ProcessContext(
        EventLoop loop,
        Recorder recorder,
        RandomStream random,
        Sender sender,
        Supervisor supervisor) {
    /** The way into the network. */
    public interface Sender {
        void send(SimProcess from, NodeId to, Message message);

        /** Lets the machine of a crashed process answer a request that arrives for it. */
        void refuse(SimProcess down, NodeId sender, Message message);

        /** A process could not take this message. */
        void lost(NodeId from, NodeId to, Message message);

        /** The given nodes whose heartbeats would not reach the listener. */
        List<Heartbeats.Silent> silentAt(NodeId listener, List<NodeId> nodes);

        /** The numbers of the faults that keep a silent node's heartbeats from the listener. */
        Set<Integer> silencers(NodeId listener, NodeId silent);

        /** What clients and routers may know of their requests. */
        Tcp tcp();

        /** Messages that are sent meanwhile to the same receiver travel together. */
        void inOneBatch(Runnable sends);
    }

    /** Hears what becomes of processes. */
    public interface Supervisor {
        /** A step has ended, or the process has crashed. */
        void changed(SimProcess process);

        /** The process has crashed or paused. */
        void stopped(SimProcess process);

        /** Crashes a node that has thrown an exception. */
        void threw(NodeId node, String doing, Throwable thrown);

        /** Crashes a node that cannot write, since this fault has filled its disk. */
        void diskFull(NodeId node, int fault);
    }
}
