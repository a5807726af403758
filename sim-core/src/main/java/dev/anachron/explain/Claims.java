package dev.anachron.explain;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The claims of one story, looked up by kind. */
public record Claims(List<Claim> list) {

    /** The claims of one kind, in the order of the story. */
    public <C> Stream<C> all(Class<C> kind) {
        return list.stream().filter(kind::isInstance).map(kind::cast);
    }

    public <C> Optional<C> first(Class<C> kind) {
        return all(kind).findFirst();
    }

    public <C> Optional<C> last(Class<C> kind) {
        return all(kind).reduce((_, later) -> later);
    }

    public boolean has(Class<?> kind) {
        return first(kind).isPresent();
    }
}
