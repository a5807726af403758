package dev.anachron.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.load.Heading;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Readers of a course text search with its words. */
class CatalogueSearchTest {
    private static final List<Heading> ALL = new Library().headings();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        Monotonic Read Violation         | monotonic-reads
        Stale Read from Dethroned Leader | dethroned-t0-t5
        fencing tokens                   | fencing-33-34
        FLP impossibility                | flp
        sloppy quorums                   | sloppy-quorum
        Byzantine generals               | generals
        livelock                         | duelling-proposers
        """)
    void theIntendedScenarioComesFirst(String query, String name) {
        assertThat(CatalogueSearch.find(query, ALL))
                .first()
                .extracting(Heading::name)
                .isEqualTo(name);
    }

    @Test
    void everyScenarioWithAllWordsIsListed() {
        assertThat(CatalogueSearch.find("raft", ALL))
                .containsAll(
                        ALL.stream().filter(one -> one.tags().contains("raft")).toList());
    }

    @ParameterizedTest
    @CsvSource({"lease, lease", "leases, lease", "stale, stale"})
    void aWordFindsNoOtherThatOnlyBeginsLikeIt(String query, String word) {
        assertThat(CatalogueSearch.find(
                        query,
                        ALL.stream()
                                .filter(one -> !String.join(
                                                " ",
                                                one.name(),
                                                one.question(),
                                                one.story(),
                                                one.tags().toString())
                                        .toLowerCase(Locale.ROOT)
                                        .contains(word))
                                .toList()))
                .isEmpty();
        assertThat(CatalogueSearch.find(query, ALL)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"commits, figure-eight", "replicas, async-failover", "writes, lab-steps"})
    void aWordFindsItsOtherForms(String query, String scenario) {
        List<Heading> only =
                ALL.stream().filter(heading -> heading.name().equals(scenario)).toList();

        assertThat(CatalogueSearch.find(query, only)).hasSize(1);
    }

    @Test
    void anUnknownWordFindsNothing() {
        assertThat(CatalogueSearch.find("xylophone", ALL)).isEmpty();
    }
}
