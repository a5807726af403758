package dev.anachron.protocol.clocks;

/** Rules that a scenario may switch off, to show what they are for. */
public enum Bug {
    SENDING_UNCOUNTED("Sending is no event: a letter has the time of what its sender did before."),
    RECEIVING_UNCOUNTED(
            "Receiving is no event: it has the time of the letter, or of what came before."),
    LETTERS_UNREAD("The time of a letter is ignored: each process counts by itself.");

    private final String mistake;

    Bug(String mistake) {
        this.mistake = mistake;
    }

    /** The mistake, in one sentence. */
    public String mistake() {
        return mistake;
    }
}
