@import dev.anachron.page.PageView
@import dev.anachron.answer.Answer
@import dev.anachron.answer.VariantHeadline
@param PageView page
!{var reply = page.reply();}
<p class="lead">@if(!reply.word().isEmpty())<b>${reply.word()}</b> @endif@for(var part : reply.parts())@if(part.role().isEmpty() || part.role().equals(Answer.Part.TABLE))${VariantHeadline.unbroken(part.text())}@elseif(part.role().equals("second"))<span class="second">${VariantHeadline.unbroken(part.text())}</span>@else<strong class="${part.role()}">${VariantHeadline.unbroken(part.text())}</strong>@endif@endfor</p>
@if(!reply.more().isEmpty())<p class="note">${reply.more()}</p>@endif
