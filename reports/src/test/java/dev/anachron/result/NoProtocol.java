package dev.anachron.result;

import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Setting;

import java.util.List;

/** The protocol of sample runs, which are only written and drawn. */
public record NoProtocol() implements Protocol {
    @Override
    public String name() {
        return "none";
    }

    @Override
    public String summary() {
        return "";
    }

    @Override
    public List<Setting> settings() {
        return List.of();
    }

    @Override
    public Node create(NodeContext context) {
        throw new IllegalStateException("a sample is never run");
    }
}
