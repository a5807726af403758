package dev.anachron.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict.Status;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower installs a snapshot without saving it, restarts, and is elected. */
class UnsavedSnapshotTest {
    private static final NodeId LEADER = new NodeId("n1");
    private static final NodeId FOLLOWER = new NodeId("n2");

    @ParameterizedTest(name = "with {0} entries, it recovers {1}")
    @CsvSource({
        "10, 10, , VALID",
        "4, 4, leader-completeness, INVALID",
        "4, 10, consistent-facts, UNKNOWN"
    })
    void itHasTheEntriesOfItsDisk(
            int saved, int recovered, @Nullable String finding, Status completeness) {
        Guard guard = new Guard();
        guard.see(new Noted(0, LEADER, new Fact.Role("leader", 1)));
        for (int index = 1; index <= 10; index++) {
            Fact entry = new Fact.Append(new Version(1, index), Value.NIL);
            guard.see(new Noted(1, LEADER, entry));
            if (index <= saved) {
                guard.see(new Noted(1, FOLLOWER, entry));
            }
        }
        guard.see(new Noted(2, LEADER, new Fact.Commit(10)));
        guard.see(new Noted(3, FOLLOWER, new Fact.Snapshot(new Version(1, 10), true)));
        guard.see(new ProcessChanged(4, FOLLOWER, ProcessChanged.Change.CRASHED));
        guard.see(new Noted(5, FOLLOWER, new Fact.Recover(recovered)));

        Guard.Breach breach = guard.see(new Noted(6, FOLLOWER, new Fact.Role("leader", 2)));

        assertThat(breach == null ? null : breach.promise().key()).isEqualTo(finding);
        assertThat(Objects.requireNonNull(guard.verdicts().get(Promise.LEADER_COMPLETENESS))
                        .status())
                .isEqualTo(completeness);
    }
}
