package dev.anachron.trace;

import dev.anachron.base.NodeId;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An exception or a failed assertion in a node.
 *
 * @param doing what the node did: {@code handling Ack 3 from n2}
 * @param type the name of the exception's class, without its package
 * @param message empty for none
 * @param line the place in the node's code: {@code Pair.java:42}; empty if Java kept no stack trace
 */
public record NodeException(
        long atNanos, NodeId node, String doing, String type, String message, String line) {

    private static final int LONGEST_MESSAGE = 300;

    /** The code that a node calls. An exception in it is a mistake of the caller. */
    private static final List<String> CALLED = List.of(
            "java.",
            "jdk.",
            "sun.",
            "org.junit.",
            "org.assertj.",
            "org.opentest4j.",
            "dev.anachron.base.",
            "dev.anachron.spi.",
            "dev.anachron.host.",
            "dev.anachron.rewrite.",
            "dev.anachron.engine.");

    public static NodeException of(long atNanos, NodeId node, String doing, Throwable thrown) {
        String message = Objects.toString(thrown.getMessage(), "").strip();
        // Type and line would be those of Anachron, not of the program.
        if (thrown.getClass().getName().startsWith("dev.anachron.guest.")) {
            return new NodeException(
                    atNanos,
                    node,
                    doing,
                    "an error",
                    bothEnds(message.replaceAll("\\s+", " ")),
                    "");
        }
        return new NodeException(
                atNanos,
                node,
                doing,
                thrown.getClass().getSimpleName(),
                message.length() > LONGEST_MESSAGE
                        ? message.substring(0, LONGEST_MESSAGE) + "…"
                        : message,
                line(thrown));
    }

    /** Some languages print the reason of a crash before its stack trace, and others after it. */
    private static String bothEnds(String message) {
        return message.length() <= 2 * LONGEST_MESSAGE
                ? message
                : message.substring(0, LONGEST_MESSAGE) + " … "
                        + message.substring(message.length() - LONGEST_MESSAGE);
    }

    /**
     * Where the stack overflows depends on the machine, so such an error has the first line of the
     * recursion by name.
     */
    private static String line(Throwable thrown) {
        Stream<String> lines = Stream.of(thrown.getStackTrace())
                .filter(frame -> CALLED.stream().noneMatch(frame.getClassName()::startsWith))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
        return (thrown instanceof StackOverflowError ? lines.skip(100).sorted() : lines)
                .findFirst()
                .orElse("");
    }

    /** {@code IllegalStateException in Pair.java:42}. */
    public String place() {
        return type + (line.isEmpty() ? "" : " in " + line);
    }

    /** The whole event as a sentence. */
    public String sentence() {
        return node + " failed " + doing + ": " + place()
                + (message.isEmpty() ? "" : " (" + message + ")") + ".";
    }
}
