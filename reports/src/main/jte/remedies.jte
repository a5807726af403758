@import dev.anachron.page.PageView
@param PageView page
@if(page.variants().size() > 1)
<ul class="remedies">
@for(var variant : page.variants())
<li><a href="#${variant.row().anchor()}" title="${variant.row().about()}"><h2>${variant.row().name()}</h2>
@template.outcome(row = variant.row())
$unsafe{variant.glance().bare()}</a></li>
@endfor
</ul>
@endif
