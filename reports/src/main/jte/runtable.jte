@import dev.anachron.answer.RunTable
@import dev.anachron.page.TableLayout
@param RunTable table
@param int names = 1
@param TableLayout.Phone ifTooWide = dev.anachron.page.TableLayout.Phone.LABELLED
<div class="run-table">
@for(var part : table.parts())
!{var layout = new TableLayout(part, names, ifTooWide);}
!{var above = layout.above();}
!{var first = layout.firstColumn();}
<div class="scroll" tabindex="0" role="group" aria-label="${String.join(", ", part.headings())}"><table class="${layout.onPhone().style()}">
<thead><tr>@for(int i = first; i < part.headings().size(); i++)<th scope="col" class="${layout.style(i)}${above.contains(i) ? " above" : ""}">${part.headings().get(i)}</th>@endfor</tr></thead>
<tbody>
@for(int row = 0; row < part.rows().size(); row++)
!{var cells = part.rows().get(row);}
@if(first > 0 && !cells.get(0).isEmpty())<tr class="section"><th colspan="${cells.size() - first}"><div>${cells.get(0)}</div></th></tr>@endif
!{var named = above.stream().filter(i -> !cells.get(i).isEmpty()).toList();}
@if(!named.isEmpty())<tr class="name"><th colspan="${cells.size() - first}"><div>@for(int i : named)<span data-label="${part.headings().get(i)}">${cells.get(i)}</span> @endfor</div></th></tr>@endif
<tr class="${cells.get(first).isEmpty() ? null : "first"}">@for(int i = first; i < cells.size(); i++)<td class="${layout.style(i)}${above.contains(i) ? " above" : ""}" data-label="${part.headings().get(i)}">@if(part.showsHarm(row, i))<strong class="harm">${cells.get(i)}</strong>@else${cells.get(i)}@endif</td>@endfor</tr>
@endfor
</tbody></table></div>
@endfor
<div class="remarks">
@for(var line : table.common().lines())
<p>@for(var piece : line)@if(piece.harm())<strong class="harm">${piece.text()}</strong>@else${piece.text()}@endif@endfor</p>
@endfor
@if(!table.notes().isEmpty())<p class="note">@for(var note : table.notes())${note}<br>@endfor</p>@endif
</div>
</div>
