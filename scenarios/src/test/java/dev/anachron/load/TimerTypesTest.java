package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.anachron.base.Description;
import dev.anachron.client.ClientTimer;
import dev.anachron.load.section.MessageTypes;
import dev.anachron.protocol.Protocols;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Response;
import dev.anachron.spi.SessionMessage;
import dev.anachron.spi.Timer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A scenario that names a timer which is not in a protocol's list is refused, so the list has to be
 * whole.
 */
@Tag("long")
class TimerTypesTest {
    private static final String SMALL = """
            name: t
            duration: 3s
            cluster: { protocol: raft, nodes: 3 }
            """;

    static List<Protocol> protocols() {
        return Protocols.ALL;
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void everyTimerOfAProtocolIsInItsList(Protocol protocol) {
        assertThat(timers(protocol.getClass().getPackageName()))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(MessageTypes.names(protocol.timers()));
    }

    /** The same for messages, which `type:` names. */
    @ParameterizedTest
    @MethodSource("protocols")
    void everyMessageOfAProtocolIsInItsList(Protocol protocol) {
        assertThat(MessageTypes.ofNodes(protocol))
                .containsAll(records(protocol.getClass().getPackageName(), Message.class));
    }

    @Test
    void messagesOfClientsAreKnown() {
        assertThat(MessageTypes.OF_CLIENTS)
                .containsAll(records("dev.anachron.spi", Response.class))
                .containsAll(records("dev.anachron.spi", SessionMessage.class))
                .contains("Request");
    }

    @Test
    void timersOfClientsAreKnown() {
        assertThat(timers("dev.anachron.client"))
                .containsExactlyInAnyOrderElementsOf(MessageTypes.names(ClientTimer.ALL));
    }

    @Test
    void anotherNameIsRefusedWithTheListOfThoseThereAre() {
        String yaml = SMALL + "faults: [{ at: 1s, timeout: { on: n1, timer: Foo } }]\n";
        assertThatThrownBy(() -> ScenarioLoader.load(new Source("t.yaml", yaml), Overrides.NONE))
                .hasMessageContaining("t.yaml:4:46: unknown timer 'Foo'; expected one of ")
                .hasMessageContaining("ElectionTimeout");
    }

    /** The timers of {@link Own}. */
    private sealed interface OwnTimer extends Timer {
        @Override
        default void describe(Description to) {
            to.word(getClass().getSimpleName());
        }
    }

    private record Tock() implements OwnTimer {}

    private record Tick() implements OwnTimer {}

    private record Own(List<Class<? extends Timer>> timers) implements Protocol {
        @Override
        public String name() {
            return "own";
        }

        @Override
        public Node create(NodeContext context) {
            return (from, message, out) -> {};
        }
    }

    @Test
    void anotherProtocolMayDeclareItsTimers() {
        Source source = new Source(
                "t.yaml",
                SMALL.replace("raft", "own")
                        + "faults: [{ at: 1s, timeout: { on: n1, timer: Foo } }]\n");

        assertThatCode(() -> ScenarioLoader.load(source, Overrides.NONE, new Own(List.of())))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> ScenarioLoader.load(
                        source, Overrides.NONE, new Own(List.of(OwnTimer.class))))
                .hasMessageContainingAll(
                        "unknown timer 'Foo'",
                        Tick.class.getSimpleName(),
                        Tock.class.getSimpleName());
    }

    @Test
    void aShareBeyondAllIsRefused() {
        String yaml = SMALL + "expect: { availability: \"< 99\" }\n";
        assertThatThrownBy(() -> ScenarioLoader.load(new Source("t.yaml", yaml), Overrides.NONE))
                .hasMessageContaining("t.yaml:4:25: '99' is outside the bounds of availability");
    }

    private static List<String> timers(String packageName) {
        return records(packageName, Timer.class);
    }

    private static List<String> records(String packageName, Class<?> kind) {
        return new ClassFileImporter()
                .importPackages(packageName).stream()
                        .filter(type -> type.isAssignableTo(kind) && !type.isInterface())
                        .map(JavaClass::getSimpleName)
                        .distinct()
                        .toList();
    }
}
