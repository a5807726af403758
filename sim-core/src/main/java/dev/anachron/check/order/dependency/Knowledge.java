package dev.anachron.check.order.dependency;

import org.jspecify.annotations.Nullable;

/**
 * What is known and what is uncertain about which changes the operations of a history saw. Checkers
 * use it to decide whether finding no violation proves a model, and to say why not.
 *
 * @param byStore whether the order in which the store applied changes is known
 * @param shown whether some reads show several changes at once, as those of lists and sets do
 * @param opaque whether some read may have seen several changes without telling which
 * @param severalValues the first read that returned several values of one register; {@link
 *     Source#NONE} if none did
 * @param ofReads why it is uncertain what reads saw, as a sentence; null if it is certain
 * @param ofChanges why it is uncertain what changes found whose answer depends on it, as a
 *     sentence; null if it is certain
 * @param ofRefusals why it is uncertain what refused compare-and-sets found, as a sentence; null if
 *     it is certain
 */
public record Knowledge(
        boolean byStore,
        boolean shown,
        boolean opaque,
        int severalValues,
        @Nullable String ofReads,
        @Nullable String ofChanges,
        @Nullable String ofRefusals) {
    /** Why a verdict that finds no breach is uncertain, as a sentence; null if it is certain. */
    public @Nullable String doubt() {
        return ofSources() == null ? ofRefusals : ofSources();
    }

    /**
     * The doubt for models to which refused compare-and-sets do not matter; null if there is none.
     */
    public @Nullable String ofSources() {
        return ofReads == null ? ofChanges : ofReads;
    }
}
