package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A sentence tells what happened, and its step in the player is the moment at which it had
 * happened.
 */
@Tag("long")
class TrueSentencesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/sentences");
    private static final Pattern STEP =
            Pattern.compile("<li data-at=\"(\\d+)\"(.*?)</li>", Pattern.DOTALL);

    @TempDir
    Path out;

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ../../shown/busy-cart.yaml | --details | 4.032 s n1 got the copy of n2, which still had "rice". After the merge, n1 had it again. | 2.354 s n1 got
        included-it.yaml      | | c1's insert cart="tea", which included c1's insert cart="milk", by c2's | included it
        paused-leader.yaml    | | n1 handled reader's Request, which had waited since 1.903 s, before n2's RequestVote | n1: n1 answered
        paused-leader.yaml    | --seed=2 | reader asked n1: n1 was paused until 2.000 s, and then answered "ask n2". | n1: n1 answered
        lease-minimal.yaml    | | ann had asked another node, since n1 had not answered. | a weaker 'consistency'
        asked-a-follower.yaml | | Only the leader answers a strong read; a weaker 'consistency' lets n2 answer. | passed on
        w1-crash.yaml         | | In ‘base’: The only copy of ann's write x=1 is on the disk of n1, which stayed down. | ‘cure’: The only
        w1-crash.yaml         | --set=faults.2.for=1s | lost writes base NO 1 0 | The only cop
        backup-lacks-it.yaml  | | The only copy of ann's write x=1 is on the disk of n1 | The only copies
        gossip-crash.yaml     | | In ‘cut-off’: The only copy of ann's addition of 1 to n is on the disk of n1 | ‘base’: The only
        """)
    void inTheTerminal(String scenario, @Nullable String option, String said, String unsaid) {
        assertThat(run(scenario, Stream.concat(Stream.of("--no-report"), Stream.ofNullable(option)))
                        .out()
                        .replaceAll("\\s+", " "))
                .contains(said)
                .doesNotContain(unsaid);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        dethroned-leader | The stalest of 415 stale reads | 6.004 s
        dethroned-leader | then it gave up                | 2.805 s, 2.805 s
        gc-pause-lock    | which was refused after        | 3.304 s, 3.104 s, 2.252 s
        likes-us-eu      | Bob looks again                | 2.002 s
        """)
    void aStepOfThePlayerGoesAsFarAsItTells(String scenario, String told, String moments)
            throws IOException {
        run(scenario, Stream.empty());

        List<String> found = STEP.matcher(Files.readString(out.resolve("report.html")))
                .results()
                .filter(step -> step.group(2).contains(told))
                .map(step -> SimTime.moment(Long.parseLong(step.group(1))))
                .toList();
        assertThat(String.join(", ", found)).isEqualTo(moments);
    }

    private Ran run(String scenario, Stream<String> options) {
        String source = scenario.endsWith(".yaml") ? CASES.resolve(scenario).toString() : scenario;
        return Ran.of(Stream.concat(Stream.of("run", source, "--out", out.toString()), options)
                .toArray(String[]::new));
    }
}
