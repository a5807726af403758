@param String name
@param String plot
@param String names
<figure class="chart" data-picture="${name}"><div class="scroll full-size dot-plot" tabindex="0" role="group" aria-label="${name}">$unsafe{plot}<div class="pinned" aria-hidden="true">$unsafe{names}</div></div></figure>
