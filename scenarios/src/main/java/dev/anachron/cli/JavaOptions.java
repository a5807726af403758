package dev.anachron.cli;

import dev.anachron.text.Resources;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds a command's JVM options in the table that the start scripts use, too. A line
 * {@code word word: options} applies if one of its words fits.
 */
final class JavaOptions {
    private JavaOptions() {}

    static List<String> of(List<String> arguments) {
        Set<String> words = words(arguments);
        List<String> options = new ArrayList<>();
        for (String line : Resources.text(JavaOptions.class, "java-options.txt").split("\n")) {
            String[] parts = line.split(": ", 2);
            if (!line.startsWith("#")
                    && parts.length == 2
                    && !Collections.disjoint(words, List.of(parts[0].split(" ")))) {
                options.addAll(List.of(parts[1].split(" ")));
            }
        }
        return options;
    }

    private static Set<String> words(List<String> arguments) {
        Set<String> words = new HashSet<>(List.of("all", arguments.getFirst()));
        if (Files.isDirectory(Path.of("/sys/kernel/mm/transparent_hugepage"))) {
            words.add("hugepages-" + arguments.getFirst());
        }
        for (String argument : arguments) {
            if (argument.startsWith("--")) {
                words.add(argument.split("=", 2)[0]);
            }
            if (argument.contains(".")) {
                words.add(argument.substring(argument.lastIndexOf('.')));
            }
        }
        return words;
    }
}
