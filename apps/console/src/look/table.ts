/** Tables. On a phone their rows stack. */
export const table = `
/* Data table. .lead names the row, .key is its main figure, and every other cell has a data-label for the phone. */
main > .toolbar { padding: 0 }
.toolbar { display: flex; flex-wrap: wrap; gap: .5rem; padding: .75rem var(--pad) }
.toolbar select { flex: 1 1 6.5rem; font-size: .875rem }
label.search { position: relative; flex: 1 1 calc(100% - 6.5rem) }
label.search input { inline-size: 100%; padding-inline-start: 2.125rem }
label.search .icon { position: absolute; inset-block: 0; inset-inline-start: .625rem; margin-block: auto; color: var(--soft) }
table { inline-size: 100%; border-collapse: collapse; font-size: .875rem }
th { font-weight: 400; text-align: start }
.num { text-align: end; white-space: nowrap }
thead .num { white-space: normal }
.table tr { border-block-start: 1px solid var(--line) }
.table thead { background: var(--tint); color: var(--soft); font-size: .8125rem }
.table thead a { display: inline-flex; align-items: center; gap: .25rem; min-block-size: 1.5rem; color: inherit; text-decoration: none }
.table thead .icon { inline-size: .875rem; block-size: .875rem }
.table [aria-sort] { color: var(--ink); font-weight: 600 }
.lead, .key { font-weight: 600 }
.lead > a { color: inherit; text-decoration: none }
.lead > a:hover { text-decoration: underline }
.table tfoot tr { border-color: var(--rim); background: var(--tint) }
.table tfoot :is(th, td) { font-weight: 600 }
.card > .table:last-child tfoot tr { background: none }
@supports selector(:has(a)) { .table tbody tr:has(.pick :checked) { background: var(--sunk) } }
.table tbody tr:target { background: var(--sunk); scroll-margin-block: 6rem }
/* The form has no box, so that its bar also stays in view beside what follows the form. */
.list-preview { display: contents }
.bulk.pinned { position: sticky; z-index: 1; order: 1; gap: .25rem 1.5rem; margin: 0; box-shadow: var(--float) }
.pinned > p { flex: 99 1 16rem; display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 1rem; font-size: .875rem }
.pinned > p > * { padding-block: .25rem }
.pinned > p > :first-child { font-weight: 600 }
.bulk.pinned > button { min-inline-size: 12rem; padding-inline: .75rem }
.list-preview td .notice + .notice { margin-block-start: .375rem }
.otherwise { display: flex; flex-wrap: wrap; gap: .375rem }
.otherwise > * { flex: 1 1 100%; inline-size: 8rem }
/* An imported file. It scrolls sideways, while the row numbers and what each row becomes stay in view. */
.file-grid { position: relative; overflow-x: auto; border: 1px solid var(--rim); border-radius: .5rem }
.file-grid :is(th, td) { padding: .25rem .5rem 0; border: 0; white-space: nowrap }
.file-grid thead { background: var(--tint) }
.file-grid thead th { padding-block-end: .5rem; vertical-align: bottom }
.file-grid .field { inline-size: 9.5rem; white-space: normal; word-break: break-word }
.file-grid select { padding-inline-start: .375rem; color: var(--ink); font-size: .8125rem }
.file-grid .unused select { color: inherit }
.list-preview .stage > summary > h2 { max-inline-size: 60% }
.file-grid tbody { border-block-start: 1px solid var(--line) }
.file-grid tr > th:first-child { position: sticky; z-index: 1; inset-inline-start: 0; inline-size: 2.75rem; background: var(--tint); color: var(--soft) }
.file-grid tbody th { vertical-align: top }
.file-grid p { position: sticky; inset-inline-start: 3.25rem; max-inline-size: min(50rem, 100vw - 8rem); white-space: normal; word-break: break-word }
.file-grid .becomes td { padding-block: 0 .25rem; color: var(--good); font-size: .8125rem }
.becomes p:not([class])::before { content: "→ " }
.becomes span + span::before { content: "· " }
.becomes em { display: block; color: var(--wait); font-style: normal }
.file-grid .unused { color: var(--soft) }
.row-groups { display: grid; gap: .5rem }
.row-groups .field { grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr)); align-items: center; gap: .25rem 1rem; max-inline-size: 50rem; word-break: break-word }
.list-preview * { scroll-margin-block-end: 14rem }
.open-question .field > :is(input, select) { max-inline-size: min(24rem, 100%) }
@supports selector(:has(a)) {
  .pinned:has(:checked) .if-ticked, .pinned:not(:has(:checked)) .if-unticked { display: inline !important }
  .pinned:has(:checked) .if-unticked, .pinned:not(:has(:checked)) .if-ticked { display: none }
}
.open-question { padding-inline-start: .875rem; border-inline-start: 3px solid var(--wait); word-break: break-word }
.edit > summary { padding-block: .375rem; color: var(--link); text-decoration: underline; white-space: nowrap }
.end .quiet { margin-inline-end: -.875rem }
.card > .table:first-child thead, .card > .table:first-child thead tr { border: 0; background: none }
.select { counter-reset: picked }
.select tbody .pick :checked { counter-increment: picked }
/* The links "Select all" and "Select none" look like one tick box. */
.pick a::before { content: ""; box-sizing: border-box; inline-size: 1.125rem; block-size: 1.125rem; border: 1px solid; border-radius: 2px; line-height: 1rem; text-align: center }
.pick .select-none::before { content: "✓"; border-color: var(--main); background: var(--main); color: var(--on-main) }
.table .pick:not(.all-ticked) .select-none, .table .all-ticked .select-all { display: none }
.table .pick :is(label, a) { display: flex; align-items: center; gap: .75rem; min-block-size: 1.5rem }
.bulk { inset-block-end: 4rem; display: flex; flex-wrap: wrap; align-items: center; gap: .5rem; margin: .5rem; padding: .5rem .75rem; border: 1px solid var(--rim); border-radius: .625rem; background: var(--card) }
.bulk b { flex: 1 0 auto; font-size: .875rem }
.bulk :is(button, .btn) { padding-inline: .5rem }
.bulk .some::before { content: counter(picked) " " }
:where(table:not(.table)) :where(th, td) { padding: .375rem .25rem; border-block-end: 1px solid var(--line) }
:where(table:not(.table)) thead { color: var(--soft) }
/* Amounts with their total, as in a statement. Its rows never stack. */
.sums { break-inside: avoid }
.sums tr > * { padding: .4375rem 0; font-variant-numeric: tabular-nums }
.sums tr > .num { inline-size: 22%; padding-inline-start: .75rem }
.sums tbody th, .sums tr > :nth-child(3) { color: var(--soft) }
.sums .subtotal > * { color: var(--ink); font-weight: 600 }
.sums thead th:first-child, .sums tfoot tr > * { color: var(--ink); font-weight: 600; border-block-end: 0 }
@supports selector(:has(a)) { h3:has(+ .sums) { padding-block-start: .5rem; font-size: 1rem } }
.sums thead th { border-block-end: 0 }
.sums tbody tr:last-child > * { border-color: var(--field) }

@supports selector(:has(a)) { .select:has(.pick :checked) .bulk { position: sticky; box-shadow: var(--float) } }
.table td.end > * { display: inline-block; text-align: start; white-space: normal }
.table td.end > .row { display: inline-flex }
.table small { white-space: normal }
.table .field > label { font-weight: 400 }
@media screen and (max-width: 47.99rem) {
  .table thead th:not(.pick), .table thead:not(.selects-all), .table td:empty { display: none }
  label.search, label.search ~ button { order: -1 }
  .download { inline-size: var(--control); padding: 0 }
  .download span { position: absolute; clip-path: inset(50%); inline-size: 1px; overflow: hidden; white-space: nowrap }
  .table, .table thead, .table tbody, .table tfoot { display: block }
  .table tr { position: relative; display: flex; flex-wrap: wrap; gap: 0 .75rem; padding: .75rem var(--pad) }
  .table tr::after { content: ""; order: 2; flex-basis: 100% }
  .table td { order: 3; flex: 1 1 0; max-inline-size: 100%; margin-block-start: .375rem; text-align: start }
  .table td[data-label]:not(.key)::before { content: attr(data-label); display: block; color: var(--soft); font-size: .75rem; font-weight: 400 }
  .table .lead { flex: 1 1 8rem; min-inline-size: 0; font-size: .9375rem }
  .table td.key { order: 1; flex: none; min-inline-size: 0; margin: 0; margin-inline-start: auto; font-size: .9375rem; text-align: end }
  .table .key[data-label]::before { content: attr(data-label) " "; color: var(--soft); font-size: .75rem; font-weight: 400 }
  .table td:not(.num) { min-inline-size: min(6rem, 100%) }
  .table td.full { flex-basis: 100%; min-inline-size: 0; white-space: normal }
  .table td.brief { color: var(--soft); margin-block-start: .125rem }
  @supports selector(:has(a)) {
    .table td.end:has(> a:only-child) { flex-basis: auto }
    .table td:has(details[open]) { flex-basis: 100% }
  }
  .table td.brief.num:last-child, .table td.brief.date ~ .brief, .table td.end { text-align: end }
  .select .meter { display: none }
  .table .ticks { max-inline-size: 6rem }
  .card > .table:first-child tbody tr:first-child { border: 0 }
.end .quiet { margin-block: -.5rem }
  .table .qty { margin-block-end: .125rem; margin-inline-start: .25rem }
  .end .meter { margin-inline-start: auto }
  td .menu { display: inline-block }
  .table td.brief[data-label]::before { content: attr(data-label) " "; display: inline; font-size: inherit }
  @supports selector(:has(a)) { .table td.brief[data-label]:has(> .badge:only-child)::before { content: none } }
  .select tr:not(thead *) { padding-inline-start: 2.875rem }
  .table td.pick { min-inline-size: 0; position: absolute; inset-block-start: 0; inset-inline-start: 0; margin: 0 }
  .table td.pick label { padding: .875rem .75rem .875rem 1rem }
}
@media print, (min-width: 48rem) {
  .table :is(th, td) { padding: .625rem .625rem }
  .table thead th { padding-block: .375rem }
  .table tr > :first-child { padding-inline-start: var(--pad) }
  .table tr > :last-child { padding-inline-end: var(--pad) }
  .table .pick { inline-size: 1px; padding-inline-end: .125rem }
  .table tbody tr:hover { background: var(--tint) }
  .table .date { inline-size: 1px; color: var(--soft); white-space: nowrap }
  .table .num :is(button, .btn) { min-block-size: 2rem; font-size: .8125rem; white-space: nowrap }
  [dir=rtl] .table .num { text-align: start }
  .otherwise { flex-wrap: nowrap }
  .otherwise > input { min-inline-size: 10.25rem }
  .otherwise > select { min-inline-size: 14.25rem }
  label.search { flex: 0 1 17rem }
  .toolbar select { flex: none }
  .toolbar .end { margin-inline-start: auto }
}
@media screen and (min-width: 64rem) { .bulk { inset-block-end: .75rem } .brief > .badge { white-space: nowrap } }
`;
