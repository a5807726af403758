package dev.anachron.histories.event;

import dev.anachron.text.Lookalikes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Notes names that may mean one client, since a session that is split in two hides its violations.
 */
public final class ClientNames {
    private final Findings findings;
    private final Set<String> seen = new HashSet<>();
    private final Map<String, String> byPlainForm = new HashMap<>();
    private final Map<Integer, String> byProcess = new HashMap<>();
    private final Set<String> noted = new HashSet<>();

    public ClientNames(Findings findings) {
        this.findings = findings;
    }

    /** Takes the client of an operation. */
    public void take(String name, int process, int line) {
        compare(byProcess.putIfAbsent(process, name), name, line, "they have the same process");
        if (seen.add(name)) {
            String plain = Lookalikes.meant(name).strip().toLowerCase(Locale.ROOT);
            compare(byPlainForm.putIfAbsent(plain, name), name, line, "their names look alike");
        }
    }

    private void compare(@Nullable String earlier, String name, int line, String reason) {
        if (earlier != null && !earlier.equals(name) && noted.add(name)) {
            findings.note(
                    "'" + earlier + "' and '" + name + "' (line " + line
                            + ") count as two clients, although " + reason
                            + ". If they are one, give them one name, or a violated session guarantee may seem to hold.");
        }
    }
}
