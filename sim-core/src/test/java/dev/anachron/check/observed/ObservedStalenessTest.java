package dev.anachron.check.observed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.history.History;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObservedStalenessTest {
    /**
     * The last read begins at 50 ms. The result is the number of changes that it missed, and its
     * staleness.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            an overwritten value   | c1 write x=1 [0,1]; c1 write x=2 [2,10]; c1 write x=3 [20,30]                        | 1     | 2 by 40
            concurrent writes      | c1 write x=1 [0,5]; c2 write x=2 [2,10]                                              | 1     | fresh
            a write under way      | c1 write x=1 [0,1]; c2 write x=2 [2,10]; c1 write x=3 [20,60]; c2 write x=4 [21,22]  | 1     | 2 by 40
            a repeated value       | c1 write x=1 [0,1]; c1 write x=2 [2,10]; c1 write x=1 [20,30] info                   | 1     | fresh
            a write that was read  | c1 write x=1 [0,1] info; c2 read x → 1 [2,3]; c2 write x=2 [4,10]                    | 1     | 1 by 40
            a deletion             | c1 write x=1 [0,1]; c1 delete x [2,10]                                               | 1     | 1 by 40
            a refused swap         | c1 write x=1 [0,1]; c1 cas x=7/2 → false [2,10]                                      | 1     | fresh
            old siblings           | c1 write x=1 [0,1]; c2 write x=2 [0,1]; c1 write x=3 [2,10]                          | 1+2   | 1 by 40
            a new sibling          | c1 write x=1 [0,1]; c1 write x=3 [2,10]                                              | 1+3   | fresh
            an unwritten value     | c1 write x=1 [0,1]                                                                   | 9     | unknown
            a short sum            | c1 add x=1 → 1 [0,1]; c1 add x=1 → 2 [2,10]; c1 add x=1 → 3 [20,30]                  | 1     | 2 by 40
            a missed subtraction   | c1 add x=5 → 5 [0,1]; c1 add x=-2 → 3 [2,10]                                         | 5     | 1 by 40
            a possible subtraction | c1 add x=5 → 5 [0,1]; c1 add x=-2 [2,10] info                                        | 3     | fresh
            a sum after a write    | c1 add x=9 → 9 [0,1]; c1 write x=5 [2,3]; c1 add x=1 → 6 [4,10]                      | 5     | 1 by 40
            a gap in a set         | c1 insert x=1 [0,10]; c1 insert x=2 [20,30]                                          | {2}   | 1 by 40
            a removed item         | c1 insert x=1 [0,1]; c1 remove x=1 [2,10]                                            | {1}   | 1 by 40
            a possible removal     | c1 insert x=1 [0,1]; c1 remove x=1 [2,10] info                                       | nil   | fresh
            an item put back       | c1 insert x=1 [0,1]; c1 remove x=1 [2,3]; c1 read x → nil [4,5]; c1 insert x=1 [6,9] | nil   | 1 by 41
            a deleted set          | c1 insert x=1 [0,1]; c1 insert x=2 [2,3]; c1 delete x [4,10]                         | {1,2} | 1 by 40
            an item appended twice | c1 append x=1 [0,1]; c1 append x=1 [2,10]                                            | [1]   | 1 by 40
            a gap in a text        | c1 append x='ab' [0,10]; c1 append x='cde' [20,30]                                   | 'cde' | 1 by 40
            a whole text           | c1 append x='a' [0,10]; c1 append x='cd' [20,30]                                     | 'cda' | fresh
            two types              | c1 add x=1 → 1 [0,1]; c1 insert x=2 [2,10]                                           | nil   | unknown
            """)
    void valuesAndTimesShowWhatAReadMissed(
            String what, String before, String value, String missed) {
        History history = HistoryText.parse(
                before.replace("; ", "\n") + "\nc9 read x → " + value + " [50,51]");

        String found = ObservedStaleness.of(Dossier.ofClients(history)).stream()
                .filter(one -> one.read().client().name().equals("c9"))
                .map(one -> one.missed() == 0
                        ? "fresh"
                        : one.missed() + " by " + one.staleNanos() / SimTime.MILLI)
                .findFirst()
                .orElse("unknown");

        assertThat(found).isEqualTo(missed);
    }
}
