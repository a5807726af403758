package dev.anachron.page;

import dev.anachron.picture.view.Slide;
import dev.anachron.report.messages.SlideContent;

import java.util.List;
import java.util.stream.Stream;

/** The slides of a result besides those of its first picture and its steps. */
public record Slides(List<Named> all) {
    public static final Slides NONE = new Slides(List.of());

    /**
     * A slide with the name of its file.
     *
     * @param variant the variant in whose folder the file is; empty for the folder of the result
     * @param mermaid the slide's arrows as Mermaid text; empty if no such file is written
     */
    public record Named(String name, String variant, Slide slide, String mermaid, Aim aim) {
        public Named(String name, String variant, Slide slide, String mermaid) {
            this(name, variant, slide, mermaid, Aim.HOLDS);
        }

        Named holding(boolean holds) {
            return new Named(name, variant, slide, mermaid, holds ? Aim.HOLDS : Aim.OUTDATED);
        }
    }

    /** Whether this run still shows what the author wrote the slide for. */
    public enum Aim {
        HOLDS,
        OUTDATED
    }

    /**
     * The slides for the page, without the steps of reveals. A slide that is also the side-by-side
     * picture appears only once.
     */
    public List<Named> onPage() {
        List<Named> aimed = aimed();
        Stream<Named> pair = of("").stream()
                .filter(named -> named.name.equals(MessageSlides.SIDE_BY_SIDE))
                .filter(named -> aimed.stream().noneMatch(own -> own.slide.equals(named.slide)));
        return Stream.concat(pair, aimed.stream()).toList();
    }

    /** The slides that the scenario asks for. */
    public List<Named> aimed() {
        return all.stream()
                .filter(named -> SlideContent.FILES.contains(PartNames.first(named.name)))
                .toList();
    }

    /** The slides in the folder of a variant, or for an empty name in the folder of the result. */
    public List<Named> of(String variant) {
        return all.stream().filter(named -> named.variant.equals(variant)).toList();
    }
}
