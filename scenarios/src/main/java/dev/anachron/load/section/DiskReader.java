package dev.anachron.load.section;

import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Syntax.Defined;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.storage.Buffer;

import java.util.ArrayList;
import java.util.List;

/**
 * Declares {@code cluster.disk}, and reads how often disks flush and where writes wait until then.
 */
final class DiskReader {
    private static final List<String> BUFFERS = List.of("page-cache", "process");
    private static final String SOONER = "sooner";

    static final List<Key> DECLARED = List.of(
            new Key("write", Defined.LATENCY, "How long a write takes. Default: 300us."),
            new Key(
                    "sync",
                    Syntax.suggesting(List.of("always")),
                    "With always, a node waits for each write. With an interval it does not, and"
                            + " its buffer is flushed this often, from the start of the run. Default:"
                            + " always."),
            new Key(
                    "buffer",
                    Syntax.suggesting(BUFFERS),
                    "Where writes wait for a flush. A power cut loses both places, and a crash only"
                            + " the process. With an interval, writes move from the process to the page cache this often. Default: page-cache."),
            new Key(
                    SOONER,
                    Syntax.mapOf(Syntax.single()),
                    "Earlier flushes. With { 100: 5m }, one is due when 100 writes wait and the last"
                            + " flush is 5 minutes old."));

    private DiskReader() {}

    static long sync(String text) throws Malformed {
        if (text.equals("always")) {
            return 0;
        }
        if (text.matches("[a-z].*")) {
            throw new Malformed(
                    text,
                    "is not how often to flush; expected always or a duration, for example"
                            + " 200ms");
        }
        return Quantities.positiveDuration(text);
    }

    static Buffer buffer(Fields disk) {
        List<String> counts = Tree.keysOf(disk.find(SOONER));
        Fields rules = disk.openSection(SOONER);
        List<Buffer.Sooner> sooner = new ArrayList<>();
        for (String count : counts) {
            if (count.matches("[1-9][0-9]{0,8}")) {
                sooner.add(new Buffer.Sooner(
                        Long.parseLong(count),
                        rules.require(count, "5m", Quantities::positiveDuration, 1L)));
            } else {
                rules.refuse(
                        count,
                        Text.quoted(count) + " is not a number of writes; expected 1 to"
                                + " 999999999, as in { 100: 5m }");
            }
        }
        return disk.read("buffer", text -> buffer(text, sooner), new Buffer(false, sooner));
    }

    private static Buffer buffer(String text, List<Buffer.Sooner> sooner) throws Malformed {
        return text.matches("[0-9].*")
                ? new Buffer(false, sooner, Quantities.positiveDuration(text))
                : new Buffer(Format.oneOf(BUFFERS).read(text).equals("process"), sooner);
    }
}
