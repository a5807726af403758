package dev.anachron.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SubjectTest {
    @Test
    void aNameHasOneSubject() {
        for (Known known : Known.values()) {
            assertThat(Subject.named(known.key())).isSameAs(known);
        }
    }

    @Test
    void aUsersCheckerIsASubjectThatExplainsItself() {
        Subject own = Subject.named("no-double-booking");

        assertThat(own.toldBy()).isEqualTo(own);
        assertThat(own.words()).isEqualTo("no-double-booking");
        assertThat(own.isOfWholeRun()).isFalse();
    }

    @Test
    void aMeasureOfSomeClientsIsNotThatOfAll() {
        Subject some = Subject.named("availability@europe");

        assertThat(some.is(Known.AVAILABILITY)).isFalse();
        assertThat(some.whole()).isEqualTo(Known.AVAILABILITY);
        assertThat(some.isOfWholeRun()).isTrue();
    }
}
