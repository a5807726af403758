package dev.anachron.protocol.quorum;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.spi.Request;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes which versions a new write replaces (its past), for one coordinator and one object. A
 * dot is a coordinator and one of its numbers, and names one version. A vector clock has one entry
 * per coordinator, and so cannot tell apart two writes that one coordinator takes from clients who
 * do not know of each other. A dot beside the vector can (Preguiça and others, "Dotted version
 * vectors", 2010). Here c1 and c2 have both read version 1 of coordinator A, and then write through
 * A:
 *
 * <pre>
 *                  vector clock                     dotted version vector
 *   c1 writes x    {A:2}                            dot A:2, past {A:1}
 *   c2 writes y    {A:3} includes A:2: x is lost    dot A:3, past {A:1}: x and y both stay
 *   c2 writes z    {A:4}                            dot A:4, past {A:3 except A:2}: x and z stay
 * </pre>
 *
 * In the paper, a client reads before each write. Here it may write again at once, or read a
 * replica that has only y. So its context keeps a gap for x: an exception in Malkhi and Terry,
 * "Concise version vectors in WinFS", 2005.
 *
 * <p>A restart forgets all this. It leaves a gap for good, since the disk may have lost dots that
 * other replicas have.
 */
final class Dots {
    /** The number of the latest dot. */
    private long latest;
    /**
     * This coordinator's numbers that need no gap: those that name no version of the object, and
     * versions that an acknowledged write has replaced. A write without an answer keeps its gap,
     * since it may be all that is left of an acknowledged one.
     */
    private VersionVector replaced = VersionVector.NONE;

    private final SortedMap<NodeId, BlindWrite> lastOfClient = new TreeMap<>();

    private record BlindWrite(long serial, VersionVector context) {}

    /**
     * @param firstNumber the first number that the coordinator has given to any object since it
     *     started
     */
    Dots(long firstNumber) {
        this.latest = firstNumber - 1;
    }

    /**
     * The past of a new version: the versions that were seen, and numbers that name no current
     * version of the object.
     */
    VersionVector past(VersionVector seen, Version dot) {
        if (latest + 1 < dot.position()) {
            replaced = replaced.withRange(latest + 1, new Version(dot.epoch(), dot.position() - 1));
        }
        latest = dot.position();
        return seen.merge(replaced);
    }

    /**
     * Adds the client's previous write to a past. A client that got no answer lacks the dot of its
     * own write, which would stay as a sibling.
     */
    VersionVector withOwnWrite(Request request, VersionVector past, Version dot) {
        NodeId client = request.client().owner();
        BlindWrite last = lastOfClient.get(client);
        if (last != null && last.serial() > request.serial()) {
            // The client's next write has overtaken this one, so the write after it replaces both.
            lastOfClient.put(client, new BlindWrite(last.serial(), with(last.context(), dot)));
            return past;
        }
        VersionVector all = last == null ? past : past.merge(last.context());
        lastOfClient.put(client, new BlindWrite(request.serial(), with(all, dot)));
        return all;
    }

    private static VersionVector with(VersionVector vector, Version dot) {
        return vector.withRange(dot.position(), dot);
    }

    /**
     * The versions of the coordinator with this place in the list of nodes that a sibling replaces
     * need no gaps any more.
     */
    void closeGaps(Sibling sibling, int place) {
        if (sibling.past() != null) {
            replaced = replaced.merge(sibling.past().of(place));
        }
    }
}
