package dev.anachron.explain.text;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.Stamp;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.Disturbance.Effect;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;

/**
 * Turns each {@link EventClaim} into a sentence, such as "n1 crashed." {@code say} supplies the
 * names of parties and records whom a sentence names.
 */
record EventSentences(Notation say) {
    String sentence(EventClaim event) {
        return switch (event) {
            case EventClaim.Fault fault -> {
                fault.event().description().parties().forEach(say::name);
                yield fault.event().description().sentence();
            }
            case EventClaim.Processes processes ->
                say.names(processes.nodes())
                        + switch (processes.change()) {
                            case CRASHED -> " crashed.";
                            case RESTARTED -> " restarted.";
                            case PAUSED -> " paused.";
                            case RESUMED -> " resumed.";
                            case REFUSED -> " could not start: the disk has unreadable records.";
                        };
            case EventClaim.Clock clock -> clock(clock.clock());
            case EventClaim.Stated stated -> new FactSentences(say).sentence(stated.noted()) + ".";
            case EventClaim.Led led ->
                say.name(led.role().node()) + " had been the "
                        + Roles.told((Fact.Role) led.role().fact())
                        + " since " + SimTime.moment(led.role().atNanos()) + ".";
            case EventClaim.Unaware unaware ->
                say.name(unaware.own().node()) + " still believed that it was the "
                        + Roles.told((Fact.Role) unaware.own().fact())
                        + ". It did not know that " + say.name(unaware.later().node())
                        + " had become "
                        + Roles.told((Fact.Role) unaware.later().fact())
                        + " at " + SimTime.moment(unaware.later().atNanos()) + ".";
            case EventClaim.Disturbed disturbed -> {
                Delivered next = disturbed.next();
                yield disturbed(disturbed.message(), disturbed.sentNanos())
                        + (next == null
                                ? "."
                                : ", before " + say.message(next) + ", which had waited since "
                                        + SimTime.moment(next.arrivedNanos()) + ".");
            }
            case EventClaim.Outdated old ->
                say.name(old.message().to()) + ", in " + Roles.reign(old.own())
                        + ", acted on an outdated " + old.message().message().type() + " of "
                        + old.own().era() + " " + old.epoch() + " from "
                        + say.name(old.message().from()) + ".";
            case EventClaim.Taken taken ->
                say.name(taken.noted().node()) + " took " + say.name(taken.client()) + "'s "
                        + Notation.content((Fact.Apply) taken.noted().fact()) + ".";
            case EventClaim.AboutOperation about -> ofOperation(about);
            case EventClaim.Woken woken -> woken(woken);
            case EventClaim.Informed informed -> informed(informed);
            case EventClaim.Holder holder -> holder(holder);
        };
    }

    private String ofOperation(EventClaim.AboutOperation event) {
        Operation operation = event.operation();
        String client = say.name(operation.client());
        String key = operation.command().key();
        return switch (event) {
            case EventClaim.Seen seen ->
                client
                        + (found(operation)
                                ? " read " + Notation.answer(operation, seen.item())
                                : " found no value of " + key)
                        + source(seen) + ".";
            case EventClaim.Asked asked -> {
                String began = SimTime.moment(operation.invokedNanos());
                NodeId server = asked.server();
                yield client + " asked " + (server == null ? "" : say.name(server) + " ")
                        + (operation.isRead()
                                ? "for " + key
                                : "to " + CommandWords.of(operation.command()))
                        + (began.equals(SimTime.moment(asked.atNanos()))
                                ? ""
                                : ", in " + (operation.isRead() ? "a read" : "an operation")
                                        + " that had begun at " + began)
                        + ".";
            }
            case EventClaim.Answered answered -> answered(answered, operation);
            case EventClaim.ForeignMarker marker ->
                "The read demanded " + marker.demanded() + ", which " + client + " had from its "
                        + CommandWords.owned(marker.source().command())
                        + ": a place in the log of shard "
                        + marker.shards().of(marker.source().command().key()).name()
                        + ", which says nothing about the log of shard "
                        + marker.shards().of(key).name() + ".";
            case EventClaim.Belated belated ->
                say.withClient(operation) + " had been on its way since "
                        + SimTime.moment(operation.invokedNanos()) + ", and replaced "
                        + say.withClient(belated.newer()) + ", which had begun later, at "
                        + SimTime.moment(belated.newer().invokedNanos()) + ".";
            case EventClaim.SentUnderLock sent -> {
                Noted lost = sent.lost();
                yield client + " sent its " + CommandWords.owned(operation.command())
                        + (lost == null
                                ? "."
                                : ", " + SimTime.length(sent.atNanos() - lost.atNanos())
                                        + " after it had lost the lock.");
            }
            case EventClaim.TakenLate late -> {
                Noted newer = late.newer();
                yield say.name(late.noted().node())
                        + " took " + client + "'s write"
                        + (newer == null
                                ? "."
                                : ", although it had already taken "
                                        + Notation.content((Fact.Apply) newer.fact()) + ".");
            }
            case EventClaim.Completed done ->
                done.number() > 0
                        ? "T" + done.number() + " (" + client + ") committed at "
                                + say.name(done.server()) + ": "
                                + operation.value().text() + "."
                        : client + " got " + Value.brief(operation.value()) + " from "
                                + say.name(done.server()) + " for its "
                                + CommandWords.owned(operation.command()) + ".";
            case EventClaim.Acknowledged _ ->
                client + " received the "
                        + (operation.value().equals(Value.of(false))
                                ? "rejection"
                                : "acknowledgement")
                        + " of its " + CommandWords.owned(operation.command()) + say.sum(operation)
                        + ".";
        };
    }

    private static boolean found(Operation read) {
        return !read.value().equals(Value.NIL);
    }

    private String source(EventClaim.Seen seen) {
        NodeId server = seen.operation().servedBy();
        if (server == null || server.equals(seen.operation().client())) {
            return server == null ? "" : " from its own memory";
        }
        return seen.sources().isEmpty() || seen.sources().contains(server)
                ? " from " + say.name(server)
                : " through " + say.name(server) + ", which had "
                        + (found(seen.operation()) ? "it" : "that") + " from "
                        + say.names(seen.sources());
    }

    private String answered(EventClaim.Answered answered, Operation operation) {
        String server = say.name(answered.server());
        if (!operation.isRead()) {
            return server
                    + (operation.command().answers()
                            ? " answered " + Value.brief(operation.value()) + "."
                            : " answered that it was done.");
        }
        String answer = "that " + operation.command().key() + " had no value";
        if (found(operation)) {
            String meaning = say.meaning(answered.entry());
            answer = Notation.answer(operation, answered.item())
                    + (answered.entry().epoch() == 0
                            ? ""
                            : " (entry " + answered.entry()
                                    + (meaning.isEmpty() ? "" : ": " + meaning) + ")");
        }
        Fact.Served served = answered.served();
        return server + " answered " + answer
                + (served == null || !served.heard().isEmpty()
                        ? ""
                        : (found(operation) ? " from " : ", from ")
                                + served.how().prose())
                + ".";
    }

    private String clock(ClockChanged clock) {
        long aheadNanos = clock.wall().at(clock.atNanos()) - clock.atNanos();
        long drift = clock.wall().driftPpb();
        String error = aheadNanos == 0 ? "right" : Stamp.error(aheadNanos);
        return "The wall clock of " + say.name(clock.node()) + " was " + error
                + (drift == 0
                        ? ""
                        : (aheadNanos == 0 ? ", but" : " and") + " ran too "
                                + (drift > 0 ? "fast" : "slow"))
                + ".";
    }

    private String disturbed(Delivered message, long sentNanos) {
        Disturbance disturbance = message.disturbance();
        Effect effect = disturbance == null ? null : disturbance.effect();
        String what = say.name(message.to()) + " handled "
                + (effect == Effect.DUPLICATED ? "a copy of " : "") + say.message(message);
        if (effect == Effect.DUPLICATED || effect == Effect.ALTERED) {
            return what + (effect == Effect.ALTERED ? ", which had been altered on its way" : "");
        }
        return what + ", which had "
                + (effect == null
                        ? "waited"
                        : effect == Effect.HELD ? "been held back" : "been on its way")
                + " since " + SimTime.moment(effect == null ? message.arrivedNanos() : sentNanos);
    }

    private String woken(EventClaim.Woken woken) {
        List<NodeId> clients = woken.waking().clients().stream().sorted().toList();
        return say.names(clients)
                + (clients.size() == 1 ? " was" : clients.size() == 2 ? " were both" : " were all")
                + " told that " + (woken.waking().children() ? "the nodes in /" : "/")
                + woken.waking().path() + " had changed.";
    }

    private String informed(EventClaim.Informed informed) {
        return say.name(informed.server()) + " answered "
                + say.name(informed.noted().node()) + " from the state after entry "
                + ((Fact.Informed) informed.noted().fact()).at().position() + ".";
    }

    private String holder(EventClaim.Holder holder) {
        Fact.Lease lease = (Fact.Lease) holder.noted().fact();
        String office = lease.lock().equals(Command.Acquire.ELECTION) ? " leads" : " has the lock";
        NodeId other = holder.other();
        return say.name(lease.client())
                + (holder.expired()
                        ? " believes that it" + office + ", although its session is over."
                        : office
                                + (other == null
                                        ? "."
                                        : ", although the node of " + say.name(other)
                                                + " is still there."));
    }
}
