package dev.anachron.picture.view.summary;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.player.CommandLabel;
import dev.anachron.player.Film;
import dev.anachron.player.HeldValues;
import dev.anachron.player.NodeStates;
import dev.anachron.player.Numbers;
import dev.anachron.player.Recording;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a run's {@link Film}, which stores columns of numbers, as objects for pictures: operations,
 * faults, stops, leaderships and the values that nodes held. Nodes and clients (parties) are
 * identified by their index in the film.
 */
final class FilmRecords {
    /** Stands for no party or no operation. */
    static final int NONE = -1;

    private static final int PAUSES_AT_MOST = 8;

    private final Recording recording;
    private final Film film;
    private final List<String> names;
    private final List<DrawnOperation> calls;

    /**
     * A client's operation.
     *
     * @param returnedNanos the end of the run if it never returned
     * @param mark the operation's mark, as {@link dev.anachron.player.Highlights} numbers them
     */
    record DrawnOperation(
            Operation operation, int client, int servedBy, long returnedNanos, int mark) {
        int id() {
            return operation.id();
        }

        Command command() {
            return operation.command();
        }

        String key() {
            return command().key();
        }

        long invokedNanos() {
            return operation.invokedNanos();
        }

        boolean ok() {
            return operation.ok();
        }

        /** Whether the client was told that the operation had no effect. */
        boolean refused() {
            return operation.outcome() == Outcome.FAIL;
        }

        boolean read() {
            return operation.isRead();
        }

        boolean adds() {
            return command() instanceof Command.Add;
        }

        /** Whether the operation takes a name if this is free. */
        boolean takes() {
            return command() instanceof Command.PutIfAbsent;
        }

        /** Whether the operation is about a lock, not about a value. */
        boolean locks() {
            return command().locks();
        }

        /** Whether the operation reads and writes several objects at once, or none. */
        boolean isTransaction() {
            return command() instanceof Command.Transaction;
        }

        /** The written value; empty for none. */
        String argument() {
            return CommandLabel.argument(command());
        }

        /** The answer; empty for none. */
        String result() {
            return ok() && command().answers() ? operation.value().text() : "";
        }

        /**
         * The number that a lock's holder gets, or shows the storage;
         * {@link Command.Write#NO_TOKEN} for none.
         */
        long token() {
            if (operation.value() instanceof Value.Grant grant) {
                return grant.token();
            }
            return command() instanceof Command.Write write
                    ? write.token()
                    : Command.Write.NO_TOKEN;
        }

        /** Whether the operation came from this connection of its client. */
        boolean uses(NodeId connection) {
            return operation.client().equals(connection);
        }

        boolean meets(long fromNanos, long toNanos) {
            return invokedNanos() <= toNanos && returnedNanos >= fromNanos;
        }
    }

    /** The values that a node had for some time, and their text. */
    record Held(long fromNanos, long toNanos, HeldValues values, String value, Version version) {}

    FilmRecords(Recording recording) {
        this.recording = recording;
        this.film = recording.film();
        this.calls = calls(film, recording.history());
        this.names = film.parties().stream().map(Film.Party::name).toList();
    }

    Film film() {
        return film;
    }

    List<DrawnOperation> calls() {
        return calls;
    }

    List<Recording.Stop> stops(int party) {
        return recording.stops().stream().filter(stop -> stop.party() == party).toList();
    }

    List<Film.Reign> reigns(int party) {
        return film.reigns().stream().filter(reign -> reign.party() == party).toList();
    }

    List<Film.Tenure> tenures(int party) {
        return film.tenures().stream().filter(tenure -> tenure.party() == party).toList();
    }

    /**
     * The faults as pictures show them. A garbage collector becomes its pauses, unless they are too
     * many to tell apart.
     */
    List<Film.Fault> faults() {
        List<Film.Fault> faults = new ArrayList<>();
        for (int row = 0; row < film.faults().size(); row++) {
            Film.Fault fault = film.faults().get(row);
            List<Film.Fault> pauses =
                    fault.type() == FaultType.GARBAGE_COLLECTION ? pauses(row) : List.of();
            faults.addAll(
                    pauses.isEmpty() || pauses.size() > PAUSES_AT_MOST ? List.of(fault) : pauses);
        }
        return faults;
    }

    private List<Film.Fault> pauses(int fault) {
        return recording.stops().stream()
                .filter(stop -> stop.fault() == fault)
                .map(this::asFault)
                .toList();
    }

    private Film.Fault asFault(Recording.Stop pause) {
        Film.Fault collector = film.faults().get(pause.fault());
        return new Film.Fault(
                pause.fromNanos(),
                Math.min(pause.toNanos(), film.endNanos()),
                collector.what(),
                FaultType.PAUSE,
                false,
                List.of(pause.party()),
                collector.bit(),
                collector.number());
    }

    /**
     * The operations of some clients in the whole run, of which a long film has only an excerpt.
     */
    List<DrawnOperation> allOf(Collection<String> clients) {
        return recording.history().operations().stream()
                .filter(operation -> clients.contains(operation.client().owner().name()))
                .map(operation -> new DrawnOperation(
                        operation,
                        names.indexOf(operation.client().owner().name()),
                        NONE,
                        Math.min(operation.returnedNanos(), film.endNanos()),
                        recording.mark(operation)))
                .toList();
    }

    boolean isStale(DrawnOperation call) {
        return recording.isStale(call.operation());
    }

    Optional<DrawnOperation> call(int id) {
        return calls.stream().filter(operation -> operation.id() == id).findFirst();
    }

    /** The wrong operation and the one that it missed. */
    List<DrawnOperation> calls(PictureSubject subject) {
        return Stream.of(subject.wrong(), subject.missed())
                .flatMap(id -> call(id).stream())
                .toList();
    }

    /** Whether the film follows the values of this object. */
    boolean hasValues(String key) {
        return film.interior().holdings().stream()
                .anyMatch(holding -> holding.object().equals(key) && holding.hasVersions());
    }

    String name(int party) {
        return film.parties().get(party).name();
    }

    /** The party of a node, a client or a connection. */
    int party(NodeId id) {
        return party(id.owner().name());
    }

    /** The party with this name. */
    int party(String name) {
        return names.indexOf(name);
    }

    boolean isClient(int party) {
        return film.parties().get(party).client();
    }

    /** The error of a node's clock, the wall clock or the monotonic one, whichever is worse. */
    long clockError(int party, long atNanos) {
        for (NodeStates.Clock clock : film.interior().clocks()) {
            if (clock.party() != party) {
                continue;
            }
            long rowNanos = 0;
            long worst = 0;
            for (int row = 0; row < clock.at().size(); row++) {
                // The column holds differences between times.
                rowNanos += clock.at().get(row);
                if (rowNanos > atNanos) {
                    break;
                }
                double seconds = (atNanos - rowNanos) / 1e9;
                long wall = clock.wall().get(row) + (long) (clock.wallPpb().get(row) * seconds);
                long monotonic = clock.monotonic().get(row)
                        + (long) (clock.monotonicPpb().get(row) * seconds);
                worst = Math.abs(wall) >= Math.abs(monotonic) ? wall : monotonic;
            }
            return worst;
        }
        return 0;
    }

    private static List<DrawnOperation> calls(Film film, History history) {
        Film.Operations rows = film.operations();
        List<DrawnOperation> calls = new ArrayList<>();
        for (int row = 0; row < rows.id().size(); row++) {
            Operation operation = history.operation((int) rows.id().get(row));
            boolean never = operation.returnedNanos() == SimTime.NEVER;
            calls.add(new DrawnOperation(
                    operation,
                    (int) rows.client().get(row),
                    (int) rows.servedBy().get(row),
                    never ? film.endNanos() : operation.returnedNanos(),
                    (int) rows.mark().get(row)));
        }
        return List.copyOf(calls);
    }

    /** The values of an object at a node during a time, each with its stretch. */
    List<Held> held(int party, String key, long fromNanos, long toNanos) {
        return film.interior().holdings().stream()
                .filter(holding -> !holding.hint()
                        && holding.party() == party
                        && holding.object().equals(key))
                .findFirst()
                .map(holding -> held(holding, fromNanos, toNanos))
                .orElse(List.of());
    }

    private List<Held> held(NodeStates.Holding holding, long fromNanos, long toNanos) {
        List<Held> held = new ArrayList<>();
        Numbers at = holding.at();
        long rowNanos = 0;
        for (int row = 0; row < at.size(); row++) {
            rowNanos += at.get(row);
            long until = row + 1 < at.size() ? rowNanos + at.get(row + 1) : film.endNanos();
            long wordIndex = holding.value().get(row);
            if (rowNanos < toNanos && until > fromNanos && holding.version().get(row) >= 0) {
                held.add(new Held(
                        Math.max(rowNanos, fromNanos),
                        Math.min(until, toNanos),
                        recording.values(wordIndex),
                        film.words().get((int) wordIndex),
                        recording.versions(holding.version().get(row)).newest()));
            }
        }
        return held;
    }
}
