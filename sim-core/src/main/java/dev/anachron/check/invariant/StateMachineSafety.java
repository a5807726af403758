package dev.anachron.check.invariant;

import dev.anachron.base.CommandWords;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.ByPosition;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State Machine Safety: no two nodes ever apply different entries at the same index. Each node
 * applies indexes without a gap. After a crash it begins at 1 again, or after the state on its disk
 * if it has no log. A snapshot never takes it back.
 */
public final class StateMachineSafety extends Invariant {
    public StateMachineSafety() {
        super(
                Promise.STATE_MACHINE_SAFETY,
                "No two nodes apply different entries at the same index, and each applies them in"
                        + " order.",
                List.of(Fact.Apply.class, Fact.Snapshot.class),
                "no node noted that it applied an entry");
    }

    @Override
    boolean concerns(Fact fact) {
        return !(fact instanceof Fact.Snapshot snapshot) || snapshot.installed();
    }

    @Override
    Watch watch() {
        ByPosition<Noted> first = new ByPosition<>();
        return (noted, replica) -> {
            if (noted.fact() instanceof Fact.Apply apply) {
                return see(noted, apply, replica, first);
            }
            return noted.fact() instanceof Fact.Snapshot snapshot && snapshot.installed()
                    ? see(noted, snapshot.last(), replica, first)
                    : null;
        };
    }

    private static @Nullable Verdict see(
            Noted noted, Version last, LogState replica, ByPosition<Noted> firstByIndex) {
        if (last.position() < replica.applied().position()) {
            return broken(
                    noted.node() + ", which had applied index "
                            + replica.applied().position()
                            + ", went back to the snapshot of " + last + " at "
                            + SimTime.moment(noted.atNanos()) + ".",
                    Evidence.of(noted));
        }
        Noted first = firstByIndex.get(last.position());
        if (first == null || ((Fact.Apply) first.fact()).entry().equals(last)) {
            return null;
        }
        return broken(
                noted.node() + " took over the snapshot of " + last + " at "
                        + SimTime.moment(noted.atNanos()) + ", but " + first.node()
                        + " had applied "
                        + ((Fact.Apply) first.fact()).entry() + " at that index at "
                        + SimTime.moment(first.atNanos()) + ".",
                Evidence.of(first),
                Evidence.of(noted));
    }

    private static @Nullable Verdict see(
            Noted noted, Fact.Apply apply, LogState replica, ByPosition<Noted> firstByIndex) {
        long index = apply.entry().position();
        long previous = index - noted.omitted() - 1;
        if (previous != replica.applied().position() && previous != replica.lastInState()) {
            return broken(
                    noted.node() + " applied index " + index + " at "
                            + SimTime.moment(noted.atNanos()) + ", after index "
                            + replica.lastInState() + ".",
                    Evidence.of(noted));
        }
        Noted first = firstByIndex.putIfAbsent(index, noted);
        if (first == null || same((Fact.Apply) first.fact(), apply)) {
            return null;
        }
        return broken(
                noted.node() + " applied " + apply.entry() + " "
                        + CommandWords.named(apply.content()) + " at "
                        + SimTime.moment(noted.atNanos()) + ", but " + first.node()
                        + " had applied " + ((Fact.Apply) first.fact()).entry() + " "
                        + CommandWords.named(((Fact.Apply) first.fact()).content())
                        + " at that index at "
                        + SimTime.moment(first.atNanos()) + ".",
                Evidence.of(first),
                Evidence.of(noted));
    }

    private static boolean same(Fact.Apply left, Fact.Apply right) {
        return left.entry().equals(right.entry()) && left.content().equals(right.content());
    }
}
