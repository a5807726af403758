package dev.anachron.picture.view.story;

import dev.anachron.base.ClockLine;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Claim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.picture.model.Role;
import dev.anachron.spi.Response;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The bars in the lane of one node. One that is added earlier hides those that are added later. */
final class OutageBars {

    /** A bar with its wordings, the longest first. */
    record Bar(long fromNanos, long toNanos, Role role, List<String> texts) {}

    private final NavigableMap<Long, Bar> bars = new TreeMap<>();

    private OutageBars() {}

    static Collection<Bar> of(OutageScene scene, NodeId node) {
        OutageBars lane = new OutageBars();
        ClusterTimeline timeline = scene.part().timeline();
        for (Span<ProcessChanged> stop : timeline.stops()) {
            if (stop.began().node().equals(node)) {
                lane.add(
                        stop.fromNanos(),
                        stop.toNanos(),
                        Role.FAULT,
                        stop.began().change() == ProcessChanged.Change.PAUSED ? "paused" : "down");
            }
        }
        scene.claims(Claim.class).forEach(claim -> lane.addObstacle(claim, node));
        for (OutageScene.Episode episode : scene.episodes()) {
            RoleSpan role = timeline.role(node, episode.time().fromNanos());
            boolean leads = role != null
                    && role.leads()
                    && role.toNanos() >= episode.time().toNanos();
            episode.claims()
                    .forEach(claim ->
                            lane.addWait(claim, episode.time(), node, leads ? "as leader, " : ""));
        }
        for (RoleSpan role : timeline.roles()) {
            if (role.node().equals(node) && role.leads()) {
                lane.add(
                        role.fromNanos(),
                        role.toNanos(),
                        Role.LEADER,
                        "leads " + Roles.reign(role.role()),
                        "leads");
            } else if (role.node().equals(node) && role.role().stands()) {
                lane.addCandidacy(role);
            }
        }
        return lane.bars.values();
    }

    /** Attempts in a row share a bar, which has room for words. */
    private void addCandidacy(RoleSpan role) {
        Map.Entry<Long, Bar> before = bars.lowerEntry(role.fromNanos());
        long fromNanos = role.fromNanos();
        if (before != null
                && before.getValue().role == Role.FAINT
                && before.getValue().toNanos == fromNanos) {
            fromNanos = before.getKey();
            bars.remove(fromNanos);
        }
        add(fromNanos, role.toNanos(), Role.FAINT, "asks for votes", "stands");
    }

    private void addObstacle(Claim claim, NodeId node) {
        if (claim instanceof Path.SlowWork work && work.node().equals(node)) {
            String length = SimTime.length(work.untilNanos() - work.atNanos());
            add(
                    work.atNanos(),
                    work.untilNanos(),
                    Role.FAULT,
                    (work.wrote() ? "one write to its disk: " : "one piece of work: ") + length,
                    (work.wrote() ? "write: " : "work: ") + length,
                    length);
        } else if (claim instanceof OutageClaim.Mute mute && mute.nodes().contains(node)) {
            add(
                    mute.atNanos(),
                    mute.untilNanos(),
                    Role.FAULT,
                    mute.disk() ? "silent, with a faulty disk" : "runs, but sends nothing",
                    "silent");
        } else if (claim instanceof OutageClaim.TimerDrift drift
                && drift.nodes().contains(node)) {
            String speed = drift.driftPpb() == ClockLine.STOPPED
                    ? "stopped"
                    : drift.driftPpb() < 0 ? "slow" : "fast";
            add(drift.atNanos(), drift.untilNanos(), Role.FAULT, "its timers are " + speed, speed);
        } else if (claim instanceof Path.Queue queue && queue.node().equals(node)) {
            add(
                    queue.atNanos(),
                    queue.untilNanos(),
                    Role.INDETERMINATE,
                    "overloaded: messages wait in its queue for up to "
                            + SimTime.length(queue.longestNanos()),
                    "overloaded");
        }
    }

    private void addWait(Claim claim, Interval time, NodeId node, String office) {
        long fromNanos = Math.max(time.fromNanos(), claim.atNanos());
        if (claim instanceof Path.Waited waited && waited.by().contains(node)) {
            List<Interval> own = waited.times(node);
            add(
                    own.get(0).fromNanos(),
                    own.get(own.size() - 1).toNanos(),
                    Role.READ,
                    office + "waits for " + waited.what(),
                    "waits for " + waited.what(),
                    "waits");
        } else if (claim instanceof Path.Refused refused && refused.by().contains(node)) {
            add(
                    fromNanos,
                    refused.untilNanos(),
                    Role.INDETERMINATE,
                    office + "refuses: " + refused.why(),
                    "refuses");
        } else if (claim instanceof Path.PutOff off && off.by().contains(node)) {
            String does = off.answer() instanceof Response.Behind
                    ? "is behind"
                    : off.answer() instanceof Response.Redirect to && to.leader() != null
                            ? "redirects to " + to.leader()
                            : "refuses";
            add(fromNanos, off.untilNanos(), Role.INDETERMINATE, office + does, does);
        } else if (claim instanceof OutageClaim.TimedOut once
                && once.count() == 1
                && once.parties().contains(node)) {
            add(
                    once.atNanos() - once.longestNanos(),
                    once.atNanos(),
                    Role.READ,
                    "waits for its time-out of " + SimTime.length(once.longestNanos()),
                    "time-out");
        } else if (claim instanceof OutageClaim.LeaderLost lost && lost.node().equals(node)) {
            add(
                    lost.atNanos() - lost.silentNanos(),
                    lost.atNanos(),
                    Role.READ,
                    "hears nothing from " + lost.leader(),
                    "time-out",
                    "waits");
        }
    }

    private void add(long fromNanos, long toNanos, Role role, String... texts) {
        Map.Entry<Long, Bar> before = bars.floorEntry(fromNanos);
        long sinceNanos =
                before == null ? fromNanos : Math.max(fromNanos, before.getValue().toNanos);
        while (sinceNanos < toNanos) {
            Map.Entry<Long, Bar> next = bars.ceilingEntry(sinceNanos);
            long untilNanos = next == null ? toNanos : Math.min(toNanos, next.getKey());
            if (sinceNanos < untilNanos) {
                bars.put(sinceNanos, new Bar(sinceNanos, untilNanos, role, List.of(texts)));
            }
            sinceNanos = next == null ? toNanos : next.getValue().toNanos;
        }
    }
}
