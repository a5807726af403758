package dev.anachron.protocol.multiprimary;

import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;

import java.util.List;

/** Multi-primary replication, with its settings in scenarios. */
public final class MultiPrimaryProtocol implements Protocol {
    private static final String HYBRID = "hybrid";

    private static final List<Setting> SETTINGS = List.of(
            Setting.choice(
                    "conflicts",
                    Spelling.of(Conflicts.LAST_WRITE_WINS),
                    Spelling.all(Conflicts.values()),
                    "What becomes of changes whose primaries did not know of each other: the one with the later"
                            + " time wins; or all are executed in the order of their times, again if need be (Bayou);"
                            + " or objects are of types that merge them (CRDTs); or (wrong) the one that arrives"
                            + " last wins."),
            Setting.choice(
                            "clock",
                            "wall",
                            List.of("wall", HYBRID),
                            "Where changes get their times from: the primary's wall clock; or that clock, but never behind a"
                                    + " change that the primary knows of.")
                    .needing(new Requirement(
                            "other 'conflicts' than 'merge', whose clock is always hybrid",
                            situation -> !situation
                                    .settings()
                                    .choice("conflicts")
                                    .equals(Spelling.of(Conflicts.MERGE)))),
            Setting.duration(
                    "exchange",
                    "200ms",
                    "How often primaries ask each other for what they missed. A change is sent once as soon as it is"
                            + " made."));

    @Override
    public String name() {
        return "multi-primary";
    }

    @Override
    public String summary() {
        return "Several primaries: each takes writes, answers at once and tells the others afterwards.";
    }

    @Override
    public List<Objection> incompatibilities(Settings settings, Settings other) {
        String merge = Spelling.of(Conflicts.MERGE);
        return settings.choice("conflicts").equals(merge)
                        == other.choice("conflicts").equals(merge)
                ? List.of()
                : List.of(
                        new Objection(
                                "conflicts",
                                "a primary can only merge the changes of one that merges, too; expected 'conflicts: merge' in all versions or in none"));
    }

    @Override
    public boolean notesEveryCopy() {
        return true;
    }

    @Override
    public List<KeptPromises> promises() {
        return Promises.KEPT;
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        Liveness majority = Liveness.majority(deployment);
        return deployment.settings().choice("conflicts").equals("last-arrival-wins")
                ? majority
                : majority.converging();
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(MultiPrimaryMessage.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(Primary.ExchangeDue.class);
    }

    @Override
    public Service service(Deployment deployment) {
        return Service.BY_ANY_NODE.reading(ConsistencyLevel.STRONG, ConsistencyLevel.EVENTUAL);
    }

    /**
     * A primary tests conditions on its own copy. This is allowed, so that a scenario can show its
     * effect. Types that merge changes have none that would test one.
     */
    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        boolean merges =
                deployment.settings().choice("conflicts").equals(Spelling.of(Conflicts.MERGE));
        return switch (demand) {
            case Demand.MixedTypes _
            when merges ->
                List.of(new Objection("'conflicts: merge' merges each object by its one type"));
            case Demand.Conditions _
            when merges ->
                List.of(new Objection(
                        "objects that merge concurrent changes cannot test a condition; expected for"
                                + " example conflicts: replay"));
            case Demand.Run _
            when deployment.settings().duration("exchange") <= 0 ->
                List.of(new Objection("exchange", "'exchange' is 0ms; expected more"));
            default -> List.of();
        };
    }

    @Override
    public Node create(NodeContext context) {
        Settings settings = context.settings();
        return new Primary(
                context,
                Spelling.constant(Conflicts.class, settings.choice("conflicts")),
                settings.choice("clock").equals(HYBRID),
                settings.duration("exchange"));
    }
}
