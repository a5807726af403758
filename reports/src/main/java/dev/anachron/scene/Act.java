package dev.anachron.scene;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.film.Film;
import dev.anachron.scene.Reel.Deed;
import dev.anachron.scene.Reel.Letter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The operations and messages of a run's story.
 *
 * @param deeds the operations, in the order of time
 * @param couriers the messages between nodes that caused the events of the story
 * @param until the end of the story
 */
record Act(Plot plot, List<Deed> deeds, List<Letter> couriers, long until) {
    /** A message slower than this gets a panel for its start. */
    private static final long SLOW_NANOS = 10_000_000;

    private static final long WORK_NANOS = 1_000_000;

    /** So few operations are a story themselves. */
    private static final int FEW = 6;

    private static final int RIVALS_AT_MOST = 2;

    static Act of(Reel reel, Plot plot) {
        Set<Deed> deeds = new LinkedHashSet<>();
        Optional<Deed> wrong = reel.deed(plot.wrong());
        wrong.ifPresent(deeds::add);
        reel.deed(plot.missed()).ifPresent(deeds::add);
        long until = until(reel, plot, wrong);
        List<Letter> couriers = new ArrayList<>();
        boolean one = plot.wrong() < 0 && !deeds.isEmpty(); // a typical operation is no story
        for (Film.Sentence sentence :
                one ? List.<Film.Sentence>of() : reel.film().story()) {
            if (sentence.atNanos() > until || sentence.atNanos() < plot.sinceNanos()) {
                continue;
            }
            reel.deed(sentence.operation()).or(() -> taken(reel, sentence)).ifPresent(deeds::add);
            courier(reel, sentence.atNanos()).ifPresent(letter -> {
                couriers.add(letter);
                sender(reel, letter).ifPresent(deeds::add);
            });
        }
        if (plot.kind() == Plot.Kind.LATE) {
            wrong.flatMap(late -> twin(reel, late, deeds)).ifPresent(deeds::add);
        }
        if (plot.kind() == Plot.Kind.LOST && wrong.isPresent()) {
            deeds.addAll(rivals(reel, wrong.orElseThrow(), couriers));
        }
        if (deeds.isEmpty() && plot.feats().isEmpty() && reel.deeds().size() <= FEW) {
            deeds.addAll(reel.deeds());
        }
        if (!one && deeds.size() == 1 && reel.deeds().size() <= Panels.AT_MOST) {
            reel.deeds().stream()
                    .filter(other -> other.invokedNanos() <= until)
                    .forEach(deeds::add);
        }
        return new Act(
                plot,
                deeds.stream().sorted(Comparator.comparing(Deed::invokedNanos)).toList(),
                couriers,
                until);
    }

    /**
     * The end of the story: the wrong operation. Sentences after it, for example about the worst of
     * many wrong reads, tell another story.
     */
    private static long until(Reel reel, Plot plot, Optional<Deed> wrong) {
        Optional<Deed> last = wrong.or(() -> reel.deed(plot.missed()));
        boolean ends = plot.kind() != Plot.Kind.LOST && last.isPresent();
        return ends ? last.orElseThrow().returnedNanos() : reel.film().endNanos();
    }

    /**
     * The operation whose request a node received, or whose answer a client received, at this
     * moment.
     */
    private static Optional<Deed> taken(Reel reel, Film.Sentence sentence) {
        long at = sentence.atNanos();
        return reel.letters().stream()
                .filter(one -> brought(one, at))
                .filter(one -> reel.isClient(one.from()) || reel.isClient(one.to()))
                .map(one -> reel.isClient(one.from()) ? one.from() : one.to())
                .filter(client -> sentence.parties().contains(reel.name(client)))
                .findFirst()
                .flatMap(client -> reel.deeds().stream()
                        .filter(one -> one.client() == client && one.meets(at, at))
                        .findFirst());
    }

    /**
     * Whether a message may have caused an event at this moment. Nodes need a little time to handle
     * a message.
     */
    private static boolean brought(Letter letter, long atNanos) {
        long ago = atNanos - letter.endedNanos();
        return !letter.lost() && ago >= 0 && ago <= WORK_NANOS;
    }

    /** A slow message between nodes that arrived at this moment. */
    private static Optional<Letter> courier(Reel reel, long atNanos) {
        return reel.letters().stream()
                .filter(one -> brought(one, atNanos))
                .filter(one -> one.endedNanos() - one.sentNanos() > SLOW_NANOS)
                .filter(one -> !reel.isClient(one.from()) && !reel.isClient(one.to()))
                .findFirst();
    }

    /** The change that caused a node to send the message. */
    private static Optional<Deed> sender(Reel reel, Letter letter) {
        return reel.deeds().stream()
                .filter(one -> !one.read() && one.servedBy() == letter.from())
                .filter(one -> one.meets(letter.sentNanos(), letter.sentNanos()))
                .findFirst();
    }

    /**
     * The next write of the same value by another client, if the late write came first: one of the
     * two updates is lost.
     */
    private static Optional<Deed> twin(Reel reel, Deed late, Set<Deed> told) {
        Predicate<Deed> alike = one -> one.ok()
                && one.client() != late.client()
                && one.command().getClass() == late.command().getClass()
                && one.key().equals(late.key())
                && !one.argument().isEmpty()
                && one.argument().equals(late.argument());
        return told.stream().anyMatch(alike)
                ? Optional.empty()
                : reel.deeds().stream()
                        .filter(alike)
                        .filter(one -> one.invokedNanos() > late.invokedNanos())
                        .findFirst();
    }

    /**
     * The changes in the value that replaced the lost one: those since both nodes had the same
     * value. None if there are too many for a picture.
     */
    private static List<Deed> rivals(Reel reel, Deed lost, List<Letter> couriers) {
        News news = new News(reel, lost.key());
        String winner = news.winner(lost);
        if (!winner.isEmpty()) {
            return reel.deeds().stream()
                    .filter(one -> !one.read() && one.key().equals(lost.key()))
                    .filter(one -> one.argument().equals(winner))
                    .filter(one -> one.returnedNanos() <= lost.returnedNanos())
                    .limit(1)
                    .toList();
        }
        if (couriers.isEmpty() || lost.servedBy() < 0) {
            return lost.adds() ? toldTheSame(reel, lost) : List.of();
        }
        Letter last = couriers.get(couriers.size() - 1);
        long since = news.parted(lost.servedBy(), last.from(), lost.invokedNanos());
        List<Deed> rivals = reel.deeds().stream()
                .filter(one -> one.ok() && !one.read() && one.key().equals(lost.key()))
                .filter(one -> one.servedBy() == last.from())
                .filter(one -> one.returnedNanos() >= since)
                .filter(one -> one.invokedNanos() <= last.sentNanos())
                .toList();
        return rivals.size() <= RIVALS_AT_MOST ? rivals : List.of();
    }

    /** The next addition of another client that led to the same sum. */
    private static List<Deed> toldTheSame(Reel reel, Deed lost) {
        return reel.deeds().stream()
                .filter(one -> one.ok() && one.adds())
                .filter(one -> one.key().equals(lost.key()) && one.client() != lost.client())
                .filter(one -> one.result().equals(lost.result()))
                .min(Comparator.comparing(
                        one -> Math.abs(one.returnedNanos() - lost.returnedNanos())))
                .stream()
                .toList();
    }

    /** A moment at which a client waited in vain; -1 if it got an answer. */
    long idleNanos() {
        return wrong().filter(one -> plot.kind() == Plot.Kind.WAITED && !one.ok())
                .map(one -> one.invokedNanos() + (one.returnedNanos() - one.invokedNanos()) / 2)
                .orElse(-1L);
    }

    /** Whether there are moments to enlarge. */
    boolean isEmpty() {
        return deeds.isEmpty() && plot.feats().isEmpty();
    }

    Optional<Deed> wrong() {
        return deeds.stream().filter(one -> one.id() == plot.wrong()).findFirst();
    }

    Optional<Deed> missed() {
        return deeds.stream().filter(one -> one.id() == plot.missed()).findFirst();
    }

    /**
     * The value of an object in short. Of a set, only the item of the story matters: {@code 601} or
     * {@code no 601}.
     */
    String item(Reel.Held held) {
        return deeds.stream()
                .filter(one -> one.id() == plot.wrong() || one.id() == plot.missed())
                .flatMap(one -> item(one.command()).stream())
                .findFirst()
                .map(item -> (held.values().has(item) ? "" : "no ") + item.text())
                .orElse(held.value());
    }

    private static Optional<Value> item(Command command) {
        if (command instanceof Command.Insert insert) {
            return Optional.of(insert.item());
        }
        return command instanceof Command.Remove remove
                ? Optional.of(remove.item())
                : Optional.empty();
    }

    /** The object of the story; empty for none. */
    String key() {
        return wrong().or(
                        () -> deeds.stream().filter(one -> !one.key().isEmpty()).findFirst())
                .map(Deed::key)
                .orElse("");
    }
}
