package dev.anachron.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Outcome;
import dev.anachron.lab.Anachron;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.program.Program;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that use what the manual of release a291d62 shows. They must always compile and do the
 * same, so change Anachron and not these tests.
 */
@Tag("slow")
class ManualProgramsTest {
    @TempDir
    private Path folder;

    private static final class OneServer implements Protocol {
        @Override
        public String name() {
            return "one-server";
        }

        @Override
        public Node create(NodeContext context) {
            Map<String, Value> held = new HashMap<>();
            return (from, message, out) -> {
                if (message instanceof Request request) {
                    String key = request.command().key();
                    Value before = held.getOrDefault(key, Value.NIL);
                    Value after = request.command().appliedTo(before);
                    held.put(key, after);
                    Value answer = request.command().answer(before, after);
                    out.reply(request, request.done(answer, Version.NONE, Version.NONE));
                }
            };
        }
    }

    @Test
    void aProtocolWithANameAndNodes() {
        Anachron.cluster(new OneServer(), 1)
                .clients(2, "register", "50/s")
                .seeds(1, 3)
                .assertHolds("linearizable");
        Anachron.cluster(new OneServer(), 1)
                .clients(2, "register", "50/s")
                .at("2s")
                .lasting("200ms")
                .crash("n1")
                .seeds(1, 10)
                .assertBreaks("linearizable");
    }

    @Test
    void aBuiltInProtocolWithFaults() {
        Anachron.cluster("raft", 3)
                .set("reads", "read-index")
                .clients(2, "register", "20/s")
                .at("2s")
                .lasting("1s")
                .partition("n1 c1", "n2 n3 c2")
                .at("4s")
                .lasting("300ms")
                .pause("n2")
                .seeds(1, 3)
                .assertHolds("linearizable", "durability");
    }

    @Test
    void aStoredHistory() throws Exception {
        Path result = Archives.unpacked("a291d62", "result", folder);
        Anachron.history(result.resolve("strong/history.edn")).assertHolds("linearizable");
    }

    @Test
    void aNodeInPython() throws Exception {
        assumeTrue(
                Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                        .anyMatch(path -> Files.isExecutable(Path.of(path, "python3"))),
                "Python is not installed");
        Path own = Archives.unpacked("a291d62", "own", folder);
        ProgramProtocol program = new ProgramProtocol(Program.in(own.resolve("store.py")));
        Source source = new Source("messages", """
                name: messages
                duration: 1s
                cluster: { protocol: program, nodes: 1 }
                clients: [{ name: c, count: 2, workload: register, rate: 50/s }]
                """);
        Setup setup = ScenarioLoader.load(source, Overrides.NONE, program)
                .scenario()
                .variants()
                .get(0)
                .setup();
        Run run = Simulation.run(setup, 7);
        assertThat(run.messages().delivered()).isPositive();
        assertThat(run.history().operations())
                .anyMatch(operation -> operation.outcome() == Outcome.OK);
    }
}
