package dev.anachron.generated;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a line of EDN into maps, lists and sets of tokens, without the reader that {@code check}
 * uses.
 */
final class Edn {
    private static final Pattern TOKEN =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|#\\{|[\\[\\]{}]|[^\\s,\\[\\]{}]+");

    private Edn() {}

    static Map<?, ?> line(String text) {
        Matcher tokens = TOKEN.matcher(text);
        return (Map<?, ?>) items(tokens).get(0);
    }

    private static List<Object> items(Matcher tokens) {
        List<Object> items = new ArrayList<>();
        while (tokens.find()) {
            switch (tokens.group()) {
                case "]", "}" -> {
                    return items;
                }
                case "[" -> items.add(items(tokens));
                case "#{" -> items.add(new HashSet<>(items(tokens)));
                case "{" -> items.add(map(items(tokens)));
                default -> items.add(tokens.group());
            }
        }
        return items;
    }

    private static Map<Object, Object> map(List<Object> items) {
        Map<Object, Object> map = new HashMap<>();
        for (int i = 0; i < items.size(); i += 2) {
            map.put(items.get(i), items.get(i + 1));
        }
        return map;
    }
}
