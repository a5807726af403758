package dev.anachron.histories.event;

import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.histories.edn.Edn;

import org.jspecify.annotations.Nullable;

/** Recognises the value of a transaction: {@code [[:r x nil] [:append y 1]]}. */
public final class TransactionSyntax {
    private TransactionSyntax() {}

    /** Whether a value has the form of a transaction. */
    public static boolean matches(@Nullable Edn value) {
        return value instanceof Edn.Vec all
                && !all.items().isEmpty()
                && all.items().stream().allMatch(TransactionSyntax::isOne);
    }

    /** Whether a transaction reads anything. */
    public static boolean reads(Edn value) {
        return value instanceof Edn.Vec all
                && all.items().stream()
                        .anyMatch(item -> item instanceof Edn.Vec micro
                                && !micro.items().isEmpty()
                                && kind(micro.items().getFirst().name()) == Kind.READ);
    }

    static boolean isOne(Edn item) {
        return item instanceof Edn.Vec micro
                && (micro.size() == 3 || micro.size() == 2)
                && (micro.get(0) instanceof Edn.Word || micro.get(0) instanceof Edn.Str)
                && kind(micro.items().getFirst().name()) != null;
    }

    public static @Nullable Kind kind(String name) {
        return switch (name) {
            case "r", "read" -> Kind.READ;
            case "w", "write" -> Kind.WRITE;
            case "append" -> Kind.APPEND;
            default -> null;
        };
    }
}
