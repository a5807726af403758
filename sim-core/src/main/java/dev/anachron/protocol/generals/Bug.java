package dev.anachron.protocol.generals;

/** Rules of the paper that a scenario can break. */
public enum Bug {
    OBEY_AT_ONCE(
            "A lieutenant does what the commander told him, without regard to what the others were told."),
    TIES_FOR_COMMANDER(
            "If no plan has a majority, a lieutenant does what the commander told him, instead of retreating"
                    + " (section 3).");

    private final String mistake;

    Bug(String mistake) {
        this.mistake = mistake;
    }

    /** The mistake, with the section of the paper. */
    public String mistake() {
        return mistake;
    }
}
