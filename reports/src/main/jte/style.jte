@param dev.anachron.page.Inlined inlined
@if(inlined.site().isEmpty())<style>$unsafe{inlined.style()}</style>@else<link rel="stylesheet" href="${inlined.styleAddress()}">@endif