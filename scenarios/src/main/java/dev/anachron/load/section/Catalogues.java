package dev.anachron.load.section;

import dev.anachron.check.Checker;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.Faults;
import dev.anachron.protocol.Protocols;
import dev.anachron.report.NoStorms;
import dev.anachron.spi.Protocol;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.Workloads;

import java.util.List;
import java.util.stream.Stream;

/** The protocols, faults, workloads, checkers and measures that scenarios can name. */
public record Catalogues(
        List<Protocol> protocols,
        List<WorkloadKind> workloads,
        List<FaultKind> faults,
        List<Checker> checkers,
        List<Measure> measures) {
    public static Catalogues standard() {
        return withProtocols(Protocols.known());
    }

    /** The catalogues with a protocol of the user, which replaces any other one with its name. */
    public static Catalogues with(Protocol own) {
        Stream<Protocol> others =
                Protocols.known().stream().filter(other -> !other.name().equals(own.name()));
        return withProtocols(Stream.concat(others, Stream.of(own)).toList());
    }

    private static Catalogues withProtocols(List<Protocol> protocols) {
        return new Catalogues(
                protocols, Workloads.ALL, Faults.ALL, NoStorms.withAllCheckers(), Measures.ALL);
    }
}
