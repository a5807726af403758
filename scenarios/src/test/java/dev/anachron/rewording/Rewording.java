package dev.anachron.rewording;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.engine.Run;
import dev.anachron.observation.FaultReport;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.NodeState.Meaning;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Timer;
import dev.anachron.trace.Events;
import dev.anachron.trace.FaultDescription;
import dev.anachron.trace.States;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Saved;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;

import java.util.List;

/**
 * Gives the labels of a run other words, and leaves its values as they are. Each letter becomes
 * another one of the same width, so that texts need as much room in a picture as before.
 */
public final class Rewording {
    /** Characters that {@link dev.anachron.picture.layout.TextWidth} takes to be equally wide. */
    private static final List<String> EQUALLY_WIDE = List.of(
            "abcdeghknopquvxyz", "ilj", "frts", "mw", "ABCDEFGHKLNOPQRSTUVXYZ", "MW", "|!", "⇹⇥");

    private Rewording() {}

    /** The same run in other words. */
    public static Run of(Run run) {
        Trace trace = run.trace();
        return new Run(
                run.seed(),
                run.simulatedNanos(),
                run.events(),
                run.history(),
                new Trace(
                        Events.of(trace.events().stream().map(Rewording::event).toList()),
                        trace.hash(),
                        trace.shards(),
                        trace.visibility(),
                        trace.aftermath(),
                        trace.reasons(),
                        trace.log(),
                        trace.journal()),
                run.messages(),
                run.faults().stream().map(Rewording::report).toList(),
                run.draws(),
                new States(
                        run.states().changes().stream().map(Rewording::state).toList(),
                        run.states().leases(),
                        List.of(),
                        run.states().values(),
                        run.states().gaps()));
    }

    /** Other words for a label. */
    public static String words(String label) {
        char[] letters = label.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            for (String alike : EQUALLY_WIDE) {
                int place = alike.indexOf(label.charAt(i));
                if (place >= 0) {
                    letters[i] = alike.charAt((place + 1) % alike.length());
                }
            }
        }
        return new String(letters);
    }

    private static FaultReport report(FaultReport old) {
        return new FaultReport(
                old.atNanos(),
                old.untilNanos(),
                words(old.what()),
                old.parties(),
                old.nobody(),
                old.effects(),
                old.links(),
                old.number(),
                old.planned(),
                old.type(),
                words(old.label()),
                List.of());
    }

    /** Other words for roles, and other names for a protocol's own fields. */
    private static States.Change state(States.Change old) {
        String value = old.value();
        boolean role = old.field().equals(States.ROLE);
        boolean builtIn =
                role || old.field().equals(States.ROLE_KIND) || old.field().equals(States.LEADS);
        return new States.Change(
                old.atNanos(),
                old.node(),
                builtIn ? old.field() : words(old.field()),
                role && value != null ? words(value) : value,
                new Meaning(old.meaning().kind(), words(old.meaning().label())));
    }

    private static TraceEvent event(TraceEvent event) {
        long at = event.atNanos();
        switch (event) {
            case Sent old -> {
                return new Sent(
                        at, old.id(), old.from(), old.to(), message(old.message()), old.cause());
            }
            case Delivered old -> {
                return new Delivered(
                        at,
                        old.arrivedNanos(),
                        old.id(),
                        old.from(),
                        old.to(),
                        message(old.message()),
                        old.number(),
                        old.disturbance());
            }
            case Dropped old -> {
                return new Dropped(
                        at,
                        old.id(),
                        old.from(),
                        old.to(),
                        message(old.message()),
                        words(old.why()),
                        old.disturbance());
            }
            case TimerFired old -> {
                return new TimerFired(
                        at,
                        old.dueNanos(),
                        old.node(),
                        new OtherTimer(old.timer()),
                        old.number(),
                        old.cause());
            }
            case Saved old -> {
                return new Saved(
                        at,
                        old.node(),
                        new OtherText(old.durable()),
                        old.cause(),
                        old.flushNanos());
            }
            case Noted old -> {
                return new Noted(at, old.node(), fact(old.fact()), old.cause(), old.omitted());
            }
            case FaultChanged old -> {
                return new FaultChanged(
                        at,
                        old.fault(),
                        old.began(),
                        words(old.what()),
                        description(old.description()));
            }
            default -> {}
        }
        return event;
    }

    private static FaultDescription description(FaultDescription old) {
        return new FaultDescription(
                old.type(), old.parties(), words(old.sentence()), old.lies(), words(old.label()));
    }

    /** Requests and responses belong to no protocol, and code knows them by their classes. */
    private static Message message(Message message) {
        boolean common = message instanceof Request || message instanceof Response;
        return common ? message : new OtherMessage(message);
    }

    private static Fact fact(Fact fact) {
        switch (fact) {
            case Fact.Role old -> {
                return new Fact.Role(
                        words(old.role()), words(old.era()), old.epoch(), old.leads(), old.kind());
            }
            case Fact.Voted old -> {
                return new Fact.Voted(old.candidate(), words(old.era()), old.epoch());
            }
            case Fact.Append old -> {
                return new Fact.Append(old.entry(), content(old.content()));
            }
            case Fact.Apply old -> {
                return new Fact.Apply(
                        old.entry(), content(old.content()), old.command(), old.effective());
            }
            case Fact.Accepted old -> {
                return new Fact.Accepted(old.proposal(), content(old.value()));
            }
            case Fact.Chosen old -> {
                return new Fact.Chosen(old.proposal(), content(old.value()), old.command());
            }
            case Fact.Served old -> {
                Described how = old.how() instanceof Fact.Served.UnderLease leased
                        ? new Fact.Served.UnderLease(content(leased.how()))
                        : content(old.how());
                return new Fact.Served(old.client(), old.serial(), how, old.heard());
            }
            case Fact.Progress old -> {
                return new Fact.Progress(
                        old.client(),
                        old.serial(),
                        content(old.what()),
                        old.stage(),
                        old.answer(),
                        old.waitNanos());
            }
            default -> {}
        }
        return fact;
    }

    /** Commands and values are data of the clients, not labels. */
    private static Described content(Described content) {
        return content instanceof Command || content instanceof Value
                ? content
                : new OtherText(content);
    }

    private record OtherText(Described original) implements Durable {
        @Override
        public void describe(Description to) {
            original.describe(new Translator(to));
        }
    }

    private record OtherMessage(Message original) implements Message {
        @Override
        public String type() {
            return words(original.type());
        }

        @Override
        public boolean isUrgent() {
            return original.isUrgent();
        }

        @Override
        public void describe(Description to) {
            original.describe(new Translator(to));
        }
    }

    private record OtherTimer(Timer original) implements Timer {
        @Override
        public boolean isPunctual() {
            return original.isPunctual();
        }

        @Override
        public void describe(Description to) {
            original.describe(new Translator(to));
        }
    }

    /** Passes a description on with other words and names. */
    private record Translator(Description to) implements Description {
        @Override
        public Description word(String word) {
            to.word(words(word));
            return this;
        }

        @Override
        public Description put(String name, long number) {
            to.put(words(name), number);
            return this;
        }

        @Override
        public Description put(String name, String text) {
            to.put(words(name), text);
            return this;
        }

        @Override
        public Description put(String name, Version version) {
            to.put(words(name), version);
            return this;
        }

        @Override
        public Description value(Described nested) {
            to.value(content(nested));
            return this;
        }

        @Override
        public Description value(long number) {
            to.value(number);
            return this;
        }

        @Override
        public Description value(String text) {
            to.value(text);
            return this;
        }

        @Override
        public Description value(Version version) {
            to.value(version);
            return this;
        }

        @Override
        public Description list(List<? extends Described> items) {
            to.list(items.stream().map(Rewording::content).toList());
            return this;
        }

        @Override
        public Description key(String key) {
            to.key(key);
            return this;
        }

        @Override
        public Description serial(long number) {
            to.serial(number);
            return this;
        }

        @Override
        public Description assign(String key, long number) {
            to.assign(key, number);
            return this;
        }

        @Override
        public Description assign(String key, long number, long other) {
            to.assign(key, number, other);
            return this;
        }

        @Override
        public Description operation(NodeId client, long serial) {
            to.operation(client, serial);
            return this;
        }

        @Override
        public Description instant(long atNanos) {
            to.instant(atNanos);
            return this;
        }

        @Override
        public Description span(long nanos) {
            to.span(nanos);
            return this;
        }
    }
}
