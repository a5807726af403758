@import dev.anachron.answer.RunTable
@param RunTable table
@param String seed
@if(!table.parts().isEmpty() || !table.common().lines().isEmpty())
<section id="numbers" class="run-part">
<h2>The numbers <span class="small">Seed ${seed}</span></h2>
@template.runtable(table = table)
</section>
@endif
