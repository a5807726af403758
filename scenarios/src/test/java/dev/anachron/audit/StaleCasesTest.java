package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.Brief;
import dev.anachron.check.ClientView;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.session.ReadYourWrites;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads of values that merge, with the staleness that a reader can work out from the file. */
@Tag("long")
class StaleCasesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/stale");

    @Brief(rows = 2)
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
        committed-item-missed       | base  | 1 | 299
        committed-addition-missed   | base  | 1 | 299
        item-added-again            | base  | 0 | 0
        removal-before-insertion    | base  | 1 | 492
        removal-of-nothing          | base  | 0 | 0
        removal-during-the-read     | base  | 0 | 0
        removal-during-the-read     | later | 1 | 495
        insertion-outlasts-removal  | base  | 0 | 0
        cart-with-a-fast-clock      | base  | 0 | 0
        subtraction-missed          | base  | 1 | 499
        additions-that-cancel       | base  | 0 | 0
        additions-that-cancel       | more  | 1 | 295
        additions-that-cancel       | nil   | 1 | 695
        sum-between-the-bounds      | base  | 1 | 295
        retry-replaces-its-addition | base  | 0 | 0
        counter-with-a-fast-clock   | base  | 0 | 0
        siblings-by-own-count       | base  | 0 | 0
        siblings-with-a-fast-clock  | base  | 1 | 197
        siblings-with-a-fast-clock  | cure  | 0 | 0
        delete-beside-a-sibling     | base  | 1 | 96
        transaction-misses-write    | base  | 1 | 65
        next-removal                | base  | 1 | 199
        next-removal                | other-client    | 1 | 199
        next-removal                | during-the-read | 0 | 0
        next-addition               | base  | 1 | 99
        nil-after-additions         | base  | 1 | 199
        zero-after-a-deletion       | base  | 1 | 99
        nil-from-a-deposed-leader   | base  | 2 | 3
        nil-before-a-later-addition | base  | 1 | 59
        concurrent-siblings         | base  | 2 | 799
        concurrent-siblings         | fast  | 2 | 799
        concurrent-siblings         | dotted          | 2 | 799
        concurrent-siblings         | last-write-wins | 1 | 799
        deleted-counter             | base   | 1 | 298
        deleted-counter             | unseen | 2 | 1898
        """)
    void aReadIsStaleByWhatItsAnswerLacks(String name, String variant, int stale, double millis)
            throws IOException, InvalidScenarioException {
        Judged judged = judged(name, variant);
        assertThat(judged.measure("stale-reads")).isEqualTo(stale);
        assertThat(judged.measure("staleness.max")).isCloseTo(millis, within(0.5));
    }

    @Brief(rows = 3)
    @ParameterizedTest
    @ValueSource(
            strings = {
                "next-removal",
                "next-addition",
                "nil-after-additions",
                "nil-from-a-deposed-leader",
                "nil-before-a-later-addition"
            })
    void answersAloneShowThatAClientMissedItsOwnChange(String name)
            throws IOException, InvalidScenarioException {
        Dossier run = judged(name, "base").dossier();
        Dossier alone = Dossier.ofClients(ClientView.of(run.history()));
        assertThat(new ReadYourWrites().check(run).status()).isEqualTo(Verdict.Status.INVALID);
        assertThat(Staleness.of(alone)).anyMatch(ReadStaleness::stale);
    }

    @Tag("brief")
    @Test
    void anAdditionThatOutlastsADeletionIsNoSurplus() throws IOException, InvalidScenarioException {
        assertThat(judged("deleted-counter", "unseen").measure("surplus-additions"))
                .isZero();
    }

    private static Judged judged(String name, String variant)
            throws IOException, InvalidScenarioException {
        Source source = new Source(name, Files.readString(CASES.resolve(name + ".yaml")));
        return Judgement.check(Runs.simulate(
                        ScenarioLoader.load(source, Overrides.NONE).scenario(),
                        (setup, seed) -> Simulation.of(setup, seed).run(),
                        Progress.NONE))
                .stream()
                .filter(one -> one.variant().name().equals(variant))
                .findFirst()
                .orElseThrow();
    }
}
