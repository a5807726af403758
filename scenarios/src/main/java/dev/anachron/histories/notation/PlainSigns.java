package dev.anachron.histories.notation;

import java.util.List;

/**
 * Replaces the signs that Word and PDF put in place of plain ones, one for one, so that columns
 * stay.
 */
final class PlainSigns {
    /** The first sign of each text stands for the others. */
    private static final List<String> ALIKE = List.of(
            " \u00a0\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u202f\u205f\u3000",
            "-−‐‑‒﹣⁃",
            "─―━═⎯",
            "|│┃║¦∣ǀ❘⏐⎮├┤┣┫⊢⊣",
            "→⇒⟶⟹➔➜➝➞↦\uf0e0\uf0e8",
            "\"“”„",
            "'‘’",
            ":∶꞉",
            "⊥⟂",
            "hℎ");

    /** Characters that take no column. */
    private static final String INVISIBLE = "\u00ad\u200b\u200e\u200f\u2060\ufeff";

    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    private PlainSigns() {}

    static String plain(String text) {
        StringBuilder plain = new StringBuilder();
        text.codePoints()
                .filter(sign -> sign < 0x80 || INVISIBLE.indexOf(sign) < 0)
                .forEach(sign -> plain.appendCodePoint(sign < 0x80 ? sign : plain(sign)));
        return plain.toString();
    }

    private static int plain(int sign) {
        if (sign >= '₀' && sign <= '₉') {
            return '0' + sign - '₀';
        } else if (sign >= '！' && sign <= '～') {
            return '!' + sign - '！';
        } else if (sign >= 0x1d400 && sign <= 0x1d6a3) { // the alphabets of formulas
            return LETTERS.charAt((sign - 0x1d400) % LETTERS.length());
        } else if (sign >= 0x1d7ce && sign <= 0x1d7ff) { // their digits
            return '0' + (sign - 0x1d7ce) % 10;
        }
        return ALIKE.stream()
                .filter(signs -> signs.indexOf(sign) >= 0)
                .mapToInt(signs -> signs.charAt(0))
                .findFirst()
                .orElse(sign);
    }
}
