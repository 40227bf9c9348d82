/** Sheets that are made to be printed, and all pages on paper. */
export const print = `
/* Print sheet: black on white in both themes. */
.print { --ink: #000; --soft: #444; --line: #bbb; --link: #000; --tint: #fff; --card: #fff; --sunk: #eee; --bad: #a3301a; --good: #16643d; color-scheme: light; inline-size: 100%; max-inline-size: 52rem; padding: var(--pad); border-radius: .25rem; background: #fff; color: #000; box-shadow: 0 0 0 1px var(--rim); font-size: .8125rem }
.print > header { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: flex-end; gap: .5rem 1rem; padding-block-end: .75rem; border-block-end: 2px solid }
.print > header :is(h1, h2) { font-size: 1.25rem }
.print > header > :first-child { margin-inline-end: auto }
.print table, .print small { font-size: .8125rem }
.print .table thead { background: none }
.print .table tr { break-inside: avoid }
.print .goods { display: grid; grid-template-columns: repeat(auto-fill, minmax(9.75rem, 1fr)); gap: .125rem .5rem }
.print td .goods li::before { content: ""; display: inline-block; inline-size: .75rem; block-size: .75rem; margin-inline-end: .375rem; border: 1px solid; vertical-align: -.125rem }
/* Room to write a weight. */
.print .weighed li { padding-block-end: 1.25rem; border-block-end: 1px dotted var(--line) }
.print > footer .goods { grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr)) }
.print > footer { display: grid; gap: .5rem; padding-block-start: .625rem; border-block-start: 2px solid; break-inside: avoid }
.signs { display: flex; gap: 1.5rem; margin-block-start: 2rem }
.signs > * { flex: 1; padding-block-start: .25rem; border-block-start: 1px solid }

/* A QR code beside its text: the seal of a sheet, and strips with sign-in codes. */
.seal { display: grid; grid-template-columns: minmax(0, 10rem) minmax(50%, 1fr); gap: 1rem; align-items: flex-end; break-inside: avoid }
.qr svg { display: block; inline-size: 14rem; max-inline-size: 100%; shape-rendering: crispEdges }
.poster { display: grid; gap: 1.5rem; font-size: 1.75rem; line-height: 1.3; text-align: center }
.poster .qr svg { inline-size: 32rem; margin-inline: auto }
.poster small { font-size: 1rem; word-break: break-all }
.codes li { display: grid; grid-template-columns: 7rem minmax(0, 1fr); gap: 1rem; align-items: center; padding-block: 1rem; border-block-start: 1px dashed var(--field); break-inside: avoid }

@media screen and (max-width: 47.99rem) {
  .print .sign { display: none }
  .print .facts > div { flex-wrap: wrap; row-gap: 0 }
  .print .facts dd { max-inline-size: 100%; margin-inline-start: auto }
  .print .table tr { padding-inline: 0 }
}
@media print, (min-width: 48rem) {
  .print { padding: 2.5rem }
  .print .table tr > :is(th, td) { padding: .4375rem .5rem; padding-inline-start: 0 }
  .print .table .lead { inline-size: 25% }
  @supports selector(:has(a)) { .print .table .lead:has(~ .end) { inline-size: 50% } }
  .print .table tr > .sign { inline-size: 24%; padding-inline-end: 0; padding-inline-start: .5rem; border-inline-start: 1px solid var(--line) }
  /* A figure to write in, and room for a thumbprint. */
  .print .table tr > .sign:not(:last-child) { inline-size: 14% }
  .print .table tr > .sign + .sign { inline-size: 40% }
  @supports selector(:has(a)) { .print .table .lead:has(+ .sign + .sign) { inline-size: auto } }
  .print .table tbody tr:hover { background: none }
}
@page { size: A4; margin: 12mm }
@media print {
  html { font-size: 15px }
  body, main { display: block; min-block-size: 0; padding: 0; background: none }
  main > * + * { margin-block-start: 1rem }
  .shell, .as, .languages, .actions, .toolbar, .tabs, .back, .no-print { display: none !important }
  @supports selector(:has(a)) { .head:has(~ .print) { display: none !important } }
  .card { box-shadow: none }
  .print { max-inline-size: none; margin: 0; padding: 0; box-shadow: none }
  tr, .chart { break-inside: avoid }
  .meter, .ticks, .steps { -webkit-print-color-adjust: exact; print-color-adjust: exact }
}
@media screen and (max-width: 47.99rem) {
  .report .table tr { padding-block: .5rem }
  .report .table .lead { font-size: .875rem }
  .report .table tbody .key[data-label]::before { display: block }
  .report .table tbody .key:not(:empty) + .key::before { display: inline }
}
@media screen and (min-width: 48rem) { .report .table tbody :is(th, td) { padding-block: .3125rem } }
@media print {
  .report { --pad: .625rem; --gap: .5rem; display: block }
  .report > * { margin-block-end: .5rem }
  .report :is(details, .icon) { display: none }
  @supports selector(:has(a)) { .report footer:has(> details:only-child) { display: none } }
  .report :is(.table, .facts, small, .table thead th) { font-size: .75rem }
  .report .table tr > :is(th, td) { padding-block: .0625rem }
  .report .table small { display: inline; margin-inline-start: .5rem }
  .report tfoot { display: table-row-group }
  .report .figure { font-size: 1.375rem }
  .report .stat .chart { margin-block-end: .25rem }
}
.tight-sheets .print { --plot: #23705f; --field: #777; --wait: #1f4f8f; --good-bg: #e6f4ec; --bad-bg: #fbeae6; --wait-bg: #e8f0fa }
.tight-sheets .card:not(.strip) { --pad: 0; border: 0; box-shadow: none }
.tight-sheets .stats.charts { grid-template-columns: repeat(auto-fill, minmax(min(14rem, 100%), 1fr)) }
@media print, (min-width: 48rem) { .tight-sheets .print .table tr > :last-child { padding-inline: 1rem 0 } }
@media print {
  @supports selector(:has(a)) { main:has(> .tight-sheets) > :not(.tight-sheets) { display: none } }
  .tight-sheets, .tight-sheets > .print { margin: 0; gap: .5rem; line-height: 1.25 }
  .tight-sheets .print > header { flex-wrap: nowrap; padding-block-end: .25rem; white-space: nowrap }
  .tight-sheets .print > p { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 3; overflow: hidden }
  .tight-sheets :is(.print > header > :first-child, header p, .lead, dt, .stat > :first-child) { overflow: hidden; white-space: nowrap; text-overflow: ellipsis }
  .tight-sheets .print :is(.stat > p:not(.figure), .facts > div, table, thead th, small, .badge, .chart > svg) { font-size: .6875rem; line-height: 1.25 }
  .tight-sheets .print .table tr > :is(th, td), .tight-sheets .facts > div { padding-block: .0625rem }
  .tight-sheets .table td { white-space: nowrap }
  .tight-sheets .table thead a { min-block-size: 0 }
  .tight-sheets .print .table .lead { inline-size: 50%; max-inline-size: 0; font-weight: 400 }
  .tight-sheets .badge { padding: 0; background: none }
  .tight-sheets .stat { padding: .25rem .5rem; gap: 0; border-radius: .25rem; box-shadow: none }
  .tight-sheets .figure { font-size: 1rem }
  .tight-sheets .strip { flex-wrap: nowrap }
  .tight-sheets .cols { grid-template-columns: repeat(auto-fit, minmax(40%, 1fr)); gap: 1.5rem }
  .tight-sheets .card > header { padding-block: .125rem }
  .tight-sheets .card > header :is(h2, small) { display: inline }
  .tight-sheets .card h2 { margin-inline-end: .5rem; font-size: .875rem }
  .tight-sheets .print :is(.body, .lead) > small { display: none }
  .tight-sheets .cols > :first-child dt, .tight-sheets .strip .stat > p { white-space: normal }
  .tight-sheets .network { max-block-size: 18rem }
  .tight-sheets #network :is(.body, .legend) { gap: 0 .5rem; font-size: .6875rem }
  .tight-sheets #network p { overflow: hidden; white-space: nowrap; text-overflow: ellipsis }
  .tight-sheets a { text-decoration: none }
  .tight-sheets .seal { grid-template-columns: 8rem 1fr }
}
@media screen { .print-only { display: none } }
@media print { .print + .print { break-before: page } }
`;
