package dev.anachron.generated;

import dev.anachron.check.Verdict.Status;
import dev.anachron.cli.OneJudge;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.generated.Findings.Count;
import dev.anachron.histories.IllFormedHistoryException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.result.DamagedResultException;
import dev.anachron.scenario.Scenario;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The stored scenario gives the same run. Some scenarios also go through the commands {@code run}
 * and {@code replay}, with their stories, files and page, which takes many times as long.
 */
final class ReplayJudge implements Judge {
    private static final int COMMANDS_EVERY = Integer.getInteger("anachron.commands", 25);
    private static final int PAGE_EVERY = 20 * COMMANDS_EVERY;

    @Override
    public void judge(Result result, Findings findings) {
        try {
            Scenario stored = ScenarioLoader.load(
                            new Source("scenario.yaml", result.loaded().resolvedYaml()),
                            Overrides.NONE)
                    .scenario();
            String hash = Simulation.of(stored.variants().get(0).setup(), stored.seed())
                    .withoutTrace()
                    .run()
                    .trace()
                    .hash();
            if (!hash.equals(result.run().trace().hash())) {
                findings.defect("the stored scenario gives another run", hash);
            }
            if (stored.seed() % COMMANDS_EVERY == 0 && !result.is("linearizable", Status.UNKNOWN)) {
                findings.count(Count.COMMAND_LINE);
                commands(result, stored.seed() % PAGE_EVERY == 0, findings);
            }
        } catch (InvalidScenarioException refused) {
            findings.defect("the stored scenario is refused", String.valueOf(refused.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void commands(Result result, boolean page, Findings findings)
            throws IOException {
        Path folder = Files.createTempDirectory("generated");
        try {
            String file = Files.writeString(
                            folder.resolve("generated.yaml"), result.document().yaml())
                    .toString();
            Path out = folder.resolve("out");
            Ran run = page
                    ? Ran.of("run", file, "--out", out.toString())
                    : Ran.of("run", file, "--out", out.toString(), "--no-report");
            if (!List.of(0, 1, 3).contains(run.code())) {
                findings.defect("run ends with exit code " + run.code(), run.err());
                return;
            }
            Ran replay = Ran.of("replay", out.toString());
            if (replay.code() != 0) {
                findings.defect(
                        "replay ends with exit code " + replay.code(), replay.out() + replay.err());
            }
            OneJudge.agrees(out, false);
        } catch (IllFormedHistoryException | DamagedResultException refused) {
            findings.defect(
                    "check refuses a history of the run", String.valueOf(refused.getMessage()));
        } catch (AssertionError differs) {
            findings.defect("check differs from the run", String.valueOf(differs.getMessage()));
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path path : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
