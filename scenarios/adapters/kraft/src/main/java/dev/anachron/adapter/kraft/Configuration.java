package dev.anachron.adapter.kraft;

import dev.anachron.base.SimTime;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Setting;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.QuorumConfig;

/**
 * Derives a KRaft node's configuration (id, voters, addresses and timeouts) from the scenario. The
 * first node has the id 1, and a node's name is its host.
 */
record Configuration(NodeContext context) {
    private static final int PORT = 9093;

    int id() {
        return context.nodes().indexOf(context.self()) + 1;
    }

    Uuid directoryId() {
        return new Uuid(1, id());
    }

    boolean isVoter() {
        return voters().containsKey(id());
    }

    Map<Integer, InetSocketAddress> voters() {
        Map<Integer, InetSocketAddress> voters = new TreeMap<>();
        for (int id = 1;
                id <= context.nodes().size() - context.settings().number("observers");
                id++) {
            voters.put(id, address(id));
        }
        return voters;
    }

    /** Empty for a voter, which then asks all voters. */
    List<InetSocketAddress> bootstrapServers() {
        return voters().values().stream()
                .limit(isVoter() ? 0 : context.settings().number("bootstrap-servers"))
                .toList();
    }

    Endpoints listeners() {
        return Endpoints.fromInetSocketAddresses(Map.of(Network.LISTENER, address(id())));
    }

    private InetSocketAddress address(int id) {
        return InetSocketAddress.createUnresolved(context.nodes().get(id - 1).name(), PORT);
    }

    QuorumConfig quorum() {
        Map<String, Integer> properties = new TreeMap<>();
        for (Setting timeout : KRaftProtocol.TIMEOUTS) {
            properties.put(
                    KRaftProtocol.property(timeout.name()),
                    Math.toIntExact(context.settings().duration(timeout.name()) / SimTime.MILLI));
        }
        return new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, properties, false));
    }
}
