package dev.anachron.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anachron.compat.Pair;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests as users write them, of a protocol with a mistake that a setting takes out or puts in. */
@Tag("long")
class AnachronTest {
    private static Trial pair(String earlyAck) {
        return Anachron.cluster(new Pair(), 2)
                .set("early-ack", earlyAck)
                .change("duration", "1s")
                .clients(2, "register", "50/s")
                .at("200ms")
                .lasting("500ms")
                .partition("n1 c1", "n2 c2")
                .seeds(1, 10);
    }

    @Test
    void raftKeepsItsPromisesThroughAPause() {
        Anachron.cluster("raft", 3)
                .set("reads", "read-index")
                .clients(2, "register", "20/s")
                .at("1s")
                .lasting("300ms")
                .pause("n2")
                .seeds(1, 3)
                .assertHolds("linearizable", "durability");
    }

    @Test
    void theRightOnePasses() {
        pair("false").assertHolds("durability");
    }

    @Test
    void theWrongOneFailsWithItsStoryAndItsPage() throws IOException {
        pair("true").assertBreaks("durability");
        try {
            pair("true").assertHolds("durability");
        } catch (AssertionError e) {
            assertThat(e)
                    .hasMessageStartingWith("durability violated with seed 1: ")
                    .hasMessageContaining(
                            "\n  0.200 s  A network partition of n1 and c1 from n2 and c2 began.")
                    .hasMessageContaining("was lost");
            String said = String.valueOf(e.getMessage());
            Path page = Path.of(URI.create(said.substring(said.indexOf("file:"))));
            assertThat(Files.readString(page)).contains("pair-test");
            return;
        }
        throw new AssertionError("the mistake was not found");
    }

    @Test
    void aProgramIsTestedAlike(@TempDir Path folder) throws IOException {
        assertThatThrownBy(() -> Anachron.program(folder + "/sotre.sh"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("sotre.sh' is no program");
        assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "the program is for a shell");
        Path program = folder.resolve("store.sh");
        Files.writeString(program, """
                value=null
                part() { rest=${line#*"$1"}; echo "${rest%%[\\"\\},]*}"; }
                while read -r line; do
                  type=$(part '"type":"')
                  [ "$type" = write ] && value=$(part '"value":')
                  printf '{"src":"n1","dest":"%s","body":{"type":"%s_ok","value":%s,"in_reply_to":%s}}\\n' \\
                      "$(part '"src":"')" "$type" "$value" "$(part '"msg_id":')"
                done
                """);
        Trial store = Anachron.cluster(Anachron.program(program.toString()), 1)
                .change("duration", "1s")
                .clients(2, "register", "20/s");
        store.seeds(1, 2).assertHolds("linearizable");
        store.at("500ms").lasting("100ms").crash("n1").seeds(1, 20).assertBreaks("linearizable");
    }

    @Test
    void aTestOfNothingFails() {
        assertThatThrownBy(
                        () -> Anachron.cluster("raft", 3).seeds(1, 2).assertHolds("linearizable"))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("linearizable was never put to the test: ");
        assertThatThrownBy(() -> pair("false").assertHolds())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("nothing is to hold");
        assertThatThrownBy(() -> pair("false").assertBreaks("durability"))
                .isInstanceOf(AssertionError.class)
                .hasMessage("durability is not violated with any seed between 1 and 10");
    }

    @Test
    void aRuleOfSingleStepsIsCheckedWhenItIsNamed() {
        raft().assertHolds("terms-never-fall", "one-vote-per-term");
        raft().set("bugs", "[vote-without-log-check]")
                .at("1s")
                .lasting("1s")
                .crash("n1")
                .at("2s")
                .lasting("500ms")
                .crash("leader")
                .seeds(1, 20)
                .assertBreaks("election-restriction");
    }

    @Test
    void aPromiseOfOtherStoresIsRefusedInWords() {
        assertThatThrownBy(() -> raft().assertHolds("serializable"))
                .isInstanceOf(AssertionError.class)
                .hasMessage("serializable does not apply to this cluster and its clients");
    }

    private static Trial raft() {
        return Anachron.cluster("raft", 3).change("duration", "3s").clients(2, "register", "20/s");
    }

    @Test
    void misspeltNamesAreNamed() {
        assertThatThrownBy(() -> pair("false").assertHolds("linearisable"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("there is no promise 'linearisable'")
                .hasMessageEndingWith("; did you mean 'linearizable'?");
        assertThatThrownBy(() -> pair("false").set("early-ark", "true").assertHolds("linearizable"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("early-ark")
                .hasMessageContaining("did you mean 'early-ack'?");
    }

    @Test
    void aHistoryIsJudgedInALine(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("history.edn");
        Files.writeString(file, """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value nil}
                """);
        Anachron.history(file).assertHolds("sequential");
        assertThatThrownBy(() -> Anachron.history(file).assertHolds("sequential", "linearizable"))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("linearizable violated: ");
        assertThatThrownBy(() -> Anachron.history(file).assertHolds("linearisable"))
                .hasMessageContaining("did you mean");
        Files.writeString(file, "{:process 0, :type :okay, :f :write, :value 1}");
        assertThatThrownBy(() -> Anachron.history(file).assertHolds("sequential"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("history.edn:1:20: unknown :type :okay");
    }

    @Test
    void aHuntFailsWithTheSmallestScenarioAndItsPage() {
        Trial raft = Anachron.cluster("raft", 3).clients(2, "register", "50/s");
        raft.assertSurvivesHunt(30, "linearizable");
        assertThatThrownBy(() -> Anachron.cluster(new Pair(), 2)
                        .set("early-ack", "true")
                        .clients(2, "register", "50/s")
                        .assertSurvivesHunt(500))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(" in run ", "story:", "protocol: pair", "report.html");
    }
}
