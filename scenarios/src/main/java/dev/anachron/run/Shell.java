package dev.anachron.run;

import dev.anachron.plugin.OwnProtocols;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Builds the commands that repeat a run, with their words quoted for a POSIX shell. */
public final class Shell {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./=:,%+@-]+");

    private Shell() {}

    /** The word, in quotes if the shell would change it. */
    public static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** A command with a scenario, the selected variants and the changes. */
    public static String command(String start, List<String> variants, List<String> sets) {
        StringBuilder text = new StringBuilder(start);
        variants.forEach(name -> text.append(" --variant ").append(quoted(name)));
        sets.forEach(set -> text.append(" --set ").append(quoted(set)));
        OwnProtocols.inUse()
                .forEach(place -> text.append(" --with ").append(quoted(place.toString())));
        OwnProtocols.argumentsInUse()
                .forEach(word -> text.append(" --with-argument=").append(quoted(word)));
        return text.toString();
    }

    /** The command that applies a verb to the scenario in a result folder. */
    public static String onResult(String verb, Path folder) {
        String scenario = quoted(folder.resolve("scenario.yaml").toString());
        return command("anachron " + verb + " " + scenario, List.of(), List.of());
    }

    /** The origin of a result whose scenario a search has written. */
    public static Runs.Maker found(Path folder) {
        String command = onResult("run", folder);
        return new Runs.Maker(Version.text(), command, command, OwnProtocols.jars());
    }
}
