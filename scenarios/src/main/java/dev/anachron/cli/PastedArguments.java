package dev.anachron.cli;

import dev.anachron.text.Lookalikes;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Repairs the dashes, spaces and quotes of a command that was copied from a slide or a web page.
 * Names of files, the user's own texts and all words after {@code --} keep their characters.
 */
final class PastedArguments {
    /** The spaces at which a shell does not split words. */
    private static final Pattern SPACES = Pattern.compile("[\\p{Z}&&[^ ]]+");

    /** The labels of options that take any text. */
    private static final List<String> FREE_TEXT_LABELS = List.of("WORD", "VALUE", "ID", "URL");

    private final Deque<String> unread;
    private final List<String> meant = new ArrayList<>();
    private final Consumer<String> notes;
    private CommandSpec command;

    private PastedArguments(List<String> words, CommandSpec command, Consumer<String> notes) {
        this.unread = new ArrayDeque<>(words);
        this.command = command;
        this.notes = notes;
    }

    /** The words as their author typed them, with a note for each repair. */
    static List<String> meant(List<String> words, CommandSpec command, Consumer<String> notes) {
        return new PastedArguments(words, command, notes).read();
    }

    private List<String> read() {
        while (!unread.isEmpty() && !last().equals("--")) {
            String word = unread.remove();
            if (new File(word).exists()) {
                add(word, word);
            } else if (!readQuoted(word) && !split(word)) {
                add(word, repaired(word));
            }
        }
        meant.addAll(unread);
        return meant;
    }

    private String last() {
        return meant.isEmpty() ? "" : meant.getLast();
    }

    /** The option whose value comes next; null for none. */
    private @Nullable OptionSpec pendingOption() {
        OptionSpec option = command.optionsMap().get(last());
        return option != null && option.arity().min() > 0 ? option : null;
    }

    private void add(String written, String word) {
        CommandLine subcommand = command.subcommands().get(word);
        if (subcommand != null && pendingOption() == null) {
            command = subcommand.getCommandSpec();
        }
        note(written, word);
        if (!word.isEmpty() || written.isEmpty()) {
            meant.add(word);
        }
    }

    private void note(String written, String word) {
        if (!written.equals(word)) {
            String cause = written.codePoints()
                    .filter(point -> Lookalikes.meant(point) != point && word.indexOf(point) < 0)
                    .mapToObj(point -> "; it has " + Lookalikes.name(point))
                    .findFirst()
                    .orElse("");
            notes.accept("read '" + written + "' as '" + word + "'" + cause);
        }
    }

    /**
     * Joins the words between curly quotes, which the shell has split; returns whether there were
     * any. In the search, a NUL character ends each word.
     */
    private boolean readQuoted(String word) {
        int open = isCurlyQuote(word, 0) ? 0 : word.indexOf('=') + 1;
        String before = word.substring(0, open);
        if (!isCurlyQuote(word, open)
                || SPACES.matcher(before).find()
                || last().equals("--with-argument")
                || before.equals("--with-argument=")) {
            return false;
        }
        String rest = word + "\0" + String.join("\0", unread) + "\0";
        int close = closingQuote(rest, open);
        boolean ownText = open > 0
                && pendingOption() != null
                && (close < word.length() || word.contains(" "));
        if (close < 0 || ownText) {
            return false;
        }
        rest.substring(0, close)
                .chars()
                .filter(character -> character == 0)
                .forEach(character -> unread.remove());
        String after = rest.substring(close + 1, rest.indexOf(0, close));
        if (!after.isEmpty()) {
            unread.push(after);
        }
        String written = rest.substring(0, close + 1).replace('\0', ' ');
        add(
                written,
                repaired(before
                        + SPACES.matcher(written.substring(open + 1, close))
                                .replaceAll(" ")
                                .strip()));
        return true;
    }

    /** The next quote of the same kind at the end of a word; -1 for none. */
    private static int closingQuote(String words, int open) {
        int quote = Lookalikes.meant(words.charAt(open));
        for (int i = open + 1; i + 1 < words.length(); i++) {
            String next = words.substring(i + 1, i + 2);
            if (Lookalikes.meant(words.charAt(i)) == quote
                    && (next.equals("\0") || SPACES.matcher(next).matches())) {
                return i;
            }
        }
        return -1;
    }

    private static boolean isCurlyQuote(String word, int index) {
        return index < word.length()
                && word.charAt(index) >= 0x80
                && "\"'".indexOf(Lookalikes.meant(word.charAt(index))) >= 0;
    }

    /** Splits at no-break spaces, unless they may be part of a text; returns whether it did. */
    private boolean split(String word) {
        List<String> parts = List.of(SPACES.split(word, -1));
        if (parts.size() == 1 || word.contains(" ")) {
            return false;
        }
        boolean text = keepsCharacters(pendingOption()) || parts.getFirst().contains("=");
        if (text && !parts.contains("") && parts.stream().skip(1).noneMatch(this::isOption)) {
            return false;
        }
        note(word, String.join(" ", parts).strip());
        for (int i = parts.size() - 1; i >= 0; i--) {
            if (!parts.get(i).isEmpty()) {
                unread.push(parts.get(i));
            }
        }
        return true;
    }

    private boolean isOption(String word) {
        return command.optionsMap().containsKey(optionName(word.split("=", 2)[0]));
    }

    private String repaired(String word) {
        OptionSpec open = pendingOption();
        if (open != null) {
            return value(open, word);
        }
        String[] parts = word.split("=", 2);
        String name = optionName(parts[0]);
        if (!name.startsWith("-")) {
            return value(null, word);
        }
        return parts.length == 1
                ? name
                : name + "=" + value(command.optionsMap().get(name), parts[1]);
    }

    /**
     * Repairs the name of an option. A typographic dash may have been one hyphen or two, so the
     * options of the command decide.
     */
    private String optionName(String written) {
        // Some PDF files have soft hyphens in place of visible ones.
        String plain = Lookalikes.meant(
                written.startsWith("\u00ad") ? written.replace('\u00ad', '-') : written);
        String bare = plain.replaceFirst("^-+", "");
        if (bare.equals(plain) || !bare.matches("[A-Za-z].*")) {
            return written.equals("—") ? "--" : plain;
        }
        if (command.optionsMap().containsKey("--" + bare)) {
            return "--" + bare;
        }
        return plain.equals(written) ? plain : (bare.length() == 1 ? "-" : "--") + bare;
    }

    /**
     * Repairs a value up to its first {@code =}. The rest is left to the reader of scenarios, which
     * knows whether it is free text.
     */
    private static String value(@Nullable OptionSpec option, String word) {
        if (keepsCharacters(option) || new File(word).exists()) {
            return word;
        }
        int end = word.contains("=") ? word.indexOf('=') : word.length();
        return Lookalikes.meant(word.substring(0, end)) + word.substring(end);
    }

    private static boolean keepsCharacters(@Nullable OptionSpec option) {
        return option != null
                && (List.of(option.auxiliaryTypes()).contains(Path.class)
                        || FREE_TEXT_LABELS.contains(option.paramLabel()));
    }
}
