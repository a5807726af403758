/**
 * Writes JSON with Jackson's generator, which gives the same bytes everywhere, also in a browser.
 *
 * <p>Jackson's object mapper is avoided, since it starts slowly. It also fails if a project that
 * embeds Anachron has older annotations from Jackson 2, which Jackson 3 shares. So only the command
 * line uses the mapper, to read {@code report.json}. A copy of Jackson under another package name
 * would avoid the conflict, but users could not update it.
 */
@NullMarked
package dev.anachron.codec.json;

import org.jspecify.annotations.NullMarked;
