package dev.anachron.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;

/**
 * Respects a user's write protection, which the system does not enforce for root or for a file that
 * is replaced by renaming.
 */
final class WriteProtection {
    private WriteProtection() {}

    /** Refuses a file or folder that exists and is write-protected. */
    static void check(Path path) throws IOException, CannotWriteException {
        if (!Files.exists(path)) {
            return;
        }
        PosixFileAttributeView posix =
                Files.getFileAttributeView(path, PosixFileAttributeView.class);
        if (!Files.isWritable(path)
                || (posix != null
                        && !posix.readAttributes()
                                .permissions()
                                .contains(PosixFilePermission.OWNER_WRITE))) {
            throw new CannotWriteException(
                    path + " is write-protected; allow writing, or choose another place");
        }
    }
}
