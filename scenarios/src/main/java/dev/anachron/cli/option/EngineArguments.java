package dev.anachron.cli.option;

import dev.anachron.search.parallel.Engine;
import dev.anachron.search.parallel.ThisMachine;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options for the machines that run a sweep or a hunt. */
public final class EngineArguments {
    private static final String SPARK = "spark";

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            defaultValue = ThisMachine.NAME,
            converter = EngineConverter.class,
            description =
                    "Where the runs take place: this machine (local, the default) or the machines of an"
                            + " Apache Spark cluster (spark). The result is the same.")
    public Engine engine;

    @Option(
            names = "--master",
            paramLabel = "URL",
            description = "The cluster's master, for example spark://host:7077 or local[4];"
                    + " spark-submit names it by itself.")
    public @Nullable String master;

    /** Selects an engine by its name. */
    static final class EngineConverter implements ITypeConverter<Engine> {
        @Override
        public Engine convert(String name) {
            if (name.equals(ThisMachine.NAME)) {
                return new ThisMachine();
            }
            Optional<Engine> found = ServiceLoader.load(Engine.class).stream()
                    .map(ServiceLoader.Provider::get)
                    .filter(engine -> engine.name().equals(name))
                    .findFirst();
            return found.orElseThrow(() -> new TypeConversionException(
                    name.equals(SPARK)
                            ? "--engine spark is a part of its own: build it with 'mvn -q -Pspark,launcher"
                                    + " package' in the folder of Anachron's sources, and"
                                    + " start it there with './anachron sweep … --engine spark'"
                            : "'" + name + "' is no engine; expected one of "
                                    + String.join(", ", List.of(ThisMachine.NAME, SPARK))));
        }
    }
}
