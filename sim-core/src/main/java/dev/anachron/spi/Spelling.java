package dev.anachron.spi;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Constants as scenarios write them: {@code LAST_WRITE_WINS} is {@code last-write-wins}. */
public final class Spelling {
    private Spelling() {}

    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static List<String> all(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Spelling::of).toList();
    }

    /** The constant that is written like this; settings hold no other words. */
    public static <E extends Enum<E>> E constant(Class<E> kind, String text) {
        return Enum.valueOf(kind, text.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** The constants that are written like these. */
    public static <E extends Enum<E>> Set<E> constants(Class<E> kind, Iterable<String> texts) {
        Set<E> constants = EnumSet.noneOf(kind);
        texts.forEach(text -> constants.add(constant(kind, text)));
        return constants;
    }
}
