package dev.anachron.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.base.VersionNotation;
import dev.anachron.base.VersionVector;
import dev.anachron.engine.Simulation;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.messages.MessageLabels;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The labels of arrows. The test is in this package to store messages without a file. */
class MessageLabelsTest {
    /** A description and its label, as patterns. Each must occur. */
    private static final String[][] TEXTBOOK = {
        {"RequestVote term=2 .*", "RequestVote term 2"},
        {"VoteReply .* granted", "vote: yes, term \\d+"},
        {"VoteReply .* refused", "vote: no, term \\d+"},
        {"AppendEntries term=\\d+ prev=\\S+ commit.*", "heartbeat"},
        {"AppendEntries .* \\[\\S+ no-op\\] .*", "AppendEntries prev \\S+"},
        {"AppendEntries .* \\[\\S+ \\S+ write \\w+=\\d+\\] .*", "AppendEntries \\w+=\\d+"},
        {"AppendReply .* match.*", "ok"},
        {"AppendReply .* conflict.*", "refused"},
        {"Replicate .* \\[\\S+ \\S+ write \\w+=\\d+\\] .*", "Replicate \\w+=\\d+"},
        {"Put \\S+#\\d+ \\w+ \\d+ from \\S+", "Put \\w+=\\d+"},
        {"Get \\S+#\\d+ \\w+", "Get \\w+"},
        {"GetReply \\S+ \\d+ from \\S+", "has \\d+"},
        {"Prepare ballot=\\d+ from=\\d+", "Prepare \\d+ from slot \\d+"},
        {"Promise ballot=\\d+", "Promise \\d+"},
        {"Accept \\S+ \\S+ write \\w+=\\d+ chosen.*", "Accept \\d+, slot \\d+: \\w+=\\d+"},
        {"Accept \\S+#\\d+ \\w+ \\S+ \\d+ from \\S+ told.*", "Accept \\S+: \\w+=\\d+"},
        {"Redirect \\S+ to n1.*", "ask n1"},
        {"Redirect \\S+ to unknown.*", "no leader"},
    };

    /** The generator seldom draws serial writes to a register of the quorum store. */
    private static final String SERIAL = """
            duration: 1s
            cluster: { protocol: quorum, nodes: 3 }
            clients: [{ name: c, workload: register, consistency: serial }]
            """;

    @Test
    @Tag("long")
    void labelsAreTheTextbooksAndSurviveStoring() throws Exception {
        Map<String, String> labels = new TreeMap<>();
        for (int number = 1; number <= Integer.getInteger("anachron.labels", 240); number++) {
            try {
                collect(
                        ScenarioGenerator.numbered(number)
                                .load()
                                .scenario()
                                .variants()
                                .getFirst(),
                        number,
                        labels);
            } catch (InvalidScenarioException refused) {
                // The generator also writes invalid scenarios.
            }
        }
        Source serial = new Source("serial.yaml", SERIAL);
        collect(
                ScenarioLoader.load(serial, Overrides.NONE)
                        .scenario()
                        .variants()
                        .getFirst(),
                1,
                labels);
        for (String[] row : TEXTBOOK) {
            assertThat(labels.keySet().stream()
                            .filter(text -> text.matches(row[0]))
                            .map(labels::get))
                    .as(row[0])
                    .isNotEmpty()
                    .allMatch(label -> label.matches(row[1]));
        }
    }

    private static void collect(Variant variant, long seed, Map<String, String> labels) {
        RoundTrip store = new RoundTrip(new Words());
        Simulation.of(variant.setup(), seed)
                .run()
                .trace()
                .of(Sent.class)
                .limit(600)
                .forEach(sent -> {
                    String label = MessageLabels.of(sent.message());
                    assertThat(MessageLabels.of(((Sent) store.copy(sent)).message()))
                            .isNotBlank()
                            .isEqualTo(label);
                    labels.put(sent.message().text(), label);
                });
    }

    @Test
    void aRetryHasTheLabelOfItsOriginal() {
        Request read = new Request(
                new NodeId("c1"),
                1,
                1,
                new Command.Read("x"),
                ConsistencyLevel.STRONG,
                Version.NONE,
                VersionVector.NONE,
                0,
                false,
                null);
        assertThat(MessageLabels.of(read))
                .isEqualTo(MessageLabels.of(read.attempt(2)))
                .isEqualTo("read x");
        assertThat(MessageLabels.of(new Response.Behind(1, 2, Version.NONE))).isEqualTo("behind");
    }

    @Test
    void aUsersReplyIsNotTakenForRafts() {
        record AppendReply() implements Message {
            @Override
            public void describe(Description to) {
                to.word("AppendReply").put("term", 2).word("no");
            }
        }
        assertThat(MessageLabels.of(new AppendReply())).isEqualTo("AppendReply term=2 no");
    }

    @Test
    void aUsersRefusalStaysInItsLabel() {
        record AppendReply() implements Message {
            @Override
            public void describe(Description to) {
                to.word("AppendReply").put("term", 1).word("rejected").put("match", 0);
            }
        }
        assertThat(MessageLabels.of(new AppendReply())).contains("rejected").endsWith("…");
    }

    @Test
    void aLabelOwesNothingToTheDescriptionAndSurvivesStoring() {
        record Copy(String wording) implements Message {
            @Override
            public void describe(Description to) {
                to.word(wording).put("term", 1);
            }

            @Override
            public void label(Description to) {
                to.word("Copy").value(7).list(List.of(write(1), write(2)));
            }
        }
        NodeId node = new NodeId("n1");
        Sent sent = new Sent(0, 1, node, node, new Copy("reworded"), 0);
        Message stored = ((Sent) new RoundTrip(new Words()).copy(sent)).message();

        assertThat(List.of(new Copy("Copy"), sent.message(), stored))
                .map(MessageLabels::of)
                .containsOnly("Copy 7 …, x=2");
        assertThat(stored.text()).isEqualTo("reworded term=1");
        assertThat(new MessageLabels(VersionNotation.PLAIN).label(stored, true))
                .isEqualTo("Copy 7");
    }

    @Test
    void aLongLabelKeepsItsNumbersAndPhrasesWhole() {
        record Wordy(Described description, Described own) implements Message {
            @Override
            public void describe(Description to) {
                description.describe(to.word("Wordy"));
            }

            @Override
            public void label(Description to) {
                own.describe(to);
            }
        }
        Described nothing = _ -> {};
        List<Message> messages = List.of(
                new Wordy(nothing, to -> to.word("Promise 1234, slot 5678:").value(write(900001))),
                new Wordy(to -> to.word("if all of its reads are still current"), nothing),
                new Wordy(to -> to.value(1).word("digest").value(-1234567890123456789L), nothing),
                new Wordy(to -> to.list(List.of(write(900001), write(900002))), nothing));

        assertThat(messages)
                .map(MessageLabels::of)
                .containsExactly(
                        "Promise 1234, slot 5678: x=900001",
                        "Wordy if all of its reads are still current",
                        "Wordy 1 …",
                        "Wordy [write x=900001, write …");
    }

    private static Command write(long value) {
        return new Command.Write("x", value);
    }
}
