package dev.anachron.picture.view.summary;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.picture.view.summary.FilmRecords.DrawnMessage;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Film;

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
 * @param calls the operations, in the order of time
 * @param carriers the messages between nodes that caused the events of the story
 * @param until the end of the story
 */
record KeyEvents(
        PictureSubject subject,
        List<DrawnOperation> calls,
        List<DrawnMessage> carriers,
        long until) {
    /** A message slower than this gets a panel for its start. */
    private static final long SLOW_NANOS = 10_000_000;

    /** So few operations are a story themselves. */
    private static final int FEW = 6;

    private static final int RIVALS_AT_MOST = 2;

    static KeyEvents of(FilmRecords records, PictureSubject subject) {
        Set<DrawnOperation> calls = new LinkedHashSet<>();
        Optional<DrawnOperation> wrong = records.call(subject.wrong());
        wrong.ifPresent(calls::add);
        records.call(subject.missed()).ifPresent(calls::add);
        long until = until(records, subject, wrong);
        List<DrawnMessage> carriers = new ArrayList<>();
        boolean one = subject.wrong() < 0 && !calls.isEmpty(); // a typical operation is no story
        for (Film.Sentence sentence :
                one ? List.<Film.Sentence>of() : records.film().story()) {
            if (sentence.atNanos() > until || sentence.atNanos() < subject.sinceNanos()) {
                continue;
            }
            records.call(sentence.operation())
                    .or(() -> taken(records, sentence))
                    .ifPresent(calls::add);
            courier(records, sentence.atNanos()).ifPresent(message -> {
                carriers.add(message);
                sender(records, message).ifPresent(calls::add);
            });
        }
        records.merge().ifPresent(merge -> {
            carriers.clear();
            carriers.add(merge);
            calls.removeIf(call -> call.id() != subject.wrong() && call.id() != subject.missed());
        });
        if (subject.kind() == PictureSubject.Kind.LATE) {
            wrong.flatMap(late -> twin(records, late, calls)).ifPresent(calls::add);
        }
        if (subject.kind() == PictureSubject.Kind.LOST && wrong.isPresent()) {
            calls.addAll(rivals(records, wrong.orElseThrow(), carriers));
        }
        if (calls.isEmpty() && subject.feats().isEmpty() && records.calls().size() <= FEW) {
            calls.addAll(records.calls());
        }
        if (!one && calls.size() == 1 && records.calls().size() <= Panels.AT_MOST) {
            records.calls().stream()
                    .filter(other -> other.invokedNanos() <= until)
                    .forEach(calls::add);
        }
        return new KeyEvents(
                subject,
                calls.stream()
                        .sorted(Comparator.comparing(DrawnOperation::invokedNanos))
                        .toList(),
                carriers,
                until);
    }

    /**
     * The end of the story: the wrong operation. Sentences after it, for example about the worst of
     * many wrong reads, tell another story.
     */
    private static long until(
            FilmRecords records, PictureSubject subject, Optional<DrawnOperation> wrong) {
        Optional<DrawnOperation> last = wrong.or(() -> records.call(subject.missed()));
        boolean ends = subject.kind() != PictureSubject.Kind.LOST && last.isPresent();
        return ends ? last.orElseThrow().returnedNanos() : records.film().endNanos();
    }

    /**
     * The operation whose request a node received, or whose answer a client received, at this
     * moment.
     */
    private static Optional<DrawnOperation> taken(FilmRecords records, Film.Sentence sentence) {
        long at = sentence.atNanos();
        return records.messages().stream()
                .filter(one -> brought(one, at))
                .filter(one -> records.isClient(one.from()) || records.isClient(one.to()))
                .map(one -> records.isClient(one.from()) ? one.from() : one.to())
                .filter(client -> sentence.parties().contains(records.name(client)))
                .findFirst()
                .flatMap(client -> records.calls().stream()
                        .filter(one -> one.client() == client && one.meets(at, at))
                        .findFirst());
    }

    /**
     * Whether a message may have caused an event at this moment. Nodes need a little time to handle
     * a message.
     */
    private static boolean brought(DrawnMessage message, long atNanos) {
        long ago = atNanos - message.endedNanos();
        return !message.lost() && ago >= 0 && ago <= ValuePropagation.WORK_NANOS;
    }

    /** A slow message between nodes that arrived at this moment. */
    private static Optional<DrawnMessage> courier(FilmRecords records, long atNanos) {
        return records.messages().stream()
                .filter(one -> brought(one, atNanos))
                .filter(one -> one.endedNanos() - one.sentNanos() > SLOW_NANOS)
                .filter(one -> !records.isClient(one.from()) && !records.isClient(one.to()))
                .findFirst();
    }

    /** The change that caused a node to send the message. */
    private static Optional<DrawnOperation> sender(FilmRecords records, DrawnMessage message) {
        return records.calls().stream()
                .filter(one -> !one.read() && one.servedBy() == message.from())
                .filter(one -> one.meets(message.sentNanos(), message.sentNanos()))
                .findFirst();
    }

    /**
     * The next write of the same value by another client, if the late write came first: one of the
     * two updates is lost.
     */
    private static Optional<DrawnOperation> twin(
            FilmRecords records, DrawnOperation late, Set<DrawnOperation> told) {
        Predicate<DrawnOperation> alike = one -> one.ok()
                && one.client() != late.client()
                && one.command().getClass() == late.command().getClass()
                && one.key().equals(late.key())
                && !one.argument().isEmpty()
                && one.argument().equals(late.argument());
        return told.stream().anyMatch(alike)
                ? Optional.empty()
                : records.calls().stream()
                        .filter(alike)
                        .filter(one -> one.invokedNanos() > late.invokedNanos())
                        .findFirst();
    }

    /**
     * The changes in the value that replaced the lost one: those since both nodes had the same
     * value. None if there are too many for a picture.
     */
    private static List<DrawnOperation> rivals(
            FilmRecords records, DrawnOperation lost, List<DrawnMessage> carriers) {
        ValuePropagation news = new ValuePropagation(records, lost.key());
        String winner = news.winner(lost);
        if (!winner.isEmpty()) {
            return records.calls().stream()
                    .filter(one -> !one.read() && one.key().equals(lost.key()))
                    .filter(one -> one.argument().equals(winner))
                    .filter(one -> one.returnedNanos() <= lost.returnedNanos())
                    .limit(1)
                    .toList();
        }
        if (carriers.isEmpty() || lost.servedBy() < 0) {
            return lost.adds() ? toldTheSame(records, lost) : List.of();
        }
        DrawnMessage last = carriers.get(carriers.size() - 1);
        long since = news.parted(lost.servedBy(), last.from(), lost.invokedNanos());
        List<DrawnOperation> rivals = records.calls().stream()
                .filter(one -> one.ok() && !one.read() && one.key().equals(lost.key()))
                .filter(one -> one.servedBy() == last.from())
                .filter(one -> one.returnedNanos() >= since)
                .filter(one -> one.invokedNanos() <= last.sentNanos())
                .toList();
        return rivals.size() <= RIVALS_AT_MOST ? rivals : List.of();
    }

    /** The next addition of another client that led to the same sum. */
    private static List<DrawnOperation> toldTheSame(FilmRecords records, DrawnOperation lost) {
        return records.calls().stream()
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
        return wrong().filter(one -> subject.kind() == PictureSubject.Kind.WAITED && !one.ok())
                .map(one -> one.invokedNanos() + (one.returnedNanos() - one.invokedNanos()) / 2)
                .orElse(-1L);
    }

    /** Whether there are moments to enlarge. */
    boolean isEmpty() {
        return calls.isEmpty() && subject.feats().isEmpty();
    }

    Optional<DrawnOperation> wrong() {
        return calls.stream().filter(one -> one.id() == subject.wrong()).findFirst();
    }

    Optional<DrawnOperation> missed() {
        return calls.stream().filter(one -> one.id() == subject.missed()).findFirst();
    }

    /**
     * The value of an object in short. Of a set, only the item of the story matters: {@code 601} or
     * {@code no 601}.
     */
    String item(FilmRecords.Held held) {
        return calls.stream()
                .filter(one -> one.id() == subject.wrong() || one.id() == subject.missed())
                .flatMap(one -> item(one.command()).stream())
                .findFirst()
                .map(item -> (held.values().has(item) ? "" : "no ") + item.text())
                .orElse(Captions.brief(held.values().values(), held.value()));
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
                        () -> calls.stream().filter(one -> !one.key().isEmpty()).findFirst())
                .map(DrawnOperation::key)
                .orElse("");
    }
}
