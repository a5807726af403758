package dev.anachron.base;

/** The released name of {@link DescriptionSearch}, which the code of users may still have. */
public final class Search extends DescriptionSearch {
    private Search() {
        super("", value -> false, "");
    }
}
