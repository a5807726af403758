package dev.anachron.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FieldTextTest {
    record DefaultVote(int term, boolean granted, @Nullable Object more) {}

    private static String text(Object object) {
        return FieldText.PLAIN.of(object);
    }

    @Test
    void fieldsAreSortedAndNullIsLeftOut() {
        assertThat(text(new DefaultVote(3, true, null)))
                .isEqualTo("DefaultVote{granted=true term=3}");
    }

    @Test
    void anAdapterRenamesTypesAndOmitsFields() {
        FieldText text = FieldText.PLAIN
                .naming(name -> name.replace("Default", ""))
                .without("granted")
                .without("other");
        Foreign vote = new Foreign(
                text,
                new DefaultVote(3, true, Optional.of(TimeUnit.DAYS)),
                getClass().getClassLoader());
        assertThat(vote.type()).isEqualTo("Vote");
        assertThat(vote.text()).isEqualTo("Vote more=DAYS term=3");
    }

    @Test
    void nothingDependsOnTheProcess() {
        assertThat(text(Set.of("d", "b", "a", "e", "c"))).isEqualTo("[a, b, c, d, e]");
        assertThat(text(Map.of("b", 2, "c", 3, "a", 1))).isEqualTo("[a=1, b=2, c=3]");
        assertThat(text(List.of(new Object(), 0.1, new int[] {1, 2})))
                .isEqualTo("[Object, 0.1, [1, 2]]");
        assertThat(text((Runnable) () -> {})).isEqualTo("Object{}");
    }

    @Test
    void bytesHaveAChecksumAndStayUnread() {
        ByteBuffer buffer = ByteBuffer.wrap(new byte[] {'a'});
        assertThat(text(buffer)).isEqualTo("1 bytes #e8b7be43");
        assertThat(buffer.remaining()).isOne();
    }

    @Test
    void cyclesAndLongListsEnd() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(new DefaultVote(1, true, cycle));
        assertThat(text(cycle)).contains("#").hasSizeLessThan(200);
        assertThat(text(IntStream.range(0, 100).boxed().toList())).contains("6, 7 and 92 more #");
    }

    @Test
    void whatIsShortenedStillCounts() {
        assertThat(text(List.of(1, 2, 3, 4, 5, 6, 7, 8, 9)))
                .isNotEqualTo(text(List.of(1, 2, 3, 4, 5, 6, 7, 8, 0)));
        assertThat(text(nested(7, "a"))).isNotEqualTo(text(nested(7, "b")));
    }

    private static Object nested(int depth, Object core) {
        return depth == 0 ? core : new DefaultVote(1, true, nested(depth - 1, core));
    }
}
