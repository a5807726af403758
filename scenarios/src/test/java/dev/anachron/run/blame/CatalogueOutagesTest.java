package dev.anachron.run.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.Limit;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.blame.Blame;
import dev.anachron.report.blame.BlameText;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Of the catalogue's outages, the faults to blame are those without which there is none. */
@Tag("long")
class CatalogueOutagesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "add-before-remove",
                "dead-server-cleanup",
                "leaseholder",
                "mixed-versions",
                "patroni-lock",
                "two-sentinels",
                "useless-leader",
                "who-counts"
            })
    void blameIsRight(String name) throws Exception {
        Scenario scenario =
                ScenarioLoader.load(new Library().find(name), Overrides.NONE).scenario();
        int checked = 0;
        for (Variant variant : scenario.variants()) {
            long seed = scenario.seed();
            Run run = Simulation.run(variant.setup(), seed);
            Judged judged =
                    Judgement.check(List.of(new Simulated(variant, run))).get(0);
            for (Finding finding : new Stories(judged).unanswered()) {
                Limit limit = Limits.of(variant.expectations()).stream()
                        .filter(one -> one.measure().equals(finding.subject()))
                        .findFirst()
                        .orElseThrow();
                Blame blame = Objects.requireNonNull(Blaming.of(judged, finding).blame());
                TreeSet<Integer> needed = new TreeSet<>();
                for (int fault = 0; fault < variant.setup().faults().size(); fault++) {
                    if (isKept(limit, without(variant.setup(), fault), seed)) {
                        needed.add(fault);
                    }
                }
                assertThat(inEveryWay(blame, run))
                        .as("%s, %s", name, variant.name())
                        .isEqualTo(needed);
                checked++;
            }
        }
        assertThat(checked).isPositive();
    }

    /**
     * Some clients of these scenarios see only some nodes, and wait longer if no fault makes these
     * lead. The second number is what is left without one fault.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redis-7816      | min-replicas       | 9s    | The violation happens without any fault, too: the partition is not needed for it.
            broken-promises | causal-convergence | 400ms | Without the jam the violation does not happen. The partition at 1.5s and the partition at 3s are not needed for it.
            """)
    void noFaultIsToBlameForWhatIsWorseWithoutIt(
            String name, String variant, String limit, String told) throws Exception {
        String set = "variants." + variant + ".expect={ unavailable-for: '< " + limit + "' }";
        Scenario scenario = ScenarioLoader.load(
                        new Library().find(name),
                        new Overrides(List.of(set), null, List.of(variant)))
                .scenario();
        Variant one = scenario.variants().get(0);
        Judged judged = Judgement.check(
                        List.of(new Simulated(one, Simulation.run(one.setup(), scenario.seed()))))
                .get(0);
        Blame blame = Objects.requireNonNull(
                Blaming.of(judged, Limits.brokenIn(judged).get(0)).blame());
        assertThat(BlameText.of(blame)).isEqualTo(told);
    }

    /** The cause is the one that the story's sources name, or the mistake that the variant has. */
    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource(delimiter = '|', textBlock = """
                    patroni-lock       | lock                 | it had no lease, since no majority of the watchers had confirmed it
                    kafka-kip-966      | in-sync              | waited for a replica fit to promote
                    dns-ttl            | origin-down          | origin was still down
                    generals           | disloyal-commander   | after it had last decided on retreat
                    lock-queue         | create-again         | c2 waited for the deletion
                    power-cut-unsynced | leader-keeps-power   | n1 and n3 each refused (its log lacked earlier entries)
                    mixed-versions     | half-upgraded        | c refused (it ignored pre-votes for a term before its own)
                    mixed-versions     | half-upgraded        | a refused (its log was longer than that of c
                    pre-vote-rules     | keep-term-on-refusal | b refused (it had already reached the term that a wanted to begin)
                    pre-vote-rules     | restart-timer        | a waited for its election timeout, which each request of e started again
                    pre-vote-rules     | refuse-for-old-leader | b refused (it still took a for the leader
                    split-vote         | equal                | it had already voted for itself in that term
                    leaseholder        | lease-apart          | had forwarded; the request to n3 was lost in the partition
                    add-before-remove  | add-first            | to store the entry, but n3 and n4 were down
                    dead-server-cleanup | cleanup             | n3 waited for the votes of a majority of the voters (n1 and n3)
                    two-sentinels      | two-machines         | s2 waited for a majority of the watchers (s1 and s2)
                    metadata-storm     | impatient            | 2,774 were outdated
                    roblox-2021        | slow-log             | no answer had come from n1 yet (2 s for writing to disk)
                    arbiter            | with-arbiter         | which the arbiter a could not do
                    preferred-leader   | hands-over           | it was handing its leadership over to n1
                    cloudflare-2020    | half-dead-switch     | to n1 was lost in the partition
                    """)
    void theStoryNamesTheMainCause(String name, String variant, String cause) throws Exception {
        Scenario scenario =
                ScenarioLoader.load(new Library().find(name), Overrides.NONE).scenario();
        Variant told = scenario.variants().stream()
                .filter(one -> one.name().equals(variant))
                .findFirst()
                .orElseThrow();
        Judged judged = Judgement.check(
                        List.of(new Simulated(told, Simulation.run(told.setup(), scenario.seed()))))
                .get(0);
        assertThat(new Stories(judged)
                        .unanswered().stream()
                                .flatMap(finding -> new Stories(judged).steps(finding).stream())
                                .map(Evidence::text)
                                .collect(Collectors.joining("\n")))
                .contains(cause);
    }

    private static boolean isKept(Limit limit, Setup setup, long seed) {
        Run run = Simulation.run(setup, seed);
        return limit.kept().test(limit.measure().measure(new Dossier(run.history(), run.trace())));
    }

    private static Setup without(Setup setup, int fault) {
        List<Setup.PlannedFault> left = new ArrayList<>(setup.faults());
        left.remove(fault);
        return new Setup(
                setup.durationNanos(),
                setup.cluster(),
                setup.network(),
                setup.clients(),
                setup.script(),
                left);
    }

    /**
     * The faults that belong to every set that is enough for the outage, by their places in the
     * scenario.
     */
    private static Set<Integer> inEveryWay(Blame blame, Run run) {
        TreeSet<Integer> all = new TreeSet<>();
        for (int suspect = 0; suspect < blame.suspects().size(); suspect++) {
            int one = suspect;
            if (!blame.enough().isEmpty()
                    && blame.enough().stream().allMatch(way -> way.contains(one))) {
                all.add(run.faults().get(blame.suspects().get(suspect).report()).planned());
            }
        }
        return all;
    }
}
