@import gg.jte.support.ForSupport
@import dev.anachron.page.PageView
@param PageView page
<section id="comparison">
<details class="fold" open="${!page.published().rows().isEmpty()}"><summary><h2>${page.variants().size() > 1 ? "All variants" : "More numbers"}</h2></summary>
@template.charts(pictures = page.shownPictures(false), place = "all")
@if(!page.published().rows().isEmpty())@template.published(published = page.published())@endif
@if(page.variants().size() > 1)
<section class="player" aria-label="The variants over the same time">
<details class="more" data-whole-run><summary><h3>The same time in every variant</h3></summary>
<p class="note">One axis and one playhead for all: drag, or hold Shift and turn the wheel, to see it closer.</p>
@template.swatches(marks = page::shows)
@for(var variant : ForSupport.of(page.variants()))
<div class="view beside" data-view="beside" data-film="${variant.getIndex()}"></div>
@endfor
</details>
</section>
@endif
</details>
</section>
