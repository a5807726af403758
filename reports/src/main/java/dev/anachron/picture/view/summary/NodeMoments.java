package dev.anachron.picture.view.summary;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.picture.view.summary.Moment.Weight;
import dev.anachron.picture.view.summary.NamedMessages.Named;
import dev.anachron.picture.view.summary.PictureSubject.Feat;
import dev.anachron.player.Film;
import dev.anachron.report.messages.Arrow;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects the {@link Moment}s at which nodes act in a story (elections, losses, crashes, delayed
 * messages), with their messages and parties.
 */
final class NodeMoments {
    final List<Moment> moments = new ArrayList<>();
    final List<Named> named = new ArrayList<>();

    /** The messages that made nodes act. */
    final List<Arrow> causes = new ArrayList<>();

    final Set<Integer> parties = new LinkedHashSet<>();
    private final FilmRecords records;
    private final KeyEvents keyEvents;

    NodeMoments(KeyEvents keyEvents) {
        this.records = keyEvents.records();
        this.keyEvents = keyEvents;
        keyEvents.claims(EventClaim.Stated.class).forEach(stated -> addElection(stated.noted()));
        addLoss();
        addFeats();
        keyEvents.claims().forEach(this::addAction);
        keyEvents.claims().forEach(this::addMessages);
        keyEvents.claims(EventClaim.Processes.class).forEach(this::addStop);
        records.film().faults().stream()
                .filter(fault -> fault.type() == FaultType.POWER_CUT && keyEvents.tells(fault))
                .forEach(this::addPowerCut);
    }

    private void addFeats() {
        long nextFreeNanos = 0;
        for (Feat feat : keyEvents.subject().feats()) {
            Moment act = actionMoment(feat.atNanos(), feat.cause(), feat.caption());
            moments.add(new Moment(
                    Math.min(feat.atNanos(), Math.max(act.from(), nextFreeNanos)),
                    act.to(),
                    Weight.PROOF,
                    act.caption(),
                    feat.wrong()));
            nextFreeNanos = act.to() + 2 * Panels.NEAR;
        }
    }

    /** The moment from the messages that made a node act until its new state can be seen. */
    private Moment actionMoment(long atNanos, int cause, String caption) {
        List<Arrow> round = keyEvents.messages().roundBefore(cause).stream()
                .filter(arrow -> atNanos - arrow.sentNanos() <= Moment.LONG_NANOS)
                .toList();
        causes.addAll(round);
        long from = round.stream().mapToLong(Arrow::sentNanos).min().orElse(atNanos);
        return new Moment(from, atNanos + (atNanos - from) / 2, Weight.DECISION, caption, "");
    }

    private void addAction(Claim claim) {
        NodeAction.of(claim)
                .ifPresent(action -> moments.add(actionMoment(
                        claim.atNanos(),
                        action.cause(),
                        names(List.of(action.party())) + " " + action.does())));
    }

    private void addElection(Noted noted) {
        if (noted.fact() instanceof Fact.Role role
                && role.leads()
                && changesLeader(noted.atNanos())) {
            String does = keyEvents
                    .claims(ReplicationClaim.ElectedWithout.class)
                    .filter(elected -> elected.node().equals(noted.node())
                            && elected.atNanos() == noted.atNanos())
                    .findFirst()
                    .map(elected -> "takes over without " + Captions.name(elected.change()))
                    .orElse(beginsToLead(role) + " leader");
            moments.add(actionMoment(
                    noted.atNanos(), noted.cause(), names(List.of(noted.node())) + " " + does));
        }
    }

    /**
     * The verb for taking the lead. A primary "becomes" leader, since it may not have been elected.
     */
    static String beginsToLead(Fact.Role role) {
        return role.role().equals("primary") ? "becomes" : "is elected";
    }

    /**
     * Whether an election is worth a panel. One before the first operation is only if an earlier
     * leader still goes on.
     */
    private boolean changesLeader(long atNanos) {
        long firstNanos =
                keyEvents.calls().isEmpty() ? 0 : keyEvents.calls().getFirst().invokedNanos();
        return keyEvents.subject().feats().stream().noneMatch(feat -> feat.atNanos() == atNanos)
                && records.film().reigns().stream()
                        .anyMatch(reign -> reign.fromNanos() < atNanos
                                && (atNanos > firstNanos || reign.toNanos() > firstNanos));
    }

    /** Adds the moment at which a write was lost; of several, the last. */
    private void addLoss() {
        Optional<Moment> loss = keyEvents.claims().stream()
                .filter(claim -> claim instanceof ReplicationClaim.Gone
                        || claim instanceof ReplicationClaim.Replaced)
                .reduce((_, later) -> later)
                .map(claim -> claim instanceof ReplicationClaim.Gone gone
                        ? gone(gone)
                        : replaced((ReplicationClaim.Replaced) claim));
        DrawnOperation write = keyEvents.wrong().orElse(null);
        if (write == null || keyEvents.subject().kind() != PictureSubject.Kind.LOST) {
            loss.ifPresent(moments::add);
            return;
        }
        String errorWords = keyEvents.subject().kind().cry();
        if (loss.isEmpty()
                && !moments.isEmpty()
                && keyEvents.has(ReplicationClaim.ElectedWithout.class)) {
            loss = Optional.of(moments.removeLast());
        }
        long endNanos = records.film().endNanos();
        String inTheEnd = new Captions(keyEvents).lost(write);
        moments.add(loss.map(moment -> new Moment(
                        moment.from(),
                        moment.to(),
                        Weight.PROOF,
                        moment.caption() + ":",
                        errorWords))
                .orElse(new Moment(endNanos, endNanos, Weight.PROOF, inTheEnd, errorWords)));
    }

    private Moment gone(ReplicationClaim.Gone gone) {
        String node = names(gone.nodes().subList(0, 1));
        String does = gone.event() instanceof Noted
                ? " drops "
                : gone.down() ? "’s disk lacks " : " restarts without ";
        String caption = node + does + Captions.name(gone.change());
        return actionMoment(gone.atNanos(), gone.event().cause(), caption);
    }

    private Moment replaced(ReplicationClaim.Replaced replaced) {
        String caption = names(replaced.nodes().subList(0, 1)) + " overwrites "
                + replaced.held().client().owner().name() + "’s "
                + Captions.brief(replaced.held().value().text()) + " with "
                + replaced.by().client().owner().name() + "’s "
                + Captions.brief(replaced.by().value().text());
        return actionMoment(replaced.atNanos(), TraceEvent.NO_INPUT, caption);
    }

    private void addMessages(Claim claim) {
        List<Named> all = new NamedMessages(keyEvents).namedBy(claim).toList();
        if (all.isEmpty()) {
            return;
        }
        named.addAll(all);
        Named first = all.getFirst();
        Arrow message = first.message();
        String from = names(List.of(message.sent().from()));
        String to = names(List.of(message.sent().to()));

        if (claim instanceof Path.Refused) {
            String refuses = to + " refuses the " + first.name();
            moments.add(Moment.at(message.handledNanos(), Weight.MESSAGE, refuses));
            return;
        }
        boolean slow = message.came() && NamedMessages.nanos(message) > Moment.LONG_NANOS;
        if (slow && !first.fate().isEmpty()) {
            // The arrow's label has the delay, too, so a narrow panel may leave it out.
            moments.add(Moment.at(message.sentNanos(), Weight.MESSAGE, from + "’s " + first.name())
                    .ending(" " + first.fate()));
            Weight weight = claim instanceof EventClaim ? Weight.MESSAGE : Weight.EXTRA;
            String again = new NamedMessages(keyEvents).isRepeatedCopy(message) ? " again" : "";
            moments.add(Moment.at(
                            message.handledNanos(),
                            weight,
                            to + " gets the " + first.name() + again)
                    .ending(" after " + SimTime.length(NamedMessages.nanos(message))));
            return;
        }
        String caption = first.fate().isEmpty()
                ? from + " sends " + first.name() + " to " + to
                : from + "’s " + first.label();
        long endNanos = message.came() && !slow && first.fate().isEmpty()
                ? message.handledNanos()
                : message.sentNanos();
        moments.add(new Moment(message.sentNanos(), endNanos, Weight.MESSAGE, caption, ""));
    }

    private void addStop(EventClaim.Processes stop) {
        boolean single = stop.nodes().size() == 1;
        String does = switch (stop.change()) {
            case CRASHED -> single ? " crashes" : " crash";
            case PAUSED -> single ? " pauses" : " pause";
            default -> "";
        };
        if (!does.isEmpty()) {
            moments.add(Moment.at(stop.atNanos(), Weight.EXTRA, names(stop.nodes()) + does));
        }
    }

    private void addPowerCut(Film.Fault cut) {
        parties.addAll(cut.parties());
        String name = new FaultLabels(records.film()).name(cut);
        moments.add(Moment.at(cut.atNanos(), Weight.MESSAGE, name));
    }

    /** The names for a caption. It also records these parties, since they need a lane. */
    private String names(List<NodeId> nodes) {
        nodes.forEach(node -> parties.add(records.party(node)));
        return nodes.size() > 2
                ? nodes.size() + " processes"
                : nodes.stream().map(NodeId::name).collect(Collectors.joining(" and "));
    }
}
