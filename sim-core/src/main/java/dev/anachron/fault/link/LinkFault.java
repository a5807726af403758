package dev.anachron.fault.link;

import dev.anachron.base.NodeId;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Filter;
import dev.anachron.fault.World;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.trace.FaultType;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A fault of links: which messages it affects, and what it does to them. */
public record LinkFault(Filter filter, LinkEffect effect) implements Fault {
    /** The entry in {@code Faults} for one effect on links. */
    static FaultKind kind(
            String name,
            String summary,
            List<Setting> settings,
            FaultKind.Timing timing,
            Function<Settings, LinkEffect> effect) {
        return new FaultKind(
                name,
                summary,
                FaultKind.Shape.LINKS,
                settings,
                timing,
                arguments -> new LinkFault(arguments.filter(), effect.apply(arguments.settings())));
    }

    @Override
    public FaultType type() {
        return effect.type();
    }

    @Override
    public List<FailureMode> failureModes() {
        return effect.failureModes();
    }

    @Override
    public List<List<String>> sides() {
        return List.of(filter.from(), filter.to());
    }

    @Override
    public Strike inject(World world) {
        Matching which = Matching.of(filter, world);
        String what = effect.text() + " " + which.text(world);
        LinkRule rule = new Selective(which, effect.rule(world.random(), what), effect.stopsAll());
        world.install(rule);
        String messages = which.inWords(world);
        return effect.narrated(
                new Strike(what, which.parties(), () -> world.remove(rule))
                        .labelled(FaultWords.share(effect.share(), which.label(world)) + " "
                                + effect.label())
                        .withSentences(
                                "From here on, " + FaultWords.share(effect.share(), "messages ")
                                        + messages + " were " + effect.label() + ".",
                                "Messages " + messages + " were no longer " + effect.label() + "."),
                messages);
    }

    private record Selective(Matching which, LinkRule rule, boolean stopsAll) implements LinkRule {
        @Override
        public @Nullable DeliveryDecision decide(Envelope envelope) {
            return which.matches(envelope) ? rule.decide(envelope) : null;
        }

        @Override
        public boolean comesFirst() {
            return rule.comesFirst();
        }

        @Override
        public boolean cuts(NodeId from, NodeId to) {
            return which.matchesAll(from, to) && (stopsAll || rule.cuts(from, to));
        }

        @Override
        public Grip grip(NodeId from, NodeId to) {
            return which.matches(from, to) ? Grip.SOME : Grip.NOTHING;
        }
    }
}
