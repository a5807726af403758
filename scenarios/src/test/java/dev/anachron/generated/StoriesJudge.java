package dev.anachron.generated;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.ModelJudgement;
import dev.anachron.trace.CriticalPaths;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The parts of every latency add up, and exchanging the names of two clients changes no verdict and
 * no count of losses.
 */
final class StoriesJudge implements Judge {
    private static final int EVERY = 4;

    @Override
    public void judge(Result result, Findings findings) {
        Map<Integer, Long> invokedNanos = new TreeMap<>();
        result.operations().stream()
                .filter(Operation::ok)
                .forEach(one -> invokedNanos.put(one.id(), one.invokedNanos()));
        CriticalPaths.of(
                result.run().trace(),
                result.judged().dossier().timeline(),
                invokedNanos,
                (id, parts) -> {
                    // A path may end early only at the start of a node, or at something that a
                    // fault did.
                    Operation one = result.operations().get(id);
                    boolean started = one.invokedNanos() < 100 * SimTime.MILLI
                            || result.run().faults().stream()
                                    .anyMatch(fault -> fault.atNanos() <= one.returnedNanos());
                    if (parts.stream()
                                    .filter(part ->
                                            started || part.kind() != CriticalPaths.Kind.OTHER)
                                    .mapToLong(CriticalPaths.Part::nanos)
                                    .sum()
                            != one.latencyNanos()) {
                        findings.defect("the parts of a latency do not add up", one.text() + parts);
                    }
                });
        if (result.run().seed() % EVERY == 3 && result.onlyData() && !result.transactions()) {
            exchanged(result, findings);
        }
    }

    private static void exchanged(Result result, Findings findings) {
        History history = ClientsView.withoutVersions(result.run().history());
        List<NodeId> clients = history.operations().stream()
                .map(one -> one.client().owner())
                .distinct()
                .toList();
        // A connection keeps its number, and goes with its client.
        UnaryOperator<NodeId> other = party -> clients.contains(party.owner())
                ? new NodeId(clients.get(clients.size() - 1 - clients.indexOf(party.owner()))
                                .name()
                        + party.name().substring(party.owner().name().length()))
                : party;
        History mirror = history.with(history.operations().stream()
                .map(one -> new Operation(
                        one.id(),
                        other.apply(one.client()),
                        one.process(),
                        one.command(),
                        one.invokedNanos(),
                        one.returnedNanos(),
                        one.outcome(),
                        one.value(),
                        one.version(),
                        one.position(),
                        Optional.ofNullable(one.servedBy()).map(other).orElse(null)))
                .toList());
        List<Object> here = results(history);
        List<Object> there = results(mirror);
        for (int i = 0; i < here.size(); i++) {
            if (!here.get(i).equals(there.get(i))
                    && !List.of(here.get(i), there.get(i)).contains(Verdict.Status.UNKNOWN)) {
                findings.defect("exchanging clients changes a verdict", here + " and " + there);
            }
        }
    }

    private static List<Object> results(History history) {
        List<Object> all = new ArrayList<>();
        Dossier run = Dossier.ofClients(history);
        new ModelJudgement(history, Judges.BUDGET)
                .findings(AskedPromises.all())
                .forEach(one -> all.add(one.verdict().status()));
        all.add(NothingLost.BY_FINAL_READS.judge(run).status());
        Stream.of("lost-writes", "lost-items", "lost-additions")
                .forEach(name -> all.add(Result.measure(name, run)));
        return all;
    }
}
