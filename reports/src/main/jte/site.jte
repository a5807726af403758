@import dev.anachron.base.Counts
@import dev.anachron.page.Inlined
@import dev.anachron.page.ManualPage
@import dev.anachron.page.SiteView
@param SiteView page
@param Inlined inlined
@param String playground = ""
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${inlined.policy()}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="generator" content="Anachron ${page.version()}">
<meta name="description" content="${page.scenarios()} questions about consistency, each answered by a simulated cluster in which something goes wrong on purpose.">
<title>${page.title()} – Anachron</title>
@template.style(inlined = inlined)
</head>
<body>
<header class="answer">
<p class="kicker">Anachron@if(!page.isIndex()) · <a href="${SiteView.INDEX}">${page.course()}</a>@endif</p>
<h1>${page.title()}</h1>
<p class="lead">Each page asks a question, lets something go wrong on purpose in a simulated cluster, and shows the answer with its proof.</p>
<p class="entrances">
@if(page.isCatalogue())<span class="find" hidden><label>Search <input type="search" id="find" placeholder="${page.examples()}"></label>
@for(var level : page.levels())<button type="button" data-level="${level}" aria-pressed="false">${level} level</button>@endfor</span><output class="found" for="find"></output>
@elseif(!page.chapters().isEmpty())<a class="main" data-onward href="${page.chapters().get(0).steps().get(0).address()}">Begin with lesson 1</a>
<a href="${page.catalogue()}">Search ${Counts.of(page.scenarios(), "scenario")}</a>
@endif
@if(!playground.isEmpty())<a href="${playground}">Playground: take over a cluster, or write a scenario</a>@endif
<a href="${ManualPage.FOLDER}${SiteView.INDEX}">Read the manual</a></p>
@if(page.isIndex() && (!page.chapters().isEmpty() || !page.challenges().isEmpty()))
<div class="entrances results-tools" data-order="${String.join(" ", page.order())}" hidden>
<p>This browser keeps your results. Only your first answer to each question counts.</p>
<button type="button" data-results>Copy my results</button>
<details class="reset"><summary>Reset my results</summary><p>This deletes all your scores, answers and solutions in this browser. <button type="button">Delete them</button></p></details>
</div>
@endif
</header>
<nav aria-label="Sections">
@if(page.isIndex())
@if(!page.chapters().isEmpty())<a href="#course">${Counts.of(page.lessons(), "lesson")}</a>@endif
@if(!page.challenges().isEmpty())<a href="#break-it">Break it</a>@endif
@if(!page.experiments().isEmpty())<a href="#experiments">Experiments</a>@endif
@if(!page.advice().isEmpty())<a href="#choose">What is your data?</a>@endif
@if(page.asks())<a href="#questions">Exam questions</a>@endif
@endif
@if(page.isCatalogue())
@for(var family : page.families())<a href="#family-${family.name()}">${family.name()}</a>@endfor
@if(!page.sayings().isEmpty())<a href="#texts">Common claims</a>@endif
@else<a href="#scenarios">All scenarios</a>
@endif
</nav>
<main class="site">
@if(page.isIndex())@template.course(page = page)@endif
@if(page.isCatalogue())@template.catalogue(page = page)@else
<section id="scenarios">
<h2>All scenarios</h2>
<%-- Each link has the id of its target, so that a link to that section of the index leads there, too. --%>
<p class="entrances moved">
@for(var family : page.families())<a id="family-${family.name()}" href="${page.catalogue()}#family-${family.name()}">${family.name()} <span class="small">${family.entries().size()}</span></a>
@endfor
@if(!page.sayings().isEmpty())<a id="texts" href="${page.catalogue()}#texts">Common claims, tested</a>@endif
</p>
</section>
@endif
</main>
<footer><p class="small">Made with Anachron ${page.version()}.</p></footer>
@template.script(inlined = inlined)
</body>
</html>
