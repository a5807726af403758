package dev.anachron.protocol.quorum;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.spi.Request;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The dots that one coordinator has given to one object since it started. A vector clock has one entry per coordinator,
 * and so cannot tell apart two writes that one coordinator takes from clients who do not know of each other. A dot, which
 * names the new version beside the vector, can (Preguiça and others, "Dotted version vectors", 2010). Here c1 and c2
 * have both read version 1 of coordinator A, and then write through A:
 *
 * <pre>
 *                  vector clock                     dotted version vector
 *   c1 writes x    {A:2}                            dot A:2, past {A:1}
 *   c2 writes y    {A:3} includes A:2: x is lost    dot A:3, past {A:1}: x and y both stay
 *   c2 writes z    {A:4}                            dot A:4, past {A:3 except A:2}: x and z stay
 * </pre>
 *
 * In the paper, a client reads before each write. Here it may write again at once, or read a replica that has only y.
 * So its context keeps a gap for x: an exception in Malkhi and Terry, "Concise version vectors in WinFS", 2005.
 *
 * <p>A restart forgets all this, which only leaves more gaps.
 */
final class Dots {
    /** The number of the latest dot. */
    private long latest;
    /** This coordinator's versions that an acknowledged write has replaced. Without them, gaps would pile up. */
    private VersionVector replaced = VersionVector.NONE;

    private final SortedMap<NodeId, BlindWrite> lastOfClient = new TreeMap<>();

    private record BlindWrite(long serial, VersionVector context) {}

    /** @param firstNumber the first number that the coordinator has given to any object since it started */
    Dots(long firstNumber) {
        this.latest = firstNumber - 1;
    }

    /** The past of a new version: the versions that were seen, and numbers that name no current version of the object. */
    VersionVector past(Request request, VersionVector seen, Version dot) {
        VersionVector past = seen.merge(replaced);
        if (latest + 1 < dot.position()) {
            past = past.withRange(latest + 1, new Version(dot.epoch(), dot.position() - 1));
        }
        latest = dot.position();
        return Rules.isBlindWrite(request.command()) ? withOwnWrite(request, past, dot) : past;
    }

    /** A client that got no answer lacks the dot of its own write, which would stay as a sibling. */
    private VersionVector withOwnWrite(Request request, VersionVector past, Version dot) {
        BlindWrite last = lastOfClient.get(request.client().owner());
        if (last != null && last.serial() > request.serial()) {
            return past; // the client's next write has overtaken this one
        }
        VersionVector all = last == null ? past : past.merge(last.context());
        lastOfClient.put(
                request.client().owner(),
                new BlindWrite(request.serial(), all.withRange(dot.position(), dot)));
        return all;
    }

    /** A write quorum has this version of the coordinator. */
    void onAcknowledged(Sibling written) {
        if (written.past() != null) {
            replaced = replaced.merge(written.past().of(written.version().epoch()));
        }
    }
}
