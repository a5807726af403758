package dev.anachron.run.real;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.lost.Losses;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.report.content.HistoryReport;
import dev.anachron.report.real.RealComparison;
import dev.anachron.report.real.RunSample;
import dev.anachron.result.HistoryEdn;
import dev.anachron.run.ClientJudgement;
import dev.anachron.run.Runs;
import dev.anachron.run.real.RealServers.Plan;
import dev.anachron.scenario.Scenario;
import dev.anachron.store.TraceStores;
import dev.anachron.trace.TraceEvent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs a variant on its system's real servers, and compares the results with simulated runs.
 *
 * @param written the variant as its author wrote it
 * @param scratch a folder for long traces
 */
public record RealVariant(
        Scenario.Variant variant,
        Mapping written,
        SystemProfile profile,
        RealServers servers,
        Path scratch) {
    /** The number of simulated runs whose range is compared. */
    public static final int SEEDS = 20;

    /** Reports each part without a real counterpart. */
    public void check(long seed, Problems problems) {
        servers.check(simulate(seed, run -> plan(run, seed)), problems);
    }

    private Plan plan(Run simulated, long seed) {
        Optional<TraceEvent.Noted> first =
                Sampling.elections(simulated).stream().findFirst();
        return new Plan(
                profile.name(),
                written,
                variant.setup(),
                seed,
                first.map(TraceEvent.Noted::node)
                        .orElse(variant.setup().cluster().nodes().getFirst()),
                first.map(TraceEvent.Noted::atNanos).orElse(0L));
    }

    private <T> T simulate(long seed, Function<Run, T> reader) {
        try (TraceStores stores = new TraceStores(scratch, TraceStores.room(1))) {
            return reader.apply(
                    Simulation.of(variant.setup(), seed).into(stores.store()).run());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Runs the variant on real servers. The seed decides only what clients ask, and what faults
     * draw.
     */
    public RealComparison.RealRun runReal(long seed, Runs.Maker maker)
            throws RealServersException, InterruptedException {
        Plan plan = simulate(seed, run -> plan(run, seed));
        try (TraceStores stores = new TraceStores(scratch, TraceStores.room(1))) {
            RealServers.Result result = servers.run(plan, stores.store());
            Sampling sampling = new Sampling(
                    variant.name(), variant.setup(), result.run(), result.lostWrites());
            HistoryReport.Source source = HistoryReport.Source.of(notes(plan, result.run()));
            HistoryReport report = new HistoryReport(
                    sampling.seen(),
                    ClientJudgement.deciding(sampling.seen()),
                    source,
                    maker.version(),
                    maker.command());
            return new RealComparison.RealRun(
                    report,
                    sampling.sample(plan.isLockstep()),
                    sampling.compare(variant.expectations()),
                    result.errors(),
                    result.logs(),
                    HistoryEdn.of(result.run()).text(),
                    result.lateNanos());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> notes(Plan plan, Run run) throws RealServersException {
        return List.of(
                "Recorded on " + servers.version(profile.name()) + ".",
                plan.isLockstep()
                        ? "The clock stopped during each statement, so times are those of the script."
                        : Sampling.elections(run).stream()
                                .map(noted ->
                                        noted.node() + " from " + SimTime.moment(noted.atNanos()))
                                .collect(Collectors.joining(", ", "Leaders: ", ".")));
    }

    /** Puts real runs beside simulated ones with the same faults, from this seed on. */
    public RealComparison.Variant compare(List<RealComparison.RealRun> real, long firstSeed)
            throws RealServersException {
        List<RunSample> simulated = IntStream.range(0, SEEDS)
                .mapToObj(i -> simulate(firstSeed + i, this::sample))
                .toList();
        return new RealComparison.Variant(
                variant,
                servers.version(profile.name()),
                profile.leftOut(),
                List.copyOf(real),
                simulated);
    }

    private RunSample sample(Run simulated) {
        Dossier dossier = new Dossier(simulated.history(), simulated.trace());
        Optional<List<Operation>> lostWrites =
                Losses.areKnown(dossier) ? Optional.of(Losses.writes(dossier)) : Optional.empty();
        return new Sampling(variant.name(), variant.setup(), simulated, lostWrites)
                .sample(plan(simulated, simulated.seed()).isLockstep());
    }
}
