@import dev.anachron.page.PageView
@import dev.anachron.picture.render.Svg
@param PageView page
!{var slides = page.slides().onPage();}
@if(!slides.isEmpty())
<section id="slides">
<details class="fold"><summary><h2>Slides</h2></summary>
@for(var one : slides)
<figure>$unsafe{Svg.render(one.slide().drawing(), one.name())}</figure>
@endfor
</details>
</section>
@endif
