package dev.anachron.bench;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;

/**
 * Histories of a store that runs one transaction after the other, so they satisfy every level. Half
 * of the operations are writes.
 */
final class TransactionHistories {
    /** A list gets no more items, so that reads of it stay short. */
    private static final int LONGEST = 20;

    private TransactionHistories() {}

    /**
     * The size of a history.
     *
     * @param length the operations of each transaction
     */
    record Size(int transactions, int sessions, int keys, int length) {}

    /** Writes a history of registers as Plume and AWDIT read it. */
    static void registers(Path file, Size size) throws IOException {
        Random random = new Random(1);
        int[] values = new int[size.keys()];
        int written = 0;
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < size.transactions(); i++) {
                for (int j = 0; j < size.length(); j++) {
                    int key = random.nextInt(values.length);
                    boolean writes = random.nextBoolean();
                    if (writes) {
                        values[key] = ++written;
                    }
                    out.write((writes ? "w(" : "r(") + key + "," + values[key] + ","
                            + i % size.sessions() + "," + i + ")\n");
                }
            }
        }
    }

    /** Writes a history of lists as Jepsen does. */
    static void lists(Path file, Size size) throws IOException {
        Random random = new Random(1);
        List<List<Integer>> lists = new ArrayList<>();
        for (int i = 0; i < size.keys(); i++) {
            lists.add(new ArrayList<>());
        }
        int written = 0;
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < size.transactions(); i++) {
                StringJoiner asked = new StringJoiner(" ", "[", "]");
                StringJoiner done = new StringJoiner(" ", "[", "]");
                for (int j = 0; j < size.length(); j++) {
                    int key = random.nextInt(size.keys());
                    while (lists.get(key).size() == LONGEST) {
                        key = lists.size();
                        lists.add(new ArrayList<>());
                    }
                    if (random.nextBoolean()) {
                        lists.get(key).add(++written);
                        asked.add("[:append " + key + " " + written + "]");
                        done.add("[:append " + key + " " + written + "]");
                    } else {
                        asked.add("[:r " + key + " nil]");
                        done.add("[:r " + key + " " + lists.get(key).toString().replace(",", "")
                                + "]");
                    }
                }
                event(out, "invoke", i % size.sessions(), asked);
                event(out, "ok", i % size.sessions(), done);
            }
        }
    }

    private static void event(BufferedWriter out, String type, int process, StringJoiner value)
            throws IOException {
        out.write(
                "{:type :" + type + ", :process " + process + ", :f :txn, :value " + value + "}\n");
    }
}
