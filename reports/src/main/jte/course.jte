@import dev.anachron.page.SiteView
@param SiteView page
@if(!page.chapters().isEmpty())
<section id="course">
<ol class="catalogue lessons">
@for(var chapter : page.chapters())
@for(var step : chapter.steps())
<li>
<a class="card" href="${step.address()}">
<span class="kicker"><b>${step.number()}</b>@if(!chapter.title().isEmpty()) · ${chapter.title()}@endif</span>
<strong>${step.title()}</strong></a>
<p class="story">${step.teaches()}</p>
<p class="ways"><a href="${step.address()}" data-score="${step.number()}">Begin</a>
@if(!step.exercises().isEmpty())<a href="${step.exercises()}" data-exercises="${step.entry().name()}">${step.tasks().size() == 1 ? "1 exercise" : step.tasks().size() + " exercises"}</a>@endif</p>
</li>
@endfor
@endfor
</ol>
</section>
@endif
@if(!page.challenges().isEmpty())
<section id="break-it">
<h2>Break it</h2>
<p class="story">Take over a cluster and break a promise with a few actions. Then find the setting that withstands them.</p>
<ul class="sayings">
@for(var challenge : page.challenges())
<li><strong><a href="${challenge.file()}" data-challenge="${challenge.name()}">${challenge.title()}</a></strong><p>${challenge.task()}</p></li>
@endfor
</ul>
</section>
@endif
@if(!page.experiments().isEmpty())
<section id="experiments">
<h2>Experiments</h2>
<p class="story">Each runs many seeds and settings, and plots the result as a curve.</p>
<ul class="sayings">
@for(var experiment : page.experiments())
<li><strong><a href="${experiment.file()}">${experiment.question()}</a></strong>@if(!experiment.story().isEmpty())<details><summary>What happens</summary><p>${experiment.story()}</p></details>@endif</li>
@endfor
</ul>
</section>
@endif
@if(!page.advice().isEmpty())
<section id="choose">
<h2>What is your data?</h2>
<p class="story">Find the row that is like yours. The level follows from what an old value, or no answer, would do.</p>
<div class="scroll" tabindex="0"><table class="advice">
<thead><tr><th scope="col">Data</th><th scope="col">Ask yourself</th><th scope="col">Level</th></tr></thead>
<tbody>
@for(var advice : page.advice())
<tr><th scope="row">${advice.data()}</th><td>${advice.need()}</td><td><strong>${advice.level()}</strong></td>
</tr>
@endfor
</tbody>
</table></div>
</section>
@endif
@if(page.asks())
<section id="questions">
<h2>Exam and interview questions</h2>
<p class="story">Answer aloud, then open the question. A link leads to the run that proves the answer, or to its lesson.</p>
<ul class="sayings">
@for(var chapter : page.chapters())@for(var step : chapter.steps())@for(var question : step.questions())
<li><details><summary>${question.ask()}</summary><p>${question.answer()} <a href="${question.proof().address()}">${question.proof().name()}</a></p></details></li>
@endfor@endfor@endfor
</ul>
</section>
@endif
