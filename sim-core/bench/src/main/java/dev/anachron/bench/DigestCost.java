package dev.anachron.bench;

import dev.anachron.base.SimTime;
import dev.anachron.cli.bench.Loads;
import dev.anachron.cli.bench.Timing;
import dev.anachron.engine.Bare;
import dev.anachron.engine.Simulation;
import dev.anachron.scenario.Setup;

import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * What it costs to fold every event into the run's fingerprint. The same run with and without it
 * alternate in short turns, because on shared cores two Javas differ by more than this cost.
 */
enum DigestCost {
    PP20("pp20"),
    RAFT("Raft, clients: 16");

    private static final int WARMING_TURNS = 25;
    private static final int TURNS = 35;
    private static final long TURN_NANOS = SimTime.millis(200);
    private static final long SEED = 1;

    final String text;

    DigestCost(String text) {
        this.text = text;
    }

    /** How much longer a run with the digest takes, as a share; measured in a Java of its own. */
    double share() throws IOException {
        return Double.parseDouble(OwnJava.run(64, DigestCost.class, name()).strip());
    }

    /** Measures the load with this name, and prints the share. */
    public static void main(String[] args) {
        Setup setup = switch (valueOf(args[0])) {
            case PP20 -> PingPong.SETUP;
            case RAFT -> Loads.raft(PingPong.NODES, 16, SimTime.seconds(2));
        };
        LongSupplier with =
                () -> Simulation.of(setup, SEED).withoutTrace().run().events();
        LongSupplier without = () -> Bare.run(setup, SEED).events();
        shares(with, without, WARMING_TURNS);
        System.out.println(Timing.median(shares(with, without, TURNS)));
    }

    private static double[] shares(LongSupplier with, LongSupplier without, int turns) {
        double[] shares = new double[turns];
        for (int turn = 0; turn < turns; turn++) {
            shares[turn] =
                    Timing.perSecond(without, TURN_NANOS) / Timing.perSecond(with, TURN_NANOS) - 1;
        }
        return shares;
    }
}
