@import gg.jte.support.ForSupport
@import dev.anachron.page.PageView
@param PageView page
@param String index = ""
<header class="answer" data-opening="${page.setUp()}" data-subject="${page.subjectOfKnobs()}" data-about="${page.subject().name()}">
<div class="masthead">
<p class="kicker">@if(!index.isEmpty())<a href="${index}">All scenarios</a> · @endif${page.imprint().scenario()}</p>
@if(!page.imprint().recorded())<button type="button" class="watch take">Take over</button><a class="watch" href="#${page.shown().row().anchor()}">▶ Watch</a>@endif
</div>
<h1>${page.question().isEmpty() ? page.imprint().scenario() : page.question()}</h1>
@if(!page.shownSetUp().isEmpty())<p class="set-up-line">${page.shownSetUp()}</p>@endif
@if(page.imprint().recorded() && !page.story().isEmpty())<p class="cast">@template.prose(parts = page.storyParts())</p>@endif
@template.reply(page = page)
@if(page.opensWithPicture())@template.glance(variant = page.shown(), named = page.shown() != page.variants().get(0), own = page.ownSetUp(page.shown()))@endif
@if(page.imprint().recorded())
@template.words(words = page.words())
@template.historypicture(variant = page.shown(), transactions = page.transactions())
@endif
@template.remedies(page = page)
@if(!page.vacuous().isEmpty())<p class="flag">⚠ ${page.vacuous()}; see why below</p>@endif
@if(!page.imprint().recorded())@template.setup(page = page)@endif
</header>
<main>
@template.charts(pictures = page.shownPictures(true), place = "all")
@template.overview(page = page)
@template.numbers(table = page.table(), plots = page.namedPlots(), seed = page.imprint().seed())
@for(var variant : ForSupport.of(page.variants()))
@template.variant(variant = variant.get(), own = page.ownSetUp(variant.get()), imprint = page.imprint(), film = variant.getIndex(), pictured = variant.get() == page.shown(), named = !page.unnamed(), sole = page.variants().size() == 1, afterOverview = !page.overview().columns().isEmpty())
@endfor
@template.slides(page = page)
@if(!page.imprint().recorded())
@template.comparison(page = page)
@endif
@template.sheet(page = page)
</main>
@template.legend(page = page)