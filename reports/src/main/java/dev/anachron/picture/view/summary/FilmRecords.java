package dev.anachron.picture.view.summary;

import dev.anachron.base.Command;
import dev.anachron.base.Digits;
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

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A film as a list of operations, messages and values instead of columns. */
final class FilmRecords {
    /** Stands for no party or no operation. */
    static final int NONE = -1;

    private static final int LOST = 1;
    private static final long SHORTLY = 8_000_000;

    private final Recording recording;
    private final Film film;
    private final PictureCause cause;
    private final List<DrawnOperation> calls;
    private final List<DrawnMessage> messages;

    /**
     * A client's operation.
     *
     * @param returnedNanos the end of the run if it never returned
     * @param mark its mark, as {@link dev.anachron.player.Highlights} numbers them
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
    record DrawnMessage(int from, int to, long sentNanos, long endedNanos, Fate fate) {
        boolean lost() {
            return fate == Fate.LOST;
        }

        /** Whether it reached a node shortly before the node acted. */
        boolean led(FilmRecords records, PictureSubject.Feat feat) {
            long ago = feat.atNanos() - endedNanos;
            return fate == Fate.CAME
                    && from != to
                    && !records.isClient(from)
                    && records.name(to).equals(feat.node())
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
    record Held(long fromNanos, long toNanos, HeldValues values, String value, Version version) {}

    FilmRecords(Recording recording, PictureCause cause) {
        this.cause = cause;
        this.recording = recording;
        this.film = recording.film();
        this.calls = calls(film, recording.history());
        this.messages = messages(film);
    }

    PictureCause cause() {
        return cause;
    }

    /** {@code ", timestamp 357,936"} if the numbers of versions are the cause; otherwise empty. */
    String numbered(Version version) {
        return cause instanceof PictureCause.Versions versions && !version.equals(Version.NONE)
                ? ", " + versions.word() + " " + Digits.grouped(version.position())
                : "";
    }

    Film film() {
        return film;
    }

    List<DrawnOperation> calls() {
        return calls;
    }

    List<DrawnMessage> messages() {
        return messages;
    }

    Optional<DrawnOperation> call(int id) {
        return calls.stream().filter(one -> one.id() == id).findFirst();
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
        for (NodeStates.Clock clock : film.interior().clocks()) {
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

    private static List<DrawnMessage> messages(Film film) {
        Film.Messages rows = film.messages();
        List<DrawnMessage> messages = new ArrayList<>();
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
            messages.add(new DrawnMessage(
                    (int) rows.from().get(row), (int) rows.to().get(row), sent, ended, fate));
        }
        return List.copyOf(messages);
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

    private List<Held> held(NodeStates.Holding holding, long fromNanos, long toNanos) {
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
                        film.words().get((int) word),
                        recording.versions(holding.version().get(row)).newest()));
            }
        }
        return held;
    }

    /** The message of the merge that is the cause; empty for other causes, and if the film leaves it out. */
    Optional<DrawnMessage> merge() {
        return cause instanceof PictureCause.Merge merge
                ? messages.stream()
                        .filter(one -> one.sentNanos() == merge.sentNanos()
                                && one.endedNanos() == merge.atNanos()
                                && name(one.to()).equals(merge.to()))
                        .findFirst()
                : Optional.empty();
    }
}
