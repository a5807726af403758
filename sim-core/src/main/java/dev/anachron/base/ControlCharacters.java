package dev.anachron.base;

/**
 * Escapes control characters, such as escape and bell, which would steer a terminal and which XML
 * forbids.
 */
public final class ControlCharacters {
    private ControlCharacters() {}

    /** The text with each of them written as in Java's strings. */
    public static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (Character.isISOControl(character)) {
                escaped.append(character < 0x10 ? "\\u000" : "\\u00")
                        .append(Integer.toHexString(character));
            } else {
                escaped.append(character);
            }
        }
        return escaped.toString();
    }
}
