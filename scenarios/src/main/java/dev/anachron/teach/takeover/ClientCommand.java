package dev.anachron.teach.takeover;

import static dev.anachron.teach.takeover.Offers.TREES;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.load.yaml.Tree;
import dev.anachron.scenario.Setup;
import dev.anachron.workload.Values;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command that readers can give to a client by a button. {@link #all} derives the commands that
 * suit a scenario from its script and workloads.
 *
 * @param label the text of the command's button
 * @param entry the command in a line of the script
 */
record ClientCommand(String label, Command command, Tree.Entry entry) {
    private static final int OBJECTS_AT_MOST = 2;
    private static final int SAMPLES = 20;
    private static final long TRANSFER_AMOUNT = 10;

    /** Values from here on are easy to tell from those of workloads. */
    private static final long ABOVE_WORKLOAD_VALUES = 100_001;

    /**
     * Commands for the first objects that the scenario uses, and of their types. A change comes
     * first.
     */
    static List<ClientCommand> all(Setup setup) {
        List<Command> samples = sampleCommands(setup);
        long value = freshValue(setup);
        Setup.Cluster cluster = setup.cluster();
        if (cluster.transactions()) {
            return transactions(samples, value, cluster.settings().has("initially"));
        }
        boolean locks = cluster.service(cluster.shards().all().getFirst()).keepsLocks();
        String lock = samples.stream()
                .filter(Command::locks)
                .map(Command::key)
                .findFirst()
                .orElse("lock");
        List<ClientCommand> all = new ArrayList<>();
        if (locks) {
            all.add(new ClientCommand(
                    "Take the lock", new Command.Acquire(lock), TREES.entry("acquire", lock)));
            all.add(new ClientCommand(
                    "Give the lock back",
                    new Command.Release(lock, Command.Write.OWN_TOKEN),
                    TREES.entry("release", lock)));
        }
        for (String key : firstKeys(
                samples.stream().filter(command -> !command.locks()).map(Command::key),
                List.of("x"))) {
            Command example = samples.stream()
                    .filter(command -> command.key().equals(key) && !command.readsOnly())
                    .filter(command -> !(command instanceof Command.Delete)) // it fits any type
                    .findFirst()
                    .orElse(null);
            if (!(example instanceof Command.Append)) { // a script cannot append
                all.add(changeCommand(key, value, example, locks));
            }
            all.add(new ClientCommand(
                    "Read " + key, new Command.Read(key), TREES.entry("read", key)));
        }
        return all;
    }

    private static List<Command> sampleCommands(Setup setup) {
        List<Command> samples = new ArrayList<>();
        setup.script().forEach(step -> samples.add(step.command()));
        RandomStream random = RandomStream.root(0);
        for (Setup.ClientPlan client : setup.clients()) {
            WorkloadKind kind = client.workload();
            if (kind != null && !client.hasSession()) {
                Workload workload = kind.factory().apply(client.workloadSettings(), 1);
                workload.share(new Values());
                for (int i = 0; i < SAMPLES; i++) {
                    samples.add(workload.next(random));
                }
            }
        }
        return samples;
    }

    /**
     * A value that the scenario does not write yet, since checkers tell writes apart by their
     * values.
     */
    private static long freshValue(Setup setup) {
        Set<Value> taken = setup.script().stream()
                .flatMap(step -> values(step.command()))
                .collect(Collectors.toSet());
        long value = setup.clients().stream().anyMatch(client -> client.workload() != null)
                ? ABOVE_WORKLOAD_VALUES
                : 1;
        while (taken.contains(Value.of(value))) {
            value++;
        }
        return value;
    }

    private static Stream<Value> values(Command command) {
        return switch (command) {
            case Command.Transaction transaction ->
                transaction.statements().stream().map(ClientCommand::writtenValue);
            case Command.CompareAndSet swap -> Stream.of(swap.value());
            case Command.Insert insert -> Stream.of(insert.item());
            default -> Stream.of(command.appliedTo(Value.NIL));
        };
    }

    private static Value writtenValue(Statement statement) {
        return switch (statement) {
            case Statement.Write write -> Value.of(write.value());
            case Statement.Append append -> Value.of(append.item());
            default -> Value.NIL;
        };
    }

    private static List<String> firstKeys(Stream<String> samples, List<String> otherwise) {
        List<String> keys = samples.distinct().limit(OBJECTS_AT_MOST).sorted().toList();
        return keys.isEmpty() ? otherwise : keys;
    }

    private static ClientCommand changeCommand(
            String key, long value, @Nullable Command example, boolean locks) {
        if (example instanceof Command.Add) {
            return new ClientCommand(
                    "Add 1 to " + key,
                    new Command.Add(key, 1, true),
                    TREES.entry("add", TREES.map(key, 1)));
        } else if (example instanceof Command.Insert || example instanceof Command.Remove) {
            return new ClientCommand(
                    "Put " + value + " into " + key,
                    new Command.Insert(key, Value.of(value)),
                    TREES.entry("insert", TREES.map(key, value)));
        }
        return new ClientCommand(
                "Write " + key + " = " + value,
                new Command.Write(
                        key,
                        Value.of(value),
                        locks ? Command.Write.OWN_TOKEN : Command.Write.NO_TOKEN),
                TREES.entry(locks ? "locked-write" : "write", TREES.map(key, value)));
    }

    private static List<ClientCommand> transactions(
            List<Command> samples, long value, boolean accounts) {
        List<Statement> known = samples.stream()
                .flatMap(command -> ((Command.Transaction) command).statements().stream())
                .filter(statement -> statement.writes() || statement instanceof Statement.Read)
                .toList();
        List<String> keys = firstKeys(known.stream().map(Statement::target), List.of("x", "y"));
        List<Statement> reads =
                keys.stream().<Statement>map(Statement.Read::new).toList();
        boolean lists = known.stream().anyMatch(Statement.Append.class::isInstance);
        String keyNames = String.join(" and ", keys);
        List<ClientCommand> all = new ArrayList<>();
        if (accounts && !lists && keys.size() == 2) {
            all.add(transaction(
                    "Move " + TRANSFER_AMOUNT + " from " + keys.get(0) + " to " + keys.get(1),
                    reads,
                    new Statement.Change(keys.get(0), -TRANSFER_AMOUNT),
                    new Statement.Change(keys.get(1), TRANSFER_AMOUNT)));
        } else {
            for (String key : keys) {
                List<Statement> ofKey = known.stream()
                        .filter(statement -> statement.target().equals(key))
                        .toList();
                boolean list = ofKey.stream().anyMatch(Statement.Append.class::isInstance)
                        || (lists && ofKey.stream().noneMatch(Statement::writes));
                Statement change =
                        list ? new Statement.Append(key, value) : new Statement.Write(key, value);
                all.add(transaction("Read " + keyNames + ", then " + change.text(), reads, change));
            }
        }
        all.add(transaction("Read " + keyNames, reads));
        return all;
    }

    private static ClientCommand transaction(
            String label, List<Statement> reads, Statement... changes) {
        List<Statement> all = Stream.concat(reads.stream(), Stream.of(changes)).toList();
        return new ClientCommand(
                label,
                new Command.Transaction(all),
                TREES.entry("transaction", all.stream().map(Statement::text).toList()));
    }
}
