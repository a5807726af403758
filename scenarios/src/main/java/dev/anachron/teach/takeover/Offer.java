package dev.anachron.teach.takeover;

import dev.anachron.load.course.ActionKind;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.TreeWriter;

/**
 * An action that a reader can take now.
 *
 * @param party the node or client at which it is offered; empty for none
 * @param message the number of the message at which it is offered; 0 for none
 * @param label the text of the action's button
 * @param node the node that a client asks; empty for other actions
 * @param summary the action's text in the list of actions
 * @param path {@code faults.+}, {@code script.+}, or the place of the fault that it ends
 * @param line the scenario's line at this path
 */
public record Offer(
        String party,
        long message,
        String label,
        String node,
        String summary,
        String path,
        Tree line) {
    public ActionKind kind() {
        return ActionKind.of(line);
    }

    public boolean endsFault() {
        return !path.endsWith("+");
    }

    /** As {@code --set} takes it. */
    public String change() {
        return path + "=" + TreeWriter.flow(line);
    }
}
