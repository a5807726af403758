@import java.util.List
@param List<String> charts
<div class="charts">
@for(var chart : charts)
<figure class="chart"><div class="scroll" tabindex="0">$unsafe{chart}</div></figure>
@endfor
</div>
