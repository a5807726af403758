package dev.anachron.run.bounded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class WatchdogTest {
    @Test
    void slowWorkMayLastLongerThanThePatience() {
        assertThat(Watchdog.over(3, alive -> {
                    for (int event = 0; event < 40; event++) {
                        LockSupport.parkNanos(SimTime.millis(100));
                        alive.accept(event);
                    }
                    return "done";
                }))
                .contains("done");
    }

    @Test
    void workWithoutEventsIsGivenUp() {
        assertThat(Watchdog.over(1, alive -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        LockSupport.park();
                    }
                    return "done";
                }))
                .isEmpty();
    }
}
