package dev.anachron.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.result.JsonLines;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Response;
import dev.anachron.trace.Events;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@net.jqwik.api.Tag("long")
class TraceStoresTest {
    @TempDir
    private Path folder;

    @Test
    void smallEventsOfTheOnlyStoresStayInMemoryLonger() throws IOException {
        TraceEvent event = new TraceEvent.Invoked(
                0, 0, new NodeId("c1"), new Command.Read("x"), TraceEvent.NO_INPUT);
        try (TraceStores stores = TraceStores.exclusive(folder)) {
            TraceStore store = stores.store();
            Collections.nCopies(TraceStores.room(1) + 1, event).forEach(store::take);

            assertThat(store.events().inMemory()).isTrue();
        }
    }

    /**
     * All that anybody can see of an event: its fields, its line, and what its content digests to.
     */
    private static List<Object> seen(TraceEvent event) {
        List<Object> seen = new ArrayList<>();
        seen.add(event.getClass());
        seen.add(JsonLines.trace(new Trace(List.of(event), "")).text());
        switch (event) {
            case TraceEvent.Sent sent -> {
                seen.add(sent.message().type());
                seen.add(sent.message().liveSessions());
                content(sent.message(), seen);
            }
            case TraceEvent.Delivered delivered -> {
                seen.add(delivered.message().type());
                seen.add(delivered.message().liveSessions());
                seen.add(delivered.arrivedNanos());
                content(delivered.message(), seen);
            }
            case TraceEvent.Dropped dropped -> {
                seen.add(dropped.message().type());
                seen.add(dropped.why());
                content(dropped.message(), seen);
            }
            case TraceEvent.TimerFired fired -> {
                seen.add(fired.dueNanos());
                content(fired.timer(), seen);
            }
            case TraceEvent.Saved saved -> {
                content(saved.durable(), seen);
            }
            case Noted noted -> {
                fact(noted.fact(), seen);
            }
            default -> {
                seen.add(event); // nothing in it is the protocol's own
            }
        }
        return seen;
    }

    private static void fact(Fact fact, List<Object> seen) {
        seen.add(fact.getClass());
        switch (fact) {
            case Fact.Append append -> {
                seen.add(append.entry());
                content(append.content(), seen);
            }
            case Fact.Accepted accepted -> {
                seen.add(accepted.proposal());
                content(accepted.value(), seen);
            }
            case Fact.Chosen chosen -> {
                seen.add(chosen.proposal());
                seen.add(String.valueOf(chosen.command()));
                content(chosen.value(), seen);
            }
            case Fact.Apply apply -> {
                seen.add(apply.entry());
                seen.add(String.valueOf(apply.command()));
                seen.add(apply.effective());
                content(apply.content(), seen);
            }
            case Fact.Served served -> {
                seen.add(served.client());
                seen.add(served.heard());
                seen.add(served.serial());
                seen.add(served.how() instanceof Fact.Served.UnderLease);
                content(served.how(), seen);
            }
            default -> {
                seen.add(fact);
            }
        }
    }

    private static void content(Described content, List<Object> seen) {
        seen.add(Fingerprint.of(to -> content.describe(to)));
        seen.add(content.text());
    }

    private static void assertSame(Events events, List<TraceEvent> taken) {
        assertThat(events.size()).isEqualTo(taken.size());
        Iterator<TraceEvent> given = events.iterator();
        for (TraceEvent event : taken) {
            assertThat(seen(given.next())).isEqualTo(seen(event));
        }
        assertThat(given.hasNext()).isFalse();
    }

    @Property(seed = "20261121", tries = 40)
    void whatWasTakenComesBackEachTime(@ForAll long seed) throws Exception {
        List<TraceEvent> taken = new RandomEvents(seed).many(2_000);
        try (TraceStores stores = TraceStores.temporary()) {
            TraceStore kept = stores.store();
            taken.forEach(kept::take);
            assertSame(kept.events(), taken);
        }
        Path system = Path.of(System.getProperty("java.io.tmpdir"));
        try (TraceStores stores = new TraceStores(system, 0)) {
            TraceStore spilled = stores.store();
            taken.forEach(spilled::take);
            Events events = spilled.events();
            assertThat(events).isInstanceOf(TraceFile.class);
            assertThat(events.size()).isEqualTo(taken.size());
            assertThat(events.endNanos()).isEqualTo(taken.get(taken.size() - 1).atNanos());
            assertSame(events, taken);
            assertSame(events, taken);
        }
    }

    @Test
    void aContextKeepsItsGaps() throws IOException {
        VersionVector plain = VersionVector.NONE.with(new Version(1, 3));
        List<TraceEvent> taken = new ArrayList<>();
        for (VersionVector context : List.of(plain.withRange(7, new Version(1, 9)), plain)) {
            Response done = new Response.Done(1, 1, Value.NIL, Version.NONE, Version.NONE, context);
            taken.add(new TraceEvent.Sent(
                    0,
                    taken.size(),
                    new NodeId("n1"),
                    new NodeId("c1"),
                    done,
                    TraceEvent.NO_INPUT));
        }
        try (TraceStores stores = new TraceStores(folder, 0)) {
            TraceStore spilled = stores.store();
            taken.forEach(spilled::take);
            assertThat(spilled.events().inMemory()).isFalse();
            assertSame(spilled.events(), taken);
        }
    }

    /** The insights of a shard are written by themselves, and must be those of the whole. */
    @Property(seed = "20261222", tries = 20)
    void eachShardHasItsInsights(@ForAll long seed) throws Exception {
        List<TraceEvent> taken = new RandomEvents(seed).many(500);
        List<NodeId> nodes = taken.stream()
                .filter(Noted.class::isInstance)
                .map(event -> ((Noted) event).node())
                .distinct()
                .toList();
        Shards shards = Shards.of(Shards.evenly(nodes.subList(1, nodes.size()), 2));
        Path system = Path.of(System.getProperty("java.io.tmpdir"));
        for (int inMemory : new int[] {1_000, 0}) {
            try (TraceStores stores = new TraceStores(system, inMemory)) {
                TraceStore store = stores.store();
                taken.forEach(store::take);
                Trace trace = new Trace(store.events(), "", shards);
                assertInsights(trace.events().insights(), taken);
                for (Shard shard : shards.all()) {
                    List<TraceEvent> own = taken.stream()
                            .filter(event -> !(event instanceof Noted noted)
                                    || !shards.isElsewhere(noted.node(), shard))
                            .filter(event -> !(event instanceof ProcessChanged changed)
                                    || !shards.isElsewhere(changed.node(), shard))
                            .filter(event -> !(event instanceof ClockChanged changed)
                                    || !shards.isElsewhere(changed.node(), shard))
                            .toList();
                    assertInsights(trace.of(shard).events().insights(), own);
                }
            }
        }
    }

    private static void assertInsights(Iterable<Insight> given, List<TraceEvent> from) {
        List<List<Object>> expected = from.stream()
                .filter(Insight.class::isInstance)
                .map(TraceStoresTest::seen)
                .toList();
        List<List<Object>> found = new ArrayList<>();
        given.forEach(insight -> found.add(seen(insight)));
        assertThat(found).isEqualTo(expected).isNotEmpty();
    }

    @Test
    void aRunGoesToAFileWhenMemoryIsUsedUpAndMakesRoomForTheNext() throws Exception {
        List<TraceEvent> events = events(10);
        try (TraceStores stores = new TraceStores(folder, 15)) {
            TraceStore first = stores.store();
            TraceStore second = stores.store();
            TraceStore third = stores.store();
            events.forEach(first::take);
            events.forEach(second::take); // only 5 have room
            events.forEach(third::take); // again 5
            assertThat(first.events()).isNotInstanceOf(TraceFile.class).containsAll(events);
            assertThat(List.of(second.events(), third.events())).allSatisfy(spilled -> {
                assertThat(spilled).isInstanceOf(TraceFile.class);
                assertSame(spilled, events);
            });
        }
    }

    @Test
    void nothingIsLeftBehind() throws Exception {
        try (TraceStores stores = new TraceStores(folder, 0)) {
            TraceStore store = stores.store();
            events(3).forEach(store::take);
            assertThat(store.events().size()).isEqualTo(3);
        }
        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).isEmpty();
        }
    }

    @Test
    void readersDoNotDisturbEachOtherAndEndInTime() throws Exception {
        List<TraceEvent> events = events(30_000); // several blocks
        try (TraceStores stores = new TraceStores(folder, 0)) {
            TraceStore store = stores.store();
            events.forEach(store::take);
            Iterator<TraceEvent> one = store.events().iterator();
            Iterator<TraceEvent> other = store.events().iterator();
            for (TraceEvent event : events) {
                assertThat(one.next()).isEqualTo(event);
                assertThat(other.next()).isEqualTo(event);
            }
            assertThat(one.hasNext()).isFalse();
            assertThatThrownBy(other::next).isInstanceOf(NoSuchElementException.class);
        }
    }

    @Test
    void aFolderThatIsNotThereIsSaid() throws Exception {
        try (TraceStores stores = new TraceStores(folder.resolve("nowhere"), 0)) {
            TraceStore store = stores.store();
            assertThatThrownBy(() -> store.take(events(1).get(0)))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("nowhere");
        }
    }

    private static List<TraceEvent> events(int count) {
        return IntStream.range(0, count)
                .<TraceEvent>mapToObj(
                        i -> new Noted(1_000L * i, new NodeId("n" + i % 5), new Fact.Commit(i)))
                .toList();
    }
}
