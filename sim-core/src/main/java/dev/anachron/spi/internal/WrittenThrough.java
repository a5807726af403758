package dev.anachron.spi.internal;

/**
 * Marks a disk record that bypasses a write buffer in the process, as a node's configuration does,
 * which has its own file.
 */
public interface WrittenThrough {}
