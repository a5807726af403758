@import dev.anachron.answer.RunTable
@param RunTable table
@param String seed
@if(!table.parts().isEmpty())
<section id="numbers" aria-label="The numbers of the run">
@for(var part : table.parts())
<div class="scroll" tabindex="0" role="group" aria-label="${String.join(", ", part.headings())}"><table>
<thead><tr>@for(int i = 0; i < part.headings().size(); i++)<th scope="col" class="${i < part.texts() ? null : "n"}">${part.headings().get(i)}</th>@endfor</tr></thead>
<tbody>
@for(var row : part.rows())
<tr class="${row.get(0).isEmpty() ? null : "first"}">@for(int i = 0; i < row.size(); i++)<td class="${i < part.texts() ? null : "n"}">${row.get(i)}</td>@endfor</tr>
@endfor
</tbody></table></div>
@endfor
<p class="note">Seed ${seed}. ${String.join(" ", table.notes())}</p>
</section>
@endif
