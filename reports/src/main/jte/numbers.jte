@import dev.anachron.answer.RunTable
@import dev.anachron.picture.model.Drawing
@import dev.anachron.picture.render.Svg
@import dev.anachron.picture.view.comparison.PinnedNames
@import java.util.Map
@param RunTable table
@param Map<String, Drawing> plots
@param String seed
@if(!table.parts().isEmpty() || !table.common().lines().isEmpty())
<section id="numbers" class="run-part">
<%-- Stored links to #sides mean the rows of each side, which are now in these tables. --%>
<h2 id="sides">The numbers <span class="small">Seed ${seed}</span></h2>
@template.runtable(table = table)
@if(!plots.isEmpty())
<div id="compared">
@for(var plot : plots.entrySet())
@template.dotplot(name = plot.getKey(), plot = Svg.render(plot.getValue(), plot.getKey()), names = Svg.render(PinnedNames.of(plot.getValue())))
@endfor
</div>
@endif
</section>
@endif
