package dev.anachron.engine.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The queue against the plainest there is: a list sorted by time and order of scheduling. */
class EventQueueTest {
    private static Event named(String text) {
        return new Event() {
            @Override
            public void happen() {}

            @Override
            public String text() {
                return text;
            }
        };
    }

    /** An event: when, and as the how-manieth it was scheduled. */
    private record Planned(long atNanos, long sequence) {
        static final Comparator<Planned> ORDER =
                Comparator.comparingLong(Planned::atNanos).thenComparingLong(Planned::sequence);
    }

    private EventQueue queue = new EventQueue();

    private Planned take() {
        long nextNanos = queue.nextNanos();
        assertThat(queue.take().text())
                .as("its own content")
                .isEqualTo("about " + queue.sequence());
        assertThat(queue.atNanos()).isEqualTo(nextNanos);
        return new Planned(queue.atNanos(), queue.sequence());
    }

    private Planned schedule(long atNanos) {
        Planned planned = new Planned(atNanos, queue.scheduled());
        queue.schedule(atNanos, named("about " + planned.sequence()));
        return planned;
    }

    @Property(seed = "20261121")
    void eventsHappenByTimeAndThenInTheOrderOfScheduling(
            @ForAll @Size(max = 600) List<@IntRange(min = 0, max = 40) Integer> times) {
        EventQueueTest test = new EventQueueTest();
        List<Planned> planned = new ArrayList<>();
        times.forEach(time -> planned.add(test.schedule(time)));
        List<Planned> happened = new ArrayList<>();
        while (!test.queue.isEmpty()) {
            happened.add(test.take());
        }
        planned.sort(Planned.ORDER);
        assertThat(happened).isEqualTo(planned);
    }

    /**
     * The hold model: what is taken schedules something later, near or far, or at its own instant.
     */
    @Property(seed = "20261121", tries = 300)
    void itAgreesWithASortedListHoweverEventsComeAndGo(
            @ForAll @LongRange(min = 0) long seed,
            @ForAll @IntRange(min = 1, max = 1_500) int pending,
            @ForAll @IntRange(min = 0, max = 61) int spreadBits,
            @ForAll @IntRange(min = 4, max = 10) int nearBits) {
        EventQueueTest test = new EventQueueTest();
        test.queue = new EventQueue(1 << nearBits);
        PriorityQueue<Planned> plain = new PriorityQueue<>(Planned.ORDER);
        RandomStream random = RandomStream.root(seed);
        for (int i = 0; i < pending; i++) {
            plain.add(test.schedule(random.nextLong(1L << spreadBits)));
        }
        for (int i = 0; i < 2_000 && !plain.isEmpty(); i++) {
            Planned next = test.take();
            assertThat(next).isEqualTo(plain.poll());
            long births = random.nextLong(8) == 0 ? random.nextLong(4) : 1;
            for (long birth = 0; birth < births; birth++) {
                long delay = random.nextLong(1L << random.between(0, spreadBits)) - 1;
                if (next.atNanos() <= Long.MAX_VALUE - delay - 1) {
                    plain.add(test.schedule(next.atNanos() + Math.max(0, delay)));
                }
            }
            assertThat(test.queue.size()).isEqualTo(plain.size());
        }
    }

    @Test
    void anEventMayScheduleOthersAtItsOwnInstant() {
        schedule(7);
        schedule(7);
        assertThat(take()).isEqualTo(new Planned(7, 0));
        schedule(7);
        assertThat(take()).isEqualTo(new Planned(7, 1));
        assertThat(take()).isEqualTo(new Planned(7, 2));
        assertThat(queue.isEmpty()).isTrue();
    }

    @ParameterizedTest(name = "{0} and {1}")
    @CsvSource({
        "0, 9223372036854775806",
        "9223372036854775806, 9223372036854775807",
        "1152921504606846975, 1152921504606846976",
        "63, 64",
        "4095, 4096",
    })
    void theLastNanosecondOf292YearsIsAnInstantLikeAnyOther(long earlier, long later) {
        schedule(later);
        schedule(earlier);
        assertThat(take().atNanos()).isEqualTo(earlier);
        assertThat(take().atNanos()).isEqualTo(later);
    }

    /** More than are near at most, so that only a nanosecond is near in the end. */
    @Test
    void aCrowdAtOneInstantKeepsItsOrder() {
        int crowd = 50_000;
        Planned later = schedule(1_000_001);
        for (int i = 1; i <= crowd; i++) {
            schedule(1_000_000);
        }
        for (int i = 1; i <= crowd; i++) {
            assertThat(take()).isEqualTo(new Planned(1_000_000, i));
        }
        assertThat(take()).isEqualTo(later);
    }

    /** A player of the tournament tells a time within a block of 2^36 nanoseconds, 68.7 seconds. */
    @Test
    void timeGoesOnAfterTheFirstMinute() {
        for (long minute = 0; minute < 1_000; minute++) {
            schedule(minute * 60 * SimTime.SECOND);
        }
        for (long minute = 0; minute < 1_000; minute++) {
            assertThat(take()).isEqualTo(new Planned(minute * 60 * SimTime.SECOND, minute));
        }
    }
}
