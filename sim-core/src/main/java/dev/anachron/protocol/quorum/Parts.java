package dev.anachron.protocol.quorum;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.crdt.LwwMap;
import dev.anachron.base.crdt.Maps;
import dev.anachron.base.crdt.PnCounter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The setting {@code updates: merge}: a counter, set or list consists of parts, which replicas
 * merge one by one. So a change needs no read, and overwrites no other change.
 *
 * @param counter the additions of each coordinator (Cassandra's shards)
 * @param counted the version of each coordinator's latest addition
 * @param items the latest insertion or removal of each item of a set
 * @param appended the items of a list or text, in the order of their versions
 */
record Parts(
        PnCounter counter,
        SortedMap<Long, Version> counted,
        LwwMap items,
        SortedMap<Version, Value> appended) {
    static final Parts NONE =
            new Parts(PnCounter.ZERO, new TreeMap<>(), LwwMap.EMPTY, new TreeMap<>());

    static boolean canExecute(Command command) {
        return command instanceof Command.Add
                || command instanceof Command.Insert
                || command instanceof Command.Remove
                || command instanceof Command.Append;
    }

    /**
     * The one part that a command changes, starting from these parts. {@code place} is the
     * coordinator's place in the list of nodes.
     */
    Parts changedBy(Command command, Version version, long place) {
        PnCounter newCounter = NONE.counter;
        SortedMap<Long, Version> newCounted = NONE.counted;
        LwwMap item = NONE.items;
        SortedMap<Version, Value> newAppended = NONE.appended;
        switch (command) {
            case Command.Add add -> {
                newCounter = counter.of(place).plus(place, add.delta());
                newCounted = Maps.with(newCounted, place, version, Version::max);
            }
            case Command.Insert insert ->
                item = item.with(insert.item().text(), insert.item(), version);
            case Command.Remove remove ->
                item = item.with(remove.item().text(), Value.NIL, version);
            case Command.Append append ->
                newAppended = Maps.with(newAppended, version, append.item(), (kept, _) -> kept);
            default -> throw new IllegalArgumentException("no part can execute " + command);
        }
        return new Parts(newCounter, newCounted, item, newAppended);
    }

    boolean isEmpty() {
        return counted.isEmpty() && items.entries().isEmpty() && appended.isEmpty();
    }

    Parts merge(Parts other) {
        return new Parts(
                counter.merge(other.counter),
                Maps.union(counted, other.counted, Version::max),
                items.merge(other.items),
                Maps.union(appended, other.appended, (kept, _) -> kept));
    }

    /**
     * The parts that a write or delete of the whole object leaves. A deleted counter takes no later
     * addition (CASSANDRA-7346).
     */
    Parts after(Sibling whole) {
        Version version = whole.version();
        SortedMap<String, LwwMap.Entry> laterItems = new TreeMap<>(items.entries());
        laterItems.values().removeIf(entry -> entry.time().compareTo(version) < 0);
        return new Parts(
                NONE.counter,
                NONE.counted,
                new LwwMap(laterItems),
                new TreeMap<>(appended).tailMap(version));
    }

    /** The versions of the parts that the other ones lack, the oldest first. */
    List<Version> newerThan(Parts other) {
        List<Version> newer = new ArrayList<>();
        counted.forEach((place, version) -> {
            if (version.compareTo(other.counted.getOrDefault(place, Version.NONE)) > 0) {
                newer.add(version);
            }
        });
        Maps.changes(other.items.entries(), items.entries()).forEach(item -> {
            LwwMap.Entry known = other.items.entries().get(item.getKey());
            if (known == null || item.getValue().time().compareTo(known.time()) > 0) {
                newer.add(item.getValue().time());
            }
        });
        Maps.changes(other.appended, appended).forEach(item -> newer.add(item.getKey()));
        newer.sort(Comparator.naturalOrder());
        return newer;
    }

    /**
     * Whether merging would change the other parts. A coordinator whose disk lost its count has
     * newer versions with lower counts.
     */
    boolean addsTo(Parts other) {
        return !newerThan(other).isEmpty() || !other.counter.merge(counter).equals(other.counter);
    }

    Version newest() {
        return Stream.of(
                        counted.values().stream(),
                        items.entries().values().stream().map(LwwMap.Entry::time),
                        Stream.ofNullable(appended.isEmpty() ? null : appended.lastKey()))
                .flatMap(versions -> versions)
                .reduce(Version.NONE, Version::max);
    }

    /** The value of an object that had this value when it was last written as a whole. */
    Value appliedTo(Value whole) {
        if (!counted.isEmpty()) {
            return counter.value();
        }
        if (!items.entries().isEmpty()) {
            return Value.Items.of(Stream.concat(
                            Value.Items.of(whole).items().stream()
                                    .filter(item -> !items.entries().containsKey(item.text())),
                            items.entries().values().stream().map(LwwMap.Entry::value))
                    .filter(item -> !item.equals(Value.NIL))
                    .toList());
        }
        if (appended.values().stream().allMatch(Value.Text.class::isInstance)) {
            return Value.Text.of(whole)
                    .with(new Value.Text(appended.values().stream()
                            .map(item -> Value.Text.of(item).content())
                            .collect(Collectors.joining())));
        }
        return new Value.Listing(
                Stream.concat(Value.Listing.of(whole).values().stream(), appended.values().stream())
                        .toList());
    }
}
