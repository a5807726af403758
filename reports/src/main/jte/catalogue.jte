@import dev.anachron.page.SiteView
@param SiteView page
@for(var family : page.families())
<section id="family-${family.name()}" class="family">
<h2>${family.name()} <span class="small">${family.entries().size()}</span></h2>
<ul class="catalogue">
@for(var entry : family.entries())
<li data-level="${entry.level()}" data-words="${page.searched(entry)}">
<a class="card" href="${entry.file()}">@template.thumbnail(thumbnail = entry.thumbnail())
<span class="kicker">${entry.name()} · seed ${entry.seed()}@if(!entry.level().isEmpty()) · ${entry.level()} level@endif</span>
<strong>${entry.question()}</strong></a>
<p class="story">${entry.brief()}</p>
<ul class="verdictlist">
@for(var verdict : entry.shown())<li><span>${verdict.name()}</span> @template.outcome(row = verdict)</li>
@endfor
@if(entry.shown().size() < entry.verdicts().size())<li><a href="${entry.file()}">and ${entry.verdicts().size() - entry.shown().size()} more</a></li>@endif
</ul>
<p class="tags">@for(var tag : entry.tags())<span class="tag">${tag}</span> @endfor</p>
</li>
@endfor
</ul>
</section>
@endfor
@if(!page.sayings().isEmpty())
<section id="texts">
<h2>Common claims, tested</h2>
<p class="story">Introductions to the subject often simplify like this. Each link leads to a run that tests the claim.</p>
<ul class="sayings">
@for(var saying : page.sayings())
<li data-words="${saying.text()} ${saying.result()}"><p><q>${saying.text()}</q></p>
<p class="small">${saying.result()} @for(var link : saying.links())<a href="${link.address()}">${link.name()}</a> @endfor</p></li>
@endfor
</ul>
</section>
@endif
