@import dev.anachron.base.Counts
@import dev.anachron.page.Inlined
@import dev.anachron.page.SweepView
@import dev.anachron.page.TableLayout
@param SweepView page
@param Inlined inlined
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${inlined.policy()}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="generator" content="Anachron ${page.summary().design().version()}">
<title>${page.title()}</title>
@template.style(inlined = inlined)
</head>
<body>
<a class="skip" href="#answer">Skip to the table of results</a>
<header class="answer">
<p class="kicker">Anachron · ${page.title()}@if(!inlined.site().isEmpty()) · <a href="${inlined.site()}index.html">Back to the course</a>@endif</p>
<h1>${page.question()}</h1>
!{var legend = page.summary().design().legend();}
@if(!legend.shared().isEmpty())<p class="set-up-line">${legend.shared()}</p>@endif
@if(!legend.sets().isEmpty())<p class="set-up-line">${legend.changes()}</p>@endif
@for(var one : legend.variants())<p class="set-up-line"><b>${one.variant()}</b>: ${one.words()}</p>
@endfor
!{var story = page.summary().design().story();}
@if(!story.text().isEmpty())<p class="lead">${story.text()}</p>@endif
@for(var facts : page.answer().facts().stream().toList())<p class="lead">${facts}</p>
@endfor@if(page.isJudged())<p class="cast">@template.badge(badge = page.met()) ${page.answer().meetingExpectations().orElse("")}</p>@endif
</header>
<main>
!{var charts = page.charts();}
@template.sweepcharts(charts = charts.stream().limit(1).toList())
<section id="answer">
<h2>The numbers</h2>
@template.runtable(table = page.table(), names = page.nameColumns(), ifTooWide = TableLayout.Phone.SCROLLING)
@for(var caveat : page.answer().caveats())<p>${caveat}</p>
@endfor
@for(var variant : story.variants())<p class="cast">${variant}</p>
@endfor
@for(var replay : page.answer().violations())<p>${replay.introduction()} <code>${replay.command()}</code></p>
@endfor
@for(var replay : page.answer().unmet().stream().toList())<p>${replay.introduction()} <code>${replay.command()}</code></p>
@endfor
</section>
@template.sweepcharts(charts = charts.stream().skip(1).toList())
@if(!page.failures().isEmpty())<section id="failures">
<h2>Runs that did not come to their end</h2>
<ul>
@for(var failure : page.failures())<li>${failure.cell()}: ${failure.how()}, ${failure.runs().count()} @template.sweepruns(runs = failure.runs())</li>
@endfor
</ul>
</section>@endif
<section>
<h2>Details</h2>
<details class="more" id="typical"><summary><h3>A typical run of each setting</h3></summary>
<ul>
@for(var one : page.typicalRuns())<li>${page.answer().name(one.tally())}: <code>${one.typical()}</code></li>
@endfor
</ul>
</details>
<details class="more" id="promises"><summary><h3>How often was a promise violated?</h3></summary>
@if(page.promises().isEmpty())<p>No run violated any.</p>@endif
@for(var promise : page.promises())
<details class="more" open="${promise.name().equals(page.summary().curves().answer().quantity().name())}"><summary><h3>${promise.name()}</h3></summary>
<div class="scroll" tabindex="0"><table class="sweep">
<thead><tr><th scope="col">runs of</th><th scope="col"><span class="scale"><span>0 %</span><span>50 %</span><span>100 %</span></span></th><th scope="col">violated by</th><th scope="col">with seed</th></tr></thead>
<tbody>
@for(var row : promise.rows())
<tr><th scope="row">${row.cell()}</th>
<td><svg class="share" viewBox="-6 0 312 20" width="312" height="20" role="img" aria-label="${row.said()}"><path class="grid" d="M0 0V20M150 0V20M300 0V20"/><rect class="interval" x="${row.low()}" y="7" width="${row.width()}" height="6"/><circle class="point" cx="${row.at()}" cy="10" r="5"/></svg></td>
<td class="said">${row.said()}</td>
<td>@template.sweepruns(runs = row.runs())</td></tr>
@endfor
</tbody></table></div>
</details>
@endfor
</details>
@if(!page.expectations().isEmpty())<details class="more" id="expectations"><summary><h3>What was expected</h3></summary>
<div class="scroll" tabindex="0"><table class="sweep">
<thead><tr><th scope="col">of</th><th scope="col">expected</th><th scope="col"></th><th scope="col">actual</th><th scope="col">otherwise with seed</th></tr></thead>
<tbody>
@for(var row : page.expectations())
<tr><th scope="row">${row.cell()}</th><td><code>${row.text()}</code> ${row.sense()}</td><td>@template.badge(badge = row.met())</td><td>${row.said()}</td><td>@template.sweepruns(runs = row.unmet())</td></tr>
@endfor
</tbody></table></div>
</details>@endif
@if(!page.beside().isEmpty())<details class="more" id="beside"><summary><h3>Seed by seed</h3></summary>
<p class="note">The mean difference between runs with the same seed, with its 95 % interval. It is bold if the interval leaves out zero, which also happens by chance in one row of twenty. A single seed gives no interval. It is unknown if a run has no number, or only a lower bound. A mean latency counts only answered requests.</p>
@for(var beside : page.beside())
<details class="more"><summary><h3>${beside.title()}</h3></summary>
@for(var promise : beside.promises())<p>${promise}</p>@endfor
<div class="scroll" tabindex="0"><table class="sweep">
<thead><tr><th scope="col">number</th><th scope="col">difference</th><th scope="col">seeds</th></tr></thead>
<tbody>
@for(var row : beside.rows())<tr><th scope="row">${row.name()}</th><td>@if(row.clear())<strong>${row.difference()}</strong>@else${row.difference()}@endif</td><td>${row.pairs()}</td></tr>
@endfor
</tbody></table></div>
</details>
@endfor
</details>@endif
</section>
</main>
<footer>
<p class="facts"><span>${Counts.of(page.summary().runs(), "run")}, seeds ${page.answer().seeds()}</span><span>version <b>${page.summary().design().version()}</b></span><span class="again"><code id="command">${page.summary().design().command()}</code><button type="button" class="copy" data-copy="command" hidden>Copy</button></span></p>
</footer>
@template.script(inlined = inlined)
</body>
</html>
