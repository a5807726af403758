@import dev.anachron.page.PageView
@param PageView page
!{var reply = page.reply();}
<p class="lead">@if(reply.parts().isEmpty())${page.answer()}@else@if(!reply.word().isEmpty())<b>${reply.word()}</b> @endif@for(var part : reply.parts())@if(part.role().isEmpty())${part.text()}@elseif(part.role().equals("second"))<span class="second">${part.text()}</span>@else<strong class="${part.role()}">${part.text()}</strong>@endif@endfor@endif</p>
@if(!reply.more().isEmpty())<p class="note">${reply.more()}</p>@endif
