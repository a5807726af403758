@param String instead
<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>The course has changed</title>
<main><h1>The course has changed</h1><p>It no longer has this page. Your results are kept. <a href="${instead}">Go on here</a>.</p></main>
</html>
