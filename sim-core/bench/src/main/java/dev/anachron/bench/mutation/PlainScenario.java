package dev.anachron.bench.mutation;

import dev.anachron.load.EditableScenario;

import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;

/**
 * A scenario without faults, with the settings and the keys of clients that switch some code on.
 */
record PlainScenario(String protocol, String settings, String clients) implements Serializable {

    EditableScenario draft() {
        return EditableScenario.of("name: mutant\nduration: 10s\n"
                + "cluster: { protocol: " + protocol + ", nodes: 3, settings: { " + settings
                + " } }\n"
                + "clients: [{ name: c, count: 3, workload: register"
                + (clients.isEmpty() ? "" : ", " + clients) + " }]\n");
    }

    String text() {
        List<String> given =
                Stream.of(settings, clients).filter(part -> !part.isEmpty()).toList();
        return given.isEmpty() ? "default" : String.join(", ", given);
    }
}
