package dev.anachron.fault.clock;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.fault.ClockControl;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.function.Consumer;

/**
 * A fault that makes the clocks of nodes drift, jump, strobe or freeze, and may set them right
 * again when it ends.
 *
 * @param targets the nodes
 * @param trouble the kind of error
 * @param back how the wall clock is corrected when the fault ends
 */
public record ClockFault(List<String> targets, Trouble trouble, Back back) implements Fault {
    private static final double BILLION = 1e9;
    private static final String DEFAULT_SLEW = "500ppm";
    private static final long DEFAULT_SLEW_PPB = 500_000;
    private static final String PERIOD = "period";
    private static final long PERIOD_NANOS = 10 * SimTime.MILLI;
    private static final long SHORTEST_PERIOD_NANOS = 100 * SimTime.MICRO;
    private static final List<String> TROUBLES = List.of("drift", "jump", "strobe", "frozen");

    public static final FaultKind KIND = new FaultKind(
            "clock",
            "Puts nodes' clocks wrong: one of `drift`, `jump`, `strobe`, `frozen`; or `slew`"
                    + " alone, which sets wrong ones right.",
            FaultKind.Shape.ON_TARGETS,
            List.of(
                    Setting.share(
                            "drift", "", "How much too fast both clocks run; negative is slow."),
                    Setting.signedDuration("jump", "", "How much more the wall clock shows."),
                    Setting.signedDuration(
                            "strobe",
                            "",
                            "The wall clock shows this much more and back, again and again."),
                    Setting.duration(
                            PERIOD,
                            "",
                            "How long between two steps of a strobe; at least 100us, by default 10ms."),
                    Setting.flag("frozen", "false", "Both clocks stand still."),
                    Setting.share(
                            "slew",
                            "",
                            "How fast a wall clock is led back to true time; " + DEFAULT_SLEW
                                    + " where it is not given."),
                    Setting.choice(
                            "back",
                            "",
                            List.of("step", "slew", "stay"),
                            "How the wall clock comes back when the fault ends: at once (the"
                                    + " default after `jump` and `strobe`), gradually, or not at"
                                    + " all (the default after `drift` and `frozen`).")),
            FaultKind.Timing.STEADY,
            arguments -> of(arguments.targets(), arguments.settings()));

    /** The kind of error. */
    public sealed interface Trouble {}

    /** Both clocks run too fast, or too slowly if the share is negative. */
    public record Drift(double share) implements Trouble {}

    /** The wall clock jumps. */
    public record Jump(long nanos) implements Trouble {}

    /** The wall clock jumps back and forth, like with Jepsen's {@code strobe-time}. */
    public record Strobe(long nanos, long periodNanos) implements Trouble {}

    /** Both clocks stop. */
    public record Frozen() implements Trouble {}

    /** No error: wall clocks approach true time. */
    public record Correction(long ppb) implements Trouble {}

    /**
     * How the wall clock returns to the right time.
     *
     * @param stays whether its error remains
     * @param slewPpb the speed of the correction in nanoseconds per second; 0 for a jump
     */
    public record Back(boolean stays, long slewPpb) {
        public static final Back STAY = new Back(true, 0);
        public static final Back STEP = new Back(false, 0);
    }

    private static ClockFault of(List<String> targets, Settings settings) {
        check(settings);
        long slewPpb = settings.has("slew") ? ppb(settings.share("slew")) : DEFAULT_SLEW_PPB;
        Trouble trouble = trouble(settings, slewPpb);
        boolean stepsBack = trouble instanceof Jump || trouble instanceof Strobe;
        String back = settings.has("back") ? settings.choice("back") : stepsBack ? "step" : "stay";
        return new ClockFault(
                targets,
                trouble,
                switch (back) {
                    case "step" -> Back.STEP;
                    case "slew" -> new Back(false, slewPpb);
                    default -> Back.STAY;
                });
    }

    private static Trouble trouble(Settings settings, long slewPpb) {
        if (settings.has("drift")) {
            return new Drift(settings.share("drift"));
        }
        if (settings.has("jump")) {
            return new Jump(settings.duration("jump"));
        }
        if (settings.has("strobe")) {
            long period = settings.duration(PERIOD, PERIOD_NANOS);
            return new Strobe(settings.duration("strobe"), period);
        }
        return settings.flag("frozen") ? new Frozen() : new Correction(slewPpb);
    }

    private static void check(Settings settings) {
        List<String> given = TROUBLES.stream()
                .filter(key -> key.equals("frozen") ? settings.flag(key) : settings.has(key))
                .toList();
        if (given.size() > 1) {
            throw new IllegalArgumentException("a clock fault is one thing, not "
                    + String.join(" and ", given) + "; expected a fault of its own for each");
        }
        if (given.isEmpty() && !settings.has("slew")) {
            throw new IllegalArgumentException("nothing is wrong with this clock; expected one of "
                    + String.join(", ", TROUBLES) + ", slew");
        }
        checkPeriod(settings);
        if (settings.has("slew") && settings.share("slew") <= 0) {
            throw new IllegalArgumentException(
                    "'slew' is how fast a clock is led back; expected more than 0ppm");
        }
    }

    private static void checkPeriod(Settings settings) {
        if (settings.has(PERIOD) && !settings.has("strobe")) {
            throw new IllegalArgumentException(
                    "'period' says how often a clock strobes; expected it beside 'strobe'");
        }
        if (settings.has(PERIOD) && settings.duration(PERIOD) < SHORTEST_PERIOD_NANOS) {
            throw new IllegalArgumentException(
                    "a clock cannot strobe so often; expected 'period' of 100us or more");
        }
    }

    private static long ppb(double share) {
        return (long) StrictMath.rint(share * BILLION);
    }

    @Override
    public FaultType type() {
        return FaultType.CLOCK;
    }

    @Override
    public List<List<String>> sides() {
        return List.of(targets);
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> nodes = Targets.resolve(world, targets);
        List<ClockControl> clocks = nodes.stream().map(world::clock).toList();
        clocks.forEach(begin(world));
        String what = "clock of " + Targets.text(nodes) + " " + traceText();
        String clock = (trouble instanceof Drift || trouble instanceof Frozen
                        ? "The clock"
                        : "The wall clock")
                + (nodes.size() > 1 ? "s of " : " of ")
                + NodeId.list(nodes);
        return new Strike(what, nodes, () -> clocks.forEach(this::end))
                .labelled(FaultWords.ownedBy("clock", nodes) + " " + labelEnding())
                .withSentences(
                        clock + " " + beganPhrase() + ".",
                        clock + " " + endedPhrase(nodes.size() > 1) + ".");
    }

    /** The predicate of the sentence for the beginning. */
    private String beganPhrase() {
        return switch (trouble) {
            case Drift(double share) ->
                "began to run " + Shares.percent(Math.abs(share)) + " too "
                        + (share < 0 ? "slow" : "fast");
            case Jump(long nanos) ->
                "jumped " + (nanos < 0 ? "back" : "forward") + " by "
                        + SimTime.length(Math.abs(nanos));
            case Strobe strobe ->
                "began to jump to and fro by " + SimTime.length(Math.abs(strobe.nanos()));
            case Correction _ -> "began to return to the true time";
            case Frozen _ -> "stopped";
        };
    }

    /** The predicate of the sentence for the end, about one clock or many. */
    private String endedPhrase(boolean many) {
        if (back.stays()) {
            return trouble instanceof Drift || trouble instanceof Frozen
                    ? "ran at the right speed again, still wrong"
                    : many ? "stayed as they were" : "stayed as it was";
        }
        return back.slewPpb() == 0
                ? (many ? "were" : "was") + " set right"
                : "began to return to the true time";
    }

    private String traceText() {
        return switch (trouble) {
            case Drift(double share) ->
                "runs " + Shares.percent(Math.abs(share)) + " " + (share < 0 ? "slow" : "fast");
            case Jump(long nanos) -> "jumps by " + SimTime.span(nanos);
            case Strobe(long nanos, long periodNanos) ->
                "strobes by " + SimTime.span(nanos) + " every " + SimTime.span(periodNanos);
            case Correction _ -> "is led back to true time";
            case Frozen _ -> "stands still";
        };
    }

    private Consumer<ClockControl> begin(World world) {
        return switch (trouble) {
            case Drift(double share) -> clock -> clock.drift(ppb(share));
            case Jump(long nanos) -> clock -> clock.jump(nanos);
            case Strobe(long nanos, long periodNanos) ->
                clock -> strobe(world, clock, nanos, periodNanos);
            case Correction(long ppb) -> clock -> clock.slew(ppb);
            case Frozen _ -> ClockControl::freeze;
        };
    }

    private static void strobe(World world, ClockControl clock, long nanos, long periodNanos) {
        clock.jump(nanos);
        world.after(periodNanos, () -> strobe(world, clock, -nanos, periodNanos));
    }

    private void end(ClockControl clock) {
        if (trouble instanceof Drift || trouble instanceof Frozen) {
            clock.runAsBefore();
        }
        if (back.equals(Back.STEP)) {
            clock.step();
        } else if (!back.stays()) {
            clock.slew(back.slewPpb());
        }
    }

    /** The end of the label, which suits one clock or several. */
    private String labelEnding() {
        return switch (trouble) {
            case Drift(double share) ->
                "running " + Shares.percent(Math.abs(share)) + (share < 0 ? " slow" : " fast");
            case Jump(long nanos) ->
                (nanos < 0 ? "set back by " : "set ahead by ") + SimTime.length(nanos);
            case Strobe strobe -> "jumping back and forth by " + SimTime.length(strobe.nanos());
            case Correction _ -> "returning to the true time";
            case Frozen _ -> "standing still";
        };
    }
}
