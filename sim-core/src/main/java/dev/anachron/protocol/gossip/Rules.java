package dev.anachron.protocol.gossip;

import dev.anachron.base.Command;
import dev.anachron.base.Version;
import dev.anachron.base.crdt.LwwMap;
import dev.anachron.base.crdt.Maps;
import dev.anachron.base.crdt.OrSet;
import dev.anachron.base.crdt.PnCounter;
import dev.anachron.base.crdt.ReplicatedObjects;
import dev.anachron.base.crdt.Rga;
import dev.anachron.base.crdt.Rga.Element;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The rules by which a replica stamps, saves and merges changes. Each method also holds the broken
 * form that a scenario can choose as a {@link Bug}.
 */
record Rules(Set<Bug> bugs) {
    static Rules of(Settings settings) {
        return new Rules(Spelling.constants(Bug.class, settings.names("bugs")));
    }

    private boolean broken(Bug bug) {
        return bugs.contains(bug);
    }

    /** The id under which a replica counts its additions. Each replica must have its own. */
    long numberOf(long replica) {
        return broken(Bug.SHARED_COUNT) ? 0 : replica;
    }

    /** The time of a new update, which is later than all times that its replica has seen. */
    long time(Command command, long wall, long greatestSeen, long lastOwn) {
        boolean ignoresSeen = broken(Bug.WALL_CLOCK)
                && (command instanceof Command.Write || command instanceof Command.Delete);
        return Math.max(wall, (ignoresSeen ? lastOwn : greatestSeen) + 1);
    }

    /** Whether a replica keeps its state on its disk. */
    boolean saves() {
        return !broken(Bug.NOTHING_SAVED);
    }

    /**
     * Whether a state includes every change that was ever merged into it. After a naive merge, a
     * replica cannot know this.
     */
    boolean keepsAll() {
        return bugs.isEmpty();
    }

    ReplicatedObjects merged(ReplicatedObjects mine, ReplicatedObjects theirs) {
        ReplicatedObjects both = mine.merge(theirs);
        return bugs.isEmpty()
                ? both
                : new ReplicatedObjects(
                        broken(Bug.GREATEST_SUM)
                                ? Maps.union(mine.counters(), theirs.counters(), Rules::greater)
                                : both.counters(),
                        both.growingSets(),
                        broken(Bug.UNION_OF_SETS)
                                ? Maps.union(mine.sets(), theirs.sets(), Rules::union)
                                : both.sets(),
                        broken(Bug.FIRST_VALUE_STAYS)
                                ? new LwwMap(Maps.union(
                                        mine.registers().entries(),
                                        theirs.registers().entries(),
                                        (first, second) -> first))
                                : both.registers(),
                        broken(Bug.ORDER_OF_ARRIVAL)
                                ? Maps.union(
                                        mine.sequences(), theirs.sequences(), Rules::asItArrives)
                                : both.sequences());
    }

    private static PnCounter greater(PnCounter mine, PnCounter theirs) {
        return theirs.sum() > mine.sum() ? theirs : mine;
    }

    private static OrSet union(OrSet mine, OrSet theirs) {
        return new OrSet(
                Maps.union(mine.added(), theirs.added(), (first, second) -> first),
                mine.seen().merge(theirs.seen()));
    }

    private static Rga asItArrives(Rga mine, Rga theirs) {
        List<Element> all = new ArrayList<>(mine.elements());
        Set<Version> known = new LinkedHashSet<>();
        all.forEach(own -> known.add(own.id()));
        theirs.elements().stream()
                .filter(element -> !known.contains(element.id()))
                .forEach(all::add);
        return new Rga(all)
                .without(theirs.elements().stream()
                        .filter(Element::erased)
                        .map(Element::id)
                        .toList());
    }
}
