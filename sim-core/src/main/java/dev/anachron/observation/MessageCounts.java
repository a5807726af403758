package dev.anachron.observation;

/** Counts of messages, those between clients and nodes included. */
public record MessageCounts(long sent, long delivered, long dropped) {}
