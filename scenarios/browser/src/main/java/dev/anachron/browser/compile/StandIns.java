package dev.anachron.browser.compile;

import dev.anachron.base.PureMath;
import dev.anachron.load.measured.MeasuredFiles;
import dev.anachron.load.yaml.Tree;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.store.TraceStores;
import dev.anachron.text.SavedText;
import dev.anachron.text.UnreadableFileException;
import dev.anachron.trace.TraceStore;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Replacements for methods that TeaVM, the compiler for browsers, lacks, gets silently wrong or
 * runs slowly. {@link Redirection} sends calls to them. In the comments, "theirs" is TeaVM's
 * implementation.
 */
public final class StandIns {
    private static final double LOG10_OF_E = 0x1.bcb7b1526e50ep-2;
    private static final double LOG10_OF_2_HIGH = 0x1.34413509f6p-2;
    private static final double LOG10_OF_2_LOW = 0x1.9fef311f12b36p-42;

    private StandIns() {}

    // Wrong in TeaVM

    /** After {@code Stream.concat}, theirs lets duplicates through. */
    @InsteadOf(type = Stream.class, method = "distinct")
    public static <T> Stream<T> distinct(Stream<T> stream) {
        List<T> all = new ArrayList<>();
        stream.forEachOrdered(all::add);
        return new LinkedHashSet<>(all).stream();
    }

    /** On a part of a sorted map, theirs also removes what is above the part. */
    @InsteadOf(type = Map.class, method = "clear")
    public static void clear(Map<?, ?> map) {
        for (Object key : new ArrayList<>(map.keySet())) {
            map.remove(key);
        }
    }

    /** Theirs calls the browser's own function, whose last bit is not the same everywhere. */
    @InsteadOf(type = StrictMath.class, method = "exp", isStatic = true)
    public static double exp(double x) {
        return PureMath.exp(x);
    }

    @InsteadOf(type = StrictMath.class, method = "log", isStatic = true)
    public static double log(double x) {
        return PureMath.log(x);
    }

    /**
     * Theirs divides two logarithms, so that of 1000 is below 3. This is the method of fdlibm's
     * {@code e_log10.c}.
     */
    @InsteadOf(type = StrictMath.class, method = "log10", isStatic = true)
    public static double log10(double x) {
        if (!(x > 0) || Double.isInfinite(x)) {
            return PureMath.log(x);
        }
        int shift = x < Double.MIN_NORMAL ? 54 : 0;
        long bits = Double.doubleToLongBits(x * (double) (1L << shift));
        int exponent = (int) (bits >> 52) - 1023 - shift + (x < 1 ? 1 : 0);
        double rest = Double.longBitsToDouble(bits - ((long) (exponent + shift) << 52));
        return exponent * LOG10_OF_2_LOW
                + LOG10_OF_E * PureMath.log(rest)
                + exponent * LOG10_OF_2_HIGH;
    }

    @InsteadOf(type = StrictMath.class, method = "pow", isStatic = true)
    public static double pow(double x, double y) {
        return PureMath.pow(x, y);
    }

    /**
     * Theirs rounds halves away from zero. From 2^52 on, doubles are whole, so adding that rounds
     * to the even neighbour.
     */
    @InsteadOf(type = Math.class, method = "rint", isStatic = true)
    public static double rint(double x) {
        if (x == 0 || !(Math.abs(x) < 0x1p52)) {
            return x;
        }
        double size = (Math.abs(x) + 0x1p52) - 0x1p52;
        return x < 0 ? -size : size;
    }

    @InsteadOf(type = StrictMath.class, method = "rint", isStatic = true)
    public static double strictRint(double x) {
        return rint(x);
    }

    /** Theirs rounds negative halves down. */
    @InsteadOf(type = Math.class, method = "round", isStatic = true)
    public static long round(double x) {
        double below = Math.floor(x);
        return (long) (x - below >= 0.5 ? below + 1 : below);
    }

    @InsteadOf(type = StrictMath.class, method = "round", isStatic = true)
    public static long strictRound(double x) {
        return round(x);
    }

    /** Theirs rounds halves down, and has a sign for infinity. */
    @InsteadOf(type = String.class, method = "format", isStatic = true)
    public static String format(Locale locale, String pattern, Object[] values) {
        int end = pattern.indexOf('f');
        boolean plus = pattern.startsWith("%+.");
        if (values.length != 1
                || !(values[0] instanceof Double)
                || !(plus || pattern.startsWith("%."))) {
            return String.format(locale, pattern, values);
        }
        double number = (Double) values[0];
        int decimals = Integer.parseInt(pattern.substring(plus ? 3 : 2, end));
        String size = Double.isNaN(number) || Double.isInfinite(number)
                ? String.valueOf(Math.abs(number))
                : new BigDecimal(String.valueOf(Math.abs(number)))
                        .setScale(decimals, RoundingMode.HALF_UP)
                        .toPlainString();
        boolean minus = number < 0 || 1 / number < 0;
        return (minus ? "-" : plus ? "+" : "")
                + size
                + pattern.substring(end + 1).replace("%%", "%");
    }

    /** Theirs throws for a place before the beginning. */
    @InsteadOf(type = String.class, method = "startsWith")
    public static boolean startsWith(String text, String prefix, int from) {
        return from >= 0 && text.startsWith(prefix, from);
    }

    // Slow in TeaVM

    private static final char[] DIGITS = new char[20];

    /** Theirs divides twice for each digit. */
    @InsteadOf(type = StringBuilder.class, method = "append")
    public static StringBuilder append(StringBuilder to, long number) {
        if (number == Long.MIN_VALUE) {
            return to.append(Long.toString(number));
        }
        int at = DIGITS.length;
        long rest = Math.abs(number);
        do {
            long tenth = rest / 10;
            DIGITS[--at] = (char) ('0' + rest - 10 * tenth);
            rest = tenth;
        } while (rest > 0);
        if (number < 0) {
            DIGITS[--at] = '-';
        }
        return to.append(DIGITS, at, DIGITS.length - at);
    }

    @InsteadOf(type = StringBuilder.class, method = "append")
    public static StringBuilder append(StringBuilder to, int number) {
        return append(to, (long) number);
    }

    // Missing in TeaVM

    /** A browser has no files to keep long traces in. */
    @InsteadOf(type = TraceStores.class, method = "temporary", isStatic = true)
    public static TraceStores temporary() {
        return new TraceStores(null, 0);
    }

    /** A browser cannot load a reader's own protocols. */
    @InsteadOf(type = OwnProtocols.class, method = "inUse", isStatic = true)
    public static List<Path> inUse() {
        return List.of();
    }

    /**
     * A browser cannot read the files that a scenario names, so the engine needs no decoder and no
     * reader of CSV.
     */
    @InsteadOf(type = SavedText.class, method = "read", isStatic = true)
    public static String read(String path, String expected) throws UnreadableFileException {
        throw new UnreadableFileException(path + ": a page cannot read files");
    }

    @InsteadOf(type = MeasuredFiles.class, method = "read")
    public static Tree read(
            MeasuredFiles files, Tree.Scalar name, String path, String unit, String column)
            throws UnreadableFileException {
        throw new UnreadableFileException(path + ": a page cannot read files");
    }

    @InsteadOf(type = TraceStores.class, method = "store")
    public static TraceStore store(TraceStores stores) {
        return TraceStore.inMemory();
    }

    /** Nothing here changes such a map, so it needs no protection. */
    @InsteadOf(type = Collections.class, method = "unmodifiableSortedMap", isStatic = true)
    public static <K, V> SortedMap<K, V> unmodifiableSortedMap(SortedMap<K, V> map) {
        return map;
    }

    @InsteadOf(type = Collections.class, method = "unmodifiableSortedSet", isStatic = true)
    public static <E> SortedSet<E> unmodifiableSortedSet(SortedSet<E> set) {
        return set;
    }

    @InsteadOf(type = TraceStores.class, method = "close")
    public static void close(TraceStores stores) {}

    @InsteadOf(type = Collections.class, method = "emptySortedSet", isStatic = true)
    public static <E> SortedSet<E> emptySortedSet() {
        return new TreeSet<>();
    }

    @InsteadOf(type = Math.class, method = "multiplyHigh", isStatic = true)
    public static long multiplyHigh(long x, long y) {
        long xHigh = x >> 32;
        long xLow = x & 0xFFFFFFFFL;
        long yHigh = y >> 32;
        long yLow = y & 0xFFFFFFFFL;
        long middle = xHigh * yLow + ((xLow * yLow) >>> 32);
        long other = xLow * yHigh + (middle & 0xFFFFFFFFL);
        return xHigh * yHigh + (middle >> 32) + (other >> 32);
    }

    @InsteadOf(type = Stream.class, method = "ofNullable", isStatic = true)
    public static <T> Stream<T> ofNullable(T value) {
        return value == null ? Stream.empty() : Stream.of(value);
    }

    @InsteadOf(type = Arrays.class, method = "spliterator", isStatic = true)
    public static <T> Spliterator<T> spliterator(T[] array, int from, int to) {
        return Arrays.asList(array).subList(from, to).spliterator();
    }

    @InsteadOf(type = Collection.class, method = "parallelStream")
    public static <E> Stream<E> parallelStream(Collection<E> all) {
        return all.stream();
    }

    @InsteadOf(type = String.class, method = "lines")
    public static Stream<String> lines(String text) {
        List<String> lines = new ArrayList<>();
        int begin = 0;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == '\n' || character == '\r') {
                lines.add(text.substring(begin, i));
                boolean both =
                        character == '\r' && i + 1 < text.length() && text.charAt(i + 1) == '\n';
                i += both ? 1 : 0;
                begin = i + 1;
            }
        }
        if (begin < text.length()) {
            lines.add(text.substring(begin));
        }
        return lines.stream();
    }

    @InsteadOf(type = Matcher.class, method = "replaceAll")
    public static String replaceAll(Matcher matcher, Function<MatchResult, String> replacer) {
        matcher.reset();
        StringBuffer text = new StringBuffer();
        while (matcher.find()) {
            matcher.appendReplacement(text, replacer.apply(matcher.toMatchResult()));
        }
        return matcher.appendTail(text).toString();
    }

    @InsteadOf(type = Matcher.class, method = "replaceFirst")
    public static String replaceFirst(Matcher matcher, Function<MatchResult, String> replacer) {
        matcher.reset();
        StringBuffer text = new StringBuffer();
        if (matcher.find()) {
            matcher.appendReplacement(text, replacer.apply(matcher.toMatchResult()));
        }
        return matcher.appendTail(text).toString();
    }

    @InsteadOf(type = Character.class, method = "toString", isStatic = true)
    public static String toString(int codePoint) {
        return new String(Character.toChars(codePoint));
    }

    @InsteadOf(type = Class.class, method = "getResourceAsStream")
    public static InputStream getResourceAsStream(Class<?> type, String name) {
        String[] packed = packed().split("\0", -1);
        for (int i = 0; i + 1 < packed.length; i += 2) {
            if (packed[i].equals(name)) {
                return new ByteArrayInputStream(packed[i + 1].getBytes(StandardCharsets.UTF_8));
            }
        }
        return null;
    }

    @InsteadOf(type = Class.class, method = "isSealed")
    public static boolean isSealed(Class<?> type) {
        return getPermittedSubclasses(type).length > 0;
    }

    @InsteadOf(type = Class.class, method = "getPermittedSubclasses")
    public static Class<?>[] getPermittedSubclasses(Class<?> type) {
        List<Class<?>> permitted = new ArrayList<>();
        Class<?>[] pairs = sealed();
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i] == type) {
                permitted.add(pairs[i + 1]);
            }
        }
        return permitted.toArray(new Class<?>[0]);
    }

    /**
     * Each sealed type of messages, followed by one that it permits; {@link Redirection} fills it
     * in.
     */
    private static native Class<?>[] sealed();

    /** Names and contents of the files that scenarios can name; {@link Redirection} fills it in. */
    private static native String packed();
}
