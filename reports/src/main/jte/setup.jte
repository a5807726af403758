@import dev.anachron.page.PageView
@param PageView page
@if(!page.story().isEmpty() || !page.words().isEmpty() || page.variants().size() > 1)
<details class="fold cast"><summary>Background</summary>
@if(!page.storyRest().isEmpty())<p>@template.prose(parts = page.storyOpening())</p>
<p>@template.prose(parts = page.storyRest())</p>
@elseif(!page.story().isEmpty())<p>@template.prose(parts = page.storyParts())</p>@endif
@template.words(words = page.words())
@if(page.variants().size() > 1)
<dl class="drawn">
@for(var variant : page.variants())<dt>${variant.row().name()}</dt><dd>${variant.row().story().isEmpty() ? variant.row().about() : variant.row().brief()}</dd>
@endfor
</dl>
@endif
@template.words(words = page.wordsOfVariants())
</details>
@endif
