package dev.anachron.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The style, script and simulator that a page includes so that it needs no network, and the
 * security policy that permits only these.
 *
 * @param style the style sheet
 * @param script the script
 * @param engine the simulator for browsers, compressed by LZMA and in base 64 (RFC 4648); empty for
 *     none
 * @param policy the Content-Security-Policy, with the hashes of style and script
 * @param site the path to the folder in which a site has style and script; empty if the page
 *     includes them
 */
public record Inlined(String style, String script, String engine, String policy, String site) {
    static final String STYLE_FILE = "site.css";
    static final String SCRIPT_FILE = "site.js";

    /** Runs before the first paint, so that a lesson or an embedded page never shows the report. */
    public static final String FIRST =
            "document.documentElement.classList.toggle('covered', /^#(predict|embed)/.test(location.hash) || document.documentElement.dataset.lesson === 'true');";

    /** The additional permissions that the simulator needs. */
    private static final String ENGINE_PERMISSIONS = " 'wasm-unsafe-eval'; worker-src blob:";

    /**
     * The modules of D3, each after those that it needs. Scales of dates would also need d3-time
     * and d3-time-format.
     */
    private static final List<String> D3 = List.of(
            "internmap",
            "d3-array",
            "d3-color",
            "d3-dispatch",
            "d3-ease",
            "d3-format",
            "d3-interpolate",
            "d3-timer",
            "d3-selection",
            "d3-drag",
            "d3-scale",
            "d3-axis",
            "d3-transition",
            "d3-zoom");

    /** For a page that cannot run scenarios. */
    static Inlined load() {
        return of("", "");
    }

    /** For a page of a site, whose pages share style, script and simulator. */
    static Inlined beside(String site) {
        return new Inlined(
                Read.STYLE, Read.SCRIPT, "", policy("'self'", "'self'" + ENGINE_PERMISSIONS), site);
    }

    /** The query keeps a browser from using the file of an older site. */
    public String styleAddress() {
        return site + STYLE_FILE + "?" + Integer.toHexString(style.hashCode());
    }

    public String scriptAddress() {
        return site + SCRIPT_FILE + "?" + Integer.toHexString(script.hashCode());
    }

    /** For a page that can run scenarios, if this installation has the simulator. */
    static Inlined running() {
        String engine = EngineFile.WEBASSEMBLY.letters();
        return of(engine, engine.isEmpty() ? "" : ENGINE_PERMISSIONS);
    }

    private static Inlined of(String engine, String permissions) {
        return new Inlined(
                Read.STYLE,
                Read.SCRIPT,
                engine,
                policy(Read.STYLE_HASH, Read.SCRIPT_HASH + permissions),
                "");
    }

    private static String policy(String style, String script) {
        return "default-src 'none'; style-src " + style + "; script-src " + hash(FIRST) + " "
                + script + "; img-src data:; base-uri 'none'; form-action 'none'";
    }

    /** What all pages have in common, read when the first one needs it. */
    private static final class Read {
        static final String STYLE = String.join(
                        "\n",
                        ScriptLinker.code(resource("report.css")
                                + resource("cluster.css")
                                + resource("takeover.css")
                                + resource("lesson.css")))
                .replace("; ", ";")
                .replace(" { ", "{");
        static final String SCRIPT = resource("js/licence.js")
                + D3.stream()
                        .map(name -> resource("d3/" + name + ".min.js") + "\n")
                        .collect(Collectors.joining())
                + ScriptLinker.link("main.js");
        static final String STYLE_HASH = hash(STYLE);
        static final String SCRIPT_HASH = hash(SCRIPT);

        private Read() {}
    }

    static String resource(String name) {
        try (InputStream in = Inlined.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the resource " + name + " is missing");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String content) {
        try {
            byte[] sum = MessageDigest.getInstance("SHA-256")
                    .digest(content.getBytes(StandardCharsets.UTF_8));
            return "'sha256-" + Base64.getEncoder().encodeToString(sum) + "'";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
