@import java.util.List
@import dev.anachron.page.VariantView
@param List<VariantView.Picture> pictures
@param String place
@if(!pictures.isEmpty())
<div class="charts">
@for(var picture : pictures)
<figure class="chart">
<div class="scroll" tabindex="0" role="region" aria-label="${picture.title()}">$unsafe{picture.svg(place)}</div>
<figcaption>${picture.caption()}</figcaption>
</figure>
@endfor
</div>
@endif
