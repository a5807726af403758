package dev.anachron.load;

import dev.anachron.base.Description;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.fault.Faults;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.yaml.Problem;
import dev.anachron.protocol.lock.LockProtocol;
import dev.anachron.protocol.primarybackup.PrimaryBackupProtocol;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.subject.Family;
import dev.anachron.subject.Promise;
import dev.anachron.workload.Workloads;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Catalogues that do not change when the real ones do, and the scenario that most tests vary. */
final class Fakes {
    static final Protocol RAFT = new FakeProtocol(
            "raft",
            List.of(
                    Setting.range("election-timeout", "150ms..300ms", ""),
                    Setting.duration("heartbeat", "50ms", ""),
                    Setting.choice(
                            "reads",
                            "read-index",
                            List.of("local", "read-index", "lease", "log"),
                            ""),
                    Setting.share("drift-bound", "0%", ""),
                    Setting.duration("batch", "0ms", ""),
                    Setting.number("snapshot-every", "1000", ""),
                    Setting.nodes("members", "0", ""),
                    Setting.flag("pre-vote", "false", ""),
                    Setting.flag("preferred-starts", "false", ""),
                    Setting.flag("tell-commit", "false", ""),
                    Setting.flag("read-after-contact", "false", ""),
                    Setting.share("late-commits", "0%", ""),
                    Setting.names("bugs", List.of("commit-old-term", "forget-vote"), "")));

    static final Protocol QUORUM =
            new FakeProtocol("quorum", List.of(Setting.number("read-quorum", "2", "")));

    static final Catalogues CATALOGUES = new Catalogues(
            List.of(new LockProtocol(), new PrimaryBackupProtocol(), QUORUM, RAFT),
            Workloads.ALL,
            Faults.ALL,
            Stream.of(Promise.LINEARIZABLE, Promise.ELECTION_SAFETY, Promise.MONOTONIC_READS)
                    .<Checker>map(FakeChecker::new)
                    .toList(),
            List.of(
                    Measures.STALE_READS,
                    Measures.named("staleness.p99").orElseThrow(),
                    new FakeMeasure("availability", "%"),
                    new FakeMeasure("messages", "per operation")));

    private Fakes() {}

    static String contract() {
        try (InputStream in = Fakes.class.getResourceAsStream("contract.yaml")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Loaded load(String yaml) throws InvalidScenarioException {
        return load(yaml, Overrides.NONE);
    }

    static Loaded load(String yaml, Overrides overrides) throws InvalidScenarioException {
        // This profile needs more settings than the fake of Raft has.
        Catalogues catalogues =
                yaml.contains("system: dynamodb") ? Catalogues.standard() : CATALOGUES;
        return ScenarioLoader.load(new Source("s.yaml", yaml), overrides, catalogues);
    }

    static Overrides sets(String... sets) {
        return new Overrides(List.of(sets), null, List.of());
    }

    static Overrides variants(String... variants) {
        return new Overrides(List.of(), null, List.of(variants));
    }

    /** The problems as lines; none when the scenario loads. */
    static List<String> problems(String yaml, Overrides overrides) {
        try {
            load(yaml, overrides);
            return List.of();
        } catch (InvalidScenarioException e) {
            return e.problems().stream().map(Problem::toString).toList();
        }
    }

    private record FakeProtocol(String name, List<Setting> settings) implements Protocol {
        private static final ConsistencyLevel ONE = new ConsistencyLevel("one");
        private static final ConsistencyLevel ALL = new ConsistencyLevel("all");
        private static final ConsistencyLevel LOCAL = new ConsistencyLevel("local");

        @Override
        public Service service(Deployment deployment) {
            return name.equals("raft")
                    ? Service.BY_LEADER
                            .reading(
                                    ConsistencyLevel.STRONG,
                                    ConsistencyLevel.SESSION,
                                    ConsistencyLevel.EVENTUAL)
                            .writing(ConsistencyLevel.STRONG, ConsistencyLevel.EVENTUAL)
                            .heedingTokens()
                    : Service.BY_LEADER.reading(ONE, ALL, LOCAL).writing(ONE, ALL, LOCAL);
        }

        @Override
        public List<Objection> objections(Deployment deployment, Demand demand) {
            return demand instanceof Demand.Level wanted
                            && wanted.level().equals(LOCAL)
                            && deployment.regions().of(wanted.node()) == null
                    ? List.of(new Objection(wanted.node() + " is in no region"))
                    : List.of();
        }

        private record RequestVote() implements Message {
            @Override
            public void describe(Description to) {}
        }

        private record AppendEntries() implements Message {
            @Override
            public void describe(Description to) {}
        }

        @Override
        public List<Class<? extends Message>> messages() {
            return List.of(RequestVote.class, AppendEntries.class);
        }

        @Override
        public Node create(NodeContext context) {
            throw new UnsupportedOperationException();
        }
    }

    private record FakeChecker(Promise promise) implements Checker {
        @Override
        public String definition() {
            return "";
        }

        @Override
        public Verdict check(Dossier part) {
            throw new UnsupportedOperationException();
        }
    }

    private record FakeMeasure(String key, String unit) implements Measure {
        @Override
        public MeasureWording words() {
            return MeasureWording.amount(key);
        }

        @Override
        public Family family() {
            return Family.NONE;
        }

        @Override
        public String summary() {
            return "";
        }

        @Override
        public double measure(Dossier run) {
            return 0;
        }
    }
}
