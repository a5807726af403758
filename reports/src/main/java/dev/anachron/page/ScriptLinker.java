package dev.anachron.page;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Joins a module and those that it imports into one script, since a page that is opened as a file
 * cannot load modules. Exported names must be constant and unique, and imports must keep them.
 */
final class ScriptLinker {
    private static final Pattern IMPORT =
            Pattern.compile("import (?:\\{ \\w+(?:, \\w+)* } from )?'\\./([\\w-]+\\.js)';");
    private static final Pattern EXPORT = Pattern.compile("export (?:function|class|const) (\\w+)");

    /**
     * A line without strings or regular expressions, from which spaces beside punctuation can
     * safely be removed.
     */
    private static final Pattern SQUEEZABLE_LINE = Pattern.compile("[^'\"`/]*[;{]");

    private static final Pattern NEEDLESS_SPACE =
            Pattern.compile(" (?:(?<=[=,{)&|:>] )|(?=[{}(&|]|==|=>))");

    private final UnaryOperator<String> sources;
    private final Set<String> linkedModules = new HashSet<>();
    private final List<String> importChain = new ArrayList<>();
    private final Set<String> exportedNames = new LinkedHashSet<>();
    private final StringBuilder script = new StringBuilder();

    private ScriptLinker(UnaryOperator<String> sources) {
        this.sources = sources;
    }

    /** The script of one of the pages' modules. */
    static String link(String entry) {
        return link(entry, name -> Inlined.resource("js/" + name));
    }

    static String link(String entry, UnaryOperator<String> sources) {
        ScriptLinker linker = new ScriptLinker(sources);
        linker.add(entry);
        return "(() => {\n'use strict';\n"
                + (linker.exportedNames.isEmpty()
                        ? ""
                        : "let " + String.join(",", linker.exportedNames) + ";\n")
                + linker.script + "})();\n";
    }

    /** A module runs after the modules that it imports, so imports may form no circle. */
    private void add(String module) {
        if (importChain.contains(module)) {
            throw new IllegalStateException(String.join(
                            " → ",
                            importChain.subList(importChain.indexOf(module), importChain.size()))
                    + " → " + module + " is a circle of imports");
        }
        if (!linkedModules.add(module)) {
            return;
        }
        importChain.add(module);
        List<String> exported = new ArrayList<>();
        StringBuilder body = new StringBuilder();
        for (String line : code(sources.apply(module))) {
            if (line.startsWith("import ")) {
                add(captureName(IMPORT, line, module));
            } else if (line.startsWith("export ")) {
                exported.add(captureName(EXPORT, line, module));
                body.append(line.substring("export ".length())).append('\n');
            } else {
                boolean plain = SQUEEZABLE_LINE.matcher(line).matches();
                body.append(plain ? NEEDLESS_SPACE.matcher(line).replaceAll("") : line)
                        .append('\n');
            }
        }
        importChain.remove(module);
        for (String name : exported) {
            if (!exportedNames.add(name)) {
                throw new IllegalStateException(
                        module + " exports " + name + ", as another module does");
            }
        }
        String all = "[" + String.join(",", exported) + "]";
        script.append(all)
                .append("=(()=>{\n")
                .append(body)
                .append("return")
                .append(all)
                .append("})();\n");
    }

    private static String captureName(Pattern form, String line, String module) {
        Matcher found = form.matcher(line);
        if (!found.lookingAt()) {
            throw new IllegalStateException(module + " cannot be linked: " + line);
        }
        return found.group(1);
    }

    /**
     * The lines of a script or style sheet without indentation and comment lines, which saves a
     * tenth of a page.
     */
    static List<String> code(String source) {
        List<String> code = new ArrayList<>();
        boolean inComment = false;
        for (String line : source.lines().map(String::strip).toList()) {
            String rest = line;
            if (inComment || line.startsWith("/*")) {
                inComment = !line.contains("*/");
                rest = inComment ? "" : line.substring(line.indexOf("*/") + 2);
            }
            if (!rest.isEmpty() && !rest.startsWith("//")) {
                code.add(rest);
            }
        }
        return code;
    }
}
