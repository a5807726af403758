package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.Copy;
import dev.anachron.explain.Path;
import dev.anachron.explain.Stamp;
import dev.anachron.explain.Step;
import dev.anachron.explain.Tally;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The cause of a story in which a change did not reach a node, or a node lost it. */
record ReplicationSummary(Notation say, Claims story, CopyFaultSummary faults) {

    /** A change of leaders, a restart or another way in which nodes lost the change. */
    Optional<String> loss() {
        return story.first(Step.Unaware.class)
                .map(this::unaware)
                .or(() -> story.first(Copy.LedOn.class).map(this::ledOn))
                .or(() -> story.first(Copy.Unsaved.class).map(this::unsaved))
                .or(this::restart)
                .or(() -> story.first(Copy.ElectedWithout.class).map(this::failover))
                .or(() -> story.first(Copy.Gone.class).map(this::gone))
                .or(() -> story.first(Copy.InPlace.class).map(this::inPlace));
    }

    /** Why a node did not have the change yet. */
    Optional<String> lag() {
        return story.first(Step.ForeignMarker.class)
                .map(this::marker)
                .or(this::byRule)
                .or(() -> story.first(Copy.Behind.class).map(this::behind))
                .or(() -> story.first(Copy.Lacked.class).map(this::lacked))
                .or(faults::messages)
                .or(this::source)
                .or(this::separately);
    }

    private Optional<String> byRule() {
        return story.first(Step.Answered.class)
                .filter(unused -> story.has(Copy.Behind.class) || story.has(Copy.Lacked.class))
                .flatMap(answered -> faults.rule(answered.operation()).or(this::ruleOfWriter))
                .map(rule -> rule + faults.obstacleMeanwhile());
    }

    private Optional<String> ruleOfWriter() {
        return story.first(Step.Acknowledged.class).flatMap(told -> faults.rule(told.operation()));
    }

    private String unaware(Step.Unaware unaware) {
        return faults.isolated(unaware.own().node()) + " did not know of the new "
                + role(unaware.later()) + " "
                + say.name(unaware.later().node()) + " and"
                + clock().map(clock -> ", " + clock + ",").orElse("") + " still "
                + (story.has(Conclusion.Lost.class) ? "accepted writes" : "answered" + from());
    }

    private Optional<String> clock() {
        Optional<Copy.ClockError> error = story.first(Copy.ClockError.class);
        error.ifPresent(unused -> faults.mention(FaultType.CLOCK));
        return error.map(clock -> "with a clock " + Stamp.error(clock.errorNanos()));
    }

    private String ledOn(Copy.LedOn led) {
        NodeId node = led.own().node();
        return faults.isolated(node) + " still "
                + (story.has(Conclusion.Lost.class) ? "accepted writes" : "answered")
                + " although " + say.name(led.later().node()) + " had become " + role(led.later())
                + story.all(Path.Refused.class)
                        .filter(refused -> refused.by().equals(List.of(node)))
                        .findFirst()
                        .map(refused -> " (" + refused.why() + ")")
                        .orElse("");
    }

    private String unsaved(Copy.Unsaved unsaved) {
        faults.mention(FaultType.CRASH);
        faults.mention(FaultType.RESTART);
        return say.name(unsaved.node()) + " crashed without having saved "
                + unsaved.operation().command().text() + " to its disk"
                + (unsaved.silent() ? " or told another node" : "");
    }

    private static String role(Noted noted) {
        return ((Fact.Role) noted.fact()).role();
    }

    private Stream<Noted> elections() {
        return story.all(Step.Stated.class)
                .map(Step.Stated::noted)
                .filter(noted -> Roles.leads(noted.fact()));
    }

    private Optional<String> restart() {
        List<NodeId> nodes = story.all(Copy.Gone.class)
                .filter(gone -> gone.event() instanceof ProcessChanged)
                .map(Copy.Gone::nodes)
                .reduce(List.of(), Tally::union);
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String disks = (nodes.size() == 1 ? "the disk of " : "the disks of ") + say.names(nodes);
        String then = story.first(Copy.ElectedWithout.class)
                .filter(one -> !nodes.contains(one.node()))
                .map(one -> ", and " + tookOver(one))
                .or(() -> story.first(Copy.Confirmed.class)
                        .filter(write -> nodes.size() == 1 && nodes.equals(write.replicas()))
                        .map(write -> ", and no other node had confirmed it"))
                .orElse("");
        if (faults.needs(FaultType.POWER_CUT) && !faults.needs(FaultType.DISK)) {
            faults.mention(FaultType.POWER_CUT);
            return Optional.of("the write had not yet been synced to " + disks
                    + " when the power failed" + then);
        }
        return Optional.of("the write was not on " + disks + then);
    }

    private String failover(Copy.ElectedWithout without) {
        String reader = story.first(Step.Answered.class)
                .flatMap(answered -> faults.rule(answered.operation()))
                .map(rule -> ", and " + rule)
                .orElse("");
        return ruleOfWriter()
                .or(() -> faults.lowering()
                        .map(own -> say.names(own.by()) + " answered early: " + own.why()))
                .map(rule -> rule + ", and then " + say.name(without.node())
                        + " took over without the write" + reader)
                .or(() -> acknowledged().map(early -> early + ", and then " + tookOver(without)))
                .orElseGet(() -> say.name(without.node())
                        + " took over with a log that lacked the write" + faults.obstacle());
    }

    private Optional<String> acknowledged() {
        return story.all(Copy.Holders.class)
                .filter(then -> !then.with().isEmpty()
                        && story.all(Step.Acknowledged.class)
                                .anyMatch(told -> told.atNanos() == then.atNanos()))
                .findFirst()
                .map(then -> "the write was acknowledged when "
                        + (then.with().size() == 1 || !then.without().isEmpty() ? "only " : "")
                        + say.names(then.with()) + " had it" + faults.obstacle());
    }

    private String tookOver(Copy.ElectedWithout without) {
        return say.name(without.node()) + " took over without it"
                + faults.afterCrash(without.atNanos());
    }

    private String gone(Copy.Gone gone) {
        String nodes = say.names(gone.nodes());
        if (!(gone.event() instanceof Noted noted && noted.fact() instanceof Fact.Stored)) {
            return nodes + " removed the write from the log"
                    + (story.has(Step.Outdated.class)
                            ? " on an outdated message"
                            : faults.obstacle());
        }
        return gone.change().command() instanceof Command.Delete
                ? nodes + " forgot the deletion, while an older copy survived" + faults.obstacle()
                : nodes + " dropped the write" + faults.obstacle();
    }

    private String inPlace(Copy.InPlace other) {
        return say.name(other.noted().node())
                + " committed another entry at the same place of the log" + faults.obstacle();
    }

    private String marker(Step.ForeignMarker marker) {
        return say.name(marker.operation().client())
                + " demanded a position in the log of another shard, which did not make the replica catch up";
    }

    private String behind(Copy.Behind behind) {
        String node = elections()
                        .filter(noted -> noted.node().equals(behind.node())
                                && ((Fact.Role) noted.fact()).epoch()
                                        > behind.change().version().epoch())
                        .findFirst()
                        .map(noted -> "the new " + role(noted) + " ")
                        .orElse("the replica ")
                + say.name(behind.node());
        return node + clock().map(clock -> ", " + clock + ",").orElse("")
                + " answered before it had "
                + (behind.logged()
                        ? "executed the write, which was already in its log"
                        : "the write")
                + faults.obstacle();
    }

    private String lacked(Copy.Lacked lacked) {
        if (story.has(Conclusion.Apart.class)) {
            return say.names(story.all(Copy.Lacked.class)
                            .map(Copy.Lacked::node)
                            .distinct()
                            .toList())
                    + " accepted each write without having the other one" + faults.obstacle();
        }
        String node = say.name(lacked.node());
        return story.all(Copy.Older.class)
                        .filter(older -> older.node().equals(lacked.node())
                                && !story.has(Path.Messages.class))
                        .flatMap(older -> Stream.ofNullable(older.from()))
                        .findFirst()
                        .map(from -> node + " stored an old copy from " + say.name(from)
                                + " after the write")
                        .orElseGet(() -> lacking(lacked.node())
                                + faults.loweredGuarantee().orElseGet(faults::obstacle))
                + " and answered" + (from().isEmpty() ? " without it" : from());
    }

    private Optional<String> source() {
        return story.first(Step.Answered.class)
                .filter(answered -> !from().isEmpty()
                        && (story.has(Conclusion.Stale.class)
                                || story.has(Conclusion.WentBack.class)))
                .map(answered -> say.name(answered.server()) + " answered" + from()
                        + story.first(Step.Acknowledged.class)
                                .map(told -> told.operation().servedBy())
                                .filter(writer -> !writer.equals(answered.server()))
                                .map(writer -> ", while the write had gone to " + say.name(writer))
                                .orElse(""));
    }

    /** The node's own account of its answer; empty if it gives none. */
    private String from() {
        return story.first(Step.Answered.class)
                .map(Step.Answered::served)
                .filter(served -> served.heard().isEmpty())
                .map(served -> " from " + served.how().prose())
                .orElse("");
    }

    private Optional<String> separately() {
        return story.first(Step.Answered.class)
                .flatMap(one -> story.all(Step.Completed.class)
                        .filter(other ->
                                !one.operation().isRead() && !other.server().equals(one.server()))
                        .findFirst()
                        .map(other -> say.name(one.server()) + " answered it, while another node, "
                                + say.name(other.server()) + ", answered "
                                + say.own(other.operation()) + " with "
                                + Value.brief(other.operation().value())));
    }

    /** Without a disturbed message, the cause is that the writer did not wait. */
    private String lacking(NodeId node) {
        return story.first(Copy.Confirmed.class)
                        .filter(write ->
                                !write.replicas().contains(node) && !story.has(Path.Messages.class))
                        .map(write -> say.name(write.node()) + " had not waited for "
                                + say.name(node) + ", which")
                        .orElseGet(() -> say.name(node))
                + " did not have the write";
    }
}
