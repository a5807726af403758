package dev.anachron.result;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes test results in the XML of JUnit, which build servers read. */
public final class JUnitXml {
    public static final String BEGINNING =
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites";

    private JUnitXml() {}

    /** The result of a test, with the name of its element; a passed test has none. */
    public enum Outcome {
        PASSED(""),
        FAILED("failure"),
        /** The test could not be run. */
        ERROR("error"),
        SKIPPED("skipped");

        private final String element;

        Outcome(String element) {
            this.element = element;
        }
    }

    /**
     * A test.
     *
     * @param message one sentence; empty for none
     * @param lines details
     */
    public record Test(String name, Outcome outcome, String message, List<String> lines) {
        public static Test passed(String name) {
            return new Test(name, Outcome.PASSED, "", List.of());
        }
    }

    /**
     * A group of tests.
     *
     * @param group the name by which build servers sort it, with {@code .} between its parts
     */
    public record Suite(String name, String group, List<Test> tests) {
        private String count(Outcome outcome) {
            return Long.toString(
                    tests.stream().filter(test -> test.outcome() == outcome).count());
        }
    }

    /** The content of the file. */
    public static Content of(String name, List<Suite> suites) {
        return out -> {
            try {
                write(name, suites, out);
            } catch (XMLStreamException e) {
                throw new IOException(e);
            }
        };
    }

    private static void write(String name, List<Suite> suites, OutputStream out)
            throws XMLStreamException {
        XMLStreamWriter xml =
                XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out, "UTF-8");
        xml.writeStartDocument("UTF-8", "1.0");
        xml.writeCharacters("\n");
        xml.writeStartElement("testsuites");
        xml.writeAttribute("name", name);
        for (Suite suite : suites) {
            write(suite, xml);
        }
        xml.writeEndElement();
        xml.writeCharacters("\n");
        xml.writeEndDocument();
        xml.close();
    }

    private static void write(Suite suite, XMLStreamWriter xml) throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", suite.name());
        xml.writeAttribute("tests", Integer.toString(suite.tests().size()));
        xml.writeAttribute("failures", suite.count(Outcome.FAILED));
        xml.writeAttribute("errors", suite.count(Outcome.ERROR));
        xml.writeAttribute("skipped", suite.count(Outcome.SKIPPED));
        for (Test test : suite.tests()) {
            xml.writeCharacters("\n  ");
            xml.writeStartElement("testcase");
            xml.writeAttribute("classname", suite.group());
            xml.writeAttribute("name", allowed(test.name()));
            outcome(test, xml);
            xml.writeEndElement();
        }
        xml.writeCharacters("\n");
        xml.writeEndElement();
    }

    private static void outcome(Test test, XMLStreamWriter xml) throws XMLStreamException {
        if (test.outcome() == Outcome.PASSED) {
            return;
        }
        xml.writeStartElement(test.outcome().element);
        if (!test.message().isEmpty()) {
            xml.writeAttribute("message", allowed(test.message()));
        }
        for (String line : test.lines()) {
            xml.writeCharacters(allowed(line) + "\n");
        }
        xml.writeEndElement();
    }

    /** XML 1.0 cannot hold most control characters, not even escaped (section 2.2). */
    private static String allowed(String text) {
        return text.replaceAll(
                "[^\\t\\n\\r\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]", "\uFFFD");
    }
}
