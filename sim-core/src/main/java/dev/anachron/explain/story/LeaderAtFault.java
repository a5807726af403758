package dev.anachron.explain.story;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.List;
import java.util.stream.Stream;

/**
 * Inserts a step into a finished story that names the leader at the time of the first fault, if the
 * leader matters and no step names it yet.
 */
record LeaderAtFault(List<Claim> story, Claim fault, Dossier run) {

    /** Adds at most one step, just before the fault. */
    static void insertInto(List<Claim> story, Dossier run) {
        story.stream()
                .filter(LeaderAtFault::beginsFault)
                .findFirst()
                .ifPresent(fault -> new LeaderAtFault(story, fault, run).insert());
    }

    private static boolean beginsFault(Claim step) {
        return (step instanceof EventClaim.Fault fault && fault.event().began())
                || (step instanceof EventClaim.Processes processes
                        && (processes.change() == ProcessChanged.Change.CRASHED
                                || processes.change() == ProcessChanged.Change.PAUSED));
    }

    private void insert() {
        long atNanos = fault.atNanos();
        run.timeline().leaderships().stream()
                .filter(led -> led.fromNanos() < atNanos && atNanos <= led.toNanos())
                .filter(led -> rivals(led).noneMatch(other -> other.fromNanos() < atNanos))
                .filter(this::matters)
                .findFirst()
                .map(RoleSpan::began)
                .filter(role -> story.stream().noneMatch(step -> tells(step, role)))
                .ifPresent(
                        role -> story.add(story.indexOf(fault), new EventClaim.Led(atNanos, role)));
    }

    /**
     * The leaderships of the same shard in later epochs, and those of other nodes in the same one.
     */
    private Stream<RoleSpan> rivals(RoleSpan led) {
        Shards shards = run.trace().shards();
        return run.timeline().leaderships().stream()
                .filter(other -> other.epoch() > led.epoch()
                        || (other.epoch() == led.epoch() && !other.node().equals(led.node())))
                .filter(other -> !shards.divided()
                        || shards.all().stream()
                                .anyMatch(shard -> shard.nodes().contains(led.node())
                                        && shard.nodes().contains(other.node())));
    }

    /** A leader matters if a step is about it, or if another one takes over within the story. */
    private boolean matters(RoleSpan led) {
        long endNanos = story.stream().mapToLong(Claim::atNanos).max().orElse(0);
        return story.stream().anyMatch(step -> isAbout(step, led.node()))
                || (!run.trace().shards().divided()
                        && rivals(led).anyMatch(other -> other.fromNanos() <= endNanos));
    }

    private static boolean isAbout(Claim step, NodeId node) {
        return switch (step) {
            case EventClaim.Fault fault -> fault.event().description().parties().contains(node);
            case EventClaim.Processes processes -> processes.nodes().contains(node);
            case EventClaim.Answered answered -> answered.server().equals(node);
            case ReplicationClaim.Executed executed -> executed.node().equals(node);
            case ReplicationClaim.Made made -> made.noted().node().equals(node);
            default -> false;
        };
    }

    private static boolean tells(Claim step, Noted role) {
        return (step instanceof EventClaim.Stated stated && stated.noted().equals(role))
                || (step instanceof ConsensusClaim.Elected elected
                        && elected.noted().equals(role));
    }
}
