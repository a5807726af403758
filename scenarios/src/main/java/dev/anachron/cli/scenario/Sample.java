package dev.anachron.cli.scenario;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One line of the example sheet.
 *
 * @param section the key at the top level to which it belongs
 * @param marks the words after {@code ##}, which are not printed: {@code +raft} for the only
 *     protocols that it fits, {@code -lock} for one that it does not fit, and {@code clients.node}
 *     for a mistaken word in a section that it corrects
 */
record Sample(String section, String text, List<String> marks) {
    private static final Pattern PROTOCOL = Pattern.compile("(?:protocol|system): ([a-z-]+)");

    /** Every sample fits an unknown protocol, whose name is empty. */
    boolean fits(String protocol) {
        if (protocol.isEmpty()) {
            return true;
        }
        Matcher named = PROTOCOL.matcher(text);
        if (named.find()) {
            return named.group(1).equals(protocol);
        }
        return marks.contains("+" + protocol)
                || marks.stream()
                        .noneMatch(mark -> mark.startsWith("+") || mark.equals("-" + protocol));
    }

    boolean corrects(String inSection, String word) {
        return marks.contains(inSection + "." + word);
    }

    /** How many of these words it has outside its comment. */
    long count(List<String> words) {
        return Stream.of(text.split("#", -1)[0].split("[^A-Za-z0-9-]+", -1))
                .filter(word -> !word.isEmpty() && !word.equals(section))
                .distinct()
                .filter(words::contains)
                .count();
    }

    /** Whether it is an item below its section's key. */
    boolean isIndented() {
        return text.startsWith(" ");
    }
}
