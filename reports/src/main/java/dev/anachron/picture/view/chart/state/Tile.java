package dev.anachron.picture.view.chart.state;

import dev.anachron.picture.model.Role;

/**
 * A cell in the row of a node.
 *
 * @param column the cell's index in the row, from 0
 * @param role the cell's colour
 * @param group the legend's text for the colour; empty for none
 * @param mark the name of the entry or object
 * @param words the content of the entry or object
 * @param framed whether it has a frame, which marks a committed entry or the newest version
 */
record Tile(int column, Role role, String group, String mark, String words, boolean framed) {}
