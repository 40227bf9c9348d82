import { createHash } from 'node:crypto';

/**
 * The only style sheet. It is part of every page, so that a page is readable after one round trip.
 * 1rem is 16 px, so that the reader's text size and the projector scale everything.
 * Sizes in rem: text .8125 .875 1 1.125 1.25 1.625 2.75, spaces .25 .5 .75 1 1.5 2.5, buttons and fields 3 high.
 */
const sheet = `
:root { color-scheme: light dark; --ground: #fff; --sunk: #eef2f0; --line: #c9d3ce; --ink: #12312b; --soft: #4a5f58; --ours: #f7b733; --mine: #12312b; --alone: #7d8c86; --alert: #a3301a; --edge: 1rem }
@media (prefers-color-scheme: dark) { :root { --ground: #0d1614; --sunk: #18241f; --line: #33453e; --ink: #e9f0ed; --soft: #a9bab3; --mine: #2d7061; --alone: #8b9a94; --alert: #ff9c85 } }
* { box-sizing: border-box; margin: 0; padding: 0 }
html { -webkit-text-size-adjust: 100%; scroll-padding: 1rem 0 9rem }
body { min-height: 100vh; min-height: 100dvh; display: flex; flex-direction: column; background: var(--ground); color: var(--ink); font: 1rem/1.5 system-ui, "Noto Sans Ethiopic", Ebrima, Nyala, sans-serif; font-variant-numeric: tabular-nums }
main { flex: 1; width: 100%; max-width: 80rem; padding: 0 var(--edge) }
section { margin-bottom: 2.5rem }
h1 { font-size: 1.25rem; line-height: 1.2; text-wrap: balance }
h2 { font-size: 1.125rem; line-height: 1.333; text-wrap: balance }
h3 { margin-top: 1rem; font-size: .875rem }
p, li { text-wrap: pretty }
ul, ol { list-style: none }
a { padding: .375rem 0; color: inherit; text-decoration-color: var(--alone); text-decoration-thickness: 1px; text-underline-offset: .2em }
a:hover { text-decoration-color: var(--ink) }
:focus-visible { outline: 3px solid var(--ink); outline-offset: 2px }
.small, small { font-size: .875rem; line-height: 1.4; font-weight: 400; color: var(--soft) }
.small b { color: var(--ink) }
.ends { display: flex; justify-content: space-between; align-items: baseline; gap: 0 1rem }
.hide:not(:focus) { position: absolute; width: 1px; height: 1px; min-height: 0; padding: 0; border: 0; overflow: hidden; clip-path: inset(50%) }
.skip { position: absolute; top: -9rem; padding: .75rem 1rem; background: var(--ground); z-index: 3 }
.skip:focus { top: 0 }
.alert { margin: .5rem 0; padding-inline-start: .75rem; border-inline-start: 4px solid var(--alert); color: var(--alert); font-weight: 700 }
.stale-note { display: none }
.stale .stale-note { display: block; padding: .5rem var(--edge); background: var(--sunk); font-size: .875rem }
.stale [method=post] button, .stale .foot { display: none }

/* The frame. On a phone, the main button of a page (.foot) stays at the bottom of the screen, or else the four tabs. A page has two columns on a laptop (.two, .side). On a phone they are one, in which .late and .foot come last. */
nav { order: 1; position: sticky; bottom: 0; z-index: 1; display: flex; background: var(--ground); border-top: 1px solid var(--line) }
body:has(.foot) nav { position: static }
nav b, nav span { display: none }
nav a { flex: 1; min-height: 3.5rem; display: grid; place-content: center; justify-items: center; gap: .125rem; font-size: min(.8125rem, 4vw); line-height: 1.2; color: var(--soft); text-decoration: none }
nav [aria-current] { color: var(--ink); font-weight: 700; box-shadow: inset 0 4px var(--ink) }
nav svg { width: 1.5rem; height: 1.5rem; fill: none; stroke: currentColor; stroke-width: 2 }
nav .full { fill: currentColor }
header { padding: 1rem 0 1.5rem }
.top { display: flex; justify-content: space-between; align-items: center; gap: 1rem; min-height: 3rem; margin-top: -.75rem; font-size: .875rem; color: var(--soft) }
.top a { padding: .75rem 0; color: var(--ink); white-space: nowrap }
.foot { position: sticky; bottom: 0; z-index: 1; margin: 0 calc(-1 * var(--edge)); padding: .5rem var(--edge) .75rem; background: var(--ground); border-top: 1px solid var(--line) }
.foot .do { width: 100%; margin-top: .25rem; font-size: 1.125rem }
.two, .side { display: flex; flex-direction: column }
.two > div, .side > div { display: contents }
.late { order: 1 }
.two .foot { order: 2 }
/* Links to choose from, such as the firms for which the viewer can act. */
.as { display: flex; flex-wrap: wrap; gap: 0 1.25rem; padding-top: .5rem }
.as a { padding: .75rem 0 }
.as [aria-current] { font-weight: 700; text-decoration: none; color: var(--ink) }
footer { display: flex; flex-wrap: wrap; gap: 0 1.25rem; padding: 0 0 1.5rem; font-size: .875rem; color: var(--soft) }
footer a, footer .link { padding: .75rem 0 }

/* The stages of a joint action. */
.course { display: flex; gap: .25rem; margin-bottom: 1.5rem; font-size: .8125rem; line-height: 1.25; color: var(--soft) }
.course li { flex: 1; margin-top: .25rem; padding-top: .5rem; border-top: 2px solid var(--line) }
.course .done { border-color: var(--ink) }
.course [aria-current] { flex: 1.75; margin-top: 0; border-top: 6px solid var(--ink); color: var(--ink); font-weight: 700 }

/* The most important figure of a page, with its unit. */
.big { line-height: 1.25; font-weight: 700 }
.big b { font-size: 2.75rem; line-height: 1.1; letter-spacing: -.02em }

/* Pictures. Gold (.ours) is for what members share or save, dark (.mine) for the viewer's own part, hatched (.maybe) for what is not certain yet, and grey (.alone) for members without partners. */
svg { direction: ltr; display: block; overflow: visible }
svg:not([width]) { width: 100% }
.mine { fill: var(--mine) }
.ours { fill: var(--ours) }
/* The part of the pool that is not filled yet. */
.room { fill: var(--sunk) }
.maybe { fill: url(#maybe) }
.plain { fill: var(--ground) }
.edge { stroke: var(--ink); stroke-width: 2 }
.thin { stroke: var(--ink) }
.alone { fill: var(--alone) }
svg { direction: ltr }
.links { height: 20rem; margin: .5rem 0 }
.links line { stroke: var(--alone) }
text { fill: var(--ink) }
text.small { fill: var(--soft) }
/* Figures in a picture (.n), and the samples of colours in its key (.k). */
.n { font-weight: 700 }
/* A bar with a mark (.marked) has a gap there (.cut), and space for the text below. */
.cut { stroke: var(--ground); stroke-width: 4 }
.bar { height: 1.5rem; margin: .5rem 0; border: 2px solid var(--ink); background: var(--sunk) }
.marked { height: 2rem; margin-bottom: 2.5rem }
.vessel { height: 16.5rem; margin: .5rem 0 .75rem }
.k { display: inline-block; width: .875rem; height: .875rem; margin-inline-end: .375rem; border: 2px solid var(--ink); vertical-align: -.0625rem }
.small .k:not(:first-child) { margin-inline-start: 1rem }
.k.mine { background: var(--mine) }
.k.ours { background: var(--ours) }
.k.maybe { background: repeating-linear-gradient(135deg, var(--ours) 0 2px, var(--ground) 2px 4px) }

/* Buttons and fields. */
button, .button, input, select, textarea { min-height: 3rem; font: inherit; color: inherit; border: 2px solid var(--ink); border-radius: .625rem; background: var(--ground) }
button, .button { display: inline-flex; align-items: center; justify-content: center; padding: .5rem 1.25rem; font-weight: 700; text-align: center; text-decoration: none; cursor: pointer }
button.do, .button.do { color: #fff; background: var(--mine); border-color: var(--mine) }
.link { min-height: 0; padding: .375rem 0; border: 0; font-weight: 400; text-decoration: underline 1px var(--alone); text-underline-offset: .2em }
input, select { max-width: 100%; padding: 0 .75rem }
[type=checkbox] { min-height: 0; width: 1.25rem; height: 1.25rem; accent-color: var(--mine) }
[aria-invalid] { border-color: var(--alert) }
textarea { display: block; width: 100%; padding: .5rem .75rem }
[type=file] { padding: 0; border: 0; font-size: .875rem }
::file-selector-button { height: 3rem; margin-inline-end: .75rem; padding: 0 1rem; font: inherit; font-weight: 700; color: inherit; border: 2px solid var(--ink); border-radius: .625rem; background: var(--ground) }
fieldset { border: 0; min-width: 0 }
.pick { display: flex; flex-wrap: wrap; gap: .5rem }
.pick label { position: relative }
.pick label input { position: absolute; inset: 0; width: 100%; height: 100%; opacity: 0 }
.pick span { display: grid; place-content: center; min-height: 3rem; padding: .25rem .75rem; border: 2px solid var(--ink); border-radius: .625rem; text-align: center; line-height: 1.25 }
.pick :checked + span { color: #fff; background: var(--mine); border-color: var(--mine) }
.pick :focus-visible + span { outline: 3px solid var(--ink); outline-offset: 2px }
.line { display: flex; flex-wrap: wrap; gap: .75rem; align-items: end; margin: .25rem 0 .5rem }
.line label, .line fieldset { display: grid; gap: .25rem; font-size: .875rem }
/* A long option of a list must not make the page wider than a phone. */
.line label { grid-template-columns: minmax(0, auto) }
.line fieldset.line { display: flex; gap: .75rem }
/* In a form with many rows, the next row is hidden until this one is filled in. */
fieldset:has(:placeholder-shown) + fieldset:has([placeholder]) { display: none }
.line .alert, .line .wide { flex-basis: 100% }
section.line { margin-bottom: 1.5rem }
details { border-top: 1px solid var(--line) }
details:last-of-type { border-bottom: 1px solid var(--line) }
summary { display: flex; align-items: center; gap: 1rem; min-height: 3rem; cursor: pointer }
summary b, summary > :first-child { flex: 1 }
summary::-webkit-details-marker { display: none }
summary::after { content: ""; flex: none; width: .5rem; height: .5rem; margin: 0 .25rem .25rem 0; border: solid; border-width: 0 2px 2px 0; rotate: 45deg }
[open] > summary::after { margin-bottom: -.25rem; rotate: 225deg }
details > form, details > div { padding-bottom: 1rem }

/* Lists of people. Links that were used to send a message are paler. */
.who label { display: grid; grid-template-columns: auto 1fr; gap: 0 .75rem; align-items: center; min-height: 3rem }
.who label small { grid-column: 2 }
.send { display: flex; flex-wrap: wrap; gap: .5rem }
.send .button { min-height: 2.5rem; padding: .25rem .75rem; font-size: .875rem }
/* A person or supplier to whom the viewer can send a message. */
.to { padding: .375rem 0 }
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: .75rem; margin: 1rem 0 }
.stack label { display: grid; gap: .25rem; font-size: .875rem }
:is(.line, .stack) label:has([type=checkbox]) { grid-template-columns: auto 1fr; gap: .75rem; align-items: center }
.todo h3 { margin: 0 }
h2 + .todo { margin-top: .5rem }
.send :visited { color: var(--soft); border-color: var(--line) }

/* Lists and calculations: a thin line between rows, and a thick one above the total. */
.rows > *, .sum > *, th, td { border-top: 1px solid var(--line) }
.rows { margin-top: .5rem; font-size: .875rem; line-height: 1.4 }
.rows > li { display: grid; grid-template-columns: minmax(0, 1fr) auto auto; gap: .5rem; align-items: center; min-height: 3rem }
.rows > li:not(:has(> :nth-child(3))) { grid-template-columns: minmax(0, 1fr) auto }
.rows a { text-decoration-color: var(--line) }
.rows.large { margin-bottom: 1.5rem; font-size: 1rem }
.agenda, p + details { margin-top: .5rem }
.rows small { display: block; color: var(--soft) }
.rows .wide, .rows .item > details { grid-column: 1 / -1 }
.rows .item { padding: .5rem 0 }
.rows .lines { white-space: pre-line }
.rows .prices { display: grid; grid-template-columns: 1fr auto; color: var(--soft) }
.sum { margin-top: .75rem }
.sum > * { padding: .5rem 0 }
.sum > :last-child { border-top: 2px solid var(--ink); font-weight: 700 }
.sum a, .sum .item { display: grid; grid-template-columns: 1fr auto; gap: 0 1rem; padding: .25rem 0; font-size: .875rem; line-height: 1.4; font-weight: 400; text-decoration: none }
u { text-decoration: underline 1px var(--alone); text-underline-offset: .2em }
table { width: 100%; border-collapse: collapse; font-size: .875rem; line-height: 1.4 }
th, td { padding-block: .375rem; padding-inline: 0 1.5rem; text-align: start }
th { border: 0; font-weight: 400; color: var(--soft) }
:is(th, td):last-child { padding-inline-end: 0 }
.r { text-align: end }

/* Parts of a few pages: the quantity that a member takes (.take), terms of a purchase (.terms), things to do (.todo),
bars for several amounts (.saved), rows of payments (.bank), the free times of an asset (.free), pasted lists (.paste),
items or days to tick (.agenda), sign-in codes (.codes), and seals and signatures on paper (.seal, .sign). */
.take { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; gap: .5rem }
.take label { font-size: 1.125rem; font-weight: 700 }
.take small { display: block }
.take > span { display: flex; justify-content: space-between; align-items: center; gap: .5rem; min-width: 11.5rem }
.take .button { width: 3rem; flex: none; padding: 0; font-size: 1.625rem; font-weight: 400 }
.take input { field-sizing: content; min-width: 4.5rem; padding: 0; border-width: 0 0 2px; border-radius: 0; font-size: 1.625rem; font-weight: 700; text-align: end }
.terms { counter-reset: n; margin-top: .25rem }
.terms li { position: relative; padding-block: .375rem; padding-inline-start: 1.5rem; counter-increment: n }
.terms li::before { content: counter(n); position: absolute; inset-inline-start: 0; font-weight: 700 }
.todo li { display: flex; flex-wrap: wrap; gap: .5rem 1rem; align-items: center; padding: .75rem 0; border-top: 1px solid var(--line) }
.todo li:first-child { border-top: 2px solid var(--ink) }
.todo div { flex: 1 1 10rem }
.todo .button { min-width: 8.5rem; padding-inline: .75rem }
.saved a, .saved .item { display: block; padding: .5rem 0; text-decoration: none }
.saved .bar { margin: .125rem 0 0 }
.bank td:nth-child(2) { color: var(--soft) }
.bank td:nth-child(3) { font-weight: 700 }
.tick { display: flex; gap: .5rem; align-items: center; white-space: nowrap }
.bank [colspan][scope] { padding-top: 1.25rem; font-size: 1.125rem; font-weight: 700; color: var(--ink) }
.free li { border-top: 1px solid var(--line) }
.free h3 { font-weight: 400; color: var(--soft) }
.paste label { display: block; margin: 1rem 0 .25rem; font-size: .875rem }
.paste textarea { margin-bottom: .75rem; font-size: .8125rem; white-space: pre }
details.plain, details.plain:last-of-type { border: 0 }
.plain > summary { min-height: 2.25rem }
.agenda li { padding: .5rem 0; border-top: 1px solid var(--line) }
.agenda li > label { display: flex; gap: .75rem; align-items: center; min-height: 2rem }
.agenda [type=checkbox] { flex: none }
/* Fields that belong to a tick box or to a choice are shown once it is ticked, or something is chosen. */
.agenda li:not(:has([type=checkbox]:checked)) > .line, .agenda li:not(:has([type=checkbox]:checked)) + .more { display: none }
label:has(option[value=""]:checked) + .if-chosen { display: none }
.codes li { display: grid; grid-template-columns: 7rem 1fr; gap: 1rem; align-items: center; padding: 1rem 0; border-top: 1px dashed var(--alone); break-inside: avoid }
.seal { display: grid; grid-template-columns: 10rem 1fr; gap: 1rem; align-items: end }
.seal svg { background: #fff }
code { overflow-wrap: anywhere }
.sign { width: 20rem; max-width: 100%; margin: 4rem 0 2.5rem; border-top: 1px solid var(--ink) }
.code { letter-spacing: .1em; text-transform: uppercase }

@media (max-width: 899px) {
  .laptop { display: none }
  .two .free { order: 1 }
  .bank, .bank tbody { display: block }
  .bank thead { display: none }
  .bank td, .bank th { padding: 0; border: 0 }
  .bank tr { display: grid; grid-template-columns: 6.5rem minmax(0, 1fr) auto; gap: .125rem .5rem; align-items: center; padding: .5rem 0; border-top: 1px solid var(--line) }
  .bank [colspan][scope] { grid-column: 1 / 4; padding-top: 1rem }
  .bank tr:has([colspan][scope]) { border: 0 }
  .bank td:nth-child(n + 4) { grid-column: 1 / 4 }
}

/* On a laptop, the tabs are in a row at the top, and a page has two columns. */
@media (min-width: 900px) {
  :root { --edge: 2.5rem }
  h1 { font-size: 1.625rem }
  nav, body:has(.foot) nav { order: 0; position: static; gap: 1.5rem; padding: 0 var(--edge); border: 0; border-bottom: 1px solid var(--line) }
  nav b, nav span { display: block; align-self: center; margin-inline-end: 1rem }
  nav span { margin-inline: auto 0; font-size: .875rem; color: var(--soft) }
  nav a { flex: none; font-size: 1rem }
  nav [aria-current] { box-shadow: inset 0 -4px var(--ink) }
  nav svg, .top span { display: none }
  .course { font-size: .875rem }
  .phone { display: none }
  .two > div, .side > div { display: block }
  .two { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 0 5rem }
  .side { display: grid; grid-template: auto 1fr / 17rem minmax(0, 1fr); gap: 0 3.5rem }
  .side > :nth-child(2) { grid-area: 1 / 2 / 3 }
  .three { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 0 2rem }
  .three > :only-child { grid-column: 1 / 4 }
  .three > :only-child .rows { columns: 3; column-gap: 2rem }
  .three > :only-child li { break-inside: avoid }
  .rows > li, td .pick span, td select { min-height: 2.25rem }
  .foot { position: static; margin: 0 0 2.5rem; padding: 0; border: 0 }
  .bank td:nth-child(1) { width: 8.5rem }
  /* A page that is projected on a wall, for everybody at a meeting. */
  .wall { font-size: 175% }
  .result { display: grid; grid-template-columns: auto 1fr; gap: 1.5rem; align-items: center }
}
/* The answers from a meeting: the name above the fields, which stand in one line. */
.slips > li { padding: .5rem 0 }
.slips .known { min-height: 3rem; align-content: center }
@media screen {
  .print-only { display: none }
  .slips > li > * { grid-column: 1 / -1 }
}
@media print {
  /* Half of each line is empty, for a signature or a thumbprint. */
  .slips > li { grid-template-columns: 3fr 3fr 6fr; border-top: 1px dashed var(--alone); break-inside: avoid }
  .slips .signature { min-height: 4.5rem; border: 1px solid var(--line); padding: .25rem .5rem; color: var(--soft) }
  nav, .foot, .top, footer, .no-print { display: none }
  html { font-size: 11pt }
  section, tr { break-inside: avoid }
}
`;

/** The style sheet without comments and unneeded spaces. */
export const style = sheet
  .replace(/\/\*[^*]*\*\//g, '')
  .replace(/\s*\n\s*/g, '')
  .replace(/\s*([{};,>])\s*/g, '$1')
  .replace(/: /g, ':');

/** The hash by which the content security policy allows this style and no other. */
export const styleHash = `'sha256-${createHash('sha256').update(style).digest('base64')}'`;
