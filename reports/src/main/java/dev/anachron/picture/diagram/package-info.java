/** Diagrams of the parties' actions over time, drawn as SVG with the styles of the page. */
@NullMarked
package dev.anachron.picture.diagram;

import org.jspecify.annotations.NullMarked;
