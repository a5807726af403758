package dev.anachron.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Rows of texts under headings.
 *
 * @param texts the number of leading columns that hold words; the others hold numbers
 */
public record Table(List<String> headings, List<List<String>> rows, int texts) {
    /** The table without the columns that are empty in every row, and with each first cell only once in a run of rows. */
    static Table of(List<String> headings, List<List<String>> rows, int texts) {
        List<Integer> used = IntStream.range(0, headings.size())
                .boxed()
                .filter(i -> rows.stream().anyMatch(row -> !row.get(i).isEmpty()))
                .toList();
        List<List<String>> shown = new ArrayList<>();
        String before = "";
        for (List<String> row : rows) {
            boolean repeated = row.get(0).equals(before);
            shown.add(
                    used.stream().map(i -> i == 0 && repeated ? "" : row.get(i)).toList());
            before = row.get(0);
        }
        return new Table(used.stream().map(headings::get).toList(), shown, (int)
                used.stream().filter(i -> i < texts).count());
    }
}
