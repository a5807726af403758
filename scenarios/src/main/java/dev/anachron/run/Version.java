package dev.anachron.run;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Anachron's version, and the commit from which it was built. The build writes both into resources.
 */
public final class Version {
    /** Read once, since picocli asks for the version of every command. */
    private static final String NUMBER = readNumber();

    private static final String COMMIT = readCommit();

    private Version() {}

    /**
     * The version for results: {@code 0.1.0-SNAPSHOT+3f2a1b9c0d}; without a commit if git was
     * missing at the build.
     */
    public static String text() {
        return COMMIT.isEmpty() ? NUMBER : NUMBER + "+" + COMMIT;
    }

    /** The version for readers: {@code 0.1.0-SNAPSHOT}. */
    public static String number() {
        return NUMBER;
    }

    private static String readNumber() {
        Properties properties = new Properties();
        try (InputStream in = Version.class.getResourceAsStream("version.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version", "unknown");
    }

    private static String readCommit() {
        try (@Nullable InputStream in = Version.class.getResourceAsStream("commit.txt")) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
