@import java.util.List
@param List<dev.anachron.page.SweepView.Drawn> charts
<div class="charts">
@for(var chart : charts)
@if(chart.scrolls())@template.dotplot(name = chart.name(), plot = chart.wide(), names = chart.narrow())
@else<figure class="chart" data-picture="${chart.name()}"><div class="on-wide">$unsafe{chart.wide()}</div><div class="on-narrow"><b>${chart.title()}</b>$unsafe{chart.narrow()}</div></figure>@endif
@endfor
</div>
