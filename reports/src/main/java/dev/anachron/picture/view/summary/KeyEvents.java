package dev.anachron.picture.view.summary;

import dev.anachron.base.Command;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.history.Operation;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Film;
import dev.anachron.player.StoryItem;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects what a {@link LanePicture} shows of a story: its claims, and the operations and messages
 * that they name, cut to what fits.
 *
 * @param calls the operations, in the order of time
 */
record KeyEvents(
        FilmRecords records,
        PictureSubject subject,
        List<Claim> claims,
        List<DrawnOperation> calls,
        MessageCauses messages) {
    /** A run with at most this many operations can show them all. */
    private static final int FEW_OPERATIONS = 6;

    /**
     * With more operations than this, only the deciding ones are kept, without testing whether all
     * would fit.
     */
    private static final int MAX_OPERATIONS_TO_TRY = 48;

    static KeyEvents of(
            FilmRecords records, Trace trace, PictureSubject subject, List<Claim> story) {
        List<Claim> claims = story.stream()
                .filter(claim -> !subject.isTypical() && !claim.isBesideStory())
                .toList();
        Set<DrawnOperation> calls = new LinkedHashSet<>(records.calls(subject));
        claims.stream()
                .flatMap(claim -> operations(records, claim))
                .forEach(operation -> records.call(operation.id()).ifPresent(calls::add));
        List<Noted> facts = new ArrayList<>();
        new Claims(claims)
                .first(EventClaim.Taken.class)
                .ifPresent(taken -> facts.add(taken.noted()));
        claims.forEach(claim -> fact(claim).ifPresent(facts::add));
        Set<DrawnOperation> named = new LinkedHashSet<>(calls);
        if (facts.isEmpty() && (calls.isEmpty() || (claims.isEmpty() && !subject.isTypical()))) {
            calls.addAll(withoutClaims(records, subject));
        }
        long untilNanos = Stream.of(
                        calls.stream().map(DrawnOperation::returnedNanos),
                        claims.stream().map(Claim::atNanos),
                        subject.feats().stream().map(PictureSubject.Feat::atNanos))
                .flatMap(times -> times)
                .reduce(0L, Math::max);
        // The last panel may also show the answer to its event.
        MessageCauses messages = new MessageCauses(records, trace, untilNanos + Moment.LONG_NANOS);
        facts.forEach(fact -> messages.operation(fact).ifPresent(named::add));
        calls.addAll(named);
        List<DrawnOperation> inOrder = calls.stream()
                .sorted(Comparator.comparingLong(DrawnOperation::invokedNanos))
                .toList();
        KeyEvents all = new KeyEvents(records, subject, claims, inOrder, messages);
        boolean fits = calls.size() <= Panels.AT_MOST
                || (calls.size() <= MAX_OPERATIONS_TO_TRY && Panels.fit(all));
        return fits ? all : new KeyEvents(records, subject, claims, all.deciding(named), messages);
    }

    /**
     * The operations of the error or the question, then those that the story's claims name, then
     * the last ones.
     */
    private List<DrawnOperation> deciding(Set<DrawnOperation> named) {
        List<DrawnOperation> kept = calls.stream()
                .sorted(Comparator.comparing(subject::isAbout)
                        .thenComparing(named::contains)
                        .thenComparingInt(DrawnOperation::id)
                        .reversed())
                .limit(Math.max(Panels.AT_MOST, Math.min(named.size(), FEW_OPERATIONS)))
                .toList();
        return calls.stream().filter(kept::contains).toList();
    }

    private static Stream<Operation> operations(FilmRecords records, Claim claim) {
        return switch (claim) {
            case EventClaim.Belated belated -> Stream.of(belated.operation(), belated.newer());
            case Conclusion.SharedLock shared ->
                Stream.ofNullable(shared.update())
                        .flatMap(update -> Stream.of(update.lost(), update.by()));
            case CoordinationClaim.OldCopy old -> Stream.of(old.operation(), old.write());
            case ReplicationClaim.Made made -> Stream.ofNullable(made.change().operation());
            case ReplicationClaim.Replaced replaced ->
                records.calls().stream()
                        .map(DrawnOperation::operation)
                        .filter(operation -> operation
                                        .version()
                                        .equals(replaced.by().version())
                                && operation.command().equals(replaced.by().command()));
            case Claim.OfOperation ofOperation -> Stream.of(ofOperation.operation());
            default -> Stream.empty();
        };
    }

    /**
     * The fact of a claim that tells of an operation from the side of its node, such as the grant
     * of a lock.
     */
    private static Optional<Noted> fact(Claim claim) {
        if (claim instanceof EventClaim.Holder holder) {
            return Optional.of(holder.noted());
        }
        return claim instanceof EventClaim.Stated stated
                        && !(stated.noted().fact() instanceof Fact.Role)
                ? Optional.of(stated.noted())
                : Optional.empty();
    }

    /** The operations that the page cites as evidence, or all of a short script. */
    private static List<DrawnOperation> withoutClaims(FilmRecords records, PictureSubject subject) {
        List<DrawnOperation> cited = records.film().story().stream()
                .filter(sentence -> sentence.atNanos() >= subject.sinceNanos())
                .flatMap(sentence -> records.call(sentence.operation()).stream())
                .distinct()
                .toList();
        boolean all = subject.feats().isEmpty()
                && cited.size() <= 1
                && records.calls().size() <= (cited.isEmpty() ? FEW_OPERATIONS : Panels.AT_MOST);
        return all ? records.calls() : cited;
    }

    /** Whether the story tells of the moment at which a fault struck. */
    boolean tells(Film.Fault fault) {
        return Stream.<Claim>concat(
                        claims(EventClaim.Fault.class), claims(EventClaim.Processes.class))
                .anyMatch(claim -> claim.atNanos() == fault.atNanos());
    }

    <C extends Claim> Stream<C> claims(Class<C> kind) {
        return new Claims(claims).all(kind);
    }

    boolean has(Class<? extends Claim> kind) {
        return new Claims(claims).has(kind);
    }

    /** Whether there are moments to enlarge. */
    boolean isEmpty() {
        return calls.isEmpty() && subject.feats().isEmpty();
    }

    Optional<DrawnOperation> wrong() {
        return call(subject.wrong());
    }

    Optional<DrawnOperation> missed() {
        return call(subject.missed());
    }

    private Optional<DrawnOperation> call(int id) {
        return calls.stream().filter(call -> call.id() == id).findFirst();
    }

    /** The item of a deletion that had no effect. */
    String returnedItem() {
        return missed().map(DrawnOperation::argument).orElse("");
    }

    /**
     * The value of an object in short. Of a set, only the item of the story matters: {@code 601} or
     * {@code no 601}.
     */
    String item(FilmRecords.Held held) {
        return calls.stream()
                .filter(subject::isAbout)
                // The order of a list matters, too.
                .filter(operation -> !(operation.command() instanceof Command.Append))
                .flatMap(operation -> StoryItem.of(operation.command()).stream())
                .findFirst()
                .map(StoryItem::item)
                .map(item -> (held.values().has(item) ? "" : "no ") + item.text())
                .orElse(Captions.brief(held.values().values(), held.value()));
    }

    /** The object of the story; empty for none. */
    String key() {
        return wrong().or(() -> calls.stream()
                        .filter(operation -> !operation.key().isEmpty())
                        .findFirst())
                .map(DrawnOperation::key)
                .orElse("");
    }
}
