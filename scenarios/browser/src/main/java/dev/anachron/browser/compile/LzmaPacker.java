package dev.anachron.browser.compile;

import java.io.BufferedOutputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.LZMAOutputStream;

/**
 * Packs a file with LZMA: {@code LzmaPacker FROM TO PRESET}. The target is there whole or not at
 * all.
 */
final class LzmaPacker {
    private static final int WINDOW = 1 << 22;

    private LzmaPacker() {}

    public static void main(String[] args) throws Exception {
        Path from = Path.of(args[0]);
        Path to = Path.of(args[1]).toAbsolutePath().normalize();
        Files.createDirectories(to.getParent());
        Path fresh = to.resolveSibling(to.getFileName() + ".new");
        LZMA2Options options = new LZMA2Options(Integer.parseInt(args[2]));
        options.setDictSize(Math.min(WINDOW, options.getDictSize()));
        options.setLcLp(3, 0);
        options.setPb(0);
        try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(fresh));
                OutputStream out = new LZMAOutputStream(file, options, Files.size(from))) {
            Files.copy(from, out);
        }
        Files.move(fresh, to, StandardCopyOption.REPLACE_EXISTING);
    }
}
