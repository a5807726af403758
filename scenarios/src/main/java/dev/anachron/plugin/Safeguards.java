package dev.anachron.plugin;

import java.nio.file.Path;
import java.util.List;

/** How far loaded code is trusted. */
public sealed interface Safeguards {
    /** The user's own code has the user's rights. */
    record None() implements Safeguards {}

    /** Java sources are checked, so that students learn of a forbidden call before they hand in. */
    record Practice() implements Safeguards {}

    /**
     * Java sources are checked, compiled Java is refused, and programs are confined.
     *
     * @param lab the real path of the folder with the secret
     * @param results the folder of the grades, which may not exist yet
     * @param others further folders that the code must not enter
     */
    record Secret(Path lab, Path results, List<Path> others) implements Safeguards {}
}
