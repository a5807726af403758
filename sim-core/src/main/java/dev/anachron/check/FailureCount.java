package dev.anachron.check;

import dev.anachron.base.Digits;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.RequestAccount;

import java.io.Serializable;

/**
 * How many operations of one kind did not succeed.
 *
 * @param noun {@code read} or {@code write}
 * @param all the operations of this kind in the measuring window, except those still under way at
 *     the end
 */
public record FailureCount(String noun, long failed, long all) implements Serializable {
    public static final FailureCount NONE = new FailureCount("request", 0, 0);

    /**
     * From this share of failures on, a measure that covers only successful operations is
     * misleading.
     */
    private static final double MANY = 0.05;

    public static FailureCount of(Dossier run, boolean reads, String clients) {
        RequestAccount plain = RequestAccount.of(run, reads, clients);
        // Waiting for a lock is no failure, unless no client ever gets it.
        RequestAccount account = reads || plain.sent().count() > 0
                ? plain
                : RequestAccount.of(run, clients).stream()
                        .filter(requestAccount -> requestAccount.kind() == OperationKind.LOCK
                                && requestAccount.answered().isEmpty())
                        .findFirst()
                        .orElse(plain);
        long all = account.sent().count();
        return new FailureCount(plain.kind().noun(), all - account.answered().size(), all);
    }

    public double share() {
        return failed == 0 ? 0 : failed / (double) all;
    }

    public boolean areMany() {
        return share() >= MANY;
    }

    public boolean areAll() {
        return failed > 0 && failed == all;
    }

    public FailureCount plus(FailureCount other) {
        return new FailureCount(other.noun, failed + other.failed, all + other.all);
    }

    /**
     * Of this count and the other, the one with the greater share of failures; their sum if
     * everything failed.
     */
    public FailureCount orWorse(FailureCount other) {
        if (areAll() && other.areAll()) {
            return new FailureCount(NONE.noun, failed + other.failed, all + other.all);
        }
        return other.share() > share() ? other : this;
    }

    /** {@code 78 % of reads failed}. */
    public String text() {
        return (areAll() ? "all " : Digits.percent(100 * share(), 0) + " % of ") + noun
                + "s failed";
    }
}
