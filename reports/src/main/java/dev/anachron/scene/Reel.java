package dev.anachron.scene;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.film.CommandLabel;
import dev.anachron.film.Film;
import dev.anachron.film.HeldValues;
import dev.anachron.film.Interior;
import dev.anachron.film.Numbers;
import dev.anachron.film.Recording;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A film as a list of operations, messages and values instead of columns. */
final class Reel {
    /** Stands for no party or no operation. */
    static final int NONE = -1;

    private static final int LOST = 1;
    private static final long SHORTLY = 8_000_000;

    private final Recording recording;
    private final Film film;
    private final List<Deed> deeds;
    private final List<Letter> letters;

    /**
     * A client's operation.
     *
     * @param returnedNanos the end of the run if it never returned
     * @param mark its mark, as {@link dev.anachron.film.Cues} numbers them
     */
    record Deed(Operation operation, int client, int servedBy, long returnedNanos, int mark) {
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

        /** Whether the client was told that it had no effect. */
        boolean refused() {
            return operation.outcome() == Outcome.FAIL;
        }

        boolean read() {
            return operation.isRead();
        }

        boolean adds() {
            return command() instanceof Command.Add;
        }

        /** Whether it takes a name if this is free. */
        boolean takes() {
            return command() instanceof Command.PutIfAbsent;
        }

        /** Whether it is about a lock, not about a value. */
        boolean locks() {
            return command().locks();
        }

        /** Whether it reads and writes several objects at once, or none. */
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

        /** The number that a lock's holder gets, or shows the storage; {@link Command.Write#NO_TOKEN} for none. */
        long token() {
            if (operation.value() instanceof Value.Grant grant) {
                return grant.token();
            }
            return command() instanceof Command.Write write
                    ? write.token()
                    : Command.Write.NO_TOKEN;
        }

        boolean meets(long fromNanos, long toNanos) {
            return invokedNanos() <= toNanos && returnedNanos >= fromNanos;
        }
    }

    /** A message, from its sending until it was handled or lost. */
    record Letter(int from, int to, long sentNanos, long endedNanos, Fate fate) {
        boolean lost() {
            return fate == Fate.LOST;
        }

        /** Whether it reached a node shortly before the node acted. */
        boolean led(Reel reel, Plot.Feat feat) {
            long ago = feat.atNanos() - endedNanos;
            return fate == Fate.CAME
                    && from != to
                    && !reel.isClient(from)
                    && reel.name(to).equals(feat.node())
                    && ago >= 0
                    && ago <= SHORTLY;
        }
    }

    /** The state of a message at the end of the run. */
    enum Fate {
        CAME,
        LOST,
        UNDER_WAY
    }

    /** The values that a node had for some time, and their text. */
    record Held(long fromNanos, long toNanos, HeldValues values, String value) {}

    Reel(Recording recording) {
        this.recording = recording;
        this.film = recording.film();
        this.deeds = deeds(film, recording.history());
        this.letters = letters(film);
    }

    Film film() {
        return film;
    }

    List<Deed> deeds() {
        return deeds;
    }

    List<Letter> letters() {
        return letters;
    }

    Optional<Deed> deed(int id) {
        return deeds.stream().filter(one -> one.id() == id).findFirst();
    }

    String name(int party) {
        return film.parties().get(party).name();
    }

    /** The party with this name. */
    int party(String name) {
        return film.parties().stream().map(Film.Party::name).toList().indexOf(name);
    }

    boolean isClient(int party) {
        return film.parties().get(party).client();
    }

    /** The error of a node's clock, the wall clock or the monotonic one, whichever is worse. */
    long clockError(int party, long atNanos) {
        for (Interior.Clock clock : film.interior().clocks()) {
            if (clock.party() != party) {
                continue;
            }
            long since = 0;
            long worst = 0;
            for (int row = 0; row < clock.at().size(); row++) {
                since += clock.at().get(row);
                if (since > atNanos) {
                    break;
                }
                double seconds = (atNanos - since) / 1e9;
                long wall = clock.wall().get(row) + (long) (clock.wallPpb().get(row) * seconds);
                long other = clock.monotonic().get(row)
                        + (long) (clock.monotonicPpb().get(row) * seconds);
                worst = Math.abs(wall) >= Math.abs(other) ? wall : other;
            }
            return worst;
        }
        return 0;
    }

    private static List<Deed> deeds(Film film, History history) {
        Film.Operations rows = film.operations();
        List<Deed> deeds = new ArrayList<>();
        for (int row = 0; row < rows.id().size(); row++) {
            Operation operation = history.operation((int) rows.id().get(row));
            boolean never = operation.returnedNanos() == SimTime.NEVER;
            deeds.add(new Deed(
                    operation,
                    (int) rows.client().get(row),
                    (int) rows.servedBy().get(row),
                    never ? film.endNanos() : operation.returnedNanos(),
                    (int) rows.mark().get(row)));
        }
        return List.copyOf(deeds);
    }

    private static List<Letter> letters(Film film) {
        Film.Messages rows = film.messages();
        List<Letter> letters = new ArrayList<>();
        long sent = 0;
        for (int row = 0; row < rows.from().size(); row++) {
            sent += rows.sent().get(row);
            long took = rows.ended().get(row);
            long arrived = rows.arrived().get(row);
            Fate fate = rows.fate().get(row) == LOST
                    ? Fate.LOST
                    : took < 0 && arrived < 0 ? Fate.UNDER_WAY : Fate.CAME;
            // One that waits at a busy receiver until the end has arrived.
            long ended = took >= 0 ? sent + took : arrived >= 0 ? sent + arrived : film.endNanos();
            letters.add(new Letter(
                    (int) rows.from().get(row), (int) rows.to().get(row), sent, ended, fate));
        }
        return List.copyOf(letters);
    }

    /** The values of an object at a node during a time, each with its stretch. */
    List<Held> held(int party, String key, long fromNanos, long toNanos) {
        return film.interior().holdings().stream()
                .filter(one ->
                        !one.hint() && one.party() == party && one.object().equals(key))
                .findFirst()
                .map(one -> held(one, fromNanos, toNanos))
                .orElse(List.of());
    }

    private List<Held> held(Interior.Holding holding, long fromNanos, long toNanos) {
        List<Held> held = new ArrayList<>();
        Numbers at = holding.at();
        long since = 0;
        for (int row = 0; row < at.size(); row++) {
            since += at.get(row);
            long until = row + 1 < at.size() ? since + at.get(row + 1) : film.endNanos();
            long word = holding.value().get(row);
            if (since < toNanos && until > fromNanos && word >= 0) {
                held.add(new Held(
                        Math.max(since, fromNanos),
                        Math.min(until, toNanos),
                        recording.values(word),
                        film.words().get((int) word)));
            }
        }
        return held;
    }
}
