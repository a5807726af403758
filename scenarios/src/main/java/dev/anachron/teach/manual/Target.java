package dev.anachron.teach.manual;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The target of a link within the repository.
 *
 * @param fragment with its {@code #}; empty for none
 */
record Target(String path, String fragment) {
    /** The target of a link on this page; empty if it leads to the web. */
    static Optional<Target> of(String page, String link) {
        if (link.matches("[a-z]+:.*")) {
            return Optional.empty();
        }
        int end = link.contains("#") ? link.indexOf('#') : link.length();
        Deque<String> parts = new ArrayDeque<>();
        for (String part : (end == 0 ? page : page + "/../" + link.substring(0, end)).split("/")) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.equals(".")) {
                parts.addLast(part);
            }
        }
        return Optional.of(new Target(String.join("/", parts), link.substring(end)));
    }
}
