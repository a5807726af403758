package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.fault.disk.PowerCut;
import dev.anachron.history.Operation;
import dev.anachron.load.Loaded;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Request;
import dev.anachron.spi.Settings;
import dev.anachron.trace.TraceEvent.Delivered;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What Anachron made of a generated scenario. */
record Result(Document document, Loaded loaded, Judged judged) {
    Setup setup() {
        return judged.variant().setup();
    }

    Run run() {
        return judged.run();
    }

    Interval window() {
        return judged().dossier().load().measuring().window();
    }

    boolean measures(Operation operation) {
        return judged().dossier().counts(operation);
    }

    List<Operation> operations() {
        return run().history().operations();
    }

    boolean transactions() {
        return setup().cluster().protocol().transactions();
    }

    /** Whether all operations concern data, and none concerns locks or sessions. */
    boolean onlyData() {
        Setup.Cluster cluster = setup().cluster();
        return !cluster.protocol().keepsSessions(cluster.settings())
                && !cluster.service(cluster.shards().all().get(0)).keepsLocks();
    }

    /** The objects whose missed changes can be recounted. */
    List<Recount> recounted(Findings findings) {
        return Recount.of(this).stream()
                .filter(object -> !findings.exempts(
                        Exemption.DIFFERENT_STARTS, !ValuesJudge.startsAlike(this)))
                .filter(object -> !findings.exempts(
                        Exemption.MIXED_TYPES, object.type() == Recount.Type.MIXED))
                .filter(object -> !findings.exempts(
                        Exemption.REPEATED_SUBTRACTION,
                        object.changes().stream().anyMatch(one -> Recount.delta(one) < 0)
                                && repeatsSubtraction()))
                .toList();
    }

    private boolean repeatsSubtraction() {
        Set<List<Object>> arrived = new HashSet<>();
        return run().trace()
                .of(Delivered.class)
                .anyMatch(event -> event.message() instanceof Request request
                        && request.command() instanceof Command.Add add
                        && add.delta() < 0
                        && !arrived.add(List.of(request.client(), request.serial())));
    }

    /** A measure of another run, or of a part of this one. */
    static double measure(String name, Dossier run) {
        return Measures.ALL.stream()
                .filter(one -> one.key().equals(name))
                .findFirst()
                .orElseThrow()
                .measure(run);
    }

    /** Null if the run was not judged for this promise. */
    @Nullable
    Verdict verdict(String promise) {
        return judged.findings().stream()
                .filter(finding -> finding.subject().key().equals(promise))
                .map(Judged.Finding::verdict)
                .findFirst()
                .orElse(null);
    }

    boolean is(String promise, Status status) {
        Verdict verdict = verdict(promise);
        return verdict != null && verdict.status() == status;
    }

    String reason(String promise) {
        Verdict verdict = verdict(promise);
        return verdict == null ? "" : verdict.reason();
    }

    /** The failures that the faults cause. */
    Set<FailureMode> faultModes() {
        Set<FailureMode> modes = new TreeSet<>();
        setup().faults().forEach(planned -> modes.addAll(planned.fault().failureModes()));
        return modes;
    }

    /**
     * The failures of the faults, and those that the cluster and the network have from the start.
     */
    Set<FailureMode> failures() {
        Setup setup = setup();
        Cluster cluster = setup.cluster();
        Set<FailureMode> modes = faultModes();
        if (run().messages().dropped() > 0) {
            modes.add(FailureMode.LOSS);
        }
        if (cluster.protocol().reliesOnOrder() && !setup.network().topology().fifo()) {
            modes.add(FailureMode.REORDERING);
        }
        if (cluster.clocks().values().stream()
                        .anyMatch(clock -> clock.driftPpb() != 0
                                || Math.abs(clock.offsetNanos()) > clock.uncertaintyNanos())
                || versions(cluster).distinct().count() > 1) {
            modes.add(FailureMode.WRONG_CLOCKS);
        }
        if (cluster.work().flushEveryNanos() > 0
                && setup.faults().stream()
                        .anyMatch(planned -> planned.fault() instanceof PowerCut)) {
            modes.add(FailureMode.STORAGE_LOSS);
        }
        if (cluster.work().crashLosesWrites() && modes.contains(FailureMode.CRASH)) {
            modes.add(FailureMode.STORAGE_LOSS);
        }
        return modes;
    }

    /** The settings of the cluster and of its other versions. */
    static Stream<Settings> versions(Cluster cluster) {
        return Stream.concat(
                Stream.of(cluster.settings()),
                cluster.versions().values().stream().map(Setup.Version::settings));
    }

    /** Whether a party may have been told something that no correct party said. */
    boolean hasLies() {
        Setup.Cluster cluster = setup().cluster();
        return faultModes().contains(FailureMode.CORRUPTION)
                || faultModes().contains(FailureMode.TRAITORS)
                || cluster.settings().has("traitors");
    }
}
