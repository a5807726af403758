package dev.anachron.bench;

import dev.anachron.load.EditableScenario;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A bug switch with no more than it needs: a row of {@code mistakes.txt}.
 *
 * @param bug {@code none} for a correct protocol
 * @param nodes their number, and other keys of the cluster
 * @param clients the keys of each client; {@code BUG} stands for a switch of the workload, and
 *     {@code -} for no clients
 */
record Mistake(
        String protocol, String bug, String nodes, String settings, String clients, String expect) {

    static List<Mistake> all() {
        return resource("mistakes.txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Mistake::of)
                .toList();
    }

    private static Mistake of(String line) {
        List<String> cells =
                Stream.of((line + "||||").split("[|]", -1)).map(String::strip).toList();
        return new Mistake(
                cells.get(0),
                cells.get(1),
                cells.get(2),
                cells.get(3),
                cells.get(4).isEmpty() ? "workload: register" : cells.get(4),
                cells.get(5));
    }

    static String resource(String name) {
        try (InputStream in =
                Objects.requireNonNull(Mistake.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String name() {
        return protocol + " " + bug;
    }

    boolean isCorrect() {
        return bug.equals("none");
    }

    private String bugs() {
        return "bugs: [" + (isCorrect() ? "" : bug) + "]";
    }

    /** Each setting as {@code name: value}. */
    private List<String> allSettings() {
        return Stream.concat(
                        Stream.of(settings.split(", ", -1)),
                        Stream.of(isCorrect() || clients.contains("BUG") ? "" : bugs()))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** A scenario without faults. */
    EditableScenario scenario() {
        return EditableScenario.of("name: mistake\nduration: 10s\n"
                + "cluster: { protocol: " + protocol + ", nodes: " + nodes + ", settings: { "
                + String.join(", ", allSettings()) + " } }\n"
                + (clients.equals("-")
                        ? ""
                        : "clients: [{ name: c, count: 3, " + clients.replace("BUG", bugs())
                                + " }]\n")
                + (expect.isEmpty() ? "" : "expect: { " + expect + " }\n"));
    }
}
