/** The style sheet of the verifier, the single HTML file with which an auditor checks an export offline. */
export const style = `
:root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif; --paper: #fff; --ink: #1c2421; --accent: #17614f; --line: #8886 }
@media (prefers-color-scheme: dark) { :root { --paper: #151a18; --ink: #e6ebe8; --accent: #7fd1b9 } }
body { max-inline-size: 44rem; margin: auto; padding: 1rem; background: var(--paper); color: var(--ink); overflow-wrap: break-word }
body.wide { max-inline-size: 76rem } .wide .start { display: none } .wide h1 { font-size: 1rem }
h1 { margin-block-end: 0; font-size: 1.6rem } h2 { margin: 0; font-size: 1.25rem; outline: 0 } h3 { margin-block-end: 0; font-size: 1rem }
ul { margin-block: .25rem; padding-inline-start: 1.25rem } a { color: var(--accent) } pre { white-space: pre-wrap }
form, .verdict { margin-block: 1rem; padding: 1.25rem; border: 1px solid var(--line); border-radius: .75rem }
label, small, input, select, textarea, progress { display: block; inline-size: 100%; box-sizing: border-box }
[hidden] { display: none }
label { font-weight: 600 } input, select, textarea { margin-block: .375rem 1.25rem; font: inherit; font-weight: 400 }
button, .button, select, [type=date], [type=text], [type=number], ::file-selector-button { min-block-size: 2.75rem; padding-inline: .75rem; border: 1px solid #888; border-radius: .5rem }
button, ::file-selector-button { font: inherit }
button, .button { border: 0; padding-inline: 1rem; background: #17493f; color: #fff; font-weight: 600 }
.button { display: inline-flex; align-items: center; margin-block-start: 1rem; text-decoration: none }
progress { position: sticky; top: 0; z-index: 2 } [aria-busy=true] { opacity: .6 }
summary { padding-block: .25rem; cursor: pointer } .verdict details { margin-block-start: .75rem }
.verdict { border-inline-start: .5rem solid #b7791f } p.verdict { padding: .5rem 1rem }
[data-outcome=good] .verdict { border-inline-start-color: #1d7a4d } [data-outcome=bad] .verdict { border-inline-start-color: #b3341c }
nav { display: flex; flex-wrap: wrap; margin-block: 1rem; border-block-end: 1px solid var(--line) }
nav a { padding: .625rem .5rem; text-decoration: none } nav [aria-current] { border-block-end: 3px solid; font-weight: 600 }
.choices { display: flex; flex-wrap: wrap; gap: .5rem 1rem; align-items: flex-end; margin-block-end: 1.5rem; padding: 0; border: 0 }
.choices label { flex: 1 1 9rem; min-inline-size: 0; max-inline-size: 12rem } .choices label:first-of-type { flex-basis: 18rem; max-inline-size: 24rem }
.choices input, .choices select { margin-block: .25rem 0 }
section section { margin-block-end: 2rem } .note { max-inline-size: 52rem; margin-block: .25rem; font-size: .875rem }
.scrolls { margin-block: .5rem; overflow-x: auto } table { border-collapse: collapse; font-size: .9375rem }
th, td { padding: .5rem .625rem; border-block-end: 1px solid var(--line); text-align: start; vertical-align: top }
thead th { font-size: .8125rem; vertical-align: bottom } tbody th { min-inline-size: 8rem; font-weight: 400 }
tr > :first-child { padding-inline-start: 0 } th details { font-size: .8125rem } th ul { inline-size: 17rem } th li { margin-block: .375rem }
.number { text-align: end; font-variant-numeric: tabular-nums } td.number, .day { white-space: nowrap }
.charts { display: grid; grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr)); gap: .75rem; margin-block: 1rem }
.charts div { display: grid; grid-template-rows: 1fr; padding: .75rem; border: 1px solid var(--line); border-radius: .5rem }
polyline { fill: none; stroke: var(--accent); stroke-width: 2.5 }
.paper { display: flex; flex-wrap: wrap; gap: .5rem 1.5rem } .paper img { inline-size: 100%; max-block-size: 80vh; object-fit: contain; object-position: left }
@media screen and (max-width: 40rem) {
  nav { font-size: .875rem } thead { display: none } table, tbody, tr, th { display: block } th ul { inline-size: auto }
  tr { padding-block: .5rem; border-block-end: 1px solid var(--line) } th, td { padding: .125rem 0; border: 0 } tbody th { font-weight: 600 }
  td { display: flex; gap: 1rem; justify-content: space-between; text-align: end } td:empty { display: none } th details { font-weight: 400 }
  td::before { content: attr(data-label); text-align: start; white-space: normal }
}
@media print { form, .choices, nav, .button, [download] { display: none } .scrolls { overflow-x: visible } table { font-size: .75rem } }`;
