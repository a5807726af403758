@import dev.anachron.page.PageView
@import dev.anachron.picture.render.Svg
@param PageView page
@if(!page.slides().of("").isEmpty())
<section id="slides" class="run-part">
<h2>Slides</h2>
@for(var one : page.slides().of(""))
<figure>$unsafe{Svg.render(one.slide().drawing(), one.name())}</figure>
@endfor
</section>
@endif
