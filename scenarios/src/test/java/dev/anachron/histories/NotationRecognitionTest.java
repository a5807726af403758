package dev.anachron.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.histories.notation.NotationRecognition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each pattern that marks a classroom notation has a line that no other pattern finds. */
class NotationRecognitionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            c1 write x=1                  ! LINES
            c2 read x → 1                 ! LINES
            c1 q.enq(a) from 0 to 9 ms    ! LINES
            c1: write(x,1) from 0 to 9 ms ! LINES
            c1 write x=invoke             ! LINES
            P1: W(x)a                     ! LANES
            P1: Wx1                       ! LANES
            P1: x.read()                  ! LANES
            A: --|-- q.enq(a) --|         ! LANES
            |-- W(x)a --|                 ! LANES
            P1 W_1(x)a                    ! like lanes
            P1 RxNIL                      ! like lanes
            P1 x.read()                   ! like lanes
            P1: Wxa                       ! like lanes
            P1 |-- a                      ! like lanes
            P1 a1--|                      ! like lanes
            P1 write(x,1):ok              ! like lanes
            draw(x)                       ! other
            // P1: W(x)a                  ! other
            0 :invoke read(x)             ! other
            INFO jepsen.core read(x)      ! other
            """)
    void aLineShowsItsNotation(String line, String notation) {
        String otherwise = NotationRecognition.resemblesLanes(line) ? "like lanes" : "other";

        assertThat(NotationRecognition.of(line).map(Format::name).orElse(otherwise))
                .isEqualTo(notation);
    }
}
