package dev.anachron.picture.view.summary;

import static dev.anachron.base.SimTime.MILLI;

import dev.anachron.picture.view.summary.FilmRecords.DrawnMessage;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.picture.view.summary.PictureSubject.Feat;
import dev.anachron.player.Film;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the few moments that tell a story. The picture omits the time between them. */
final class Panels {
    static final int AT_MOST = 4;

    /** Moments closer than this always share a panel. */
    private static final long NEAR = MILLI;

    /** Moments closer than this share a panel if there are too many. */
    private static final long APART = 12 * MILLI;

    /** The beginning and the end of a longer operation get separate panels. */
    private static final long LONG = 40 * MILLI;

    /** The part of an election shown before its end. */
    private static final long ELECTION = 6 * MILLI;

    private static final long SHORTEST = 2 * MILLI;

    /** The part of a long wait that shows what the nodes did. */
    static final long BUSY = 20 * MILLI;

    /** The weight of moments that the strip also shows. */
    private static final int ASIDE = 0;

    private static final int STEP = 1;
    private static final int LEADER = 2;
    private static final int HEART = 3;

    /**
     * A stretch that must be visible as a whole.
     *
     * @param weight its importance; if there are too many, the least important ones are omitted
     * @param place the end of the caption, such as {@code " at n1"}; often empty
     * @param who the clients of its transactions, which share a caption
     */
    private record Part(
            long from,
            long to,
            int weight,
            String caption,
            String place,
            String cry,
            List<String> who) {
        Part(long from, long to, int weight, String caption, String cry) {
            this(from, to, weight, caption, "", cry, List.of());
        }

        /** The picture itself shows the values of a transaction. */
        String title() {
            return who.isEmpty()
                    ? caption
                    : who.size() == 1 ? who.get(0) + "’s transaction" : String.join(" and ", who);
        }

        String endOfTitle() {
            return who.size() > 1 ? " at the same time" : place;
        }

        Part with(Part other) {
            boolean mine = cry.isEmpty() == other.cry.isEmpty()
                    ? caption.isEmpty() == other.caption.isEmpty()
                            ? weight >= other.weight
                            : other.caption.isEmpty()
                    : other.cry.isEmpty();
            Part told = mine ? this : other;
            boolean both = !who.isEmpty() && !other.who.isEmpty();
            return new Part(
                    Math.min(from, other.from),
                    Math.max(to, other.to),
                    Math.max(weight, other.weight),
                    both ? caption + "; " + other.caption : told.caption,
                    told.place,
                    told.cry,
                    both ? Stream.concat(who.stream(), other.who.stream()).toList() : told.who);
        }
    }

    private Panels() {}

    static List<Panel> of(FilmRecords records, KeyEvents keyEvents) {
        List<Part> parts = merged(parts(records, keyEvents));
        if (parts.stream().anyMatch(part -> part.weight() > ASIDE)) {
            parts.removeIf(part -> part.weight() == ASIDE);
        }
        if (parts.stream().anyMatch(part -> !part.caption().isEmpty())) {
            parts.removeIf(part -> part.caption().isEmpty() && part.cry().isEmpty());
        }
        while (parts.size() > AT_MOST) {
            int near = nearest(parts);
            if (gap(parts, near) <= APART) {
                parts.set(near, parts.get(near).with(parts.remove(near + 1)));
            } else {
                parts.remove(
                        parts.stream().min(Comparator.comparing(Part::weight)).orElseThrow());
            }
        }
        return parts.stream()
                .map(part -> panel(part, records.film().endNanos()))
                .toList();
    }

    private static List<Part> merged(List<Part> parts) {
        List<Part> merged = new ArrayList<>();
        for (Part part : parts) {
            int last = merged.size() - 1;
            if (last >= 0 && part.from() - merged.get(last).to() <= NEAR) {
                merged.set(last, merged.get(last).with(part));
            } else {
                merged.add(part);
            }
        }
        return merged;
    }

    private static int nearest(List<Part> parts) {
        return IntStream.range(0, parts.size() - 1)
                .boxed()
                .min(Comparator.comparing(i -> gap(parts, i)))
                .orElseThrow();
    }

    private static long gap(List<Part> parts, int after) {
        return parts.get(after + 1).from() - parts.get(after).to();
    }

    private static Panel panel(Part part, long endNanos) {
        long length = part.to() - part.from();
        long margin = Math.max(length / 12, Math.max(MILLI / 4, (SHORTEST - length) / 2));
        return new Panel(
                Math.max(0, part.from() - margin),
                Math.min(endNanos, part.to() + margin),
                part.from() + length / 2,
                part.caption() + part.place(),
                part.title(),
                part.endOfTitle(),
                part.cry());
    }

    private static List<Part> parts(FilmRecords records, KeyEvents keyEvents) {
        List<Part> parts = new ArrayList<>();
        long free = 0;
        for (Feat feat : keyEvents.subject().feats()) {
            long from = Math.max(since(records, feat), free);
            long after = Math.max(MILLI, (feat.atNanos() - from) / 2); // shows the node's new state
            parts.add(new Part(from, feat.atNanos() + after, HEART, feat.caption(), feat.wrong()));
            free = feat.atNanos() + after + 2 * NEAR;
        }
        if (!parts.isEmpty()) {
            return parts;
        }
        for (DrawnOperation call : keyEvents.calls()) {
            add(parts, records, keyEvents, call);
        }
        String rivals =
                Captions.rivals(records, keyEvents.idleNanos(), keyEvents.idleNanos() + BUSY);
        if (keyEvents.idleNanos() >= 0 && !rivals.isEmpty()) {
            parts.add(new Part(
                    keyEvents.idleNanos(), keyEvents.idleNanos() + BUSY, STEP, rivals, ""));
        }
        if (records.cause() instanceof PictureCause.Merge merge
                && records.merge().isPresent()) {
            long flight = Math.min(LONG, merge.atNanos() - merge.sentNanos());
            parts.add(new Part(
                    merge.atNanos() - flight,
                    merge.atNanos() + Math.max(MILLI, flight),
                    HEART,
                    merge.to() + " merges " + merge.from() + "’s copy, which still has "
                            + merge.item(),
                    ""));
        }
        for (DrawnMessage message :
                records.merge().isPresent() ? List.<DrawnMessage>of() : keyEvents.carriers()) {
            String value = new ValuePropagation(records, keyEvents.key()).of(message);
            String caption = records.name(message.from()) + " sends "
                    + (value.isEmpty() ? "a message" : Captions.brief(value)) + " to "
                    + records.name(message.to());
            parts.add(new Part(message.sentNanos(), message.sentNanos(), STEP, caption, ""));
        }
        for (Film.Sentence sentence : records.film().story()) {
            if (sentence.atNanos() <= keyEvents.until()
                    && sentence.atNanos() >= keyEvents.subject().sinceNanos()) {
                add(parts, records, keyEvents, sentence);
            }
        }
        parts.sort(Comparator.comparing(Part::from).thenComparing(Part::to));
        return parts;
    }

    /** The sending of the messages that made a node act. */
    private static long since(FilmRecords records, Feat feat) {
        return records.messages().stream()
                .filter(one -> one.led(records, feat))
                .mapToLong(DrawnMessage::sentNanos)
                .filter(sent -> feat.atNanos() - sent <= LONG)
                .min()
                .orElse(Math.max(0, feat.atNanos() - ELECTION));
    }

    private static void add(
            List<Part> parts, FilmRecords records, KeyEvents keyEvents, DrawnOperation call) {
        PictureSubject subject = keyEvents.subject();
        Captions captions = new Captions(records, keyEvents);
        boolean heart = call.id() == subject.wrong() || call.id() == subject.missed();
        int weight = heart ? HEART : STEP;
        boolean wrong = call.id() == subject.wrong() && subject.kind() != PictureSubject.Kind.LOST;
        String cry = wrong && call.ok() ? subject.kind().cry() : "";
        long from = call.invokedNanos();
        long to = call.returnedNanos();
        List<String> who = call.isTransaction() ? List.of(records.name(call.client())) : List.of();
        boolean timeIsSubject = subject.wrong() < 0 && call.id() == subject.missed() && call.ok();
        if (timeIsSubject || to - from <= LONG) {
            String place = captions.place(call)
                    + (timeIsSubject ? " in " + FaultLabels.span(to - from) : "");
            parts.add(new Part(from, to, weight, captions.of(call), place, cry, who));
            return;
        }
        boolean waits = call.locks();
        boolean contradicts = heart && subject.kind() == PictureSubject.Kind.MIXED;
        int asking = waits || contradicts ? ASIDE : STEP;
        parts.add(new Part(from, asked(records, call), asking, captions.asking(call), ""));
        boolean looked = call.read() && subject.kind() == PictureSubject.Kind.TWICE;
        if (heart || waits || looked || subject.kind() == PictureSubject.Kind.NOTHING) {
            parts.add(new Part(
                    answered(records, call),
                    waits ? to + (to - answered(records, call)) : to,
                    weight,
                    captions.of(call),
                    captions.place(call),
                    cry,
                    who));
        }
    }

    private static void add(
            List<Part> parts, FilmRecords records, KeyEvents keyEvents, Film.Sentence sentence) {
        long at = sentence.atNanos();
        List<Film.Sentence> story = records.film().story();
        // Remarks about other losses may follow the end of the story.
        int wrong = keyEvents.subject().wrong();
        Film.Sentence end = story.stream()
                .filter(one -> one.operation() == wrong)
                .reduce((one, later) -> later)
                .orElse(story.get(story.size() - 1));
        boolean lost =
                keyEvents.subject().kind() == PictureSubject.Kind.LOST && at == end.atNanos();
        Film.Reign reign = records.film().reigns().stream()
                .filter(one -> one.fromNanos() == at)
                .findFirst()
                .orElse(null);
        if (lost) {
            parts.add(new Part(
                    at,
                    at,
                    HEART,
                    Captions.lost(records, keyEvents, at),
                    keyEvents.subject().kind().cry()));
        } else if (reign != null) {
            boolean first = records.film().reigns().stream().noneMatch(one -> one.fromNanos() < at);
            String caption = records.name(reign.party()) + " is elected leader";
            long from = Math.max(0, at - ELECTION);
            parts.add(new Part(from, at, first ? ASIDE : LEADER, caption, ""));
        } else {
            String text = sentence.operation() >= 0 ? "" : sentence.text().replaceAll("\\.$", "");
            parts.add(new Part(at, at, ASIDE, text, ""));
        }
    }

    /** The moment at which a node received a client's request. */
    private static long asked(FilmRecords records, DrawnOperation call) {
        return records.messages().stream()
                        .filter(one -> one.from() == call.client() && !one.lost())
                        .filter(one -> one.sentNanos() >= call.invokedNanos())
                        .mapToLong(DrawnMessage::endedNanos)
                        .filter(at -> at - call.invokedNanos() <= LONG)
                        .findFirst()
                        .orElse(call.invokedNanos())
                + MILLI;
    }

    /** The moment at which a node sent the answer to a client. */
    private static long answered(FilmRecords records, DrawnOperation call) {
        return records.messages().stream()
                .filter(one ->
                        one.to() == call.client() && one.endedNanos() == call.returnedNanos())
                .mapToLong(DrawnMessage::sentNanos)
                .filter(sent -> call.returnedNanos() - sent <= LONG)
                .findFirst()
                .orElse(call.returnedNanos());
    }
}
