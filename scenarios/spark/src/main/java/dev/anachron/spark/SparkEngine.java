package dev.anachron.spark;

import dev.anachron.search.parallel.Engine;
import dev.anachron.search.parallel.EngineException;
import dev.anachron.search.parallel.Tasks;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.jspecify.annotations.Nullable;

/** {@code --engine spark}: this program is the driver, the cluster's executors do the runs. */
public final class SparkEngine implements Engine {
    private static final String MASTER = "spark.master";
    private static final String JARS = "spark.jars";

    @Override
    public String name() {
        return "spark";
    }

    @Override
    public <T, R> Crew<T, R> crew(
            Tasks<T, R> work, @Nullable String master, @Nullable Integer jobs) {
        SparkConf conf = new SparkConf()
                .setIfMissing("spark.app.name", "anachron")
                .setIfMissing("spark.ui.enabled", "false");
        if (conf.contains("spark.submit.deployMode")) {
            conf.setIfMissing("spark.log.level", "WARN"); // it came before our log4j2.properties
        }
        if (master != null) {
            conf.set(MASTER, master);
        }
        if (!conf.contains(MASTER)) {
            throw new EngineException(
                    "--engine spark needs a master: --master spark://host:7077, or"
                            + " --master 'local[*]' for the processors of this machine");
        }
        // Without spark-submit nobody else tells the executors where our classes are.
        conf.setIfMissing(
                JARS,
                Stream.of(SparkEngine.class, Engine.class)
                        .map(SparkEngine::jar)
                        .collect(Collectors.joining(",")));
        return new Executors<>(start(conf), new Baggage<>(work.errand(), OwnFiles.inUse()), jobs);
    }

    private static String jar(Class<?> ours) {
        try {
            return Path.of(ours.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static JavaSparkContext start(SparkConf conf) {
        try {
            return new JavaSparkContext(conf);
        } catch (RuntimeException e) {
            throw new EngineException("Spark does not start: " + e.getMessage());
        }
    }
}
