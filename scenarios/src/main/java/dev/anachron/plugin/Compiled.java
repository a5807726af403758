package dev.anachron.plugin;

import dev.anachron.program.process.TemporaryFolders;
import dev.anachron.spi.Protocol;
import dev.anachron.text.Characters;
import dev.anachron.text.MalformedException;
import dev.anachron.text.SavedText;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles a user's Java source files into temporary folders, which {@link #close} deletes. */
final class Compiled implements AutoCloseable {
    static final String NO_COMPILER = "this Java has no compiler; use a JDK, or give a jar";

    private final List<Path> folders = new ArrayList<>();

    /** A source file, which may have a byte order mark. */
    private static final class SourceText extends SimpleJavaFileObject {
        private final String text;

        SourceText(Path source) throws IOException, UnusableProtocolException {
            super(source.toUri(), Kind.SOURCE);
            try (InputStream in = Files.newInputStream(source)) {
                this.text = new Characters(in).all();
            } catch (CharacterCodingException e) {
                throw new UnusableProtocolException(source, SavedText.reason(source.toString(), e));
            } catch (MalformedException e) {
                throw new UnusableProtocolException(
                        source, "line " + e.line() + ", column " + e.column() + ": " + e.what());
            }
        }

        @Override
        public boolean isNameCompatible(String type, Kind kind) {
            return kind == Kind.SOURCE && !type.endsWith("-info"); // students rename their files
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    /** The folder with the classes of a file. */
    Path classesOf(Path place) throws UnusableProtocolException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw UnusableProtocolException.ofMachine(place, NO_COMPILER);
        }
        try {
            Path classes = Files.createTempDirectory("anachron-classes");
            folders.add(classes);
            compile(compiler, place, classes);
            return classes;
        } catch (IOException e) {
            throw new UnusableProtocolException(place, "it cannot be compiled: " + e.getMessage());
        }
    }

    private static void compile(JavaCompiler compiler, Path source, Path classes)
            throws IOException, UnusableProtocolException {
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        List<String> options = List.of(
                "-proc:none", "-parameters", "-g", "-cp", classPath(), "-d", classes.toString());
        boolean succeeded;
        JavaFileObject text = new SourceText(source);
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(diagnostics, Locale.ROOT, StandardCharsets.UTF_8)) {
            succeeded = compiler.getTask(null, files, diagnostics, options, null, List.of(text))
                    .call();
        }
        if (!succeeded) {
            throw new UnusableProtocolException(
                    source,
                    "it does not compile:"
                            + diagnostics.getDiagnostics().stream()
                                    .filter(diagnostic ->
                                            diagnostic.getKind() == Diagnostic.Kind.ERROR)
                                    .map(diagnostic ->
                                            "\n  " + source + ":" + diagnostic.getLineNumber() + ":"
                                                    + diagnostic.getColumnNumber() + ": "
                                                    + diagnostic.getMessage(Locale.ROOT))
                                    .collect(Collectors.joining()));
        }
    }

    /** A host such as Spark loads our jar by itself, so Java's class path may lack it. */
    private static String classPath() throws IOException {
        String path = System.getProperty("java.class.path");
        CodeSource code = Protocol.class.getProtectionDomain().getCodeSource();
        if (code == null || !code.getLocation().getProtocol().equals("file")) {
            return path;
        }
        try {
            return path + File.pathSeparator + Path.of(code.getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        folders.forEach(TemporaryFolders::delete);
    }
}
