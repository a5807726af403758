package dev.anachron.wasm;

import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import run.endive.runtime.ByteArrayMemory;
import run.endive.runtime.Instance;
import run.endive.wasm.WasmEngineException;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.MemoryLimits;

/**
 * Runs a WebAssembly program as one node: passes it lines of input, and collects the lines that it
 * prints. The program has its own thread, and runs only while the simulation waits for it.
 */
final class SandboxedProgram implements Guest {
    static final String START = "_start";

    /** 256 MB; a program's request for more memory fails. */
    private static final int PAGES_AT_MOST = 4096;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final WasmModule module;
    private final long patienceNanos;
    private final SystemCalls system;
    private final Coroutine work;
    private volatile @Nullable String endReason;

    SandboxedProgram(WasmModule module, String name, long seed, long patienceNanos) {
        this.module = module;
        this.patienceNanos = patienceNanos;
        this.work = new Coroutine("node " + name, this::run);
        this.system = new SystemCalls(work::pause, seed);
    }

    private void run() {
        try {
            Instance instance = Instance.builder(module)
                    .withImportValues(system.functions(module))
                    .withMemoryFactory(limits -> new ByteArrayMemory(new MemoryLimits(
                            limits.initialPages(), Math.min(limits.maximumPages(), PAGES_AT_MOST))))
                    .withStart(false)
                    .build();
            instance.export(START).apply();
            endReason = "the program has ended with exit code 0";
        } catch (SystemCalls.ExitException e) {
            endReason = "the program has ended with exit code " + e.code;
        } catch (MisbehavedProgramException e) {
            endReason = e.getMessage();
        } catch (WasmEngineException | IllegalArgumentException | IndexOutOfBoundsException e) {
            endReason = "the program has trapped: " + e.getMessage();
        } catch (StackOverflowError e) {
            endReason = "the program has trapped: its calls go too deep";
        }
    }

    @Override
    public void setClocks(long monotonicNanos, long wallNanos) {
        system.setClocks(monotonicNanos, wallNanos);
    }

    @Override
    public void wake() {
        // nothing to do: the program checks its clock when it is resumed
    }

    @Override
    public void tell(String line) {
        system.tell(line);
    }

    @Override
    public List<String> untilQuiet() {
        if (endReason == null && !work.resume(patienceNanos)) {
            throw new MisbehavedProgramException("the program hangs: it still works after "
                    + patienceNanos / NANOS_PER_SECOND + " s" + system.lastWords());
        }
        List<String> lines = system.lines();
        if (endReason != null && lines.isEmpty()) {
            throw new MisbehavedProgramException(endReason + system.lastWords());
        }
        return lines;
    }

    @Override
    public long wakesAtNanos() {
        return system.wakesAtNanos();
    }

    @Override
    public List<String> errorLines() {
        return system.errorLines();
    }

    @Override
    public String unfinished() {
        return system.unfinished();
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
        work.end();
    }
}
