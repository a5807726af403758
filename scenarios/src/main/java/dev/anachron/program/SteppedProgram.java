package dev.anachron.program;

import dev.anachron.codec.json.JsonObject;
import dev.anachron.guest.Guest;
import dev.anachron.program.process.Launcher;
import dev.anachron.program.process.Patience;
import dev.anachron.program.process.ProcessSetup;
import dev.anachron.program.process.SteppedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * Starts nodes of a program that gets its time with each input line ({@link SteppedProcess}), and
 * reuses idle processes for later nodes.
 */
final class SteppedProgram {
    private final Program program;
    private final Launcher launcher;
    private final Patience patience;
    private final Deque<SteppedProcess> idle = new ConcurrentLinkedDeque<>();

    SteppedProgram(Program program, Launcher launcher, Patience patience) {
        this.launcher = launcher;
        this.program = program;
        this.patience = patience;
    }

    /**
     * @param folder the node's working directory
     * @param files the node's private folder
     */
    Guest start(long seed, Path folder, Path files) throws IOException {
        SteppedProcess process = idle.poll();
        if (process == null) {
            Map<String, String> variables = new HashMap<>(ProcessSetup.REPEATABLE);
            // Since Go 1.24, rand.Seed does nothing by default (go.dev/doc/godebug).
            variables.put("GODEBUG", "randseednop=0");
            variables.put("GOMAXPROCS", "1");
            variables.put("ANACHRON_FOLDER", files.toString());
            Path errors = Files.createTempFile("anachron-node", ".log");
            ProcessBuilder builder = new ProcessBuilder(program.command())
                    .directory(folder.toFile())
                    .redirectError(errors.toFile());
            process = new SteppedProcess(launcher.start(builder, variables), errors, patience);
        }
        // JavaScript's numbers have 53 bits.
        return new Start(
                process,
                new JsonObject()
                        .put("seed", seed >>> 11)
                        .put("folder", folder.toString())
                        .put("files", files.toString())
                        .line());
    }

    void end() {
        for (SteppedProcess process = idle.poll(); process != null; process = idle.poll()) {
            process.end();
        }
    }

    /** One node, from its start to its crash. */
    private final class Start implements Guest {
        private final SteppedProcess process;
        /** The fields of the next input, each after a comma; null if there is none. */
        private @Nullable String fields;

        private List<String> notes = List.of();
        private long nowNanos;
        private long wakesAtNanos = Long.MAX_VALUE;

        Start(SteppedProcess process, String first) {
            this.process = process;
            tell(first);
        }

        @Override
        public void setClocks(long monotonicNanos, long wallNanos) {
            nowNanos = monotonicNanos;
        }

        @Override
        public void wake() {
            fields = "";
        }

        @Override
        public void tell(String line) {
            fields = Objects.requireNonNullElse(fields, "") + ","
                    + line.substring(1, line.length() - 1);
        }

        @Override
        public List<String> untilQuiet() {
            notes = List.of();
            if (fields == null) {
                return List.of();
            }
            SteppedProcess.Step step =
                    process.step("{\"now\":" + (UP_NANOS + nowNanos) + fields + "}");
            fields = null;
            notes = step.notes();
            wakesAtNanos = step.wakesAtNanos();
            return step.messages();
        }

        @Override
        public List<String> errorLines() {
            return notes;
        }

        @Override
        public String unfinished() {
            return "";
        }

        @Override
        public long wakesAtNanos() {
            return wakesAtNanos;
        }

        @Override
        public boolean keepsTime() {
            return false;
        }

        @Override
        public boolean isMute() {
            return false;
        }

        @Override
        public void end() {
            if (!ProgramRun.javaEnds() && process.reset()) {
                idle.push(process);
            } else {
                process.end();
            }
        }
    }
}
