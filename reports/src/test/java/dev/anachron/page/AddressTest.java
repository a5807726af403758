package dev.anachron.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Scripts that write the address by themselves overwrite each other's parts of it. */
class AddressTest {
    private static final Path SCRIPTS = Path.of("src/main/resources/dev/anachron/page/js");
    private static final Pattern ADDRESS = Pattern.compile(
            "\\b(location|history|navigation)\\s*[.\\[=]|\\.(location|history)\\b|hashchange|popstate|document\\.URL");

    @Test
    void onlyOneScriptTouchesTheAddress() throws IOException {
        List<String> touching = new ArrayList<>();
        try (Stream<Path> scripts = Files.list(SCRIPTS)) {
            for (Path script : scripts.toList()) {
                if (ScriptLinker.code(Files.readString(script)).stream()
                        .anyMatch(ADDRESS.asPredicate())) {
                    touching.add(script.getFileName().toString());
                }
            }
        }
        assertThat(touching).containsExactly("address.js");
    }
}
