@import dev.anachron.page.PageView
@import dev.anachron.page.Slides
@import dev.anachron.picture.render.Svg
@param PageView page
!{var slides = page.slides().onPage();}
@if(!slides.isEmpty())
<section id="slides">
<details class="fold"><summary><h2>Slides</h2></summary>
@for(var one : slides)
<figure data-picture="${one.name()}"><div class="scroll full-size" tabindex="0" role="group" aria-label="${one.name()}">$unsafe{Svg.render(one.slide().drawing(), one.name())}</div>
@if(one.aim() == Slides.Aim.OUTDATED)<figcaption>This run differs from the one that the author expected. So the slide is drawn again without the author’s words, and may miss their point.</figcaption>@endif
</figure>
@endfor
</details>
</section>
@endif
