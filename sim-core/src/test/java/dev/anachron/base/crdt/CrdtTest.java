package dev.anachron.base.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The examples with which naive merges go wrong, and the three laws of merging. */
class CrdtTest {
    private static final long A = 1;
    private static final long B = 2;

    private static final Value X = Value.of(7);

    private static Version id(long replica, long time) {
        return new Version(replica, time);
    }

    private static Value text(String text) {
        return new Value.Text(text);
    }

    private static Rga typed(Rga text, long replica, long time, Version after, String letters) {
        return text.with(id(replica, time), after, Rga.elementsOf(text(letters)));
    }

    // Counters

    @Test
    void additionsOfTwoReplicasAddUp() {
        GCounter a = GCounter.ZERO.plus(A, 1);
        GCounter b = GCounter.ZERO.plus(B, 1);
        assertThat(a.merge(b).sum()).isEqualTo(2);
        assertThat(a.merge(b).merge(a).merge(a).sum()).isEqualTo(2);
    }

    @Test
    void aSubtractionIsNotUndoneByAnOlderState() {
        PnCounter one = PnCounter.ZERO.plus(A, 1);
        PnCounter none = one.plus(A, -1);
        assertThat(none.merge(one).sum()).isZero();
    }

    /** Replicas agree in the end, and have sold two of one. */
    @Test
    void convergenceKeepsNoLimit() {
        PnCounter stock = PnCounter.ZERO.plus(A, 1);
        assertThat(stock.plus(A, -1).merge(stock.plus(B, -1)).sum()).isEqualTo(-1);
    }

    // Sets

    @Test
    void anAdditionThatTheRemovalDidNotKnowOfStays() {
        OrSet both = OrSet.EMPTY.with(X, id(A, 1));
        OrSet a = both.without(both.tagsOf(X));
        OrSet b = both.with(X, id(B, 1));
        assertThat(a.merge(b).value()).isEqualTo(Value.Items.of(List.of(X)));
        assertThat(b.merge(a)).isEqualTo(a.merge(b));
    }

    @Test
    void whatOneReplicaRemovedAndAnotherKeptIsRemoved() {
        OrSet a = OrSet.EMPTY.with(X, id(A, 1));
        OrSet b = OrSet.EMPTY.with(X, id(B, 1));
        OrSet copy = a;
        OrSet removedInA = a.without(a.tagsOf(X)).merge(b);
        OrSet removedInB = b.without(b.tagsOf(X));
        assertThat(removedInA.merge(removedInB).merge(copy).value())
                .isEqualTo(Value.Items.of(List.of()));
    }

    // Registers

    @Test
    void atTheSameTimeTheReplicaDecides() {
        LwwMap a = LwwMap.EMPTY.with("x", Value.of(1), id(A, 5));
        LwwMap b = LwwMap.EMPTY.with("x", Value.of(2), id(B, 5));
        assertThat(a.merge(b).get("x")).isEqualTo(Value.of(2));
        assertThat(b.merge(a).get("x")).isEqualTo(Value.of(2));
    }

    @Test
    void aDeletionIsNotUndoneByAnOlderValue() {
        LwwMap old = LwwMap.EMPTY.with("x", Value.of(1), id(A, 1));
        LwwMap deleted = old.with("x", Value.NIL, id(A, 2));
        assertThat(deleted.merge(old).get("x")).isEqualTo(Value.NIL);
    }

    // Texts

    @Test
    void whatTwoPeoplePutAtOnePlaceIsInOneOrder() {
        Rga ab = typed(Rga.EMPTY, A, 1, Version.NONE, "ab");
        Rga a = typed(ab, A, 3, id(A, 1), "X");
        Rga b = typed(ab, B, 3, id(A, 1), "Y");
        assertThat(a.merge(b).value()).isEqualTo(text("aYXb"));
        assertThat(b.merge(a)).isEqualTo(a.merge(b));
    }

    @Test
    void whatOnePersonWritesStaysTogether() {
        Rga ab = typed(Rga.EMPTY, A, 1, Version.NONE, "ab");
        Rga a = typed(ab, A, 3, id(A, 1), "XY");
        Rga b = typed(ab, B, 3, id(A, 1), "PQ");
        assertThat(a.merge(b).value()).isEqualTo(text("aPQXYb"));
        assertThat(b.merge(a).value()).isEqualTo(text("aPQXYb"));
    }

    @Test
    void lettersCanFollowAnErasedOne() {
        Rga ab = typed(Rga.EMPTY, A, 1, Version.NONE, "ab");
        Rga erased = ab.without(List.of(id(A, 1)));
        Rga b = typed(ab, B, 3, id(A, 1), "Y");
        assertThat(erased.merge(b).value()).isEqualTo(text("Yb"));
        assertThat(b.merge(erased)).isEqualTo(erased.merge(b));
    }

    // All types

    /**
     * Three replicas change all kinds of objects and now and then merge. Order and repetition make
     * no difference, and the states are those of a replica that was told all operations.
     */
    @Test
    void statesAndOperationsLeadToTheSameObjects() {
        for (long seed = 1; seed <= 200; seed++) {
            RandomStream random = RandomStream.root(seed);
            List<ReplicatedObjects> replicas = new ArrayList<>(List.of(
                    ReplicatedObjects.NONE, ReplicatedObjects.NONE, ReplicatedObjects.NONE));
            ReplicatedObjects told = ReplicatedObjects.NONE;
            long time = 0;
            for (int step = 0; step < 30; step++) {
                int at = (int) random.nextLong(3);
                time += 10;
                Update update = Objects.requireNonNull(replicas.get(at)
                        .update(command(random, step), Types.USUAL, id(at + 1L, time)));
                replicas.set(at, replicas.get(at).after(update));
                told = told.after(update);
                int other = (int) random.nextLong(3);
                replicas.set(other, replicas.get(other).merge(replicas.get(at)));
            }
            ReplicatedObjects a = replicas.get(0);
            ReplicatedObjects b = replicas.get(1);
            ReplicatedObjects c = replicas.get(2);
            ReplicatedObjects all = a.merge(b).merge(c);
            assertThat(c.merge(b.merge(a))).as("seed %d", seed).isEqualTo(all);
            assertThat(all.merge(b).merge(all)).as("seed %d", seed).isEqualTo(all);
            assertThat(told).as("seed %d", seed).isEqualTo(all);
        }
    }

    /** Each replica inserts and erases anywhere, and a fourth is told every operation. */
    @Test
    void mergedTextsAreThoseOfTheirOperations() {
        for (long seed = 1; seed <= 100; seed++) {
            RandomStream random = RandomStream.root(seed);
            Rga[] texts = {Rga.EMPTY, Rga.EMPTY, Rga.EMPTY};
            Rga told = Rga.EMPTY;
            for (int step = 1; step <= 40; step++) {
                int at = (int) random.nextLong(3);
                List<Rga.Element> own = texts[at].elements();
                int place = (int) random.nextLong(own.size() + 1L);
                Version after = place == 0 ? Version.NONE : own.get(place - 1).id();
                switch ((int) random.nextLong(4)) {
                    case 0 -> texts[at] = texts[at].merge(texts[(int) random.nextLong(3)]);
                    case 1 -> {
                        texts[at] = texts[at].without(List.of(after));
                        told = told.without(List.of(after));
                    }
                    default -> {
                        texts[at] = typed(texts[at], at + 1L, 10L * step, after, "w" + step);
                        told = typed(told, at + 1L, 10L * step, after, "w" + step);
                    }
                }
            }
            assertThat(texts[0].merge(texts[1]).merge(texts[2]).elements())
                    .as("seed %d", seed)
                    .isEqualTo(told.elements());
        }
    }

    /** The texts are many blocks long, and differ near their ends. */
    @Test
    void longTextsThatMergeHaveTheLettersOfTheirOperations() {
        RandomStream random = RandomStream.root(1);
        Rga[] texts = {Rga.EMPTY, Rga.EMPTY, Rga.EMPTY};
        Rga told = Rga.EMPTY;
        for (int step = 1; step <= 300; step++) {
            int at = (int) random.nextLong(3);
            Version after = texts[at].last();
            texts[at] = typed(texts[at], at + 1L, 10L * step, after, "w" + step);
            told = typed(told, at + 1L, 10L * step, after, "w" + step);
            texts[at] = texts[at].merge(texts[(int) random.nextLong(3)]);
        }
        Rga all = texts[0].merge(texts[1]).merge(texts[2]);

        assertThat(List.copyOf(all.elements())).isEqualTo(List.copyOf(told.elements()));
        assertThat(Rga.elementsOf(all.value()))
                .isEqualTo(told.elements().stream().map(Rga.Element::item).toList());
    }

    @Test
    void theFingerprintOfALongTextCoversItsBeginning() {
        Rga text = typed(Rga.EMPTY, A, 1, Version.NONE, "a".repeat(200));
        Rga erased = text.without(List.of(id(A, 1)));

        assertThat(Fingerprint.of(to -> to.value(text)))
                .isEqualTo(Fingerprint.of(to -> to.value(new Rga(List.copyOf(text.elements())))))
                .isNotEqualTo(Fingerprint.of(to -> to.value(erased)));
    }

    @Test
    void mergedSetsPassOnTheRightItems() {
        RandomStream random = RandomStream.root(1);
        OrSet[] sets = {OrSet.EMPTY, OrSet.EMPTY};
        for (int step = 1; step <= 600; step++) {
            int at = (int) random.nextLong(2);
            Value item = Value.of(random.nextLong(9));
            OrSet set = sets[at];
            sets[at] = switch ((int) random.nextLong(8)) {
                case 0 -> set.merge(sets[1 - at]);
                case 1, 2, 3 -> set.without(set.tagsOf(item));
                default -> set.with(item, id(at + 1L, step));
            };
            assertThat(sets[at].value())
                    .isEqualTo(Value.Items.of(sets[at].added().values()));
        }
    }

    @Test
    void aSetThatWasReadPassesOnTheRightItems() {
        RandomStream random = RandomStream.root(1);
        OrSet set = OrSet.EMPTY;
        for (int step = 1; step <= 300; step++) {
            Value item = Value.of(random.nextLong(5));
            set = random.nextLong(2) == 0
                    ? set.with(item, id(A, step))
                    : set.without(set.tagsOf(item).stream().limit(2).toList());
            assertThat(set.value()).isEqualTo(Value.Items.of(set.added().values()));
        }
    }

    private static Command command(RandomStream random, int step) {
        Value item = Value.of(random.nextLong(4));
        return switch ((int) random.nextLong(6)) {
            case 0 -> new Command.Add("likes", random.nextLong(5) - 2);
            case 1 -> new Command.Insert("cart", item);
            case 2 -> new Command.Remove("cart", item);
            case 3 -> new Command.Delete("x");
            case 4 -> new Command.Append("text", text("w" + step + " "));
            default -> new Command.Write("x", item);
        };
    }
}
