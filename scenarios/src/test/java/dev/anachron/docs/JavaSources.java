package dev.anachron.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.Element;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Compiles examples against Anachron. */
final class JavaSources {
    private JavaSources() {}

    /** Returns the top-level types of Anachron that the files name, or whose members they use. */
    static Set<String> compile(List<Path> files, Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter errors = new StringWriter();
        Set<String> used = new TreeSet<>();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    errors,
                    manager,
                    null,
                    List.of("-proc:none", "-Xlint:none", "-d", classes.toString()),
                    null,
                    manager.getJavaFileObjectsFromPaths(files));
            Iterable<? extends CompilationUnitTree> units = task.parse();
            task.analyze();
            Trees trees = Trees.instance(task);
            TreePathScanner<@Nullable Void, @Nullable Void> scanner = new TreePathScanner<>() {
                @Override
                public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                    if (tree != null) {
                        used.add(topLevelType(
                                trees.getElement(new TreePath(getCurrentPath(), tree))));
                    }
                    return super.scan(tree, null);
                }
            };
            units.forEach(unit -> scanner.scan(new TreePath(unit), null));
            task.generate();
        }
        assertThat(errors.toString()).as("the errors in %s", files).isEmpty();
        used.removeIf(name -> !name.startsWith("dev.anachron."));
        return used;
    }

    private static String topLevelType(@Nullable Element element) {
        if (element == null) {
            return "";
        }
        return element instanceof TypeElement type
                        && type.getEnclosingElement() instanceof PackageElement
                ? type.getQualifiedName().toString()
                : topLevelType(element.getEnclosingElement());
    }
}
