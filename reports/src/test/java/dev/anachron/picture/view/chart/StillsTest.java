package dev.anachron.picture.view.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.picture.figure.FigureText;
import dev.anachron.picture.view.chart.cluster.ClusterChart;
import dev.anachron.picture.view.chart.operations.SameMomentComparison;
import dev.anachron.picture.view.chart.state.StateChart;
import org.junit.jupiter.api.Test;

/** Nodes at the moments that matter, mark by mark. */
class StillsTest {
    @Test
    void theClusterBeforeAndAfter() {
        assertThat(FigureText.of(new ClusterChart().draw(SampleMessages.lostEntry())))
                .isEqualTo("""
                title: The cluster when it mattered · base
                subtitle: leader-completeness is violated; n1 and n2 each believed that it led
                alt: The cluster at 600ms: n2: leader in 2. n1 leader, term 1; n2 leader, term 2; n3 .
                x: bare 0 .. 880
                y: bare -185 .. 185
                band: 0 .. 432 300ms: n1: committed 2@1 write x=2
                band: 448 .. 880 600ms: n2: leader in 2
                ways down thin
                  216 156 to 361 -156
                  216 156 to 71 -156
                  361 -156 to 71 -156
                  664 156 to 519 -156
                ways "cut" fault
                  664 156 to 809 -156
                  809 -156 to 519 -156
                ways mark dashed
                  664 156 to 809 -156
                  809 -156 to 519 -156
                points mark cross
                  736.5 0 !
                  704.6 -156 !
                cells "believes that it leads" leader 126 x 46
                  216 156 ! "n1" "leader, term 1"
                  664 156 ! "n1" "leader, term 1"
                  809 -156 ! "n2" "leader, term 2"
                cells down 126 x 46
                  361 -156 "n2" "follower"
                  71 -156 "n3"
                  519 -156 "n3"
                points "message between nodes" faint diamond
                  574.1 -37.44 ! "Beat"
                """);
    }

    @Test
    void theLogsWhereTheyPart() {
        assertThat(FigureText.of(new StateChart().draw(SampleMessages.lostEntry())))
                .isEqualTo("""
                title: What each node had when it mattered · base
                subtitle: framed: the node knows it to be committed; leader-completeness is violated
                alt: What the nodes had in the end; n1, 1@1 x=1, 2@1 x=2; n2, 1@1 x=1, 2@2 no-op; n3.
                x: bare 0 .. 6.2
                y: lanes n1, n2, n3
                band: 0 .. 3 300ms: n1: committed 2@1 write x=2
                band: 3.2 .. 6.2 600ms: n2: leader in 2
                cells third 0.94 x 0.86
                  0.5 0 ! "1@1" "x=1"
                  1.5 0 ! "2@1" "x=2"
                  0.5 1 "1@1" "x=1"
                  3.7 0 ! "1@1" "x=1"
                  4.7 0 ! "2@1" "x=2"
                  3.7 1 "1@1" "x=1"
                cells faint 0.94 x 0.86
                  0.5 2 "no data"
                  3.7 2 "no data"
                cells fourth 0.94 x 0.86
                  4.7 1 "2@2" "no-op"
                """);
    }

    @Test
    void theClientThatWasMisledInEveryVariant() {
        assertThat(FigureText.of(
                        new SameMomentComparison().draw(SampleRuns.wrongRead()).orElseThrow()))
                .isEqualTo("""
                title: The moment of the violation, in every variant
                subtitle: base: linearizability is violated
                alt: Operations of c1 in 2 variants, from 3.401000s to 4.201000s; c1 read x → nil violated the promise.
                x: time [s] linear 3.401 .. 4.201
                y: lanes base · c1, idle · c1
                band: 3.401 .. 4.201 partition n1 | n2 n3
                guide: 4.001 violated here
                spans "stale read" violation full
                  lane 0: 4 .. 4.001 "read x → nil"
                spans "timed out or given up" indeterminate thin
                  lane 0: 3.401 .. 3.5
                """);
        assertThat(new SameMomentComparison().draw(SampleRuns.report(SampleRuns.small())))
                .as("where nothing broke")
                .isEmpty();
    }

    /** The write that was under way goes on; it had been read, so its end proves nothing. */
    @Test
    void aReadThatWentBackBrokeThePromiseWhenItReturned() {
        assertThat(FigureText.of(new SameMomentComparison()
                        .draw(SampleRuns.report(SampleMessages.inversion()))
                        .orElseThrow()))
                .contains("guide: 1.702 violated here")
                .contains("""
                        spans "wrong read" violation full
                          lane 0: 1.7 .. 1.702 "read x → 1"
                        """);
    }

    @Test
    void whoDoesNotHaveAnObjectYetStandsThereWithNothing() {
        assertThat(FigureText.of(new StateChart().draw(SampleMessages.inversion())))
                .contains("y: lanes n1, n2, n3\n", "\"x = –\"");
    }
}
