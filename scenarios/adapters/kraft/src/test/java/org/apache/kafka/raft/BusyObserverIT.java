package org.apache.kafka.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asserts a fault of kafka-raft 4.2.0, without Anachron. */
class BusyObserverIT {
    @Test
    void anObserverNeverWaitsAfterItsFetchTimeout(@TempDir Path folder) {
        Replica leader = new Replica(1, List.of(1), folder);
        Replica observer = new Replica(2, List.of(1), folder);
        observer.ask(leader); // finds the leader
        observer.ask(leader); // fetch

        observer.elapse(1_999);
        observer.waitsMillis.clear();
        observer.poll(100);
        assertThat(observer.waitsMillis).containsOnly(1L);

        observer.elapse(1);
        observer.waitsMillis.clear();
        observer.poll(100);
        assertThat(observer.waitsMillis).containsOnly(0L);
    }
}
