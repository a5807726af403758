package dev.anachron.spi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.spi.NodeState.Meaning;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A protocol that gives only words gets the typed values from the short constructors. */
class NodeStateTest {
    @ParameterizedTest
    @CsvSource({
        "prospective leader, LEADER",
        "candidate, CANDIDATE",
        "proposer, PROPOSER",
        "backup, REPLICA",
        "name service, SERVICE",
        "voter, OTHER"
    })
    void theKindOfARoleFollowsFromItsWord(String role, RoleKind kind) {
        assertThat(new NodeState(role, 1, false, List.of()).kind()).isEqualTo(kind);
        assertThat(new Fact.Role(role, 1).kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "current epoch, EPOCH, epoch",
        "last token, TOKEN, last token",
        "match n2, MATCH, n2",
        "commit, NONE, ''"
    })
    void theMeaningOfAFieldFollowsFromItsName(String name, Meaning.Kind kind, String label) {
        assertThat(new NodeState.Field(name, "1").meaning()).isEqualTo(new Meaning(kind, label));
    }
}
