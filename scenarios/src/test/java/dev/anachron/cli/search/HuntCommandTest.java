package dev.anachron.cli.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Brief;
import dev.anachron.cli.Ran;
import dev.anachron.load.EditableScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code anachron hunt} as its users see it, also with nodes that throw. */
@Tag("long")
class HuntCommandTest {

    /** It fails an assertion after a restart, and throws at a duplicate. */
    private static final String FRAGILE = """
            import dev.anachron.base.*;
            import dev.anachron.spi.*;

            public final class Fragile implements Protocol {
                record Begun() implements Durable {
                    public void describe(Description to) { to.word("Begun"); }
                }

                public String name() { return "fragile"; }

                public Node create(NodeContext context) {
                    java.util.Set<Request> seen = new java.util.HashSet<>();
                    assert context.saved().isEmpty() : "it never restarts";
                    return (from, message, out) -> {
                        Request request = (Request) message;
                        if (!seen.add(request)) throw new IllegalStateException("twice");
                        out.save(new Begun());
                        out.reply(request, request.done(Value.NIL, Version.NONE, Version.NONE));
                    };
                }
            }
            """;

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String scenario(String cluster) throws IOException {
        return file(
                "s.yaml",
                "name: s\nduration: 1s\ncluster: " + cluster
                        + "\nclients: [{ name: c1, workload: register }]\n");
    }

    @Test
    void aFindingIsASmallScenarioWithStoryAndPage() throws IOException {
        Path out = folder.resolve("found");
        Ran hunt = Ran.of(
                "hunt",
                scenario("{ protocol: raft, nodes: 5, settings: { bugs: [half-is-a-majority] } }"),
                "--runs",
                "1000",
                "--promise",
                "election-safety",
                "--out",
                out.toString());
        assertThat(hunt.code()).as(hunt.err()).isEqualTo(1);
        assertThat(hunt.unwrapped())
                .contains("election-safety is violated", "had two leaders", "Report: ");
        assertThat(out.resolve("report.html")).exists();
        assertThat(EditableScenario.of(Files.readString(out.resolve("scenario.yaml")))
                        .size("faults"))
                .isLessThanOrEqualTo(2);
        assertThat(Ran.of("replay", out.toString()).code()).isZero();
    }

    @Test
    void withoutAFindingItSaysWhatItTried() throws IOException {
        Ran hunt = Ran.of(
                "hunt",
                scenario("{ protocol: raft, nodes: 3, settings: { reads: local } }"),
                "--runs",
                "40",
                "--details",
                "--out",
                folder.resolve("none").toString());
        assertThat(hunt.code()).as(hunt.err()).isZero();
        assertThat(hunt.unwrapped())
                .contains(
                        "judged only with --promise: linearizable",
                        "No finding in 40 runs.",
                        "3, 4, 5",
                        "states of the cluster",
                        "election-safety ");
        assertThat(folder.resolve("none")).doesNotExist();
    }

    @Test
    void exceptionsAndAssertionsAreReportedOnceForEachLine() throws IOException {
        String with = file("Fragile.java", FRAGILE);
        Path out = folder.resolve("found");
        Ran hunt = Ran.of(
                "hunt",
                scenario("{ protocol: fragile, nodes: 1 }"),
                "--with",
                with,
                "--all",
                "--promise",
                "no-exceptions",
                "--runs",
                "200",
                "--out",
                out.toString());
        assertThat(hunt.code()).as(hunt.err()).isEqualTo(1);
        assertThat(hunt.out()
                        .lines()
                        .filter(line -> line.startsWith("Found in run"))
                        .map(line -> line.replaceFirst(".*: ", "")))
                .containsExactlyInAnyOrder(
                        "AssertionError in Fragile.java:13.",
                        "IllegalStateException in Fragile.java:16.");
        for (String finding : List.of("1", "2")) {
            String found = out.resolve(finding).resolve("scenario.yaml").toString();
            Ran run = Ran.of(
                    "run",
                    found,
                    "--with",
                    with,
                    "--no-report",
                    "--out",
                    folder.resolve("run" + finding).toString());
            assertThat(run.code()).as(run.err()).isZero();
            assertThat(run.unwrapped())
                    .contains("n1 failed ", "Fragile.java:", "A node threw an exception.");
            assertThat(Ran.of("replay", out.resolve(finding).toString(), "--with", with)
                            .code())
                    .isZero();
        }
        String first = out.resolve("1/scenario.yaml").toString();
        assertThat(Ran.of(
                                "shrink",
                                first,
                                "--with",
                                with,
                                "--runs",
                                "20",
                                "--out",
                                folder.resolve("small").toString())
                        .unwrapped())
                .contains("no-exceptions is violated");
        Ran sweep = Ran.of(
                "sweep",
                first,
                "--with",
                with,
                "--set",
                "cluster.on-exception=stop,crash",
                "--seeds",
                "1..3",
                "--out",
                folder.resolve("sweep").toString());
        assertThat(sweep.err()).contains("ran 6 runs");
    }

    @Brief(rows = 4)
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "--faults | crsh | did you mean 'crash'",
                "--promise | linearisable | did you mean 'linearizable'",
                "--vary | prevote | did you mean 'pre-vote'",
                "--vary | heartbeat | --vary heartbeat=A,B",
                "--vary | reads=fast | unknown value 'fast'",
                "--for | 10 | has no unit",
                "--keep | speed | nodes, latency, load"
            })
    void aWrongOptionGetsItsCause(String option, String value, String message) throws IOException {
        Ran hunt = Ran.of("hunt", scenario("{ protocol: raft, nodes: 3 }"), option, value);
        assertThat(hunt.code()).isEqualTo(2);
        assertThat(hunt.err()).contains(message);
    }
}
