package dev.anachron.explain.outage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.TraceText;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.explain.Stories;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageStoryTest {

    @ParameterizedTest
    @CsvSource({"termination, 4 s", "unavailable-for, 4 s"})
    void aClientWaitsFromItsFirstRequestOn(String subject, String waited) {
        Dossier run = new Dossier(
                HistoryText.parse("c1 write y=1 [3000,7000] info"), TraceText.parse("""
                        0 n1 proposer 1
                        7000 n1 proposer 141
                        """));
        List<Evidence> story = Stories.of(SubjectNames.parse(subject), run);
        assertThat(story.get(story.size() - 1).text())
                .startsWith("So c1 got no answer for " + waited);
    }
}
