@import java.util.List
@param List<String> parts
@for(int i = 0; i < parts.size(); i++)@if(i % 2 == 1)<code>${parts.get(i)}</code>@else${parts.get(i)}@endif@endfor