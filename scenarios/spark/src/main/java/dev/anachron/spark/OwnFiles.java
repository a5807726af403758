package dev.anachron.spark;

import dev.anachron.plugin.OwnProtocols;
import dev.anachron.plugin.UnusableProtocolException;
import dev.anachron.search.parallel.EngineException;
import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.spark.SparkFiles;

/**
 * Packs the user's protocol files ({@code --with}) on the driver, and unpacks and loads them on
 * executors on other machines.
 *
 * @param places the name of each file or folder, below a folder of its own
 * @param contents the bytes of all their files, by path
 * @param arguments the command-line arguments, if the protocol is a program
 */
record OwnFiles(List<String> places, Map<String, byte[]> contents, List<String> arguments)
        implements Serializable {

    static OwnFiles inUse() {
        List<String> places = new ArrayList<>();
        Map<String, byte[]> contents = new TreeMap<>();
        for (Path place : OwnProtocols.inUse()) {
            String name =
                    places.size() + "/" + place.toAbsolutePath().normalize().getFileName();
            places.add(name);
            try (Stream<Path> files = Files.walk(place)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String below =
                            place.relativize(file).toString().replace(File.separatorChar, '/');
                    contents.put(
                            below.isEmpty() ? name : name + "/" + below, Files.readAllBytes(file));
                }
            } catch (IOException e) {
                throw new EngineException(
                        "cannot send " + place + " to the executors: " + e.getMessage());
            }
        }
        return new OwnFiles(places, contents, OwnProtocols.argumentsInUse());
    }

    /**
     * Lets scenarios name the protocols for as long as this process lives. An executor inside the
     * driver has them already.
     */
    void load() {
        if (places.isEmpty() || !OwnProtocols.inUse().isEmpty()) {
            return;
        }
        try {
            Path folder = Files.createTempDirectory(Path.of(SparkFiles.getRootDirectory()), "with");
            for (Map.Entry<String, byte[]> content : contents.entrySet()) {
                Path file = folder.resolve(content.getKey());
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.write(file, content.getValue());
                file.toFile()
                        .setExecutable(places.contains(content.getKey())
                                && !content.getKey().matches(".*[.](jar|java)"));
            }
            OwnProtocols.from(places.stream().map(folder::resolve).toList(), arguments);
        } catch (IOException | UnusableProtocolException e) {
            throw new IllegalStateException("an executor cannot use --with: " + e.getMessage(), e);
        }
    }
}
