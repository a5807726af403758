package dev.anachron.engine.cluster;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Statement;
import dev.anachron.client.ClientTimer;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.process.Processes;
import dev.anachron.engine.recording.HistoryRecorder;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Heals all faults, and after the wait lets clients read each changed object at each node. */
public record FinalPhase(
        Setup setup, Processes processes, Recorder recorder, HistoryRecorder history) {
    public void plan(EventLoop loop, Runnable healAll) {
        loop.at(setup.finalReads().healNanos(), "all faults end", healAll);
        loop.at(setup.finalReads().atNanos(), "the final reads begin", this::readEverywhere);
    }

    private void readEverywhere() {
        List<Command> reads = history.operations().stream()
                .flatMap(operation -> readsOf(operation.command()))
                .distinct()
                .toList();
        Shards shards = setup.cluster().shards();
        List<ClientPlan> clients = new ActiveClients(setup)
                .all().stream().filter(plan -> !plan.hasSession()).toList();
        Map<NodeId, Integer> asked = new TreeMap<>();
        int number = setup.script().size();
        recorder.causedByNothing();
        for (NodeId node : setup.cluster().nodes()) {
            // The client with the least to do, since each has one operation at a time.
            // An idle client reads only where no other can.
            NodeId reader = clients.stream()
                    .filter(client -> client.settings().sees().contains(node))
                    .min(Comparator.comparing((ClientPlan client) -> !setup.works(client))
                            .thenComparing(client ->
                                    asked.getOrDefault(client.settings().id(), 0)))
                    .map(client -> client.settings().id())
                    .orElse(null);
            if (reader == null) {
                continue;
            }
            asked.merge(reader, 1, Integer::sum);
            for (Command command : reads) {
                if (shards.routers().contains(node)
                        || shards.of(command.key()).nodes().contains(node)) {
                    ClientTimer.FinalRead read = new ClientTimer.FinalRead(number++, command, node);
                    processes.get(reader).timers.arm(read, setup.finalReads().atNanos());
                }
            }
        }
    }

    /** The reads of the objects that a command changes. */
    private static Stream<Command> readsOf(Command command) {
        if (command instanceof Command.Transaction transaction) {
            return transaction.statements().stream()
                    .filter(Statement::writes)
                    .map(write ->
                            new Command.Transaction(List.of(new Statement.Read(write.target()))));
        } else if (command instanceof LogRequest.Send) {
            TreeMap<String, Long> offsets = new TreeMap<>();
            offsets.put(command.key(), 0L);
            return Stream.of(new LogRequest.Poll(offsets));
        }
        boolean keepsValue = !command.readsOnly()
                && !command.locks()
                && !(command instanceof LogRequest || command instanceof Command.Generate);
        return keepsValue ? Stream.of(new Command.Read(command.key())) : Stream.empty();
    }
}
