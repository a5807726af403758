@import dev.anachron.page.LessonLinks
@import dev.anachron.page.SiteView
@param LessonLinks links
@param String file
@if(links.number() > 0)
<div class="lessonlinks" role="navigation" aria-label="Course">
<a href="${SiteView.INDEX}">All lessons</a>
@if(file.equals(links.lesson()))<b>Lesson ${links.number()} of ${links.lessons()}</b>
<a href="${links.lesson()}#predict">Predict first</a>
@if(!links.exercises().isEmpty())<a class="onward" href="${links.exercises()}">Exercises</a>@endif
@else<a href="${links.lesson()}">Lesson ${links.number()} of ${links.lessons()}</a>
<b>Exercises</b>
@endif
@if(!links.challenge().isEmpty())<a class="onward" href="${links.challenge()}">Break it</a>@endif
@if(!links.next().isEmpty())<a class="onward" rel="next" href="${links.next()}#predict">Next lesson</a>@endif
</div>
@endif