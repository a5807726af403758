package dev.anachron.cli.maelstrom;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.load.maelstrom.TestOptions;
import dev.anachron.load.section.ClientsReader;
import dev.anachron.load.section.Limit;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.program.maelstrom.MaelstromWorkload;
import dev.anachron.program.maelstrom.Topology;
import dev.anachron.run.TransactionJudgement;
import dev.anachron.subject.Promise;
import dev.anachron.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options of {@code maelstrom test} that decide a run, with Maelstrom's defaults. Checks their
 * ranges and converts them to {@link TestOptions}.
 */
final class MaelstromArguments {
    private static final long SECONDS_AT_MOST = 86_400;
    private static final long OPERATIONS_AT_MOST = 1_000_000;
    private static final long PARTITIONS_AT_MOST = 1_000;
    private static final List<String> DISTRIBUTIONS = List.of("constant", "uniform", "exponential");

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description =
                    "echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv (the default), kafka,"
                            + " txn-rw-register or txn-list-append.")
    String workload = "lin-kv";

    @Option(
            names = "--node-count",
            paramLabel = "N",
            description = "Run the nodes n0, n1, and so on; without it n1 to n5.")
    @Nullable
    Integer nodeCount;

    @Option(
            names = {"--nodes", "-n", "--node"},
            split = "\\s*,\\s*",
            paramLabel = "NAME",
            description = "Instead, the names of the nodes.")
    List<String> nodes = new ArrayList<>();

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description = "The number of clients; 2n is two for each node; 1n by default.")
    String concurrency = "1n";

    @Option(
            names = "--time-limit",
            paramLabel = "SECONDS",
            description = "How long clients ask, in virtual time; 60 by default.")
    long timeLimit = 60;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "The operations per second of all clients together; 5 by default.")
    double rate = 5;

    @Option(
            names = "--latency",
            paramLabel = "MILLIS",
            description = "The mean latency between nodes. The default 0 stands for 0.1 to 0.5 ms.")
    long latency;

    @Option(
            names = "--latency-dist",
            paramLabel = "TYPE",
            description = "constant (the default), uniform or exponential.")
    String distribution = "constant";

    @Option(
            names = "--nemesis",
            split = "\\s*,\\s*",
            paramLabel = "FAULT",
            description = "partition; other faults are for 'anachron hunt'.")
    List<String> nemesis = new ArrayList<>();

    @Option(
            names = "--nemesis-interval",
            paramLabel = "SECONDS",
            description = "The mean time until a partition begins or ends; 10 by default.")
    double interval = 10;

    @Option(
            names = "--topology",
            paramLabel = "NAME",
            description =
                    "For broadcast: grid (the default), line, total, tree, tree2, tree3 or tree4.")
    String topology = "grid";

    @Option(
            names = "--availability",
            paramLabel = "SHARE",
            description = "The share of operations that must succeed: 0 to 1, or total.")
    String availability = "0";

    @Option(
            names = "--consistency-models",
            split = "\\s*,\\s*",
            paramLabel = "MODEL",
            description =
                    "The isolation levels that transactions must keep; strict-serializable by default.")
    List<String> models = new ArrayList<>();

    @Option(
            names = "--key-count",
            paramLabel = "N",
            description = "How many keys are in use at a time; 10 by default, 3 for lin-kv.")
    @Nullable
    Long keyCount;

    @Option(
            names = "--max-txn-length",
            paramLabel = "N",
            description = "The most statements of a transaction; 4 by default.")
    long statements = 4;

    @Option(
            names = "--max-writes-per-key",
            paramLabel = "N",
            description =
                    "The writes after which a key of transactions or logs gives way to a new one; 16 by default.")
    long writesPerKey = 16;

    @Spec(Spec.Target.MIXEE)
    CommandSpec spec;

    TestOptions test() {
        MaelstromWorkload kind =
                MaelstromWorkload.of(oneOf("--workload", workload, MaelstromWorkload.all()));
        List<String> names = names();
        nemesis.forEach(fault -> oneOf("--nemesis", fault, List.of("partition")));
        checkRange("--time-limit", timeLimit, 1, SECONDS_AT_MOST);
        if (rate != 0) {
            checkRange("--rate", rate, 0.001, (double) OPERATIONS_AT_MOST / timeLimit);
        }
        checkRange("--latency", latency, 0, 60_000);
        double leastInterval = Math.max(0.001, timeLimit / 2.0 / PARTITIONS_AT_MOST);
        checkRange("--nemesis-interval", interval, leastInterval, SECONDS_AT_MOST);
        long keys = keyCount != null ? keyCount : kind == MaelstromWorkload.LIN_KV ? 3 : 10;
        checkRange("--key-count", keys, 1, 1_000);
        checkRange("--max-txn-length", statements, 1, 1_000);
        checkRange("--max-writes-per-key", writesPerKey, 1, OPERATIONS_AT_MOST);
        return new TestOptions(
                kind,
                names,
                clients(names.size()),
                timeLimit * SimTime.SECOND,
                rate,
                latency,
                oneOf("--latency-dist", distribution, DISTRIBUTIONS),
                nemesis.isEmpty() ? 0 : Math.round(interval * SimTime.SECOND),
                oneOf("--topology", topology, Topology.all()),
                availability(),
                models.isEmpty()
                        ? List.of(TransactionJudgement.USUAL.key())
                        : models.stream().map(this::level).distinct().toList(),
                new TestOptions.Keys(keys, statements, writesPerKey));
    }

    private List<String> names() {
        if (nodeCount != null) {
            checkRange("--node-count", nodeCount, 1, Limit.CLIENTS.most());
            return IntStream.range(0, nodeCount).mapToObj(i -> "n" + i).toList();
        }
        return nodes.isEmpty() ? List.of("n1", "n2", "n3", "n4", "n5") : nodes;
    }

    private int clients(int nodes) {
        try {
            int count = ClientsReader.count(concurrency, nodes);
            checkRange("--concurrency", count, 1, Limit.CLIENTS.most());
            return count;
        } catch (Malformed e) {
            throw usageError("--concurrency is '" + concurrency
                    + "'; expected a number of clients such as 10, or 2n");
        }
    }

    private double availability() {
        if (!availability.matches("total|[01]|0?\\.\\d+|1\\.0+")) {
            throw usageError("--availability is '" + availability
                    + "'; expected total, or a number from 0 to 1");
        }
        return availability.equals("total") ? 1 : Double.parseDouble(availability);
    }

    private String level(String model) {
        Promise level = TransactionJudgement.level(model);
        return oneOf(
                "--consistency-models",
                level == null ? model : level.key(),
                IsolationChecker.ALL.stream()
                        .map(checker -> checker.promise().key())
                        .toList());
    }

    private String oneOf(String option, String word, List<String> words) {
        if (!words.contains(word)) {
            throw usageError(
                    option + " cannot be '" + word + "'" + Nearest.expectation(word, words));
        }
        return word;
    }

    private void checkRange(String option, long number, long least, long most) {
        checkRange(option, (double) number, (double) least, (double) most);
    }

    private void checkRange(String option, double number, double least, double most) {
        if (!(number >= least && number <= most)) {
            throw usageError(option + " is " + text(number) + "; expected " + text(least) + " to "
                    + text(most));
        }
    }

    private static String text(double number) {
        return Double.isFinite(number) ? Digits.text(number, 3) : Double.toString(number);
    }

    private ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
