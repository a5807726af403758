package dev.anachron.result;

import com.fasterxml.jackson.annotation.JacksonInject;
import dev.anachron.page.Lesson;
import dev.anachron.page.Reply;
import dev.anachron.page.SidesView;
import dev.anachron.page.Subject;
import dev.anachron.page.SubjectSelector;
import dev.anachron.page.TransactionCost;
import dev.anachron.page.VariantHeadline;
import dev.anachron.page.VariantView.Caption;
import dev.anachron.page.VariantView.Parties;
import dev.anachron.picture.summary.SummaryPicture;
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

    private static final Map<Class<?>, Object> DEFAULTS = Map.of(
            Subject.class, Subject.NONE,
            Reply.class, Reply.NONE,
            VariantHeadline.class, VariantHeadline.NONE,
            TransactionCost.class, TransactionCost.NONE,
            SummaryPicture.class, SummaryPicture.NONE,
            Lesson.class, Lesson.NONE,
            Caption.class, Caption.NONE,
            Parties.class, Parties.NONE,
            SubjectSelector.Choice.class, SubjectSelector.Choice.NONE,
            SidesView.class, SidesView.NONE);

    static InjectableValues defaults() {
        InjectableValues.Std values = new InjectableValues.Std();
        DEFAULTS.forEach(values::addValue);
        return values;
    }

    @Override
    public JacksonInject.Value findInjectableValue(MapperConfig<?> config, AnnotatedMember member) {
        Class<?> type = member.getRawType();
        return DEFAULTS.containsKey(type)
                ? JacksonInject.Value.construct(type.getName(), Boolean.TRUE, Boolean.FALSE)
                : super.findInjectableValue(config, member);
    }
}
