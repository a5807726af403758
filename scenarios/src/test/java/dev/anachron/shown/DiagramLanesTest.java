package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.library.Library;
import dev.anachron.page.AnySlide;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style.Paint;
import dev.anachron.picture.view.messages.DiagramPicture;
import dev.anachron.picture.view.messages.LaneState;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.Cure;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.Shortening;
import dev.anachron.report.messages.SlideContent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the lanes and arrows of space-time diagrams say. */
@Tag("long")
class DiagramLanesTest {
    private static final String QUORUM = """
            duration: 1s
            network: { latency: 2ms }
            cluster: { protocol: quorum, nodes: 3 }
            clients: [{ name: ann, sees: n1 }, { name: bob, sees: n1 }]
            script:
              - { at: 100ms, client: ann, write: { x: 1 } }
              - { at: 200ms, client: bob, write: { x: 2 } }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            same-beginning       | n3 | x="The exam…in room 101"; x="The exam…in room 202"
            unseen-removal       | S2 | x=1 in log; x=1 gone*
            two-keys             | n1 | a=1; a=1, b=2
            commit               | db2 | voted, waits for coord; committed
            commit               | coord | voted, waits for the others; committed; down
            stored-nowhere       | n3 | x=1 in log; down; x=1 gone
            cut-carts-look-equal | n1 | cart={ "apric…}; cart={ "apric…"tea" }; cart={ "apric…"tea" "wine" }
            """)
    void aLaneSaysWhatChanged(String name, String lane, String bars) throws Exception {
        Report report = Shown.ofFile("lane-" + name).report();
        assertThat(String.join("; ", bars(diagram(report), lane))).isEqualTo(bars);
        DiagramsAreTrueTest.check(name, report);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lie-without-label | Order retreat
            zab-election      | Notification vote=n2(1,0:0)
            stored-nowhere    | AppendEntries
            """)
    void anArrowSays(String name, String label) throws Exception {
        assertThat(diagram(Shown.ofFile("lane-" + name).report()).arrows())
                .extracting(Arrow::label)
                .contains(label);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gc-pause-lock   | c1 2.023s, c1 3.3s | no-fencing    | lock | c1's lease expired, c2 has it
            patroni-lock    | c1 4.011s          | lock          | p1   | lease expired
            patroni-lock    | c1 4.011s          | cut-off-alone | p2   | has a lease
            patroni-lock    | c1 4.011s          | lock          | e1   | watcher: no data
            split-vote      | election 100ms     | equal         | n2   | candidate, term 1
            split-vote      | election 100ms     | random        | n1   | leader, term 1
            joint-consensus | c1 2.872s          | joint         | n1   | members: n1 n2 n3
            joint-consensus | c1 2.872s          | joint         | n3   | n1 n2 n3 → n1 n2 n3 n4 n5
            joint-consensus | c1 2.872s          | in-one-step   | n3   | 5 members
            """)
    void aLaneShowsTheDecidingFact(
            String name, String arrows, String variant, String lane, String fact) throws Exception {
        Report report = Shown.of(
                        new Library().find(name).text(),
                        "slides=[{ arrows: [%s], variants: [%s] }]".formatted(arrows, variant))
                .report();

        assertThat(bars(diagram(report), lane)).anyMatch(bar -> bar.contains(fact));
    }

    @Test
    void equalMembersAreNotShown() throws Exception {
        Report report = Shown.of("""
                duration: 2s
                cluster: { protocol: raft, nodes: 3, settings: { learners: 1 } }
                clients: [{ name: ann }]
                script: [{ at: 1s, client: ann, write: { x: 1 } }]
                slides: [{ arrows: ann 1s }]
                """).report();

        assertThat(bars(diagram(report), "n3").getFirst()).isEqualTo("learner: no vote");
    }

    @Test
    void theLanesOfAnOutageNameLearnersAndWitnesses() throws Exception {
        Shown shown = Shown.of(new Library().find("who-counts").text(), "slides=[]");

        assertThat(shown.page().slides().all())
                .map(one -> Shown.words(one.slide().drawing()))
                .anyMatch(words ->
                        words.contains("learner: no vote") && words.contains("witness: no data"));
    }

    @Test
    void anAbortIsShown() throws Exception {
        Report report = Shown.of("""
                duration: 3s
                cluster: { protocol: transactions, nodes: [db1, db2] }
                clients: [{ name: app, timeout: 2s, retry: 5s }]
                script: [{ at: 10ms, client: app, transaction: [write db1-a=1, write db2-b=1] }]
                faults: [{ at: 0s, loss: { share: 100%, type: Prepare } }]
                slides: [{ arrows: app 10ms }]
                """).report();

        assertThat(bars(diagram(report), "db1")).contains("aborted");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            two-keys       | n1 | a=1, b=2; + b=2
            livelock       | S2 | promised 11; prom. 11
            unseen-removal | S2 | x=1 in log; 1 in log
            versions       | Sx | k="D5", [Sx:3 Sy:1 Sz:1]; "D5", [Sx:3 Sy:1 Sz:1]
            """)
    void aShorterWordingIsWholeAndKeepsTheValue(String name, String lane, String forms)
            throws Exception {
        assertThat(wordings(diagram(Shown.ofFile("lane-" + name).report()), lane))
                .contains(List.of(forms.split("; ")));
    }

    @Test
    void aLongTextIsNotCutWithinANumber() {
        assertThat(Shortening.of("{ 18801 18902 19003 19104 19205 }", 22))
                .isEqualTo("{ 18801 … 19205 }");
    }

    @Test
    void onlyASnapshotHasTheColourOfOne() throws Exception {
        Drawing drawing = Shown.ofFile("lane-snapshot")
                .page()
                .slides()
                .aimed()
                .getFirst()
                .slide()
                .picture();

        assertThat(colourBehind("snapshot", drawing))
                .isNotIn(colourBehind("ends at", drawing), colourBehind("down", drawing));
    }

    @Test
    void aNodeThatKeepsAHintIsNotCalledAReplica() throws Exception {
        assertThat(Shown.words(Shown.ofFile("lane-hint")
                        .page()
                        .slides()
                        .aimed()
                        .getLast()
                        .slide()
                        .picture()))
                .contains("hint for A", "down")
                .doesNotContain("replica");
    }

    private static Role colourBehind(String words, Drawing drawing) {
        Box text = drawing.texts().stream()
                .filter(one -> one.words().equals(words))
                .findFirst()
                .orElseThrow()
                .box();
        return Mark.simple(drawing.marks()).stream()
                .filter(mark -> mark instanceof Mark.Boxes some
                        && some.boxes().stream().anyMatch(text::overlaps))
                .map(mark -> ((Paint) mark.style()).role())
                .toList()
                .getLast();
    }

    @Test
    void aNodeThatRestartsWithItsValueHasNotLostIt() throws Exception {
        Report report = Shown.of(
                        new Library().find("merged-likes").text(),
                        "slides=[{ arrows: [bob 65ms, ada 70ms, eve 6s], variants: [greatest-sum] }]")
                .report();
        assertThat(bars(diagram(report), "n3")).contains("down").doesNotContain("no likes");
    }

    @Test
    void anEntryThatAHiddenMessageRemovedHasANote() throws Exception {
        Shown shown = Shown.of(new Library().find("jam-and-flood").text());
        assertThat(bars(diagram(shown.report()), "n1")).last().asString().endsWith(" gone*");
        assertThat(shown.page().slides().onPage())
                .as("halves that differ only in that entry are a pair")
                .singleElement()
                .matches(one -> Shown.words(one.slide().picture()).contains("* set by"));
    }

    @Test
    void aLaneNamesOneOfSeveralLocks() throws Exception {
        Report report = Shown.of("""
                duration: 1s
                cluster: { protocol: lock, nodes: [lock, storage] }
                clients: [{ name: ann }, { name: bob }]
                script:
                  - { at: 100ms, client: ann, acquire: a }
                  - { at: 200ms, client: bob, acquire: b }
                  - { at: 300ms, client: bob, release: b }
                slides: [{ arrows: [ann 100ms, bob 200ms, bob 300ms] }]
                """).report();
        assertThat(bars(diagram(report), "lock"))
                .containsExactly("ann has the lock", "b: bob has the lock", "b: lock free");
    }

    @Test
    void theEndOfASessionFreesNoLock() throws Exception {
        Shown shown = Shown.of(
                new Library().find("service-discovery").text(),
                "slides=[{ arrows: [c1 3s, c1 4.5s] }]");
        assertThat(Shown.words(shown.page().slides().aimed().get(0).slide().drawing()))
                .contains("zk3")
                .doesNotContain("lock");
    }

    @Test
    void theValueThatBeatsAWriteStaysAndHasANote() throws Exception {
        Report report = Shown.of(new Library().find("merged-profile").text(), "slides=[]")
                .report();
        assertThat(bars(diagram(report), "n1")).contains("x=1101*");
        assertThat(Shown.words(AnySlide.of(report, "", List.of(diagram(report))).picture()))
                .contains("* set by a message that is not drawn.");
    }

    @ParameterizedTest
    @CsvSource({"snapshot-rules", "when-chosen", "session-rules", "names-of-levels"})
    void aRestartAndTheEndOfAnEntryHaveWords(String name) throws Exception {
        DiagramsAreTrueTest.check(
                name, Shown.of(new Library().find(name).text()).report());
    }

    @Test
    void textsThatDifferInTheMiddleLookDifferent() {
        String text = "The exam of the first year is in room %s of the old building";
        List<String> texts = List.of(text.formatted(101), text.formatted(202));
        assertThat(Shortening.among(texts, texts.get(0), 24))
                .contains("101", "…")
                .hasSizeLessThan(26);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            last-write-wins | clock     | x=2, 0.202 s
            vector-clock    | own-count | x=2, [n1:2]
            dotted          | own-count | [n1:2 except n1:1]
            """)
    void aLaneShowsAVersion(String versions, String order, String bar) throws Exception {
        Report report = Shown.of(
                        QUORUM + "slides: [{ arrows: bob 200ms, lanes: { version of x: '' } }]",
                        "cluster.settings.versions=" + versions,
                        "cluster.settings.order=" + order)
                .report();
        assertThat(bars(diagram(report), "n2")).last().asString().endsWith(bar);
    }

    @Test
    void aFieldIsShownLateInALongRun() throws Exception {
        Report report = Shown.of("""
                duration: 400s
                cluster: { protocol: raft, nodes: 5 }
                faults: [{ at: 10ms, timeout: n1 }, { at: 333s, timeout: n2 }]
                slides: [{ arrows: election 333s, lanes: { voted for: vote } }]
                """).report();
        assertThat(String.join("; ", bars(diagram(report), "n3")))
                .containsSubsequence("vote n1", "vote n2");
    }

    @Test
    void onlyAFieldThatNoVariantHasGetsANotice() throws Exception {
        Report report = Shown.of(QUORUM + """
                variants: { log: { cluster.protocol: raft } }
                slides: [{ arrows: bob 200ms, variants: [base, log], lanes: { version of x: '', vote: '' } }]
                """).report();
        assertThat(SlideContent.of(report).get(0).notices())
                .filteredOn(notice -> notice.contains("'lanes'"))
                .singleElement()
                .asString()
                .contains("names 'vote'", "voted for", "version of x");
    }

    /** That of the first slide, or else of the failure. */
    private static MessageDiagram diagram(Report report) {
        return SlideContent.of(report).stream()
                .map(slide -> slide.diagrams().get(0))
                .findFirst()
                .or(() -> Cure.of(report).map(pair -> pair.failure()))
                .orElseGet(() -> MessageDiagram.of(report.main(), report.summary()));
    }

    private static List<String> bars(MessageDiagram diagram, String lane) {
        return wordings(diagram, lane).stream()
                .flatMap(all -> all.stream().limit(1))
                .toList();
    }

    private static List<List<String>> wordings(MessageDiagram diagram, String lane) {
        List<List<String>> bars = new ArrayList<>();
        LaneState before = null;
        for (LaneState state :
                new DiagramPicture(diagram).states(new NodeId(lane)).values()) {
            bars.add(state.wordings(before));
            before = state;
        }
        return bars;
    }
}
