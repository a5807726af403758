@param dev.anachron.page.LessonView page
@param String steps
@param dev.anachron.page.Inlined inlined
<!doctype html>
<html lang="en" class="covered">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${inlined.policy()}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${page.links().number()}. ${page.title()}</title>
@template.style(inlined = inlined)
</head>
<body>
<noscript>This lesson needs JavaScript. <a href="${page.links().report()}">Its report</a> does not.</noscript>
@template.lessonlinks(links = page.links(), file = page.links().lesson())
@for(var chart : page.charts())<template data-chart>$unsafe{chart}</template>
@endfor
@for(var film : page.films())<script type="text/plain" data-film>$unsafe{film}</script>
@endfor
<script type="application/json" data-steps>$unsafe{steps}</script>
@template.script(inlined = inlined)
</body>
</html>
