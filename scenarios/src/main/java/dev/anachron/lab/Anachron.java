package dev.anachron.lab;

import dev.anachron.program.Program;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.spi.Protocol;

import java.nio.file.Path;

/**
 * Where a test begins:
 *
 * <pre>{@code
 * Anachron.cluster(new Pair(), 2)
 *         .set("early-ack", "true")
 *         .clients(2, "register", "50/s")
 *         .at("2s").lasting("1s").partition("n1 c1", "n2 c2")
 *         .seeds(1, 100)
 *         .assertHolds("linearizable", "durability");
 * }</pre>
 *
 * Texts are written as in a scenario's YAML. What is not given has the defaults of a scenario.
 */
public final class Anachron {
    private Anachron() {}

    /** A cluster of n1, n2, … that run this protocol. */
    public static Trial cluster(Protocol protocol, int nodes) {
        return new Trial(protocol, protocol.name(), nodes);
    }

    /**
     * A program in any language that speaks Maelstrom's protocol on its standard input and output,
     * to be given to {@link #cluster(Protocol, int)}.
     */
    public static Protocol program(String file) {
        Program program = Program.in(Path.of(file));
        if (program == null) {
            throw new IllegalArgumentException("'" + file
                    + "' is no program; expected an executable file, or one that ends with .py"
                    + " or .js");
        }
        return new ProgramProtocol(program);
    }

    /**
     * A protocol whose nodes {@linkplain dev.anachron.host.HostedNode host a library}, to be given
     * to {@link #cluster(Protocol, int)}. It and all that it uses are loaded again and rewritten,
     * so that clocks and random numbers come from the simulation.
     *
     * @param protocol a class with a constructor without parameters
     */
    public static Protocol hosted(Class<? extends Protocol> protocol) {
        return RewrittenProtocols.of(protocol);
    }

    /** A cluster that runs a protocol of Anachron, for example {@code raft}. */
    public static Trial cluster(String protocol, int nodes) {
        return new Trial(null, protocol, nodes);
    }

    /** A history that another system left, in any format that {@code anachron check} reads. */
    public static RecordedHistory history(Path file) {
        return new RecordedHistory(file);
    }
}
