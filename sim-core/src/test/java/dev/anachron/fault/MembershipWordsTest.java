package dev.anachron.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.fault.membership.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembershipWordsTest {
    @Test
    void theNameOfAChangeIsTrueForSeveralServers() {
        List<String> two = List.of("n4", "n5");
        assertThat(new Membership(List.of(), two).type().noun()).isEqualTo("node removal");
        assertThat(new Membership(two, List.of()).type().noun()).isEqualTo("node addition");
    }
}
