package dev.anachron.fault.disk;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.fault.DiskControl;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.stream.Stream;

/**
 * A fault that makes the disks of nodes slow, stalled or full, or lets them lose or damage data.
 *
 * @param targets the nodes
 * @param trouble the kind of error
 */
public record DiskFault(List<String> targets, Trouble trouble) implements Fault {
    private static final List<String> FLAG_KEYS = List.of("stall", "full", "torn");
    private static final List<String> VALUE_KEYS = List.of("slow", "lost", "rollback", "rot");

    public static final FaultKind KIND = new FaultKind(
            "disk",
            "Makes disks faulty: one of `slow`, `stall`, `full`, `torn`, `lost`, `rollback`, `rot`.",
            FaultKind.Shape.ON_TARGETS,
            List.of(
                    Setting.latency("slow", "", "How much longer each write takes."),
                    Setting.flag(
                            "stall",
                            "false",
                            "Writes wait until the fault ends, and the process with them; see parallel-flush for local reads."),
                    Setting.flag(
                            "full",
                            "false",
                            "A write fails, and the process stops until the fault ends."),
                    Setting.flag(
                            "torn",
                            "false",
                            "The next power cut leaves half of the write under way, or takes the"
                                    + " last one although it was flushed."),
                    Setting.share(
                            "lost",
                            "",
                            "The probability that a write, reported as done, is missing after the"
                                    + " next crash or power cut."),
                    Setting.duration(
                            "rollback",
                            "",
                            "At the next start the disk is as it was this long ago. Takes no `for`."),
                    Setting.share(
                            "rot",
                            "",
                            "The probability that a record becomes unreadable, so that the process"
                                    + " refuses its next start. Takes no `for`."),
                    Setting.flag(
                            "undetected",
                            "false",
                            "No checksum finds what is rotten: it is just missing.")),
            FaultKind.Timing.STEADY,
            arguments -> new DiskFault(arguments.targets(), trouble(arguments.settings())));

    /** The kind of error. */
    public sealed interface Trouble {}

    /** Each write takes this much longer. */
    public record Slow(Latency more) implements Trouble {}

    /** Writes wait until the fault ends. */
    public record Stall() implements Trouble {}

    /** Writes fail. A process stops at its first one. */
    public record Full() implements Trouble {}

    /** The next power cut damages the last write. */
    public record Torn() implements Trouble {}

    /**
     * Writes are lost without an error, as by a drive that reports them as done while they are only
     * in its cache.
     */
    public record Lost(double share) implements Trouble {}

    /** An earlier snapshot replaces the disk at the next start. */
    public record Rollback(long nanos) implements Trouble {}

    /** Records become unreadable. */
    public record Rot(double share, boolean detected) implements Trouble {}

    private static Trouble trouble(Settings settings) {
        String key = onlyTrouble(settings);
        return switch (key) {
            case "slow" -> new Slow(settings.latency(key));
            case "lost" -> new Lost(settings.share(key));
            case "rollback" -> new Rollback(settings.duration(key));
            case "rot" -> new Rot(settings.share(key), !settings.flag("undetected"));
            case "stall" -> new Stall();
            case "full" -> new Full();
            default -> new Torn();
        };
    }

    /**
     * The key of the one kind of error in the settings. Throws an exception if the settings do not
     * fit together.
     */
    private static String onlyTrouble(Settings settings) {
        List<String> given = Stream.concat(
                        VALUE_KEYS.stream().filter(settings::has),
                        FLAG_KEYS.stream().filter(settings::flag))
                .toList();
        if (given.size() != 1) {
            String what = given.isEmpty()
                    ? "nothing is wrong with this disk"
                    : "a disk fault is one thing, not " + String.join(" and ", given);
            throw new IllegalArgumentException(
                    what + "; expected one of slow, stall, full, torn, lost, rollback, rot");
        }
        if (settings.flag("undetected") && !settings.has("rot")) {
            throw new IllegalArgumentException(
                    "'undetected' says how disks rot; expected it beside 'rot'");
        }
        String key = given.getFirst();
        if (List.of("lost", "rot").contains(key) && settings.share(key) <= 0) {
            throw new IllegalArgumentException(
                    "'" + key + "' is a probability; expected more than 0%, at most 100%");
        }
        return key;
    }

    @Override
    public boolean lasts() {
        return !(trouble instanceof Rollback || trouble instanceof Rot);
    }

    @Override
    public FaultType type() {
        return FaultType.DISK;
    }

    @Override
    public List<FailureMode> failureModes() {
        return switch (trouble) {
            case Slow _, Stall _ -> List.of(FailureMode.DELAY);
            case Full _ -> List.of(FailureMode.CRASH);
            case Torn _, Lost _, Rollback _, Rot _ -> List.of(FailureMode.STORAGE_LOSS);
        };
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> nodes = Targets.resolve(world, targets);
        List<DiskControl> disks = nodes.stream().map(world::disk).toList();
        disks.forEach(this::applyTo);
        String what = "disk of " + Targets.text(nodes) + " " + traceText();
        Strike strike =
                new Strike(what, nodes, lasts() ? () -> disks.forEach(DiskControl::mend) : null);
        String disk = (nodes.size() > 1 ? "The disks of " : "The disk of ") + NodeId.list(nodes);
        Strike narrated = strike.labelled(FaultWords.ownedBy("disk", nodes) + " " + labelEnding())
                .withSentences(
                        disk + " " + beganPhrase(nodes.size() > 1) + ".",
                        disk + (nodes.size() > 1 ? " were" : " was") + " in order again.");
        return trouble instanceof Rot rot && !rot.detected()
                ? narrated.markedAsFalsifying()
                : narrated;
    }

    /** The sentence for the beginning, about one disk or several. */
    private String beganPhrase(boolean several) {
        return switch (trouble) {
            case Rollback(long nanos) ->
                (several ? "were" : "was") + " replaced by a copy that was " + SimTime.length(nanos)
                        + " old, to be used from the next start on";
            case Lost(double share) ->
                "began to lose " + Shares.percent(share)
                        + " of the writes, which shows after a crash";
            case Rot(double share, boolean detected) ->
                "lost " + Shares.percent(share) + " of the records"
                        + (detected ? "" : ", and no checksum shows it");
            case Slow(Latency more) -> "took longer for each write, by " + FaultWords.time(more);
            case Full _ -> several ? "were full" : "was full";
            case Stall _ -> "stopped answering";
            case Torn _ -> "began to tear the last write at a power cut";
        };
    }

    private void applyTo(DiskControl disk) {
        switch (trouble) {
            case Slow(Latency more) -> disk.slow(more);
            case Stall _ -> disk.stall();
            case Full _ -> disk.fill();
            case Torn _ -> disk.tear();
            case Lost(double share) -> disk.lose(share);
            case Rollback(long nanos) -> disk.rollBack(nanos);
            case Rot(double share, boolean detected) -> disk.rot(share, detected);
        }
    }

    private String traceText() {
        return switch (trouble) {
            case Slow(Latency more) -> "slower by " + more.text();
            case Lost(double share) -> "loses " + Shares.percent(share) + " of its writes";
            case Rollback(long nanos) ->
                "goes back by " + SimTime.span(nanos) + " at the next start";
            case Rot(double share, boolean detected) ->
                "rots by " + Shares.percent(share) + (detected ? "" : ", undetected");
            case Stall _ -> "stalls";
            case Full _ -> "is full";
            case Torn _ -> "tears writes at the next power cut";
        };
    }

    /** The end of the label, which suits one disk or several. */
    private String labelEnding() {
        return switch (trouble) {
            case Slow(Latency more) -> "slower by " + FaultWords.time(more);
            case Lost(double share) -> "losing " + FaultWords.share(share, "writes");
            case Rollback(long nanos) ->
                "set back by " + SimTime.length(nanos) + " at the next start";
            case Rot(double share, boolean detected) ->
                "losing " + FaultWords.share(share, "records") + (detected ? "" : " unnoticed");
            case Stall _ -> "not answering";
            case Full _ -> "without space";
            case Torn _ -> "tearing a write at the next power cut";
        };
    }
}
