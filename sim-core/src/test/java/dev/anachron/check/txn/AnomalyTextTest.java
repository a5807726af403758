package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.subject.Promise;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Reasons are sentences about what each transaction read and wrote. */
class AnomalyTextTest {
    static Stream<Arguments> stories() {
        return Stream.of(
                Arguments.of("r(x,nil) w(x,1)\nr(x,nil) w(x,2)", "cursor-stability", """
                        lost update: T1 and T2 both read x → nil and then wrote x: the one that came second \
                        had not seen the other one's write.
                        T1, p100: read x → nil, write x=1
                        T2, p101: read x → nil, write x=2
                        """),
                Arguments.of("w(x,1) w(y,1)\nr(x,nil) r(y,1)", "read-atomic", """
                        read skew (G-single): T2 saw T1's write y=1 but missed its write x=1; so each has \
                        to come before the other.
                        T1, p100: write x=1, write y=1
                        T2, p101: read x → nil, read y → 1
                        """),
                Arguments.of("r(x,nil) w(y,1)\nr(y,nil) w(x,1)", "serializable", """
                        It includes repeatable-read, which is violated: write skew (G2-item): T1 missed T2's write x=1, \
                        and T2 missed T1's write y=1; so each has to come before the other.
                        T1, p100: read x → nil, write y=1
                        T2, p101: read y → nil, write x=1
                        """),
                Arguments.of(
                        "w(x,1)\nw(y,1)\nr(x,1) r(y,nil)\nr(x,nil) r(y,1)", "serializable", """
                        It includes prefix, which is violated: long fork (G-nonadjacent): T2 saw T1's write x=1, T2 missed \
                        T3's write y=1, T4 saw T3's write y=1, and T4 missed T1's write x=1; so each has to \
                        come before the next, and the last before the first.
                        T1, p100: write x=1
                        T2, p102: read x → 1, read y → nil
                        T3, p101: write y=1
                        T4, p103: read x → nil, read y → 1
                        """),
                Arguments.of(
                        "a(x,1) a(y,1)\na(x,2) a(y,2)\nr(x,[1 2]) r(y,[2 1])",
                        "read-uncommitted",
                        """
                        dirty write (G0): T3 saw T2's append of 2 to x after T1's append of 1 to x, and T3 \
                        saw T1's append of 1 to y after T2's append of 2 to y; so each has to come before \
                        the other.
                        T1, p100: append 1 to x, append 1 to y
                        T2, p101: append 2 to x, append 2 to y
                        T3, p102: read x → [1 2], read y → [2 1]
                        """),
                Arguments.of("w(x,1) r(y,1)\nw(y,1) r(x,1)", "read-committed", """
                        circular information flow (G1c): T2 saw T1's write x=1, and T1 saw T2's write y=1; \
                        so each has to come before the other.
                        T1, p100: write x=1, read y → 1
                        T2, p101: write y=1, read x → 1
                        """),
                Arguments.of("w(x,1)\nafter: r(x,nil)", "strict-serializable", """
                        It includes strong-snapshot-isolation, which is violated: stale read (G-single-realtime): T1 had \
                        returned before T2 was called, and T2 missed T1's write x=1; so each has to come \
                        before the other.
                        T1, p100: write x=1
                        T2, p101: read x → nil
                        """),
                Arguments.of("p1: w(x,1)\nafter: p1: r(x,nil)", "strong-session-serializable", """
                        It includes strong-session-snapshot-isolation, which is violated: stale read (G-single-process): \
                        T2 followed T1 in the same session, and T2 missed T1's write x=1; so each has to \
                        come before the other.
                        T1, p1: write x=1
                        T2, p1: read x → nil
                        """),
                Arguments.of("w(p,1) w(s,1)\np(p,nil) r(s,1)", "serializable", """
                        It includes read-atomic, which is violated: phantom (G2): T2 saw T1's write s=1 but missed its \
                        write p=1; so each has to come before the other.
                        T1, p100: write p=1, write s=1
                        T2, p101: look for p → nil, read s → 1
                        """),
                Arguments.of("w(x,1) aborted\nr(x,1)", "read-committed", """
                        aborted read (G1a): T2 read x → 1, which T1 had written, but T1 aborted.
                        T1, p100: write x=1 (aborted)
                        T2, p101: read x → 1
                        """),
                Arguments.of("r(x,1)\nafter: w(x,1) aborted", "read-committed", """
                        aborted read (G1a): T2 read x → 1 and ended before T1 began, which wrote that and \
                        aborted. (If x held it before this history began, name it with --initial.)
                        T1, p101: write x=1 (aborted)
                        T2, p100: read x → 1
                        """),
                Arguments.of("r(x,1)\nafter: w(x,1) w(y,2) aborted\nr(y,2)", "read-committed", """
                        aborted read (G1a): T2 read y → 2, which T1 had written, but T1 aborted.
                        T1, p101: write x=1, write y=2 (aborted)
                        T2, p102: read y → 2
                        """),
                Arguments.of(
                        "w(x,1) aborted\nr(x,1)\nafter: w(x,1) aborted", "read-committed", """
                        aborted read (G1a): T2 read x → 1, which T1 had written, but T1 aborted.
                        T1, p100: write x=1 (aborted)
                        T2, p101: read x → 1
                        """),
                Arguments.of("r(x,[1])\nafter: a(x,1) aborted", "read-committed", """
                        aborted read (G1a): T2 read 1 in x and ended before T1 began, which appended that and \
                        aborted. (Perhaps x was not empty when this history began.)
                        T1, p101: append 1 to x (aborted)
                        T2, p100: read x → [1]
                        """),
                Arguments.of("r(x,1)\nafter: w(x,1) w(x,2)", "read-committed", """
                        intermediate read (G1b): T2 read x → 1 and ended before T1 began, which wrote that and \
                        then changed x again. (If x held it before this history began, name it with --initial.)
                        T1, p101: write x=1, write x=2
                        T2, p100: read x → 1
                        """),
                Arguments.of("r(x,1) r(y,nil)\nafter: w(x,1) w(y,1)", "monotonic-atomic-view", """
                        read skew (G-single): T1 saw T2's write x=1 but missed its write y=1; so each has to \
                        come before the other. T2 began only after T1 had ended. (If x held it before this \
                        history began, name it with --initial.)
                        T1, p100: read x → 1, read y → nil
                        T2, p101: write x=1, write y=1
                        """),
                Arguments.of("w(x,1) w(x,2)\nr(x,1)", "read-committed", """
                        intermediate read (G1b): T2 read x → 1, but T1 changed x again after that: T2 saw \
                        T1's work half done.
                        T1, p100: write x=1, write x=2
                        T2, p101: read x → 1
                        """),
                Arguments.of(
                        "w(x,1) unknown\nr(x,1) r(y,nil)\nw(y,1) r(x,nil)", "serializable", """
                        It includes repeatable-read, which is violated: anti-dependency cycle (G2-item): T2 saw T1's write \
                        x=1, T2 missed T3's write y=1, and T3 missed T1's write x=1; so each has to come \
                        before the next, and the last before the first.
                        T1, p100: write x=1 (outcome unknown, but seen)
                        T2, p101: read x → 1, read y → nil
                        T3, p102: write y=1, read x → nil
                        """),
                Arguments.of(
                        "w(a,1) w(b,1) w(c,1) w(d,1) w(e,1) w(f,1) w(x,1) w(y,1)\nr(x,nil) r(y,1)",
                        "read-atomic",
                        """
                        read skew (G-single): T2 saw T1's write y=1 but missed its write x=1; so each has \
                        to come before the other.
                        T1, p100: write x=1, write y=1, and more
                        T2, p101: read x → nil, read y → 1
                        """),
                Arguments.of(
                        "w(x,1) r(z,nil)\nw(x,2) w(z,1)\nr(x,2) w(q,1)\nr(x,1) r(q,1)",
                        "serializable",
                        """
                        It includes parallel-snapshot-isolation, which is violated: read skew (G-single): if write x=1 \
                        came before write x=2, T2 saw T1's write x=2, T3 saw T2's write q=1, and T3 missed \
                        T1's write x=2; so each has to come before the next, and the last before the first. \
                        If it came after, T4 missed T1's write z=1, and T4's write x=1 came after T1's \
                        write x=2; so each has to come before the other.
                        T1, p101: write x=2, write z=1
                        T2, p102: read x → 2, write q=1
                        T3, p103: read x → 1, read q → 1
                        T4, p100: write x=1, read z → nil
                        """),
                Arguments.of(
                        "p1: w(x,1) w(y,1)\np2: w(y,2) w(x,2)\nafter: p1: r(x,2)\np2: r(y,1)",
                        "strong-session-serializable",
                        """
                        It includes strong-session-snapshot-isolation, which is violated: stale read (G-single-process) or \
                        dirty write (G0): write x=1 came before write x=2; otherwise T2 followed T1 in the \
                        same session, and T2 missed T1's write x=1; so each has to come before the other. If \
                        write y=1 came before write y=2, T4 followed T3 in the same session, and T4 missed \
                        T3's write y=2; so each has to come before the other. If it came after, T3's write \
                        x=2 came after T1's write x=1, and T1's write y=1 came after T3's write y=2; so each \
                        has to come before the other.
                        T1, p1: write x=1, write y=1
                        T2, p1: read x → 2
                        T3, p2: write y=2, write x=2
                        T4, p2: read y → 1
                        """),
                Arguments.of(
                        "a(x,1)\nafter: a(x,2)\nafter: r(x,[2 1])", "strict-serializable", """
                        It includes strong-snapshot-isolation, which is violated: writes out of order (G0-realtime): T1 had \
                        returned before T2 was called, and T3 saw T1's append of 1 to x after T2's append of 2 \
                        to x; so each has to come before the other.
                        T1, p100: append 1 to x
                        T2, p101: append 2 to x
                        T3, p102: read x → [2 1]
                        """),
                Arguments.of(
                        "a(x,1) a(z,1)\na(x,1)\na(y,1) aborted\nr(x,[1]) r(y,[1])",
                        "read-committed",
                        """
                        aborted read (G1a): T2 read 1 in y, which T1 had appended, but T1 aborted.
                        T1, p102: append 1 to y (aborted)
                        T2, p103: read y → [1]
                        """),
                Arguments.of("a(x,1)\nr(x,[1 2])", "read-uncommitted", """
                        a value that was never written: T1 read 2 in x, which no transaction appended.
                        T1, p101: read x → [1 2]
                        """),
                Arguments.of("a(x,1) aborted\nr(x,[1])", "read-committed", """
                        aborted read (G1a): T2 read 1 in x, which T1 had appended, but T1 aborted.
                        T1, p100: append 1 to x (aborted)
                        T2, p101: read x → [1]
                        """),
                Arguments.of("a(x,1)\nr(x,[1 1])", "read-uncommitted", """
                        duplicate elements: T1 read 1 twice in x; it was appended once.
                        T1, p101: read x → [1 1]
                        """),
                Arguments.of("a(x,1) a(x,2)\nr(x,[2 1])", "read-committed", """
                        incompatible order: T2 read 2 before 1 in x, but T1 appended them in the other \
                        order.
                        T1, p100: append 1 to x, append 2 to x
                        T2, p101: read x → [2 1]
                        """),
                Arguments.of("a(x,1) aborted\na(x,2)\nr(x,[1 2])", "read-committed", """
                        aborted read (G1a): T2 read 1 in x, which T1 had appended, but T1 aborted.
                        T1, p100: append 1 to x (aborted)
                        T2, p102: read x → [1 2]
                        """),
                Arguments.of("r(x,1) w(x,1)", "read-committed", """
                        future read: T1 read x → 1 before its own write x=1.
                        T1, p100: read x → 1, write x=1
                        """),
                Arguments.of("w(x,1)\nr(x,nil) r(x,1)", "read-atomic", """
                        internal anomaly: T1 read x → nil and later x → 1, without a write of its own in \
                        between.
                        T1, p101: read x → nil, read x → 1
                        """),
                Arguments.of("r(x,5)", "read-uncommitted", """
                        a value that was never written: T1 read x → 5, but no transaction wrote that. (If x \
                        held it before this history began, name it with --initial.)
                        T1, p100: read x → 5
                        """),
                Arguments.of("a(x,1)\na(x,2)\nr(x,[1 2])\nr(x,[2])", "read-committed", """
                        incompatible order: T1 read x → [1 2] and T2 read x → [2], and neither is the \
                        beginning of the other.
                        T1, p102: read x → [1 2]
                        T2, p103: read x → [2]
                        """),
                Arguments.of(
                        "r(x,[2])\na(x,2) aborted\na(x,3)\na(x,4)\nr(x,[3 4])",
                        "read-committed",
                        """
                        aborted read (G1a): T2 read 2 in x, which T1 had appended, but T1 aborted.
                        T1, p101: append 2 to x (aborted)
                        T2, p100: read x → [2]
                        """),
                Arguments.of(
                        "a(x,1) a(x,2) a(x,3) a(x,4) a(x,5) a(x,6) a(x,7)\na(x,8)\na(x,9)\n"
                                + "r(x,[1 2 3 4 5 6 7 8 9])\nr(x,[1 2 3 4 5 6 7 9])",
                        "read-committed",
                        """
                        incompatible order: After 7 equal elements of x, T1 read 8 and T2 read 9.
                        T1, p103: read x → [… 2 3 4 5 6 7 8 9]
                        T2, p104: read x → [1 2 3 4 5 6 7 9]
                        """),
                Arguments.of("w(x,1) w(y,1)\nw(x,2) w(y,2)\nr(x,1) r(y,2)", "read-atomic", """
                        read skew (G-single): T3 read x → 1 from T1 and y → 2 from T2, and each of them \
                        wrote both x and y. Whichever came second, T3 saw one of its writes and missed the \
                        other.
                        T1, p100: write x=1, write y=1
                        T2, p101: write x=2, write y=2
                        T3, p102: read x → 1, read y → 2
                        """),
                Arguments.of("w(x,1)\nr(x,1) r(x,nil)", "monotonic-atomic-view", """
                        read skew (G-single): T2 saw T1's write x=1 in one read of x and missed it in \
                        another; so each has to come before the other.
                        T1, p100: write x=1
                        T2, p101: read x → 1, read x → nil
                        """),
                Arguments.of(
                        "w(x,1) w(y,1)\nr(x,1) r(y,1) w(x,2)\nr(x,1) r(y,1) w(y,2)",
                        "repeatable-read",
                        """
                        write skew (G2-item): T1 missed T2's write y=2, and T2 missed T1's write x=2; so \
                        each has to come before the other.
                        T1, p101: read x → 1, read y → 1, write x=2
                        T2, p102: read x → 1, read y → 1, write y=2
                        """),
                Arguments.of("a(x,1)\nr(x,[1]) r(x,[])", "read-atomic", """
                        internal anomaly: T2 read x → [1] and later x → [], without a write of its own in \
                        between.
                        T2, p101: read x → [1], read x → []
                        """),
                Arguments.of("w(x,1)\nw(x,2) r(x,1)", "read-atomic", """
                        internal anomaly: T1 read x → 1 after its own write x=2.
                        T1, p101: write x=2, read x → 1
                        """),
                Arguments.of("a(x,1) r(x,[])", "read-atomic", """
                        internal anomaly: T1 read x → [] after its own append 1 to x.
                        T1, p100: append 1 to x, read x → []
                        """));
    }

    @Test
    void aLongCycleIsToldInShort() {
        String ring = IntStream.range(0, 50)
                .mapToObj(i -> "r(k" + (i + 1) % 50 + ",nil) w(k" + i + ",1)")
                .collect(Collectors.joining("\n"));
        Verdict verdict = Objects.requireNonNull(
                IsolationJudge.judge(Notation.parse(ring), List.of(), IsolationJudge.BUDGET)
                        .get(Promise.SERIALIZABLE));
        assertThat(verdict.reason()).contains("so on through 30 more, and T");
        assertThat(verdict.evidence()).hasSize(50);
    }

    @ParameterizedTest
    @MethodSource("stories")
    void isTold(String history, String level, String story) {
        Verdict verdict = Objects.requireNonNull(
                IsolationJudge.judge(Notation.parse(history), List.of(), IsolationJudge.BUDGET)
                        .get(Promise.named(level).orElseThrow()));
        assertThat(verdict.status()).isEqualTo(Status.INVALID);
        assertThat(Stream.concat(
                                Stream.of(verdict.reason()),
                                verdict.evidence().stream().map(Evidence::text))
                        .collect(Collectors.joining("\n", "", "\n")))
                .isEqualTo(story);
    }
}
