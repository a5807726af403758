package dev.anachron.run.replay;

import dev.anachron.engine.Simulation;
import dev.anachron.load.Loaded;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.TraceLines;
import dev.anachron.run.Progress;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.store.TraceStores;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that runs are repeatable: runs each variant three times, the third time in a new Java
 * process, and compares the hashes. A hosted library gets more processes, since two objects in a
 * hash table swap places only in every second one. Traces are read only if hashes differ. One
 * variant is kept in memory at a time.
 */
public final class Verification {
    private static final int PROCESSES_FOR_LIBRARIES = 8;

    private final Scenario scenario;
    private final List<FreshRun> processes;

    private Verification(Scenario scenario, List<FreshRun> processes) {
        this.scenario = scenario;
        this.processes = processes;
    }

    /** The number of new Java processes. */
    public static int processes() {
        return OwnProtocols.hostLibrary() ? PROCESSES_FOR_LIBRARIES : 1;
    }

    /**
     * The comparison of a variant.
     *
     * @param hash the hash of the first run
     * @param difference the difference of another run; empty if all are equal
     */
    public record Compared(String variant, String hash, Optional<Difference> difference) {
        public boolean same() {
            return difference.isEmpty();
        }
    }

    /**
     * A difference between two runs of a variant.
     *
     * @param here whether both were in the same Java process
     * @param hash the hash of the other run
     * @param parting the first difference of the traces; empty if the events are equal
     * @param draws the random streams with different numbers of draws, one line each
     */
    public record Difference(
            boolean here, String hash, Optional<TraceDivergence> parting, List<String> draws) {}

    /**
     * One comparison per variant.
     *
     * @param main the main class for the new Java process; see {@link FreshRun#serve}
     */
    public static List<Compared> of(Loaded loaded, Class<?> main, Progress progress)
            throws IOException, DamagedResultException, CannotWriteException {
        List<FreshRun> processes = new ArrayList<>();
        try {
            while (processes.size() < processes()) {
                processes.add(FreshRun.start(loaded, main, processes.size() + 1));
            }
            return new Verification(loaded.scenario(), processes).compareAll(progress);
        } finally {
            for (FreshRun fresh : processes) {
                fresh.close();
            }
        }
    }

    private List<Compared> compareAll(Progress progress)
            throws IOException, DamagedResultException, CannotWriteException {
        List<Compared> compared = new ArrayList<>();
        int count = scenario.variants().size();
        progress.begins(scenario);
        for (int i = 0; i < count; i++) {
            Scenario.Variant variant = scenario.variants().get(i);
            progress.starts(i, count, variant);
            try (TraceStores stores = TraceStores.temporary()) {
                Simulated first = run(variant, stores);
                progress.ended(i, count, first);
                compared.add(compare(first, stores));
            }
        }
        return compared;
    }

    private Simulated run(Scenario.Variant variant, TraceStores stores) {
        return new Simulated(
                variant,
                Simulation.of(variant.setup(), scenario.seed())
                        .into(stores.store())
                        .run());
    }

    private Compared compare(Simulated first, TraceStores stores)
            throws IOException, DamagedResultException, CannotWriteException {
        Account account = Account.of(first);
        Optional<Difference> difference = repeatHere(first, account, stores);
        for (FreshRun fresh : processes) {
            Optional<Difference> inFreshJava = repeatInFresh(fresh, first, account);
            difference = difference.or(() -> inFreshJava);
        }
        return new Compared(first.variant().name(), account.hash(), difference);
    }

    private Optional<Difference> repeatHere(Simulated first, Account account, TraceStores stores)
            throws DamagedResultException {
        Simulated again = run(first.variant(), stores);
        Account other = Account.of(again);
        return other.equals(account)
                ? Optional.empty()
                : Optional.of(difference(
                        first, account, true, other, TraceLines.of(again.run().trace())));
    }

    private Optional<Difference> repeatInFresh(FreshRun fresh, Simulated first, Account account)
            throws IOException, DamagedResultException, CannotWriteException {
        Account other = fresh.account();
        Optional<Difference> difference = Optional.empty();
        if (!other.equals(account)) {
            TraceLines trace = fresh.trace();
            difference = Optional.of(difference(first, account, false, other, trace));
            while (trace.next() != null) {
                // The rest of the trace is not needed.
            }
        }
        fresh.next();
        return difference;
    }

    private static Difference difference(
            Simulated first, Account account, boolean here, Account other, TraceLines trace)
            throws DamagedResultException {
        Optional<TraceDivergence> parting =
                TraceDivergence.of(TraceLines.of(first.run().trace()), trace);
        return new Difference(here, other.hash(), parting, account.drawsUnlike(other));
    }
}
