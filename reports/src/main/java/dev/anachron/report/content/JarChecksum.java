package dev.anachron.report.content;

/**
 * A jar whose code took part in a result.
 *
 * @param name the name of the jar's file, without folders
 * @param sha256 64 hexadecimal digits
 */
public record JarChecksum(String name, String sha256) {}
