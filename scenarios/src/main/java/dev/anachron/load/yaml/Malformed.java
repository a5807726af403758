package dev.anachron.load.yaml;

/**
 * A value cannot be read. The message has the form {@code what is wrong; what was expected}, still
 * without a place.
 */
public final class Malformed extends Exception {
    private static final long serialVersionUID = 1L;

    public Malformed(String text) {
        super(text);
    }

    /**
     * A message that begins with the written value in quotes: {@code '5' has no unit; expected …}.
     */
    public Malformed(String written, String complaint) {
        this(Text.quoted(written) + " " + complaint);
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
