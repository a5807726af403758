package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What cmd makes of {@code anachron.cmd}, as far as its rules can be checked without Windows. cmd
 * replaces {@code %NAMES%} before it reads a line or a block: a folder such as
 * {@code anachron-main (1)} then ends a block, and {@code %NAME:a=b%} leaves {@code a=b} when there
 * is no NAME.
 */
class WindowsLauncherTest {
    private static final Path LAUNCHER = Path.of("../anachron.cmd");
    /** A variable, an argument, or a loop's variable, with the changes that are asked for. */
    private static final Pattern EXPANSION =
            Pattern.compile("%%(?:~[a-z]*)?[A-Za-z]|%~?[a-z]*\\d|%\\*|%([A-Za-z_]+)(:[^%]*)?%");

    private static final Pattern DEFINED =
            Pattern.compile("(?i)if (?:not )?defined ([A-Z_]+) (?:exit /b|goto|set) ?.*");
    private static final Pattern FOLDERS =
            Pattern.compile("(?i)for /d %%[a-z] in \\((.*)\\) do .*");

    /** What people set themselves. */
    private static final Pattern OF_PEOPLE = Pattern.compile("%[A-Z_]*JAVA_HOME%");

    private static final Pattern LABEL = Pattern.compile("(?:goto |call :)([a-z]+)");
    /**
     * What is before a parenthesis that opens a block or a loop's list; in an echo it is a
     * character.
     */
    private static final Pattern OPENS =
            Pattern.compile("(?i)^ *$|\\b(?:do|in|else) *$|^ *if (?!.* (?:echo|set|call) ).* $");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../anachron.cmd",
                "src/launcher/bin/anachron.cmd",
                "src/launcher/lib/find-java.cmd"
            })
    void theLauncherFollowsTheRules(Path script) throws IOException {
        String text = Files.readString(script);
        assertThat(text.lines().count()).isEqualTo(text.split("\r\n", -1).length - 1);
        assertThat(broken(text.lines().toList())).isEmpty();
    }

    /**
     * Only the launcher for other systems builds further modules, since real servers need Linux.
     */
    @Test
    void bothLaunchersBuildTheSame() throws IOException {
        String other = Files.readString(Path.of("../anachron")).replace("$module", "");
        String windows = Files.readString(LAUNCHER).replace("%JAR%", "$jar").replace('\\', '/');
        assertThat(builds(windows)).hasSize(2).containsExactlyInAnyOrderElementsOf(builds(other));
    }

    @Test
    void theLauncherCanRemoveEveryCollectorOfTheTable() throws IOException {
        String options = Files.readString(Path.of("src/launcher/lib/java-options.txt"));
        Matcher removal = Pattern.compile("%TUNE:(.+)=%")
                .matcher(Files.readString(Path.of("src/launcher/bin/anachron.cmd")));
        while (removal.find()) {
            options = options.replace(removal.group(1), "");
        }
        assertThat(options).doesNotContainPattern("-XX:[+-]Use\\w+GC");
    }

    private static List<String> builds(String launcher) {
        return Pattern.compile("(?m)(?:-ntp|start_maven) (-P.*?)(?: >|$)")
                .matcher(launcher.replace("\"", ""))
                .results()
                .map(build -> build.group(1))
                .toList();
    }

    /** Each of these lines was in a launcher, and failed. */
    @ParameterizedTest(name = "{1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "if x==x (;    echo see %LOG% 1>&2;) | 2: %LOG% without quotes in a block",
                "if x==x (;    echo see \"%LOG%\" 1>&2;) |",
                "set FEATURE=%FEATURE:\"=% | 1: %FEATURE:\"=% of what may be undefined",
                "if not defined FEATURE exit /b 0;set \"FEATURE=%FEATURE:\"=%\" |",
                "if defined FEATURE set \"FEATURE=%FEATURE:\"=%\" |",
                "for /d %%J in (\"C:\\openjdk*\\current\") do echo"
                        + " | 1: a wildcard before the last part of C:\\openjdk*\\current",
                "for /d %%J in (\"C:\\Java\\*\") do echo |",
                "if x==x (;    echo open | 2: a block is not closed",
                "goto nowhere | 1: there is no label nowhere",
                "if x==x (;    dir \"%MY_JAVA_HOME%\";)"
                        + " | 2: %MY_JAVA_HOME% may have quotes of its own, which end these",
                "if defined MY_JAVA_HOME set \"MY_JAVA_HOME=%MY_JAVA_HOME:\"=%\";if x==x (;"
                        + "    dir \"%MY_JAVA_HOME%\";) |",
            })
    void aBrokenRuleIsNamed(String lines, String problem) {
        assertThat(broken(List.of(lines.strip().split(";"))))
                .containsExactlyElementsOf(problem == null ? List.of() : List.of(problem));
    }

    private static List<String> broken(List<String> lines) {
        List<String> broken = new ArrayList<>();
        List<String> defined = new ArrayList<>();
        int depth = 0;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith("rem ") || line.startsWith(":")) {
                defined.clear();
                continue;
            }
            Matcher check = DEFINED.matcher(line);
            if (check.matches()) {
                defined.add(check.group(1));
            }
            List<String> found = new ArrayList<>(labels(line, lines));
            found.addAll(wildcards(line));
            if (depth > 0) {
                found.addAll(ownQuotes(line, lines.subList(0, i)));
            }
            depth = expansions(line, depth, defined, found);
            int number = i + 1;
            found.forEach(problem -> broken.add(number + ": " + problem));
        }
        if (depth != 0) {
            broken.add(lines.size() + ": a block is not closed");
        }
        return broken;
    }

    private static List<String> labels(String line, List<String> lines) {
        return LABEL.matcher(line)
                .results()
                .map(label -> label.group(1))
                .filter(label -> !lines.contains(":" + label))
                .map(label -> "there is no label " + label)
                .toList();
    }

    /**
     * People write {@code set JAVA_HOME="C:\Program Files (x86)\Java"}, with the quotes in the
     * value.
     */
    private static List<String> ownQuotes(String line, List<String> before) {
        return OF_PEOPLE
                .matcher(line)
                .results()
                .map(MatchResult::group)
                .filter(name -> before.stream()
                        .noneMatch(earlier ->
                                earlier.contains(name.substring(0, name.length() - 1) + ":\"=%")))
                .map(name -> name + " may have quotes of its own, which end these")
                .toList();
    }

    private static List<String> wildcards(String line) {
        Matcher folders = FOLDERS.matcher(line);
        return folders.matches()
                ? Pattern.compile("\"([^\"]*\\*[^\"]*\\\\[^\"]*)\"")
                        .matcher(folders.group(1))
                        .results()
                        .map(folder -> "a wildcard before the last part of " + folder.group(1))
                        .toList()
                : List.of();
    }

    /** Walks through a line as cmd does; gives the number of blocks that are open behind it. */
    private static int expansions(String line, int open, List<String> defined, List<String> found) {
        int depth = open;
        boolean quoted = false;
        Matcher expansion = EXPANSION.matcher(line);
        for (int at = 0; at < line.length(); at++) {
            char character = line.charAt(at);
            if (character == '%' && expansion.find(at) && expansion.start() == at) {
                if (depth > 0 && !quoted && !expansion.group().startsWith("%%")) {
                    found.add(expansion.group() + " without quotes in a block");
                }
                if (expansion.group(2) != null && !defined.contains(expansion.group(1))) {
                    found.add(expansion.group() + " of what may be undefined");
                }
                at = expansion.end() - 1;
            } else if (character == '"') {
                quoted = !quoted;
            } else if (character == '^') {
                at++;
            } else if (!quoted
                    && character == '('
                    && OPENS.matcher(line).region(0, at).find()) {
                depth++;
            } else if (!quoted && character == ')' && depth > 0) {
                depth--;
            }
        }
        return depth;
    }
}
