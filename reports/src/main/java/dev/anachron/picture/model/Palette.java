package dev.anachron.picture.model;

/**
 * Assigns colours to roles, with the same meanings as on the rest of the page ({@code report.css}):
 * vermilion for broken promises, and yellow for faults. Reads are blue and writes green. Everything
 * else is black or grey. Numbered series also use green, purple, pink and olive, whose different
 * lightness helps people with colour blindness.
 */
public final class Palette {
    private Palette() {}

    /** {@code 0xRRGGBB}, on white paper. */
    public static int rgb(Role role) {
        return switch (role) {
            case VIOLATION -> 0xC24E00;
            case FAULT -> 0xFFD21F;
            case UPDATE, LEADER, MARK, FIRST -> 0x16191D;
            case READ, FRESH -> 0x123F85;
            case WRITE -> 0x62B882;
            case PLAIN -> 0x59616B;
            case FAINT, OUTVOTED -> 0x9AA3AD;
            case FAILED, SEVENTH -> 0xC3CAD2;
            case DOWN, SIXTH -> 0x868E97;
            case INDETERMINATE, THIRD -> 0x7B52AB;
            case PAPER -> 0xFFFFFF;
            case PANEL -> 0xF3F5F7;
            case GRID -> 0xDFE3E8;
            case SECOND -> 0x009E73;
            case FOURTH -> 0xCC79A7;
            case FIFTH -> 0x999933;
            case EIGHTH -> 0x1AA7EC;
            case NINTH -> 0x8C510A;
            case TENTH -> 0x1F3FFF;
            case FIRST_VALUE -> 0xC0EAD1;
            case SECOND_VALUE -> 0xB89FDE;
            case THIRD_VALUE -> 0xA8D5F3;
            case FOURTH_VALUE -> 0xEBA3C5;
            case FIFTH_VALUE -> 0xA6A858;
        };
    }

    /** {@code #rrggbb}, as style sheets write it. */
    public static String hex(Role role) {
        String digits = Integer.toHexString(rgb(role));
        return "#" + "0".repeat(6 - digits.length()) + digits;
    }

    /** A colour for a picture in a page, whose style sheet has other shades for dark screens. */
    public static String css(Role role) {
        String name = switch (role) {
            case VIOLATION -> "wrong";
            case UPDATE, LEADER, MARK, FIRST -> "ink";
            case READ, FRESH -> "chart-read";
            case WRITE -> "chart-write";
            case PLAIN -> "write";
            case FAINT, OUTVOTED -> "read";
            case PAPER -> "paper";
            case PANEL -> "card";
            case GRID -> "line";
            default -> Role.OF_VALUES.contains(role) ? role.text() : "";
        };
        return name.isEmpty() ? hex(role) : "var(--" + name + ", " + hex(role) + ")";
    }
}
