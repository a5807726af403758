package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.page.PageView;
import dev.anachron.player.Film;
import dev.anachron.player.Highlights;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts, stories and the player tell of the same harm, and of no other. */
class LossesAgreeTest {
    private static final String CART = "cart-read-before-merge";
    private static final String DIVIDED = """
            duration: 5s
            cluster:
              protocol: quorum
              nodes: 2
              settings: { read-quorum: 1, write-quorum: 1, versions: last-write-wins, anti-entropy: 200ms }
            clients: [{ name: a }, { name: b }]
            faults: [{ at: 1s, for: 2s, partition: [[n1, a], [n2, b]] }]
            expect: { lost-items: '= 0', returned-items: '= 0', lost-writes: '= 0' }
            """;

    @Test
    void anItemThatIsLostAfterTheLastReadIsCountedAndTold() throws Exception {
        Shown shown = Shown.ofFile(CART);

        assertThat(shown.report().main().measure("lost-writes")).isOne();
        assertThat(shown.report().main().measure("lost-items")).isOne();
        assertThat(shown.report().main().measure("returned-items")).isZero();
        assertThat(shown.terminal())
                .contains("insert cart=\"jam\" was lost")
                .doesNotContain("came back");
    }

    @Test
    void aLostItemCountsAlthoughItsCartIsNeverRead() throws Exception {
        Shown shown = Shown.of(DIVIDED + """
                script:
                  - { at: 200ms, client: a, asks: n1, read: other }
                  - { at: 1500ms, client: a, asks: n1, insert: { cart: jam } }
                  - { at: 2s, client: b, asks: n2, insert: { cart: egg } }
                """);

        assertThat(shown.report().main().measure("lost-writes")).isOne();
        assertThat(shown.report().main().measure("lost-items")).isOne();
        assertThat(shown.terminal()).contains("insert cart=\"jam\" was lost");
    }

    @Test
    void anItemThatIsAddedAgainAfterAStaleReadHasNotComeBack() throws Exception {
        Shown shown = Shown.of(DIVIDED + """
                script:
                  - { at: 500ms, client: a, asks: n1, insert: { cart: tea } }
                  - { at: 1500ms, client: b, asks: n2, remove: { cart: tea } }
                  - { at: 2500ms, client: a, asks: n1, read: cart }
                  - { at: 4s, client: a, asks: n1, insert: { cart: tea } }
                """);

        assertThat(shown.report().main().measure("returned-items")).isZero();
        assertThat(shown.terminal()).doesNotContain("came back");
    }

    /** The message also waits for 14 ms in the queue of n2. */
    @Test
    void aQueueIsNotPutDownToTheLink() throws Exception {
        Shown shown = Shown.of("""
                duration: 3s
                cluster: { protocol: quorum, nodes: 2, handler-time: 10ms, settings: { read-quorum: 1, write-quorum: 1 } }
                clients: [{ name: a }, { name: b }, { name: c }]
                network: { latency: 1ms, links: { n1-n2: 16ms } }
                script:
                  - { at: 1s, client: a, asks: n1, write: { x: 1 } }
                  - { at: 1020ms, client: b, asks: n2, read: x }
                  - { at: 1021ms, client: c, asks: n2, read: y }
                expect: { stale-reads: '= 0' }
                """);

        assertThat(shown.terminal()).contains("One Put message from n1 to n2 took 16 ms.");
    }

    @Test
    void anItemThatASiblingKeepsHasComeBack() throws Exception {
        Shown shown = Shown.ofFile(CART, "cluster.settings.versions=dotted");

        assertThat(shown.report().main().measure("lost-items")).isZero();
        assertThat(shown.report().main().measure("returned-items")).isOne();
    }

    @Test
    void aCardShowsASmallCartWhole() throws Exception {
        Film film = film(Shown.ofFile(CART, "cluster.settings.versions=dotted"));

        assertThat(film.words()).contains("{ \"jam\" \"tea\" }");
        assertThat(film.briefs()).isEmpty();
    }

    @Test
    void theAnswerAfterAnOutageIsNotMarkedAsWrong() throws Exception {
        assertThat(film(Shown.ofFile("fresh-after-outage")).operations().mark().stream())
                .contains((long) Highlights.PROOF)
                .doesNotContain((long) Highlights.OLD);
    }

    @Test
    void readsThatOnlyLackALostAdditionSaySo() throws Exception {
        assertThat(Shown.ofFile("lost-like", "about=stale-reads").terminal())
                .contains(
                        "118 of 149 reads were stale, by up to 235 ms (118 lacked only lost writes)");
    }

    /** Both reads come after the loss of 2. The second one misses 3, which is kept. */
    @Test
    void aReadThatLacksAKeptWriteIsNotPutDownToALoss() throws Exception {
        Shown shown = Shown.of("""
                about: stale-reads
                duration: 4s
                cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
                network: { latency: 2ms }
                clients: [{ name: ann }, { name: bob, consistency: eventual, sees: [n3] }]
                script:
                  - { at: 500ms, client: ann, write: { x: 1 } }
                  - { at: 1050ms, client: ann, write: { x: 2 } }
                  - { at: 2500ms, client: bob, read: x }
                  - { at: 3s, client: ann, asks: n2, write: { x: 3 } }
                  - { at: 3050ms, client: bob, read: x }
                faults:
                  - { at: 1s, for: 200ms, partition: [[n1, ann], [n2, n3, bob]] }
                  - { at: 1100ms, crash: n1 }
                  - { at: 2990ms, for: 100ms, loss: { share: 100%, from: n2, to: n3 } }
                """);

        assertThat(shown.terminal())
                .containsPattern(
                        "2 of 2 reads were stale, by up to \\S+ s \\(1 lacked only lost writes");
    }

    private static Film film(Shown shown) {
        List<Film> films = new ArrayList<>();
        PageView.of(shown.report(), film -> {
            films.add(film);
            return "";
        });
        return films.getFirst();
    }
}
