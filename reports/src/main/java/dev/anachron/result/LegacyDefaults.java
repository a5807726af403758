package dev.anachron.result;

import com.fasterxml.jackson.annotation.JacksonInject;
import dev.anachron.answer.RunTable;
import dev.anachron.answer.Table;
import dev.anachron.answer.VariantHeadline;
import dev.anachron.page.Distinction;
import dev.anachron.page.Lesson;
import dev.anachron.page.PageView;
import dev.anachron.page.PicturedVariant;
import dev.anachron.page.Reply;
import dev.anachron.page.SidesView;
import dev.anachron.page.Slides;
import dev.anachron.page.Subject;
import dev.anachron.page.TransactionCost;
import dev.anachron.page.VariantView;
import dev.anachron.page.VariantView.Caption;
import dev.anachron.page.VariantView.Parties;
import dev.anachron.page.VendorDepartures;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Overview;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.view.PictureKind;
import dev.anachron.picture.view.Slide;
import dev.anachron.picture.view.summary.SummaryPicture;
import dev.anachron.report.SetUpLine;
import dev.anachron.scenario.SetupValue;
import java.util.Map;
import tools.jackson.databind.InjectableValues;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/**
 * Default values for components that pages did not have in earlier versions, by type. With these,
 * an old {@code report.json} can still be read.
 */
final class LegacyDefaults extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    private static final Map<Class<?>, Object> DEFAULTS = Map.ofEntries(
            Map.entry(Subject.class, Subject.NONE),
            Map.entry(Distinction.class, Distinction.NONE),
            Map.entry(VendorDepartures.class, VendorDepartures.NONE),
            Map.entry(RunTable.class, RunTable.NONE),
            Map.entry(RunTable.Common.class, RunTable.Common.NONE),
            Map.entry(Table.Marks.class, Table.Marks.NONE),
            Map.entry(Overview.class, Overview.NONE),
            Map.entry(Slide.OfPicture.class, Slide.OfPicture.NONE),
            Map.entry(Slides.class, Slides.NONE),
            Map.entry(Slides.Aim.class, Slides.Aim.HOLDS),
            Map.entry(SetupValue.Topic.class, SetupValue.Topic.OTHER),
            Map.entry(SetUpLine.class, SetUpLine.NONE),
            Map.entry(SetUpLine.OfVariants.class, SetUpLine.OfVariants.NONE),
            Map.entry(Reply.class, Reply.NONE),
            Map.entry(VariantHeadline.class, VariantHeadline.NONE),
            Map.entry(TransactionCost.class, TransactionCost.NONE),
            Map.entry(SummaryPicture.class, SummaryPicture.NONE),
            Map.entry(VariantView.ScriptPicture.class, VariantView.ScriptPicture.NONE),
            Map.entry(PictureKind.class, PictureKind.UNKNOWN),
            Map.entry(Drawing.class, Drawing.NONE),
            Map.entry(Figure.Note.class, Figure.Note.NONE),
            Map.entry(Lesson.class, Lesson.NONE),
            Map.entry(Caption.class, Caption.NONE),
            Map.entry(Parties.class, Parties.NONE),
            Map.entry(PicturedVariant.class, PicturedVariant.NONE),
            Map.entry(SidesView.class, SidesView.NONE),
            Map.entry(PageView.Origin.class, PageView.Origin.UNKNOWN));

    static InjectableValues defaults() {
        InjectableValues.Std values = new InjectableValues.Std();
        DEFAULTS.forEach(values::addValue);
        return values;
    }

    @Override
    public JacksonInject.Value findInjectableValue(MapperConfig<?> config, AnnotatedMember member) {
        Class<?> type = member.getRawType();
        // The constants of an enum have its type, but are not components.
        return DEFAULTS.containsKey(type) && !member.getDeclaringClass().isEnum()
                ? JacksonInject.Value.construct(type.getName(), Boolean.TRUE, Boolean.FALSE)
                : super.findInjectableValue(config, member);
    }
}
