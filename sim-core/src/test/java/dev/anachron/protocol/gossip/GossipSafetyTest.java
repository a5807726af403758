package dev.anachron.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.measure.LostAdditions;
import dev.anachron.check.measure.LostItems;
import dev.anachron.check.measure.ReturnedItems;
import dev.anachron.check.measure.SurplusAdditions;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.SessionRules;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.protocol.multiprimary.MultiPrimaryProtocol;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Spelling;
import dev.anachron.testing.Brief;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.SampleSize;
import dev.anachron.testing.Setups;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three replicas change counters, sets, registers and a text under random partitions, crashes,
 * pauses and loss. With {@code -Danachron.seeds=1000} over as many seeds.
 */
@Tag("long")
class GossipSafetyTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", SampleSize.of(3, 30));
    private static final List<String> OBJECTS = List.of("likes", "cart", "x", "text");
    private static final List<Measure> LOSSES = List.of(
            new LostAdditions(), new SurplusAdditions(), new LostItems(), new ReturnedItems());

    private static Setups gossip(String style, List<String> bugs) {
        return Setups.of(new GossipProtocol(), 3)
                .set("interval", SimTime.millis(100))
                .set("partners", 1L)
                .set("style", style)
                .set("counters", "pn-counter")
                .set("sets", "or-set")
                .set("bugs", bugs);
    }

    /** A request that is sent again to another replica would be another change. */
    private static ClientSettings asksOnce(int own) {
        return new ClientSettings(
                new NodeId("c" + own),
                List.of(new NodeId("n" + own)),
                new ClientSettings.Pace.Scripted(),
                new ClientSettings.Levels(ConsistencyLevel.STRONG, ConsistencyLevel.STRONG),
                ReadPolicies.LEADER,
                SessionRules.NONE,
                SimTime.millis(300),
                SimTime.millis(300));
    }

    /** What was wrong in the end, in any of the runs. */
    private static SortedSet<String> wrong(Setups cluster, long seed) {
        Setups setups = cluster.latency(Latency.lognormal(SimTime.millis(5), SimTime.millis(30)))
                .seconds(10);
        List.of(1, 2, 3).forEach(own -> setups.client(asksOnce(own)));
        RandomFaults.onto(setups, seed);
        for (int i = 0; i < SampleSize.of(6, 120); i++) {
            setups.step(i * 40L, "c" + (i % 3 + 1), command(i));
        }
        for (String object : OBJECTS) {
            List.of("c1", "c2", "c3")
                    .forEach(reader -> setups.step(9000, reader, new Command.Read(object)));
        }
        Run run = Simulation.run(setups.build(), seed);
        SortedSet<String> wrong = new TreeSet<>();
        for (String object : OBJECTS) {
            long answers = run.history()
                    .reads()
                    .filter(read -> read.ok() && read.command().key().equals(object))
                    .map(Operation::value)
                    .distinct()
                    .count();
            if (answers != 1) {
                wrong.add(object + " differs");
            }
        }
        Dossier dossier = new Dossier(run.history(), run.trace());
        LOSSES.stream()
                .filter(loss -> loss.measure(dossier) > 0)
                .forEach(loss -> wrong.add(loss.key()));
        return wrong;
    }

    private static Command command(int i) {
        return switch (i / 3 % 5) {
            case 0 -> new Command.Add("likes", i % 7 == 0 ? -1 : 1);
            case 1 -> new Command.Insert("cart", Value.of(i));
            case 2 -> new Command.Remove("cart", Value.of(i - 3L));
            case 3 -> new Command.Append("text", new Value.Text("w" + i + " "));
            default -> new Command.Write("x", i);
        };
    }

    @Brief(rows = 2)
    @ParameterizedTest(name = "{0}")
    @CsvSource({"push", "pull", "push-pull"})
    void nothingIsLostAndAllAgree(String style) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(wrong(gossip(style, List.of()), seed))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void primariesThatExchangeOperationsLoseNothingAndAgree() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Setups primaries = Setups.of(new MultiPrimaryProtocol(), 3)
                    .set("conflicts", "merge")
                    .set("clock", "wall")
                    .set("exchange", SimTime.millis(200));
            assertThat(wrong(primaries, seed)).as("seed %d", seed).isEmpty();
        }
    }

    private static final Map<Bug, String> CAUGHT = Map.of(
            Bug.GREATEST_SUM, "lost-additions",
            Bug.SHARED_COUNT, "lost-additions",
            Bug.UNION_OF_SETS, "returned-items",
            Bug.FIRST_VALUE_STAYS, "x differs",
            Bug.ORDER_OF_ARRIVAL, "text differs",
            Bug.NOTHING_SAVED, "lost-additions");

    /** The clocks are right here; {@code merged-profile} shows what a slow one does. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "WALL_CLOCK")
    void everyNaiveMergeIsCaught(Bug bug) {
        SortedSet<String> wrong = new TreeSet<>();
        for (long seed = 1; seed <= 10; seed++) {
            wrong.addAll(wrong(gossip("push", List.of(Spelling.of(bug))), seed));
        }
        assertThat(wrong).contains(CAUGHT.get(bug));
    }
}
