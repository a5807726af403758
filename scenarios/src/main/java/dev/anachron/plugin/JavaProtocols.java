package dev.anachron.plugin;

import dev.anachron.plugin.ProtocolFinder.Found;
import dev.anachron.rewrite.RewritingClassLoader;
import dev.anachron.spi.Protocol;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Loads the protocols in a user's jars and folders. If they host a library, the classes are
 * rewritten, and loaded once per release of it.
 */
final class JavaProtocols implements AutoCloseable {
    static final String LOADER = "own protocols";

    private final List<URLClassLoader> loaders = new ArrayList<>();

    List<Found> load(List<CodeLocation> places, boolean asserts) throws UnusableProtocolException {
        if (!hostsLibrary(places)) {
            URL[] urls = urls(places).toArray(URL[]::new);
            return find(
                            places,
                            new URLClassLoader(LOADER, urls, getClass().getClassLoader()),
                            asserts)
                    .protocols();
        }
        Map<String, List<Found>> byRelease = new LinkedHashMap<>();
        for (Map.Entry<String, List<CodeLocation>> release : releases(places).entrySet()) {
            ProtocolFinder finder = find(
                    release.getValue(),
                    new RewritingClassLoader(
                            LOADER, urls(release.getValue()), getClass().getClassLoader()),
                    asserts);
            String name =
                    release.getKey().isEmpty() ? onlyRelease(finder.libraries()) : release.getKey();
            if (name.isEmpty()) {
                return finder.protocols();
            }
            byRelease.put(name, finder.protocols());
        }
        List<Found> joined = new ArrayList<>();
        for (Found first : byRelease.values().iterator().next()) {
            Map<String, Protocol> protocols = new LinkedHashMap<>();
            byRelease.forEach((release, all) -> all.stream()
                    .filter(found ->
                            found.protocol().name().equals(first.protocol().name()))
                    .forEach(found -> protocols.put(release, found.protocol())));
            boolean ownSetting = first.protocol().settings().stream()
                    .anyMatch(setting -> setting.name().equals(Releases.SETTING));
            joined.add(ownSetting ? first : new Found(first.place(), new Releases(protocols)));
        }
        return joined;
    }

    boolean areRewritten() {
        return loaders.stream().anyMatch(RewritingClassLoader.class::isInstance);
    }

    private static boolean hostsLibrary(List<CodeLocation> places)
            throws UnusableProtocolException {
        for (CodeLocation place : places) {
            if (place.refersTo(List.of("dev.anachron.host."))) {
                return true;
            }
        }
        return false;
    }

    private ProtocolFinder find(List<CodeLocation> places, URLClassLoader loader, boolean asserts)
            throws UnusableProtocolException {
        loaders.add(loader);
        if (asserts) {
            loader.setDefaultAssertionStatus(true);
        }
        return new ProtocolFinder(places, loader);
    }

    /**
     * The places of each release, in the order given. Without two releases of one library, all have
     * the empty name.
     */
    private static Map<String, List<CodeLocation>> releases(List<CodeLocation> places)
            throws UnusableProtocolException {
        Map<String, Set<String>> libraryReleases = new LinkedHashMap<>();
        places.stream()
                .map(CodeLocation::versioned)
                .filter(Objects::nonNull)
                .forEach(versioned -> libraryReleases
                        .computeIfAbsent(versioned.library(), library -> new LinkedHashSet<>())
                        .add(versioned.release()));
        libraryReleases.values().removeIf(releases -> releases.size() == 1);
        Set<String> names = libraryReleases.values().stream().findFirst().orElse(Set.of(""));
        Map<String, List<CodeLocation>> releases = new LinkedHashMap<>();
        names.forEach(name -> releases.put(name, new ArrayList<>()));
        for (CodeLocation place : places) {
            CodeLocation.Versioned name = place.versioned();
            if (name == null || !libraryReleases.containsKey(name.library())) {
                releases.values().forEach(all -> all.add(place));
            } else if (names.equals(libraryReleases.get(name.library()))) {
                Objects.requireNonNull(releases.get(name.release())).add(place);
            } else {
                throw new UnusableProtocolException(
                        place.given(),
                        "it belongs to none of the releases " + String.join(", ", names)
                                + "; expected the jars of each release in a folder such as mylibrary-"
                                + names.iterator().next());
            }
        }
        return releases;
    }

    /** The release in the file name of the first library; empty if that name has none. */
    private static String onlyRelease(List<CodeLocation> libraries) {
        CodeLocation.Versioned name =
                libraries.isEmpty() ? null : libraries.getFirst().versioned();
        return name == null ? "" : name.release();
    }

    private static List<URL> urls(List<CodeLocation> places) throws UnusableProtocolException {
        List<URL> urls = new ArrayList<>();
        for (CodeLocation place : places) {
            try {
                for (Path entry : place.classPath()) {
                    urls.add(entry.toAbsolutePath().toUri().toURL());
                }
            } catch (IOException e) {
                throw new UnusableProtocolException(place.given(), String.valueOf(e.getMessage()));
            }
        }
        return urls;
    }

    @Override
    public void close() throws IOException {
        for (URLClassLoader loader : loaders) {
            loader.close();
        }
        loaders.clear();
    }
}
