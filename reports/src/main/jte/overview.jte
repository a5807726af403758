@import dev.anachron.page.PageView
@import dev.anachron.picture.render.Svg
@import gg.jte.support.ForSupport
@param PageView page
@if(!page.overview().columns().isEmpty())
<section id="overview" class="run-part">
<h2>Overview</h2>
<figure class="chart" data-picture="overview">
<div class="on-wide">$unsafe{Svg.render(page.overview().wide(), "overview")}</div>
<div class="on-narrow">@for(var column : ForSupport.of(page.overview().stacked()))$unsafe{Svg.render(column.get(), "overview-" + column.getIndex())}@endfor</div>
<figcaption>${page.overview().note()}</figcaption>
</figure>
</section>
@endif
