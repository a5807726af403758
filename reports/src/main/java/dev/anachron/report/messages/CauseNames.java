package dev.anachron.report.messages;

import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.scenario.AimedSlide.Name;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what a name such as {@code ann 1s} means in a run, and the name for a request or an
 * election.
 */
public final class CauseNames {
    private CauseNames() {}

    /**
     * The request or election that a name means. Of several requests under way, the latest counts,
     * so that each can be named by its start.
     */
    public static Optional<Cause> find(Judged judged, Name name) {
        long at = name.atNanos();
        List<Operation> ofClient = requests(judged, name.who());
        if (ofClient.isEmpty() && name.who().equals(Name.ELECTION)) {
            return Cause.election(judged, at).map(Cause.class::cast);
        }
        return ofClient.stream()
                .filter(operation -> operation.invokedNanos() == at
                        || (operation.invokedNanos() < at && at < operation.returnedNanos()))
                .reduce((earlier, later) -> later)
                .or(() -> ofClient.stream()
                        .filter(operation -> operation.invokedNanos() > at)
                        .findFirst())
                .map(Cause.OfRequest::new);
    }

    static List<Operation> requests(Judged judged, String client) {
        return judged.operations().stream()
                .filter(operation -> operation.client().owner().name().equals(client))
                .toList();
    }

    /** The name of a request or an election, with the fewest digits that find it. */
    public static Name of(Judged judged, Cause cause) {
        String who = cause instanceof Cause.OfRequest ofRequest
                ? ofRequest.request().client().owner().name()
                : Name.ELECTION;
        Name exact = new Name(who, cause.fromNanos());
        return Stream.of(SimTime.MILLI, SimTime.MICRO)
                .flatMap(
                        unit -> Stream.of(0L, unit).map(up -> (exact.atNanos() / unit * unit) + up))
                .map(at -> new Name(exact.who(), at))
                .filter(name -> find(judged, name).equals(Optional.of(cause)))
                .findFirst()
                .orElse(exact);
    }
}
