package dev.anachron.check.order.ambiguous.search;

import dev.anachron.base.Value;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The way in which an object can only grow. A search uses it to rule out answers early: a counter
 * at 5 can never be read as 3.
 */
public enum Growth {
    /** Clients only add numbers that are not negative. */
    SUM,
    /** Clients only append texts. */
    TEXT,
    /** Clients only append other items. */
    LIST,
    /** Any value may follow. */
    NONE;

    public static Growth of(ObjectKind kind) {
        if (kind.grows() && kind.appends()) {
            return kind instanceof ObjectKind.Text ? TEXT : LIST;
        }
        return kind.grows() && kind instanceof ObjectKind.Counter ? SUM : NONE;
    }

    public boolean appends() {
        return this == TEXT || this == LIST;
    }

    /** Whether changes can still lead from a value to the answer of a read. */
    boolean reaches(Value held, Operation read) {
        return switch (this) {
            case SUM -> !(held instanceof Value.Int sum) || sum.number() <= Operations.sum(read);
            case TEXT ->
                Value.Text.of(read.value())
                        .content()
                        .startsWith(Value.Text.of(held).content());
            case LIST -> isPrefix(Value.items(held), Value.items(read.value()));
            case NONE -> true;
        };
    }

    /**
     * Whether each answer has all elements of the one before it, but not always as its beginning.
     */
    public boolean gainsInTheMiddle(List<Value> answers) {
        boolean middle = false;
        for (int at = 1; appends() && at < answers.size(); at++) {
            List<?> before = elements(answers.get(at - 1));
            List<?> now = elements(answers.get(at));
            Map<Object, Integer> counts = new LinkedHashMap<>();
            now.forEach(element -> counts.merge(element, 1, Integer::sum));
            before.forEach(element -> counts.merge(element, -1, Integer::sum));
            if (counts.values().stream().anyMatch(count -> count < 0)) {
                return false;
            }
            middle |= !isPrefix(before, now);
        }
        return middle;
    }

    /** The characters of a text, or the items of a list. */
    public static List<?> elements(Value answer) {
        return answer instanceof Value.Text text
                ? text.content().chars().boxed().toList()
                : Value.items(answer);
    }

    private static boolean isPrefix(List<?> first, List<?> all) {
        return first.size() <= all.size() && all.subList(0, first.size()).equals(first);
    }
}
