/**
 * The space-time diagram of textbooks: a lane per party, a bar per request, and an arrow per
 * message. Start with {@code DiagramPicture}.
 */
@NullMarked
package dev.anachron.picture.view.messages;

import org.jspecify.annotations.NullMarked;
