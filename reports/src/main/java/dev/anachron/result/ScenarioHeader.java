package dev.anachron.result;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds, removes and reads the header comment of a stored scenario. It names Anachron's version and
 * the format, so that any copy can be migrated.
 */
public final class ScenarioHeader {
    /** The format of today's scenarios, in files and in links. */
    public static final int FORMAT = 5;

    private static final String BEGINNING = "# Written by Anachron ";
    private static final Pattern LINE = Pattern.compile("(?m)^" + BEGINNING + ".*\\r?\\n");
    private static final Pattern NUMBER =
            Pattern.compile("(?m)^" + BEGINNING + "\\S+ in format (\\d{1,9})\\b");

    private ScenarioHeader() {}

    /** The scenario with today's header in place of any other. */
    public static String added(String version, String yaml) {
        return BEGINNING + version + " in format " + FORMAT
                + ". Another version may give other events.\n" + removed(yaml);
    }

    public static String removed(String yaml) {
        return LINE.matcher(yaml).replaceFirst("");
    }

    public static boolean isIn(String yaml) {
        return LINE.matcher(yaml).find();
    }

    /** The format of a stored scenario. One that names no format has format 1. */
    public static int format(String yaml) {
        Matcher header = NUMBER.matcher(yaml);
        return header.find() ? Integer.parseInt(header.group(1)) : 1;
    }
}
