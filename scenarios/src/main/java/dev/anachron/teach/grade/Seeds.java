package dev.anachron.teach.grade;

import dev.anachron.load.course.Lab;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The seeds of a student. They are always the same, and cannot be guessed without the secret. */
final class Seeds {
    private static final long BELOW = 1_000_000_000_000L;

    private Seeds() {}

    static long of(Lab lab, Lab.Task task, String student, int number) {
        String all =
                String.join("\n", lab.secret(), student, task.title(), Integer.toString(number));
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(all.getBytes(StandardCharsets.UTF_8));
            return Math.floorMod(ByteBuffer.wrap(digest).getLong(), BELOW);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every Java has this algorithm
        }
    }
}
