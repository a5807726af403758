@import dev.anachron.page.ManualPage
@param ManualPage page
@param String root
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'self' file:; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="generator" content="Anachron ${page.version()}">
<title>${page.title()} – Anachron manual</title>
<link rel="stylesheet" href="${root}manual.css">
<script defer src="${root}sections.js"></script>
<script defer src="${root}manual.js"></script>
</head>
<body data-root="${root}">
<header>
<a class="home" href="${root}index.html">Anachron <span>manual</span></a>
<input type="search" aria-label="Search the manual" placeholder="Search: retry, cycle, invariant …" hidden>
<a class="contents" href="#_contents">Contents</a>
@if(page.inSite())<a class="course" href="${root}../index.html">Course</a>@endif
</header>
<main>
<section class="results" hidden><p role="status"></p><ol></ol></section>
<article>
$unsafe{page.body()}
@if(!page.download().isEmpty())<p><a href="${root}${page.download()}" download>Download this file</a></p>@endif
@if(page.next().isPresent())<p class="next">Next: <a href="${root}${page.next().get().address()}">${page.next().get().name()}</a></p>@endif
</article>
</main>
<nav id="_contents" aria-label="Contents">
@for(var group : page.navigation())
<h2>${group.label()}</h2>
<ul>
@for(var link : group.links())
@if(link.address().equals(page.file()))
<li><a href="${root}${link.address()}" aria-current="page">${link.name()}</a>
<ul>@for(var heading : page.headings())<li><a href="${heading.address()}">${heading.name()}</a></li>@endfor</ul></li>
@else
<li><a href="${root}${link.address()}">${link.name()}</a></li>
@endif
@endfor
</ul>
@endfor
<p>Version ${page.version()}</p>
</nav>
</body>
</html>
