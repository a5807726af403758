package dev.anachron.plugin;

import dev.anachron.base.Command;
import dev.anachron.base.Shards;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FinalState;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.StepRules;
import dev.anachron.spi.Timer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins one protocol's copies for several releases of its library. Each node uses the copy that its
 * setting {@code release} names.
 */
final class Releases implements Protocol {
    static final String SETTING = "release";

    private final Map<String, Protocol> byRelease;
    private final Protocol defaultCopy;

    /** @param byRelease the default comes first */
    Releases(Map<String, Protocol> byRelease) {
        this.byRelease = byRelease;
        this.defaultCopy = byRelease.values().iterator().next();
    }

    @Override
    public Node create(NodeContext context) {
        return Objects.requireNonNull(byRelease.get(context.settings().choice(SETTING)))
                .create(context);
    }

    @Override
    public List<Setting> settings() {
        List<String> names = List.copyOf(byRelease.keySet());
        Setting release = Setting.choice(
                SETTING,
                names.getFirst(),
                names,
                "The release of the library, among those given with --with.");
        return Stream.concat(defaultCopy.settings().stream(), Stream.of(release))
                .toList();
    }

    private Protocol each(UnaryOperator<Protocol> change) {
        Map<String, Protocol> changed = new LinkedHashMap<>(byRelease);
        changed.replaceAll((release, protocol) -> change.apply(protocol));
        return new Releases(changed);
    }

    @Override
    public Protocol sharded(Shards shards) {
        return each(protocol -> protocol.sharded(shards));
    }

    @Override
    public Protocol opened() {
        return each(Protocol::opened);
    }

    @Override
    public void close() {
        byRelease.values().forEach(Protocol::close);
    }

    @Override
    public String name() {
        return defaultCopy.name();
    }

    @Override
    public long stormLimit() {
        return defaultCopy.stormLimit();
    }

    @Override
    public String summary() {
        return defaultCopy.summary();
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return defaultCopy.messages();
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return defaultCopy.timers();
    }

    @Override
    public Service service(Deployment deployment) {
        return defaultCopy.service(deployment);
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        return defaultCopy.objections(deployment, demand);
    }

    @Override
    public List<Objection> incompatibilities(Settings settings, Settings other) {
        return defaultCopy.incompatibilities(settings, other);
    }

    @Override
    public List<KeptPromises> promises() {
        return defaultCopy.promises();
    }

    @Override
    public StepRules stepRules(Deployment deployment) {
        return defaultCopy.stepRules(deployment);
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return defaultCopy.liveness(deployment);
    }

    @Override
    public boolean transactions() {
        return defaultCopy.transactions();
    }

    @Override
    public boolean transactions(Settings settings) {
        return defaultCopy.transactions(settings);
    }

    @Override
    public boolean serves(Class<? extends Command> kind) {
        return defaultCopy.serves(kind);
    }

    @Override
    public Repeatability repeatability() {
        return defaultCopy.repeatability();
    }

    @Override
    public long localMessages() {
        return defaultCopy.localMessages();
    }

    @Override
    public boolean answersSums() {
        return defaultCopy.answersSums();
    }

    @Override
    public boolean usesDisks() {
        return defaultCopy.usesDisks();
    }

    @Override
    public boolean keepsSessions(Settings settings) {
        return defaultCopy.keepsSessions(settings);
    }

    @Override
    public boolean reliesOnOrder() {
        return defaultCopy.reliesOnOrder();
    }

    @Override
    public @Nullable FinalState finalState(List<Node> nodes) {
        return defaultCopy.finalState(nodes);
    }
}
