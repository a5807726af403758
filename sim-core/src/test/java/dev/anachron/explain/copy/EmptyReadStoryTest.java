package dev.anachron.explain.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.measure.EmptyReads;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.text.Narrator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Stories of reads that found nothing. */
class EmptyReadStoryTest {
    /**
     * After Amazon's outage of 20 October 2025, in which two programs emptied the record of a
     * healthy service.
     */
    @Test
    void anOldWriteReplacesANewerOneAndIsDeletedAsOld() {
        assertThat(story("""
                c1 write x=2 [1000,1500] v2@1
                c2 write x=3 [1200,1210] v1@1
                c2 delete x [1600,1610] v3@1
                c3 read x → nil [1700,1710] v3@1
                c3 read x → nil [1800,1810] v3@1
                """)).isEqualTo("""
                c1's write x=2 had been on its way since 1.000 s, and replaced c2's write x=3, which had begun later, at 1.200 s.
                c2 received the acknowledgement of its delete x.
                So c3 found no x: c2 had deleted it.
                """);
    }

    @Test
    void aLostValueWasNotDeleted() {
        assertThat(story("""
                c1 delete x [900,910] v1@1
                c1 write x=2 [1000,1010] v2@1
                c3 read x → nil [1700,1710] from n1
                """)).isEqualTo("""
                c1 received the acknowledgement of its write x=2.
                c3 asked for x.
                n1 answered that x had no value.
                So c3 got a stale read: write x=2 had been acknowledged before the read began.
                """);
    }

    private static String story(String history) {
        Dossier run = new Dossier(HistoryText.parse(history), TraceText.parse(""));
        return new Narrator(run)
                        .sentences(EmptyReadStory.of(
                                new EmptyReads().errors(run), new StoryBuilder(run)))
                        .stream()
                        .map(Evidence::text)
                        .collect(Collectors.joining("\n", "", "\n"));
    }
}
