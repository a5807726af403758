package dev.anachron.teach.grade;

import dev.anachron.load.course.Lab;
import dev.anachron.result.Sha256;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The seeds of a student. They are always the same, and cannot be guessed without the secret. */
final class Seeds {
    private static final long SEED_LIMIT = 1_000_000_000_000L;

    private Seeds() {}

    static long of(Lab lab, Lab.Task task, String student, int number) {
        String input =
                String.join("\n", lab.secret(), student, task.title(), Integer.toString(number));
        String digest = Sha256.of(input.getBytes(StandardCharsets.UTF_8));
        return Math.floorMod(HexFormat.fromHexDigitsToLong(digest, 0, 16), SEED_LIMIT);
    }
}
