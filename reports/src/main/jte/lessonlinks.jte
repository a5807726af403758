@import dev.anachron.page.LessonLinks
@import dev.anachron.page.SiteView
@param LessonLinks links
@param String file
@if(links.number() > 0)
<div class="lessonlinks" role="navigation" aria-label="Course" data-order="${String.join(" ", links.order())}">
<a href="${SiteView.INDEX}">All lessons</a>
<a href="${links.lesson()}">Lesson ${links.number()} of ${links.lessons()}</a>
@if(file.equals(links.exercises()))<b>Exercises</b>
@elseif(!links.exercises().isEmpty())<a class="onward" href="${links.exercises()}">Exercises</a>
@endif
@if(!links.challenge().isEmpty())<a class="onward" href="${links.challenge()}">Break it</a>@endif
@if(!links.next().isEmpty())<a class="onward" rel="next" href="${links.next()}">Next lesson</a>@else<a class="onward" href="${SiteView.INDEX}#questions">Finish</a>@endif
</div>
@endif