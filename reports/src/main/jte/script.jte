@param dev.anachron.page.Inlined inlined
@if(inlined.site().isEmpty())<script>$unsafe{inlined.script()}</script>@else<script src="${inlined.scriptAddress()}"></script>@endif