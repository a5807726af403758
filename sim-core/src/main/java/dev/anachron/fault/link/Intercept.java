package dev.anachron.fault.link;

import dev.anachron.base.Latency;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.Filter;
import dev.anachron.fault.World;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Spelling;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * Acts on one message that is already in flight. All other faults of links decide when a message is
 * sent.
 *
 * @param nth the message's place among those in flight that the filter selects, from 1
 */
public record Intercept(Filter filter, long nth, Then then) implements Fault {
    private static final long COPY_LATER_NANOS = 5 * SimTime.MILLI;

    public static final FaultKind KIND = new FaultKind(
            "intercept",
            "Acts on one message that is in flight at this moment.",
            FaultKind.Shape.LINKS,
            List.of(
                    Setting.choice(
                            "then",
                            "lose",
                            Spelling.all(Then.values()),
                            "Whether the message is lost, is held until the fault ends, or arrives again 5 ms after its first arrival."),
                    Setting.number(
                            "nth",
                            "1",
                            "Which of the selected messages, in the order of sending.")),
            FaultKind.Timing.RENEWABLE,
            arguments -> new Intercept(
                    arguments.filter(),
                    arguments.settings().number("nth"),
                    Spelling.constant(Then.class, arguments.settings().choice("then"))));

    /** What happens to the message. */
    public enum Then {
        LOSE(new Loss(1, 0)),
        HOLD(new Hold(FaultType.HOLD, Long.MAX_VALUE)),
        DUPLICATE(new Duplicate(1, Latency.constant(COPY_LATER_NANOS)));

        @SuppressWarnings("ImmutableEnumChecker") // all three are records of values
        private final LinkEffect effectOnLinks;

        Then(LinkEffect effectOnLinks) {
            this.effectOnLinks = effectOnLinks;
        }
    }

    public Intercept {
        if (nth < 1) {
            throw new IllegalArgumentException("'nth' is " + nth + "; expected 1 or more");
        }
    }

    @Override
    public FaultType type() {
        return then.effectOnLinks.type();
    }

    @Override
    public boolean lasts() {
        return then == Then.HOLD;
    }

    @Override
    public List<List<String>> sides() {
        return List.of(filter.from(), filter.to());
    }

    @Override
    public Strike inject(World world) {
        Matching matching = Matching.of(filter, world);
        List<Envelope> selected =
                world.inFlight().stream().filter(matching::matches).toList();
        if (selected.size() < nth) {
            return Strike.instant("interception of nothing " + matching.text(world), List.of())
                    .labelled("interception of " + matching.label(world))
                    .withSentences(
                            "No message " + matching.inWords(world) + " was intercepted.", "");
        }
        Envelope envelope = selected.get((int) nth - 1);
        String message = envelope.message().type() + " from " + envelope.from().owner() + " to "
                + envelope.to().owner();
        String what = "interception to " + Spelling.of(then) + " " + message;
        world.intercept(
                envelope,
                switch (then) {
                    case LOSE -> new DeliveryDecision.Drop(what);
                    case HOLD -> new DeliveryDecision.Hold();
                    case DUPLICATE -> new DeliveryDecision.Duplicate(COPY_LATER_NANOS);
                });
        String effect = then.effectOnLinks.label();
        return new Strike(
                        what,
                        List.of(envelope.from().owner(), envelope.to().owner()),
                        lasts() ? world::release : null)
                .labelled("one " + message + " " + effect)
                .withSentences(
                        "One " + message + " was " + effect + " on its way.",
                        lasts() ? "The " + message + " that had been held back went on." : "");
    }
}
