package dev.anachron.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checker;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.txn.Isolation;
import dev.anachron.report.NoStorms;
import dev.anachron.spi.StepRule;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Names what a new promise or measure still lacks. {@code CataloguesTest} finds a class that is in
 * no catalogue, and {@code PromisesReferenceTest} a protocol that states an unknown promise.
 */
class EverySubjectTest {
    private static final List<Promise> PROMISES = List.of(Promise.values());

    /** The measures that a scenario can name. */
    private static final List<Measure> MEASURES = Stream.of(
                    Measures.ALL,
                    OperationLatency.EVERY,
                    Measures.OF_MAELSTROM,
                    List.of(Measures.BEHIND_FOR, Measures.DIVERGED_FOR))
            .<Measure>flatMap(List::stream)
            .distinct()
            .toList();

    /** Maps of verdicts are sorted by the rows, and results list them by their keys. */
    @Test
    void theRowsOfPromiseAreInTheOrderOfTheirKeys() {
        assertThat(Subject.keys(PROMISES)).isSorted();
    }

    /** A hunt judges liveness itself, and {@code IsolationJudge} the rare isolation levels. */
    @Test
    void eachPromiseHasOneChecker() {
        List<Promise> checked =
                NoStorms.withAllCheckers().stream().map(Checker::promise).toList();

        assertThat(checked).as("the promises of the checkers").doesNotHaveDuplicates();
        assertThat(PROMISES.stream()
                        .filter(promise -> !checked.contains(promise))
                        .filter(promise -> !Isolation.MAP.has(promise)))
                .as("the promises without a checker in Checkers")
                .containsExactly(Promise.LIVENESS);
    }

    @Test
    void aPromiseHasBothClausesOrNeither() {
        assertThat(PROMISES)
                .as("the promises with only one of the clauses kept and broken")
                .filteredOn(promise -> hasOwnKeptClause(promise) != hasOwnBrokenClause(promise))
                .isEmpty();
    }

    @Test
    void eachStepRuleHasItsPromise() {
        assertThat(Stream.of(StepRule.values())
                        .map(StepRule::text)
                        .filter(key -> Promise.named(key).isEmpty()))
                .as("the rules without a row in Promise")
                .isEmpty();
    }

    @Test
    void noTwoSubjectsShareAKey() {
        assertThat(Stream.of(
                                PROMISES,
                                MEASURES,
                                Measures.BESIDE_AVAILABILITY,
                                List.of(Subject.Overall.values()))
                        .<Subject>flatMap(List::stream)
                        .distinct()
                        .map(Subject::key))
                .doesNotHaveDuplicates();
    }

    @Test
    void eachPromiseAndMeasureIsParsedFromItsKey() {
        assertParsed(PROMISES);
        assertParsed(MEASURES);
    }

    @Test
    void aMeasureForSomeClientsIsParsedFromItsKey() {
        List<SelectedMeasure> selected = MEASURES.stream()
                .filter(ClientMeasure.class::isInstance)
                .map(measure -> new SelectedMeasure((ClientMeasure) measure, "europe"))
                .toList();

        assertThat(Subject.keys(selected)).contains("stale-reads@europe");
        assertParsed(selected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stale-read",
                "LINEARIZABLE",
                "linearizable@europe",
                "elections@europe",
                "stale-reads@"
            })
    void anUnknownNameStaysUnknown(String name) {
        assertThat(SubjectNames.parse(name)).isEqualTo(new Subject.Unknown(name));
    }

    @Test
    void theEmptyNameIsNoSubject() {
        assertThat(SubjectNames.parse("")).isSameAs(Subject.NONE);
    }

    private static boolean hasOwnKeptClause(Promise promise) {
        return !promise.kept().equals(new Subject.Unknown(promise.noun()).kept());
    }

    private static boolean hasOwnBrokenClause(Promise promise) {
        return !promise.broken().equals(new Subject.Unknown(promise.noun()).broken());
    }

    private static void assertParsed(List<? extends Subject> subjects) {
        assertThat(subjects.stream()
                        .filter(subject -> !SubjectNames.parse(subject.key()).equals(subject))
                        .map(Subject::key))
                .as("the keys that SubjectNames does not turn back into their subjects")
                .isEmpty();
    }
}
