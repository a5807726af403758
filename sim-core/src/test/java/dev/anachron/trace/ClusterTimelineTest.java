package dev.anachron.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.TraceText;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterTimelineTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final String WRITES =
            "1 n2 written 1@1 write x=1; 2 n2 written 2@1 write x=2; 3 n2 written 3@1 write y=3; ";

    private final List<String> heard = new ArrayList<>();

    private final ClusterTimeline.Observer observer = new ClusterTimeline.Observer() {
        @Override
        public void noted(Noted noted, ReplicaState state, boolean starting) {
            heard.add(noted.fact().text() + (starting ? " while starting" : ""));
        }

        @Override
        public void recovered(ProcessChanged restart, ReplicaState state) {
            heard.add("recovered with " + state.lastEntry().position());
        }
    };

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 n1 leader 1; 5 n1 follower 2                   | n1 1-5, n1 5- | n1 1-5
        1 n1 leader 1; 5 n1 crashed; 7 n1 restarted      | n1 1-5        | n1 1-5
        1 n1 leader 1; 5 n1 paused; 7 n1 resumed         | n1 1-         | n1 1-
        1 n2 leader 1; 3 n1 leader 2; 5 n2 crashed       | n2 1-5, n1 3- | n2 1-5, n1 3-
        1 n1 candidate 1; 2 n1 crashed; 4 n1 leader 2    | n1 1-2, n1 4- | n1 4-
        """)
    void aRoleLastsUntilTheNextOneOrACrash(String trace, String roles, String leaderships) {
        assertThat(text(timeline(trace).roles())).isEqualTo(roles);
        assertThat(text(timeline(trace).leaderships())).isEqualTo(leaderships);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 n1 follower 1                                  | ''
        1 n1 leader 1; 3 n2 leader 2; 5 n1 follower 2    | n1 1-
        1 n1 leader 1; 3 n1 leader 2; 5 n1 crashed       | n1 1-5
        1 n1 leader 1; 3 n2 crashed; 4 n3 follower 1     | n1 1-
        1 n1 leader 1; 3 n1 crashed; 5 n2 leader 2       | n1 1-3, n2 5-
        1 n1 leader 1; 3 n1 follower 2; 3 n2 leader 2    | n1 1-3, n2 3-
        1 n1 leader 1; 3 n2 leader 2; 3 n1 follower 2    | n1 1-
        """)
    void theClusterHasALeaderWhileAnyNodeLeads(String trace, String times) {
        assertThat(text(timeline(trace).timesWithLeader())).isEqualTo(times);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 n1 crashed; 4 n1 restarted; 6 n1 crashed       | n1 1-4, n1 6-
        1 n2 paused; 2 c1 paused; 4 n2 resumed           | n2 1-4, c1 2-
        1 n1 paused; 3 n1 crashed; 5 n1 restarted        | n1 1-3, n1 3-5
        """)
    void aStopLastsUntilTheNextChangeOfTheProcess(String trace, String stops) {
        assertThat(text(timeline(trace).stops())).isEqualTo(stops);
    }

    @Test
    void findsTheRolesFromAMomentOn() {
        ClusterTimeline timeline =
                timeline("1 n1 leader 1; 3 n2 leader 2; 3 n1 follower 2; 5 n1 leader 3");
        long sinceNanos = timeline.leaderships().get(1).fromNanos();

        assertThat(text(timeline.roles(N1, sinceNanos).toList())).isEqualTo("n1 3-5, n1 5-");
        assertThat(text(timeline.leaderships(sinceNanos).toList())).isEqualTo("n2 3-, n1 5-");
        assertThat(text(timeline.leaderships(sinceNanos + 1).toList())).isEqualTo("n1 5-");
    }

    @Test
    void aNodeThatRefusesToStartStaysDown() {
        ClusterTimeline timeline = timeline(
                change(1, Change.CRASHED), change(2, Change.REFUSED), change(3, Change.RESTARTED));

        assertThat(text(timeline.stops())).isEqualTo("n1 1-3");
        assertThat(timeline.stops().get(0).endedBy(Change.RESTARTED)).isTrue();
        assertThat(timeline.stops().get(0).endedBy(Change.REFUSED)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "0, '', ''",
        "1, n1 1-3, ''",
        "3, n1 3-5, ''",
        "5, '', n1 5-7",
        "7, '', ''",
        "9, n1 8-, ''"
    })
    void theStateAtAnInstantIsTheOneAfterItsEvents(long millis, String role, String stop) {
        ClusterTimeline timeline = timeline(
                "1 n1 follower 1; 3 n1 candidate 2; 3 n1 leader 2; 5 n1 crashed; 7 n1 restarted; 8 n1 follower 2");

        assertThat(text(timeline.role(N1, SimTime.millis(millis)))).isEqualTo(role);
        assertThat(text(timeline.stop(N1, SimTime.millis(millis)))).isEqualTo(stop);
    }

    @Test
    void faultsOverlapAndEndByTheirNumbers() {
        ClusterTimeline timeline =
                timeline(fault(1, 1, true), fault(2, 0, true), fault(3, 1, false));

        assertThat(text(timeline.faults())).isEqualTo("fault 1-3, fault 2-");
    }

    @ParameterizedTest
    @CsvSource({"0, 9, 4", "3, 4, 1", "5, 9, 1", "7, 9, 0"})
    void aSpanOverlapsWithATime(long since, long until, long millis) {
        Span<ProcessChanged> stop =
                timeline("2 n1 paused; 6 n1 resumed").stops().get(0);

        assertThat(stop.overlapNanos(SimTime.millis(since), SimTime.millis(until)))
                .isEqualTo(SimTime.millis(millis));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        4 n1 apply 1@1 a                                                | a b c | 3 | 1
        4 n1 truncate 2; 5 n1 append 2@2 d                              | a d - | 2 | 0
        4 n1 accepted 2@2 d                                             | a d c | 3 | 0
        4 n1 snapshot 2@1                                               | a b c | 3 | 0
        4 n1 install 5@2                                                | - - - | 5 | 5
        4 n1 apply 1@1 a; 5 n1 crashed                                  | a b c | 3 | 1
        4 n1 apply 1@1 a; 5 n1 crashed; 6 n1 restarted; 6 n1 recover 2  | a b - | 2 | 0
        5 n1 crashed; 6 n1 restarted; 6 n1 follower 0                   | - - - | 0 | 0
        5 n1 crashed; 6 n1 restarted                                    | - - - | 0 | 0
        5 n1 crashed; 6 n1 restarted; 7 n1 crashed                      | a b c | 3 | 0
        """)
    void theLogFollowsTheFacts(String then, String entries, long last, long applied) {
        ReplicaState state = state(
                "1 n1 append 1@1 a; 2 n1 append 2@1 b; 3 n1 append 3@1 c; " + then, SimTime.NEVER);

        assertThat(LongStream.rangeClosed(1, 3)
                        .mapToObj(position -> {
                            Fact.Append entry = state.entry(position);
                            return entry == null ? "-" : entry.content().text();
                        })
                        .collect(Collectors.joining(" ")))
                .isEqualTo(entries);
        assertThat(state.lastEntry().position()).isEqualTo(last);
        assertThat(state.applied().position()).isEqualTo(applied);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5 n1 taken 2@1                            | [2@1]      | false
        5 n1 taken 3@1                            | [1@1]      | false
        5 n1 beside 2@1                           | [1@1, 2@1] | false
        5 n1 dropped 1@1                          | []         | false
        5 n1 hinted 2@1; 6 n1 discarded 2@1       | [1@1]      | false
        5 n1 hinted 2@1; 5 n1 hinted 2@1; 6 n1 discarded 2@1   | [1@1] | true
        5 n1 taken 2@1; 6 n1 crashed; 7 n1 restarted with 1@1  | [1@1] | false
        5 n1 hinted 2@1; 6 n1 crashed; 7 n1 restarted empty    | []    | false
        """)
    void theVersionsFollowTheFacts(String then, String versions, boolean hint) {
        ReplicaState state = state(WRITES + "4 n1 taken 1@1; " + then, SimTime.NEVER);

        assertThat(state.versions("x")).hasToString(versions);
        assertThat(state.keepsHint(new Version(1, 2))).isEqualTo(hint);
    }

    @Test
    void aVersionBelongsToTheObjectThatTheNodeNames() {
        Version version = new Version(1, 1);
        Fact.Stored.Content content = new Fact.Stored.Content("x", Value.of(1));
        ClusterTimeline timeline = timeline(
                new Noted(
                        1,
                        N1,
                        new Fact.Written(
                                version, new NodeId("c1"), new Command.Write("y", 2), Value.of(2))),
                new Noted(2, N1, new Fact.Stored(version, Fact.Stored.Holding.TAKEN, content)));
        ReplicaState state =
                Objects.requireNonNull(timeline.replay(SimTime.NEVER, observer).get(N1));

        assertThat(state.versions("x")).containsExactly(version);
        assertThat(state.versions("y")).isEmpty();
    }

    @Test
    void aReplayIncludesTheEventsOfItsLastInstant() {
        ReplicaState state =
                state("1 n1 append 1@1 a; 2 n1 append 2@1 b; 3 n1 append 3@1 c", SimTime.millis(2));

        assertThat(state.lastEntry()).isEqualTo(new Version(1, 2));
    }

    @Test
    void aNodeHasRecoveredWhenItHandlesItsFirstInput() {
        timeline(
                        change(1, Change.CRASHED),
                        change(2, Change.RESTARTED),
                        new Noted(
                                SimTime.millis(3), N1, new Fact.Snapshot(new Version(1, 4), true)),
                        new Noted(SimTime.millis(4), N1, new Fact.Commit(5), 1))
                .replay(SimTime.NEVER, observer);

        assertThat(heard)
                .containsExactly(
                        "state is the snapshot of 4@1 while starting",
                        "recovered with 4",
                        "commit 5");
    }

    @Test
    void onlyAReplayBeyondTheEndShowsTheDisksOfNodesThatAreDown() {
        List<Insight> onDisks = List.of(
                change(3, Change.RESTARTED), new Noted(SimTime.millis(3), N1, new Fact.Recover(1)));
        ClusterTimeline timeline =
                new ClusterTimeline(trace("1 n1 append 1@1 a; 2 n1 append 2@1 b; 3 n1 crashed")
                        .with(new Aftermath(onDisks, Collections.emptySortedSet())));

        timeline.replay(SimTime.millis(3), observer);
        assertThat(heard).hasSize(2);

        timeline.replay(SimTime.NEVER, observer);
        assertThat(heard).endsWith("recovered with 1");
    }

    private ReplicaState state(String trace, long untilNanos) {
        return Objects.requireNonNull(
                timeline(trace).replay(untilNanos, observer).get(N1));
    }

    private static Trace trace(String lines) {
        return TraceText.parse(lines.replace("; ", "\n"));
    }

    private static ClusterTimeline timeline(String lines) {
        return new ClusterTimeline(trace(lines));
    }

    private static ClusterTimeline timeline(TraceEvent... events) {
        return new ClusterTimeline(new Trace(List.of(events), ""));
    }

    private static ProcessChanged change(long millis, Change change) {
        return new ProcessChanged(SimTime.millis(millis), N1, change);
    }

    private static FaultChanged fault(long millis, int number, boolean began) {
        return TraceText.fault(SimTime.millis(millis), number, began, "loss");
    }

    private static String text(List<? extends Span<?>> spans) {
        return spans.stream().map(span -> text(span)).collect(Collectors.joining(", "));
    }

    /** {@code n1 3-5} in milliseconds, {@code n1 3-} without an end. */
    private static String text(@Nullable Span<?> span) {
        return span == null
                ? ""
                : span.began().place() + " " + span.fromNanos() / SimTime.MILLI + "-"
                        + (span.ended() == null
                                ? ""
                                : Long.toString(span.toNanos() / SimTime.MILLI));
    }

    @Test
    void anEpochIsElectedOnceAndTiesKeepTheOrderOfTheTrace() {
        ClusterTimeline timeline =
                timeline("1 n2 leader 1; 1 n1 leader 1; 3 n3 candidate 2; 4 n3 leader 2");

        assertThat(text(timeline.elections())).isEqualTo("n2 1-, n3 4-");
        assertThat(text(timeline.rolesAsNoted())).isEqualTo("n2 1-, n1 1-, n3 3-4, n3 4-");
    }

    @Test
    void aPauseIsAStopButNoCrash() {
        ClusterTimeline timeline =
                timeline("1 n1 crashed; 3 n1 restarted; 4 n1 paused; 5 n1 resumed; 7 n1 crashed");
        NodeId node = new NodeId("n1");

        assertThat(text(timeline.crashes(node, SimTime.millis(1)).toList()))
                .isEqualTo("n1 1-3, n1 7-");
        assertThat(text(timeline.crashes(node, SimTime.millis(2)).toList())).isEqualTo("n1 7-");
        assertThat(timeline.stoppedNanos(node, SimTime.millis(2), SimTime.millis(9)))
                .isEqualTo(SimTime.millis(4));
    }
}
