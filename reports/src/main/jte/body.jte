@import gg.jte.support.ForSupport
@import dev.anachron.page.PageView
@param PageView page
@param String index = ""
<header class="answer" data-opening="${page.setUp()}">
@if(!page.imprint().recorded())<a class="watch" href="#${page.shown().row().anchor()}">▶ Watch it step by step</a><button type="button" class="watch take">Take over</button>@endif
<p class="kicker">@if(!index.isEmpty())<a href="${index}">All scenarios</a> · @endif${index.isEmpty() ? "Anachron report · " : ""}${page.imprint().scenario()}</p>
<h1>${page.question()}</h1>
@if(!page.storyRest().isEmpty())<details class="cast"><summary>@template.prose(parts = page.storyOpening())</summary>@template.prose(parts = page.storyRest())</details>
@elseif(!page.story().isEmpty())<p class="cast">@template.prose(parts = page.storyParts())</p>@endif
@template.reply(page = page)
@template.glance(variant = page.shown(), named = page.shown() != page.variants().get(0))
@template.words(words = page.words())
@if(page.imprint().recorded())
@template.historypicture(variant = page.shown(), transactions = page.transactions())
@endif
@template.words(words = page.wordsOfVariants())
@template.remedies(page = page)
@if(!page.vacuous().isEmpty())<p class="flag">⚠ ${page.vacuous()}; see why below</p>@endif
</header>
@if(!page.imprint().recorded())
<nav aria-label="Sections">
@for(var variant : page.variants())<a href="#${variant.row().anchor()}" title="${variant.row().mark().text()}">${page.unnamed() ? "The run" : variant.row().name()}</a>@endfor
<a class="apart" href="#comparison">${page.variants().size() > 1 ? "All variants" : "Numbers"}</a>
</nav>
@endif
<main>
@for(var variant : ForSupport.of(page.variants()))
@template.variant(variant = variant.get(), imprint = page.imprint(), film = variant.getIndex(), pictured = variant.get() == page.shown(), named = !page.unnamed())
@endfor
@if(!page.imprint().recorded())
@template.comparison(page = page)
@endif
@template.sides(sides = page.sides())
@template.sheet(page = page)
</main>
@template.legend(page = page)