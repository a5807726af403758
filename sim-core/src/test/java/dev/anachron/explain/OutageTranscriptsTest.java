package dev.anachron.explain;

import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.measure.Waits;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.protocol.multiprimary.MultiPrimaryProtocol;
import dev.anachron.protocol.paxos.Synods;
import dev.anachron.protocol.pbft.Replicas;
import dev.anachron.protocol.primarybackup.PrimaryBackupProtocol;
import dev.anachron.protocol.primarybackup.Stores;
import dev.anachron.protocol.quorum.QuorumNodeTest;
import dev.anachron.protocol.quorum.QuorumProtocol;
import dev.anachron.protocol.zab.Ensembles;
import dev.anachron.subject.Subject;
import dev.anachron.testing.Golden;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.Setups;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Why clients waited, and why they got wrong answers, in random runs: word for word, as people read
 * it. After a change on purpose, {@code -Danachron.golden=rewrite} writes the texts anew.
 */
@Tag("long")
class OutageTranscriptsTest {
    private static final List<String> SUBJECTS = List.of(
            "termination", "availability", "elections", "latency.read.max", "latency.write.max");
    private static final int SEEDS = 2;

    private static Setups cluster(String protocol, int nodes) {
        Setups setups = switch (protocol) {
            case "paxos" -> Synods.of(nodes);
            case "zab" -> Ensembles.of(nodes);
            case "pbft" -> Replicas.of(nodes);
            case "quorum" ->
                with(Setups.of(new QuorumProtocol(), nodes), QuorumNodeTest.defaults());
            case "primary-backup" ->
                with(Setups.of(new PrimaryBackupProtocol(), nodes), Stores.values());
            case "multi-primary" ->
                Setups.of(new MultiPrimaryProtocol(), nodes)
                        .set("conflicts", "last-write-wins")
                        .set("clock", "wall")
                        .set("exchange", SimTime.millis(200));
            default -> Setups.raft(nodes).set("reads", "local");
        };
        return setups.seconds(6)
                .registerClient("c1", 20, 0.3)
                .registerClient("c2", 20, 0.5)
                .registerClient("c3", 20, 0.8);
    }

    private static Setups with(Setups setups, Map<String, Object> settings) {
        settings.forEach(setups::set);
        return setups;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"raft", "paxos", "zab", "pbft", "quorum", "primary-backup", "multi-primary"})
    void everyOutageIsExplained(String protocol) {
        int few = protocol.equals("pbft") ? 4 : 3;
        int many = protocol.equals("pbft") ? 7 : 5;
        StringBuilder page = new StringBuilder();
        for (long seed = 1; seed <= SEEDS; seed++) {
            tell(
                    "drawn faults " + seed,
                    RandomFaults.onto(cluster(protocol, few), seed),
                    seed,
                    page);
            tell(
                    "machines " + seed,
                    RandomFaults.machines(cluster(protocol, few), seed),
                    seed,
                    page);
            tell(
                    "crashes " + seed,
                    RandomFaults.crashes(cluster(protocol, many), seed),
                    seed,
                    page);
            tell("links " + seed, RandomFaults.links(cluster(protocol, many), seed), seed, page);
        }
        Golden.assertMatches("check/outages/" + protocol + ".txt", page.toString());
    }

    private static void tell(String title, Setups setups, long seed, StringBuilder page) {
        Run run = Simulation.run(setups.build(), seed);
        Dossier dossier = new Dossier(run.history(), run.trace());
        Map<String, String> subjects = new LinkedHashMap<>();
        for (String name : SUBJECTS) {
            Subject subject = SubjectNames.parse(name);
            if (Waits.hasStory(subject, dossier)) {
                add(name, Stories.of(subject, dossier), subjects);
            }
        }
        for (Checker checker : Checkers.GENERAL) {
            Verdict verdict = checker.judge(dossier);
            if (verdict.status() == Status.INVALID) {
                add(checker.promise().key(), Stories.of(verdict, dossier), subjects);
            }
        }
        page.append("== ").append(title).append('\n');
        subjects.forEach((story, names) -> page.append(names).append(":\n").append(story));
    }

    /** Subjects with the same story share it. */
    private static void add(String subject, List<Evidence> steps, Map<String, String> subjects) {
        String story = steps.stream()
                .map(step -> "  " + SimTime.text(step.atNanos()) + "  " + step.text() + "\n")
                .collect(Collectors.joining());
        if (!story.isEmpty()) {
            subjects.merge(story, subject, (one, other) -> one + ", " + other);
        }
    }
}
