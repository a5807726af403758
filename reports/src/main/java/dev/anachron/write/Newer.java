package dev.anachron.write;

import com.fasterxml.jackson.annotation.JacksonInject;
import dev.anachron.page.Lesson;
import dev.anachron.page.Mark;
import dev.anachron.page.Pictured;
import dev.anachron.page.Reply;
import dev.anachron.page.SidesView;
import dev.anachron.page.Subject;
import dev.anachron.page.TransactionCost;
import dev.anachron.page.VariantView.Caption;
import dev.anachron.page.VariantView.Parties;
import dev.anachron.scene.Glance;
import java.util.Map;
import tools.jackson.databind.InjectableValues;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/**
 * Default values for components that pages did not have in earlier versions, by type. With these,
 * an old {@code report.json} can still be read.
 */
final class Newer extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    private static final Map<Class<?>, Object> DEFAULTS = Map.of(
            Subject.class, Subject.NONE,
            Reply.class, Reply.NONE,
            Mark.class, Mark.NONE,
            TransactionCost.class, TransactionCost.NONE,
            Glance.class, Glance.NONE,
            Lesson.class, Lesson.NONE,
            Caption.class, Caption.NONE,
            Parties.class, Parties.NONE,
            Pictured.Choice.class, Pictured.Choice.NONE,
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
