package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.report.Judged;
import dev.anachron.subject.Promise;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SessionPromisesTest {
    @ParameterizedTest
    @EnumSource(names = {"SESSION_LIFETIME", "SINGLE_SYSTEM_IMAGE"})
    void aStoreWithoutSessionsDoesNotTestThem(Promise promise) throws Exception {
        Judged judged = Case.all("""
                duration: 1s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, workload: register }]
                expect: { %s: holds }
                """.formatted(promise.key())).getFirst().judged(1);

        assertThat(judged.verdict(promise).tested()).isFalse();
    }
}
