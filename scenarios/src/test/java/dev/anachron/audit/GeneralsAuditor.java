package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.base.OralMessage;
import dev.anachron.explain.GeneralsClaim;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Checks the claims about oral messages. */
record GeneralsAuditor(Auditor auditor) {
    boolean isTrue(GeneralsClaim claim) {
        switch (claim) {
            case GeneralsClaim.Passed passed -> {
                return wasPassed(passed);
            }
            case GeneralsClaim.Traitors some -> {
                return some.generals() == auditor.run.shard().nodes().size()
                        && 3 * some.count() >= some.generals()
                        && some.count() < some.generals()
                        && some.count()
                                <= Math.max(
                                        auditor.trace.aftermath().liars().size(),
                                        some.generals()
                                                - auditor.trace
                                                        .of(Noted.class)
                                                        .filter(one ->
                                                                one.fact() instanceof Fact.Chosen)
                                                        .map(Noted::node)
                                                        .distinct()
                                                        .count());
            }
            case GeneralsClaim.Decided decided -> {
                return wasDecided(
                        decided,
                        ((Fact.Chosen) decided.decision().fact()).proposal().position());
            }
            default -> {}
        }
        throw new AssertionError("no check for " + claim.getClass());
    }

    private boolean wasPassed(GeneralsClaim.Passed passed) {
        Delivered heard = passed.heard();
        List<NodeId> path = new ArrayList<>(
                heard == null ? List.of() : path(heard.message(), passed.instance()));
        path.add(passed.general());
        List<Sent> sent = auditor.trace
                .of(Sent.class)
                .filter(one -> path(one.message(), passed.instance()).equals(path))
                .toList();
        return sent.equals(passed.orders())
                && (heard == null
                        ? sent.get(0).atNanos() == passed.atNanos()
                        : auditor.happened(heard, passed) && heard.to().equals(passed.general()))
                && areAll(List.of(path, sent.stream().map(Sent::to).toList(), passed.omitted()));
    }

    private boolean wasDecided(GeneralsClaim.Decided decided, long instance) {
        NodeId general = decided.decision().node();
        List<Delivered> heard = auditor.before(decided.decision(), Delivered.class)
                .filter(one -> one.to().equals(general)
                        && !path(one.message(), instance).isEmpty())
                .toList();
        List<Delivered> missed = auditor.trace
                .of(Delivered.class)
                .filter(one -> one.to().equals(general)
                        && decided.silent().contains(one.from())
                        && List.of(1, 2).contains(path(one.message(), instance).size()))
                .toList();
        return auditor.happened(decided.decision(), decided)
                && heard.containsAll(decided.reports())
                && Collections.disjoint(heard, missed)
                && decided.late()
                        == missed.stream().map(Delivered::from).distinct().count()
                && decided.deeper()
                        == heard.stream()
                                .anyMatch(one -> path(one.message(), instance).size() > 2)
                && areAll(List.of(
                        List.of(general),
                        decided.reports().stream().map(Delivered::from).toList(),
                        decided.silent()));
    }

    /** Whether each general is in exactly one of the groups. */
    private boolean areAll(List<List<NodeId>> groups) {
        return groups.stream()
                .flatMap(List::stream)
                .sorted()
                .toList()
                .equals(auditor.run.shard().nodes().stream().sorted().toList());
    }

    private static List<NodeId> path(Message message, long instance) {
        return message instanceof OralMessage order && order.instance() == instance
                ? order.path()
                : List.of();
    }
}
