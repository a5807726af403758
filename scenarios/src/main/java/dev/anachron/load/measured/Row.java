package dev.anachron.load.measured;

import dev.anachron.text.SourcePosition;

import java.util.List;

/**
 * A row of a CSV file, which has several lines if a quoted cell has.
 *
 * @param line the number of its first line
 * @param starts the index of each cell in the written text
 */
record Row(int line, String written, List<String> cells, List<Integer> starts) {
    String cell(int index) {
        return index < cells.size() ? cells.get(index) : "";
    }

    /** The index of the first cell with text outside the column of values. */
    int labelIndex(int column) {
        int index = 0;
        while (index < cells.size() && (index == column || cell(index).isEmpty())) {
            index++;
        }
        return index;
    }

    /** The row with spaces for the line breaks in its cells. */
    Row unwrapped() {
        return new Row(
                line,
                written,
                cells.stream().map(cell -> cell.replace('\n', ' ')).toList(),
                starts);
    }

    SourcePosition place(String path, int index) {
        int start = index < starts.size() && !cell(index).isEmpty() ? starts.get(index) : 0;
        String before = written.substring(0, Math.max(start, written.indexOf(cell(index), start)));
        int breaks = (int) before.chars().filter(character -> character == '\n').count();
        return new SourcePosition(path, line + breaks, before.length() - before.lastIndexOf('\n'));
    }
}
