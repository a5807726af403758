package dev.anachron.explain.outage;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.OutageClaim;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Timer;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Saved;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the timers that made a node leave its role or a client give up, and the answers that came too late for them. */
final class Timeouts {

    private static final class Timeout {
        final TimerFired fired;
        final long setNanos;
        long answerNanos;

        Timeout(TimerFired fired, long setNanos) {
            this.fired = fired;
            this.setNanos = setNanos;
        }

        long nanos() {
            return fired.dueNanos() - setNanos;
        }
    }

    /** One input, with the time at which its timers were set. */
    private static final class Handler {
        final Input input;
        long doneNanos;
        boolean changedRole;

        /** The send behind a delivery. */
        @Nullable
        Sent sent;

        Handler(Input input) {
            this.input = input;
            this.doneNanos = input.atNanos();
        }
    }

    private final ClusterTimeline timeline;
    private final boolean hasLeaders;
    private final Interval time;
    private final Map<Integer, Handler> handlers = CausalGraph.recent();
    private final Map<Long, Sent> underWay = CausalGraph.recent();
    private final Map<NodeId, Fact.Role> roles = new TreeMap<>();
    private final Map<NodeId, Long> startedNanos = new TreeMap<>();
    private final Map<NodeId, List<Timeout>> byParty = new TreeMap<>();

    Timeouts(ClusterTimeline timeline, Interval time) {
        this.hasLeaders = !timeline.timesWithLeader().isEmpty();
        this.timeline = timeline;
        this.time = time;
    }

    /** Timers with the same name have the same purpose. */
    private static String name(TimerFired fired) {
        return Timer.nameOf(fired.timer());
    }

    /** Takes the next event of the trace. */
    void take(TraceEvent event) {
        if (event instanceof Input input) {
            Handler handler = new Handler(input);
            handlers.put(input.number(), handler);
            if (input instanceof Delivered message) {
                handler.sent = underWay.remove(message.id());
                timeAnswer(message, handler.sent);
            }
            return;
        } else if (event instanceof ProcessChanged changed
                && changed.change() == ProcessChanged.Change.RESTARTED) {
            startedNanos.put(changed.node(), changed.atNanos());
        } else if (event instanceof Sent sent) {
            underWay.put(sent.id(), sent);
        }
        Handler handler = handlers.get(event.cause());
        boolean gaveUp = event instanceof Completed end && !end.outcome().equals(Outcome.OK.text());
        if (event instanceof Noted noted && noted.fact() instanceof Fact.Role role) {
            gaveUp = givesUp(roles.put(noted.node(), role), role);
        }
        if (handler != null) {
            handler.doneNanos = event instanceof Saved ? event.atNanos() : handler.doneNanos;
            if (gaveUp && !handler.changedRole && handler.input instanceof TimerFired fired) {
                add(fired);
            }
            handler.changedRole |= gaveUp;
        }
    }

    /** A proposer that begins after a pause has waited for nothing. */
    private boolean givesUp(Fact.@Nullable Role before, Fact.Role role) {
        if (before == null) {
            return role.stands();
        } else if (role.kind() == RoleKind.PROPOSER && !hasLeaders) {
            return before.stands() && role.epoch() > before.epoch();
        }
        return role.stands()
                || (!before.stands() && role.epoch() > before.epoch())
                || (before.leads() && !role.leads());
    }

    /** When a timer was set; {@link SimTime#NEVER} if that is forgotten. */
    long setNanos(TimerFired fired) {
        Handler setter = handlers.get(fired.cause());
        return setter != null
                ? setter.doneNanos
                : fired.cause() == TraceEvent.NO_INPUT
                        ? startedNanos.getOrDefault(fired.node(), 0L)
                        : SimTime.NEVER;
    }

    /** The timer whose handler made this event. */
    Optional<TimerFired> behind(TraceEvent event) {
        Handler handler = handlers.get(event.cause());
        return handler != null && handler.input instanceof TimerFired fired
                ? Optional.of(fired)
                : Optional.empty();
    }

    /** Whether a timer had set itself again, so that its length is a period and no limit. */
    boolean ticks(TimerFired fired) {
        Handler setter = handlers.get(fired.cause());
        return setter != null
                && !setter.changedRole
                && setter.input instanceof TimerFired earlier
                && name(earlier).equals(name(fired));
    }

    private void add(TimerFired fired) {
        if (!ticks(fired)
                && setNanos(fired) < fired.dueNanos()
                && fired.atNanos() >= time.fromNanos()
                && fired.atNanos() <= time.toNanos()) {
            byParty.computeIfAbsent(fired.node(), unused -> new ArrayList<>())
                    .add(new Timeout(fired, setNanos(fired)));
        }
    }

    private void timeAnswer(Delivered answer, @Nullable Sent sent) {
        Handler handler = sent == null ? null : handlers.get(sent.cause());
        Sent question = handler == null ? null : handler.sent;
        if (question == null || !question.from().equals(answer.to())) {
            return;
        }
        List<Timeout> own = byParty.getOrDefault(answer.to(), List.of());
        int next = BinarySearch.firstIndex(own, one -> one.fired.atNanos() > question.atNanos());
        if (next < own.size()) {
            Timeout timeout = own.get(next);
            long tookNanos = answer.arrivedNanos() - question.atNanos();
            if (timeout.answerNanos == 0
                    && question.atNanos() >= timeout.setNanos
                    && tookNanos > timeout.nanos()
                    && timeline.stoppedNanos(
                                    answer.from(), question.atNanos(), answer.arrivedNanos())
                            == 0) {
                timeout.answerNanos = tookNanos;
            }
        }
    }

    /** The commonest kind of time-out of these parties in this time. */
    Optional<OutageClaim.TimedOut> claim(Interval part, Collection<NodeId> parties) {
        return parties.stream()
                .flatMap(party -> byParty.getOrDefault(party, List.of()).stream())
                .filter(one -> one.fired.atNanos() > part.fromNanos()
                        && one.fired.atNanos() <= part.toNanos())
                .sorted(Comparator.comparingLong(one -> one.fired.atNanos()))
                .collect(Collectors.groupingBy(
                        one -> name(one.fired), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .map(Timeouts::claim);
    }

    private static OutageClaim.TimedOut claim(List<Timeout> all) {
        List<Long> lengths = all.stream().map(Timeout::nanos).sorted().toList();
        List<Long> answers = all.stream()
                .map(one -> one.answerNanos)
                .filter(nanos -> nanos > lengths.get(all.size() - 1))
                .sorted()
                .toList();
        List<NodeId> parties =
                all.stream().map(one -> one.fired.node()).distinct().sorted().toList();
        // A single time-out was not too short: it is what ended the wait.
        boolean tooShort = all.size() > parties.size() && 3 * answers.size() >= all.size();
        return new OutageClaim.TimedOut(
                all.get(0).fired.atNanos(),
                all.get(all.size() - 1).fired.atNanos(),
                parties,
                all.size(),
                lengths.get(0),
                lengths.get(all.size() - 1),
                tooShort ? answers.get(answers.size() / 2) : 0);
    }
}
