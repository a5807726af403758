package dev.anachron.check.order.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.history.History;
import org.junit.jupiter.api.Test;

class ObjectChangesTest {
    @Test
    void twoChangesThatLookAlikeAreToldApartByTheirTimes() {
        History history =
                HistoryText.parse("c1 write x=1 [0,1]\nc1 write x=1 [2,3]\nc2 read x → 1 [4,5]");

        assertThat(Dependencies.of(Dossier.of(history)).knowledge().doubt())
                .contains("c1 write x=1, done by 0.001 s or by 0.003 s");
    }
}
