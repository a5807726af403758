package dev.anachron.report;

/**
 * A jar whose code took part in a result.
 *
 * @param name its file's name, without folders
 * @param sha256 64 hexadecimal digits
 */
public record JarChecksum(String name, String sha256) {}
