package dev.anachron.picture.view.messages;

import dev.anachron.base.Counts;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.engine.Run;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.spi.NodeState.Meaning.Kind;
import dev.anachron.trace.Cards;
import dev.anachron.trace.OwnLeases;
import dev.anachron.trace.OwnLeases.Standing;
import dev.anachron.trace.States;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Words what a lane shows of the fields that its node reports (its "card"): those that the author
 * named, duties, differing members, and a lease.
 */
final class LaneCards {
    private final MessageDiagram diagram;
    private final Interval time;
    private final Cards cards;
    private final Map<NodeId, NavigableMap<Long, Standing>> leases;
    private final boolean membersDiffer;

    LaneCards(MessageDiagram diagram, Interval time) {
        Run run = diagram.judged().run();
        this.diagram = diagram;
        this.time = time;
        this.cards = new Cards(
                run.states(),
                time.toNanos(),
                change -> diagram.fields().containsKey(change.field())
                        || change.meaning().kind().isDuty()
                        || change.meaning().kind() == Kind.MEMBERS);
        this.leases = OwnLeases.of(run.states(), run.trace(), time);
        this.membersDiffer = run.states().covers(time)
                && cards.differ(
                        Kind.MEMBERS,
                        diagram.nodes(),
                        time,
                        diagram.judged().dossier().timeline());
    }

    List<Long> changes(NodeId lane) {
        return Stream.concat(cards.of(lane).keySet().stream(), lease(lane).keySet().stream())
                .toList();
    }

    /** @param explained the moments at which the lane has other words for the end of a field */
    List<Phrase> at(NodeId lane, long nanos, boolean leads, Set<Long> explained) {
        List<Phrase> phrases = new ArrayList<>();
        for (States.Change field : cards.at(lane, nanos)) {
            String label = diagram.fields().get(field.field());
            long changedNanos = field.atNanos();
            if (label == null) {
                if (field.meaning().kind().isDuty() && field.value() != null) {
                    phrases.add(Phrase.of(field.text(), field.field(), field.field(), ""));
                }
            } else if (field.value() != null) {
                String abbreviation = label.length() > 6 && !label.contains(" ")
                        ? label.substring(0, label.offsetByCodePoints(0, 4)) + "."
                        : label;
                phrases.add(Phrase.of(label, label, label, abbreviation)
                        .map(form -> (form + " " + field.value()).strip()));
            } else if (time.contains(changedNanos)
                    && !explained.contains(changedNanos)
                    && diagram.judged().dossier().timeline().stop(lane, changedNanos) == null) {
                phrases.add(Phrase.of(field.field() + ": none", ""));
            }
        }
        if (membersDiffer && diagram.isNode(lane)) {
            int all = diagram.judged().run().trace().shards().of(lane).nodes().size();
            phrases.add(cards.find(Kind.MEMBERS, lane, nanos)
                    .map(change -> Phrase.of(change.text(), change.meaning().label()))
                    .orElse(Phrase.of(Counts.of(all, "member"))));
        }
        Map.Entry<Long, Standing> lease = lease(lane).floorEntry(nanos);
        if (leads && lease != null && lease.getValue() != Standing.NONE) {
            boolean valid = lease.getValue() == Standing.VALID;
            phrases.add(valid ? Phrase.of("has a lease", "") : Phrase.of("lease expired"));
        }
        return phrases;
    }

    private NavigableMap<Long, Standing> lease(NodeId lane) {
        return leases.getOrDefault(lane, new TreeMap<>());
    }
}
