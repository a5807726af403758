package dev.anachron.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Requests;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.testing.NodeBench;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A router, message by message. x is kept by s1, which is a1 a2 a3, and y by s2, which is b1 b2 b3.
 */
class RouterTest {
    private static final Tcp NOTHING_LOST = new Tcp() {
        @Override
        public long mark() {
            return 0;
        }

        @Override
        public boolean mayHaveLost(NodeId node, long mark) {
            return false;
        }

        @Override
        public boolean isUnderWay(NodeId connection, NodeId node) {
            return false;
        }
    };

    private static final Shards SHARDS = Shards.of(Shards.evenly(
            Stream.of("a1", "a2", "a3", "b1", "b2", "b3").map(NodeId::new).toList(), 2));

    private static final Protocol ROUTING = new Protocol() {
        @Override
        public String name() {
            return "routing";
        }

        @Override
        public String summary() {
            return "A router alone.";
        }

        @Override
        public List<Setting> settings() {
            return List.of();
        }

        @Override
        public Node create(NodeContext context) {
            return new Router(
                    context,
                    SHARDS,
                    new Reach(
                            SHARDS,
                            SHARDS.all().stream()
                                    .flatMap(shard -> shard.nodes().stream())
                                    .toList(),
                            Map.of(),
                            false),
                    false,
                    NOTHING_LOST,
                    client -> Insistence.USUAL);
        }
    };

    /** It is called n1. */
    private final NodeBench router = new NodeBench(ROUTING, Settings.of(Map.of()), 1);

    private static Request write(String key, long serial, long attempt) {
        return asks(new Command.Write(key, 7), serial, attempt, Version.NONE);
    }

    private static Request asks(Command command, long serial, long attempt, Version atLeast) {
        ConsistencyLevel level =
                command.readsOnly() ? ConsistencyLevel.EVENTUAL : ConsistencyLevel.STRONG;
        return Requests.of(new NodeId("c1"), serial, attempt, command, level, atLeast);
    }

    private static Routed answers(Response response) {
        return new Routed(new NodeId("c1"), response);
    }

    private static Response redirect(long attempt, String leader) {
        return new Response.Redirect(1, attempt, new NodeId(leader));
    }

    private static Response done(long attempt) {
        return new Response.Done(1, attempt, Value.of(7), new Version(1, 1), new Version(1, 1));
    }

    @Test
    void findsTheShardAndItsLeaderAndRemembersWhoThatIs() {
        assertThat(router.hears("c1", write("x", 1, 1)))
                .containsExactly("→a1 Request #1 write x=7 of c1");
        assertThat(router.hears("a1", answers(redirect(1, "a3"))))
                .containsExactly("→a3 Request #1 write x=7 of c1");
        assertThat(router.hears("a3", answers(done(1))))
                .containsExactly("→c1 Done #1 7 from 1@1 at 1@1 beyond a3");
        assertThat(router.hears("c1", write("x", 2, 1)))
                .containsExactly("→a3 Request #2 write x=7 of c1");
        assertThat(router.hears("c1", write("y", 3, 1)))
                .containsExactly("→b1 Request #3 write y=7 of c1");
    }

    @Test
    void passesOnWhatTheSessionHasSeenAndAsksAnotherReplicaThatMayHaveIt() {
        Version seen = new Version(1, 9);
        Response behind = new Response.Behind(1, 1, new Version(1, 4));
        List<String> asked = router.hears("c1", asks(new Command.Read("x"), 1, 1, seen));
        for (int i = 1; i <= 3; i++) {
            assertThat(asked)
                    .singleElement()
                    .asString()
                    .matches("→a[123] Request #1 read x eventual at-least=9@1 of c1");
            asked = router.hears(asked.get(0).substring(1, 3), answers(behind));
        }
        assertThat(asked)
                .as("all of them are behind: the client has to wait")
                .singleElement()
                .asString()
                .startsWith("→c1 Behind #1 at 4@1");
    }

    /** Else its client would believe that nothing had happened. */
    @Test
    void aRefusalCountsOnlyWhileNobodyElseIsAsked() {
        router.hears("c1", write("x", 1, 1));
        router.hears("a1", answers(redirect(1, "a2")));
        assertThat(router.hears("a1", answers(redirect(1, "a2")))).as("twice").isEmpty();
        assertThat(router.hears("c1", write("x", 1, 2)))
                .as("a2 has not answered")
                .containsExactly("→a3 Request #1 write x=7 attempt 2 of c1");
        assertThat(router.hears("c1", write("x", 1, 1))).as("late").isEmpty();
        assertThat(router.hears("a2", answers(redirect(1, "a1")))).isEmpty();
        assertThat(router.hears("a2", answers(done(1)))).as("done is done").hasSize(1);
    }

    @Test
    void aCrashCostsTheAnswersThatWereUnderWayAndNothingElse() {
        router.hears("c1", write("x", 1, 1));
        router.restart();
        assertThat(router.hears("a1", answers(done(1)))).isEmpty();
        assertThat(router.hears("c1", write("x", 1, 2)))
                .containsExactly("→a1 Request #1 write x=7 attempt 2 of c1");
    }
}
