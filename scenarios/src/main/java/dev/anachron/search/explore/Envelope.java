package dev.anachron.search.explore;

import dev.anachron.spi.Message;

/**
 * A message under way. Equal messages are one object, which may be under way several times.
 *
 * @param number in the order of first use
 * @param code a hash of the sender, the receiver and the message
 */
record Envelope(int number, long code, int from, int to, Message message) {}
