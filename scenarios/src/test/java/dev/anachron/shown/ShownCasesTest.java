package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Story;
import dev.anachron.page.VariantView;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.view.PictureKind;
import dev.anachron.picture.view.summary.SummaryPicture;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each file says in its first line what is right. */
@Tag("long")
class ShownCasesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            read-ends-outage         | longest outage 8 s (writes of c)                  | The longest outage took 1
            step-outage              | got no answer for 400 ms                            | longest outage 1 s
            story-of-another-variant | In ‘cured’, no read was stale. But the longest outage took 2 s (r) | In ‘base’ (reads: local
            twenty-one-faults        | 'leader' in the crash matched none                  | Exception
            backwards                | reads went back in time                             | No read went back
            idle-advice              | omar asked n3 at 2.100 s, but n1 answered           | routing: roaming
            leader-lost              | The longest outage took 5.3 s                       | leader changes 0
            nobody-waited            | The read of x by ida returned 1                     | got no answer
            expired-tombstone        | a tombstone, but it had expired after 10 s                                   | looked only at
            lost-hint                | n2 kept a hint for n1                               | No read went back
            one-link                 | n1 was cut off from n3                              | n1 was cut off, and
            slow-flushes             | 713 ms                                              | No violation was found
            sticky-standby           | All reads went to the leader                        | Exception
            two-leaders              | only until its session ends                         | No violation was found
            two-halves               | n1 was cut off from n3                              | The write quorum (n3) and the read quorum (n1) did not overlap. But
            idle-client              | Held in this run                                    | n2 served no
            asked-not-expected       | Held in this run: nothing-lost                      | nothing to measure
            refused-late-write       | Held in this run: mutual-exclusion                  | Untested
            added-twice              | The last read was too high by 10                    | additions too many
            twice-and-stale          | took effect twice                                 | before it had applied
            siblings-and-stale       | got a stale read                                    | without having read
            pre-votes                | The leader did not change                           | no time
            outage-before-good-news  | longest outage 807 ms (writes of c1)                | No acknowledged
            only-an-election         | Leader changes 1                                    | No violation
            many-lost                | 19 acknowledged writes were lost                    | An acknowledged write
            clock-before-zero        | showed a time before the start                      | although
            answers-lost             | unable to get an answer through                     | out of reach
            scripted-release         | alice release lock                                  | token=-1
            refused-after-pause      | Refused after 2 s                                   | Timed out
            never-acknowledged       | had been acknowledged or read                       | An acknowledged change was lost
            no-repair                | had found B out of date, but had not repaired it    | hint
            timeout-picks-leader     | The write x=2 by ann got no result                  | lost the election
            """)
    void theTerminalSaysWhatHappened(String file, String said, String unsaid) throws Exception {
        assertThat(Shown.ofFile(file).terminal()).contains(said).doesNotContain(unsaid);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            retried-after-others | Other transactions had committed meanwhile | No violation was found
            lost-repair          | Repair                                     | had not repaired
            """)
    void theWholeStorySaysWhatHappened(String file, String said, String unsaid) throws Exception {
        assertThat(Shown.ofFile(file).details()).contains(said).doesNotContain(unsaid);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            cure-picture    | sticky | ARROWS | c2 reads       | c1 adds
            saved           | base   | LOGS   | n1             | saved
            arrow-wrong-way | base   | MESSAGES | ; Get x; has nil (302 ms); has nil (301 ms) | Get x (30
            backwards       | base   | ARROWS | went back!     | old!
            nobody-waited   | base   | STEPS  | ida: read x    | no answer
            typical-write   | base   | MESSAGES | ok (107 ms)  | (8 ms)
            typical-read    | base   | MESSAGES | n3; fan      | write x
            asked-not-expected | base | MESSAGES | read likes → 46 | → 15
            added-once      | base   | STEPS  | n1 got it       | Stale!
            pre-votes       | base   | OUTAGE | asks for pre-votes | asks for votes
            both-sides      | base   | OUTAGE | west           | read quorum
            last-read       | base   | MESSAGES | read likes → 32 | west
            survived        | base   | MESSAGES | 3.927 s        | 1.755 s
            compared-replies | base  | MESSAGES | read x → 4 (30 ms) | from n1
            self-promotion  | base   | ARROWS | n3 takes over without 17 | elected
            cache           | base   | STEPS  | Stale!         | no answer
            """)
    void theFirstPictureShowsIt(
            String file, String variant, PictureKind kind, String shown, String absent)
            throws Exception {
        VariantView view = Shown.ofFile(file).variant(variant);
        SummaryPicture picture = kind == PictureKind.STEPS ? view.steps() : view.glance();
        assertThat(picture.kind()).isEqualTo(kind);
        assertThat(Shown.words(picture.drawing())).contains(shown).doesNotContain(absent);
    }

    @ParameterizedTest(name = "{0}, about {1}")
    @CsvSource(delimiter = '|', textBlock = """
            cost-hides-loss     | throughput       | Why it was violated | VERSIONS | The throughput was
            cost-hides-loss     | latency.read.p50 | Why it was violated | MESSAGES | The median read
            available-but-stale | availability     | Why it was violated | OUTAGE   | Clients were served 100 %
            available-but-stale | latency.read.p50 | What was waited for | MESSAGES | The median read
            """)
    void storyPictureAndLeadingSentenceAreChosenSeparately(
            String file, String about, String story, PictureKind picture, String lead)
            throws Exception {
        Shown shown = Shown.ofFile(file, "about=" + about);
        assertThat(Story.of(shown.report().main(), shown.report()).title()).isEqualTo(story);
        assertThat(shown.variant("base").glance().kind()).isEqualTo(picture);
        assertThat(shown.page().bareAnswer()).startsWith(lead);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            cause-before-last-step  | 3 | The quorums did not overlap.                                | In the last step
            cause-beside-outage     | 4 | lacked the write. n2 used each copy for 5 s (its time to live). | No acknowledged
            outage-before-good-news | 2 | 10 of 61 reads were stale, by up to 792 ms.                 | No acknowledged
            only-an-outage          | 3 | In ‘rc’, the longest outage took 1.1 s (c1).                | No violation
            """)
    void theAnswerHasRoomForWhatMatters(String file, int sentences, String said, String unsaid)
            throws Exception {
        String answer = Shown.ofFile(file).page().bareAnswer();
        assertThat(answer).contains(said).doesNotContain(unsaid);
        assertThat(answer.split("\\. ", -1)).hasSizeLessThanOrEqualTo(sentences);
    }

    @Test
    void theAnswerOfAScriptNamesAStepThatWaitedLong() throws Exception {
        assertThat(Shown.ofFile("slow-step").page().bareAnswer())
                .contains("Earlier, the write x=2 by ann was acknowledged after 2.8 s.");
        assertThat(Shown.ofFile("slow-step", "faults=[]").page().bareAnswer())
                .doesNotContain("Earlier");
    }

    @Test
    void eachReplyThatAClientComparedHasItsValue() throws Exception {
        Drawing picture =
                Shown.ofFile("compared-replies").variant("base").glance().drawing();
        assertThat(Shown.words(picture).split("; "))
                .filteredOn(label -> label.matches("ok: [45]"))
                .containsExactlyInAnyOrder("ok: 4", "ok: 4", "ok: 5");
    }

    @Test
    void theTableOfAFailedScriptHasItsLastStep() throws Exception {
        assertThat(Shown.ofFile("expired-tombstone").terminal())
                .containsPattern("app read item .*Stale by 22 s");
    }

    @Test
    void ifNoRequestIsAnsweredDuringTheFaultThePictureShowsOneCloseToIt() throws Exception {
        assertThat(Shown.words(Shown.ofFile("typical-near-fault")
                        .variant("base")
                        .glance()
                        .drawing()))
                .containsPattern("1\\.[89]\\d\\d s");
    }

    @Test
    void theTableNamesTheVariantWhoseLeaderChanged() throws Exception {
        assertThat(Shown.ofFile("returning-follower").terminal())
                .contains("leader changes longest outage base 1 217 ms (app) pre-vote 0 none");
        assertThat(Shown.ofFile("returning-follower", "cluster.settings.pre-vote=true")
                        .page()
                        .bareAnswer())
                .doesNotContain("the leader");
    }

    @Test
    void stepsStandInTheOrderOfTheirNotesAndShowWhatOverlaps() throws Exception {
        VariantView view = Shown.ofFile("overlapping-steps").variant("base");
        assertThat(Shown.words(view.steps().drawing()))
                .containsSubsequence(
                        "First.",
                        "Second.",
                        "c1: write x=1 waits.; –; –; –;",
                        "c3: write x=2 was acknowledged")
                .containsOnlyOnce("The message loss ends.");
    }

    @ParameterizedTest
    @CsvSource({"durability, STEPS", "agreement, ARROWS", "termination, ARROWS"})
    void aQuestionAboutConsensusGetsItsMessages(String about, PictureKind kind) throws Exception {
        assertThat(Shown.ofFile("overlapping-steps", "about=" + about)
                        .variant("base")
                        .glance()
                        .kind())
                .isEqualTo(kind);
    }

    @Test
    void anOutageIsFollowedByItsCause() throws Exception {
        assertThat(Shown.ofFile("good-news-first").page().bareAnswer())
                .contains("The longest outage took 3.2 s (app). n3 waited for the votes")
                .contains("No read was stale, and no acknowledged write was lost.");
    }

    @Test
    void thePageHasTheReservationOfTheTerminal() throws Exception {
        assertThat(Shown.ofFile("page-drops-reservation").page().bareAnswer())
                .contains("nothing put stale-reads to the test");
    }

    @Test
    void aCureOfReadsThatGoBackSaysThatNoneDid() throws Exception {
        assertThat(Shown.ofFile("backwards", "clients.fan.sees=[n3]", "about=monotonic-reads")
                        .page()
                        .bareAnswer())
                .contains("No read went back in time.");
    }

    @Test
    void theOverviewMarksOnlyWhatWentBack() throws Exception {
        assertThat(overview("never-backwards")).doesNotContain("backwards");
    }

    @Test
    void theOverviewNamesPromisesAsTheTableDoes() throws Exception {
        assertThat(overview("only-cure-broke").split("linearizab", -1)).hasSize(3);
    }

    static String overview(String file) throws Exception {
        return Shown.words(Shown.ofFile(file).page().overview().drawing("case"));
    }

    @Test
    void longValuesCanBeToldApartInTheCells() throws Exception {
        Drawing steps = Shown.ofFile("long-values").page().shown().steps().drawing();
        assertThat(steps.texts().stream()
                        .map(Text::words)
                        .filter(words -> words.startsWith("\""))
                        .distinct())
                .hasSizeGreaterThan(1);
    }

    @Test
    void valuesThatWereNotRecordedAreNotGuessed() throws Exception {
        assertThat(Shown.ofFile("states-not-recorded").page().shown().steps())
                .isEqualTo(SummaryPicture.NONE);
    }

    @ParameterizedTest
    @CsvSource({"10, 7, true", "11, 7, false", "10, 8, false"})
    void stepsAreDrawnWithinTheStatedLimits(int steps, int nodes, boolean drawn) throws Exception {
        String script = IntStream.rangeClosed(1, steps)
                .mapToObj(i -> "  - { at: %d00ms, client: c, write: { x: %d } }\n".formatted(i, i))
                .collect(Collectors.joining());
        Shown shown = Shown.of(
                "duration: 2s\ncluster: { protocol: quorum, nodes: %d }\nclients: [{ name: c }]\nscript:\n%s"
                        .formatted(nodes, script));
        assertThat(shown.page().shown().glance().kind() == PictureKind.STEPS).isEqualTo(drawn);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource(delimiter = '|', textBlock = """
            quorum, settings: { write-quorum: 2 } | crash: n3                   | n1 n2
            quorum, settings: { write-quorum: 2 } | partition: [[n1, n3], [n2]] | n1 n3
            raft                                  | crash: n3                   | n1 n2
            raft                                  | partition: [[n1, n3], [n2]] | n1 n3
            """)
    void aFrameGoesRoundTheNodesThatAnswered(String protocol, String fault, String framed)
            throws Exception {
        Shown shown = Shown.of("""
                duration: 2s
                cluster: { nodes: 3, protocol: %s }
                clients: [{ name: c, sees: n1 }]
                script: [{ at: 1s, client: c, write: { x: 1 } }]
                faults: [%s{ at: 500ms, %s }]
                """.formatted(
                protocol, protocol.equals("raft") ? "{ at: 10ms, timeout: n1 }, " : "", fault));
        Drawing steps = shown.page().shown().steps().drawing();
        List<Box> frames = steps.marks().stream()
                .flatMap(mark -> mark instanceof Mark.Boxes drawn
                                && drawn.style() instanceof Style.Paint paint
                                && paint.pen() == Pen.THICK
                        ? drawn.boxes().stream()
                        : Stream.empty())
                .toList();
        assertThat(steps.texts().stream()
                        .filter(name -> name.words().matches("n\\d"))
                        .filter(name -> frames.stream()
                                .anyMatch(frame ->
                                        frame.x() < name.at().x() && name.at().x() < frame.right()))
                        .map(Text::words))
                .containsExactly(framed.split(" ", -1));
        assertThat(Shown.words(steps)).contains("A frame");
    }

    @Test
    void aScriptIsNotAnsweredWithTheAbsenceOfViolations() throws Exception {
        assertThat(Shown.ofFile("timeout-picks-leader", "faults.2.crash=n2")
                        .page()
                        .bareAnswer())
                .startsWith("The write x=2 by ann was acknowledged")
                .doesNotContain("No violation");
    }
}
