/** What pages need that are not yet composed of components. Delete a rule with its last use, and then this file. */
export const oldPages = `
/* Sections, lists and forms that stand on the page by themselves look like cards. */
main :where(section:not([class]), section.late, section.free, .rows, .sum, .todo, .agenda, form.line, form.stack, form.paste, table:not(.table)):where(:not(section *, .card *, details *, li *, td *, form *, .print *, header *)) { min-inline-size: 0; padding: var(--pad); border: 1px solid var(--line); border-radius: .75rem; background: var(--card); box-shadow: var(--lift) }
:where(section:not([class]), section.late, section.free, form:not([class], .card *, .sheet *)) > :where(* + *:not([type=hidden])) { margin-block-start: .5rem }
section:empty, ul:empty { display: none }
:root { --ground: var(--card); --ours: var(--gold); --mine: var(--plot); --alone: var(--field) }
.button { display: inline-flex; justify-content: center; align-items: center; min-block-size: var(--control); padding: .25rem .875rem; border: 1px solid var(--rim); border-radius: .5rem; background: var(--card); color: var(--ink); font-size: .875rem; font-weight: 600; text-align: center; text-decoration: none }
:is(button, .button).do { border-color: var(--main); background: var(--main); color: var(--on-main) }
button.link { padding-inline: 0; border: 0; background: none; box-shadow: none; color: var(--link) }
.ends:not(.row) { display: flex; justify-content: space-between; align-items: baseline; gap: 0 1rem }
.alert { margin: .5rem 0; padding: .5rem .75rem; border-radius: .5rem; background: var(--bad-bg); color: var(--bad); font-weight: 600 }
.foot { position: sticky; bottom: 0; z-index: 1; margin: 0 -1rem; padding: .5rem 1rem .75rem; background: var(--card); border-top: 1px solid var(--line) }
.foot .do { width: 100%; min-height: 3rem; margin-top: .25rem; font-size: 1rem }
.stale .foot { display: none }
.two, .side, .three { display: flex; flex-direction: column; gap: var(--gap) }
.two > div, .side > div { display: contents }
.late { order: 1 }
.two .foot { order: 2 }
.big { line-height: 1.25; font-weight: 600 }
.big b { font-size: 2.25rem; line-height: 1.2; letter-spacing: -.02em }
:is(svg.bar, .vessel, .links) { direction: ltr; display: block; overflow: visible }
:is(svg.bar, .vessel, .links):not([width]) { width: 100% }
:is(svg.bar, .vessel, .links) svg { overflow: visible }
.mine { fill: var(--mine) }
.ours { fill: var(--ours) }
/* The part of the pool that is not filled yet. */
.room { fill: var(--sunk) }
.maybe { fill: url(#maybe) }
.plain { fill: var(--ground) }
.edge { stroke: var(--ink); stroke-width: 2 }
.thin { stroke: var(--ink) }
.alone { fill: var(--alone) }
.links { height: 20rem; margin: .5rem 0 }
.links line { stroke: var(--alone) }
text { fill: var(--ink) }
text.small { fill: var(--soft) }
/* Figures in a picture (.n), and the samples of colours in its key (.k). */
.n { font-weight: 700 }
/* A bar with a mark (.marked) has a gap there (.cut), and space for the text below. */
.cut { stroke: var(--ground); stroke-width: 4 }
svg.bar { height: 1.5rem; margin: .5rem 0; border-radius: .25rem; background: var(--sunk) }
svg.marked { height: 2rem; margin-bottom: 2.5rem }
.vessel { height: 16.5rem; margin: .5rem 0 .75rem }
.k { display: inline-block; width: .875rem; height: .875rem; margin-inline-end: .375rem; border: 1px solid var(--field); vertical-align: -.0625rem }
.small .k:not(:first-child) { margin-inline-start: 1rem }
.k.mine { background: var(--mine) }
.k.ours { background: var(--ours) }
.k.maybe { background: repeating-linear-gradient(135deg, var(--ours) 0 2px, var(--ground) 2px 4px) }

:is(div, p, span, fieldset).pick { display: flex; flex-wrap: wrap; gap: .5rem }
:is(div, p, span, fieldset).pick label { position: relative }
:is(div, p, span, fieldset).pick label input { position: absolute; inset: 0; width: 100%; height: 100%; opacity: 0 }
:is(div, p, span, fieldset).pick span { display: grid; place-content: center; min-height: 3rem; padding: .25rem .75rem; border: 1px solid var(--field); border-radius: .625rem; text-align: center; line-height: 1.25 }
:is(div, p, span, fieldset).pick :checked + span { color: var(--on-main); background: var(--main); border-color: var(--main) }
:is(div, p, span, fieldset).pick :focus-visible + span { outline: 3px solid var(--ink); outline-offset: 2px }
.line { display: flex; flex-wrap: wrap; gap: .75rem; align-items: end; margin: .25rem 0 .5rem }
.line :where(label:not(.choice), fieldset) { display: grid; gap: .25rem; font-size: .875rem }
/* A long option of a list must not make the page wider than a phone. */
.line label { grid-template-columns: minmax(0, auto) }
.line fieldset.line { display: flex; gap: .75rem }
/* In a form with many rows, the next row is hidden until this one is filled in. */
.line fieldset:has(:placeholder-shown) + fieldset:has([placeholder]) { display: none }
.line .alert, .line .wide { flex-basis: 100% }
.line .field { max-width: 100% }
.line .field > [inputmode] { width: 8rem }
.line .field:has(textarea) { flex-basis: 100% }
/* Lists of people. Links that were used to send a message are paler. */
.who label { display: grid; grid-template-columns: auto 1fr; gap: 0 .75rem; align-items: center; min-height: 3rem }
.who label small { grid-column: 2 }
.send { display: flex; flex-wrap: wrap; gap: .5rem }
.send .button { min-height: 2.5rem; padding: .25rem .75rem; font-size: .875rem }
/* A person or supplier to whom the viewer can send a message. */
.to { padding: .375rem 0 }
.todo h3 { margin: 0 }
h2 + .todo { margin-top: .5rem }
.send :visited { color: var(--soft); border-color: var(--line) }

/* Lists and calculations: a thin line between rows, and a thick one above the total. */
.rows > *, .sum > * { border-top: 1px solid var(--line) }
.rows > :first-child { border-top: 0 }
.rows { font-size: .875rem; line-height: 1.4 }
.rows > li { display: grid; grid-template-columns: minmax(0, 1fr) auto auto; gap: .5rem; align-items: center; min-height: 3rem }
.rows > li:not(:has(> :nth-child(3))) { grid-template-columns: minmax(0, 1fr) auto }
.agenda, main p + details { margin-top: .5rem }
.rows small { display: block; color: var(--soft) }
.rows .wide, .rows .item > details { grid-column: 1 / -1 }
.rows .item { padding: .5rem 0 }
.rows .prices { display: grid; grid-template-columns: 1fr auto; color: var(--soft) }
.sum { margin-top: .75rem }
.sum > * { padding: .5rem 0 }
.sum > :last-child { border-top: 1px solid var(--field); font-weight: 700 }
.sum a, .sum .item { display: grid; grid-template-columns: 1fr auto; gap: 0 1rem; padding: .25rem 0; font-size: .875rem; line-height: 1.4; font-weight: 400; text-decoration: none }
.r { text-align: end }

/* Parts of a few pages: the quantity that a member takes (.take), terms of a purchase (.terms), things to do (.todo),
bars for several amounts (.saved), rows of payments (.bank), the free times of an asset (.free), pasted lists (.paste),
items or days to tick (.agenda), sign-in codes (.codes), and signatures on paper (.sign). */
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
.todo li:first-child { border-top: 0 }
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
.agenda li { padding: .5rem 0; border-top: 1px solid var(--line) }
.agenda li > label { display: flex; gap: .75rem; align-items: center; min-height: 2rem }
.agenda [type=checkbox] { flex: none }
/* Fields that belong to a tick box or to a choice are shown once it is ticked, or something is chosen. */
.agenda li:not(:has([type=checkbox]:checked)) > .line, .agenda li:not(:has([type=checkbox]:checked)) + .more { display: none }
.field:has(option[value=""]:checked) + .if-chosen { display: none }
.codes li { display: grid; grid-template-columns: 7rem 1fr; gap: 1rem; align-items: center; padding: 1rem 0; border-top: 1px dashed var(--alone); break-inside: avoid }
:is(p, div).sign { width: 20rem; max-width: 100%; margin: 4rem 0 2.5rem; border-top: 1px solid var(--ink) }
.code { letter-spacing: .1em; text-transform: uppercase }

details.plain > summary { padding-block: .5rem; color: var(--link) }
@media (max-width: 899px) {
  body:has(.foot) .shell > nav { position: relative }
  .two .free { order: 1 }
  .bank, .bank tbody { display: block }
  .bank thead { display: none }
  .bank td, .bank th { padding: 0; border: 0 }
  .bank tr { display: grid; grid-template-columns: 6.5rem minmax(0, 1fr) auto; gap: .125rem .5rem; align-items: center; padding: .5rem 0; border-top: 1px solid var(--line) }
  .bank [colspan][scope] { grid-column: 1 / 4; padding-top: 1rem }
  .bank tr:has([colspan][scope]) { border: 0 }
  .bank td:nth-child(n + 4) { grid-column: 1 / 4 }
}

@media (min-width: 900px) {
  .two > div, .side > div { display: flex; flex-direction: column; gap: var(--gap) }
  .two { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); align-items: start }
  .side { display: grid; grid-template: auto 1fr / 17rem minmax(0, 1fr); align-items: start }
  .side > :nth-child(2) { grid-area: 1 / 2 / 3 }
  .three { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)) }
  .three > :only-child { grid-column: 1 / 4 }
  .three > :only-child .rows { columns: 3; column-gap: 2rem }
  .three > :only-child li { break-inside: avoid }
  .rows > li, td .pick span, td select { min-height: 2.25rem }
  .foot { position: static; margin: 0; padding: 0; border: 0; background: none }
  .bank td:nth-child(1) { width: 8.5rem }
  .result { display: grid; grid-template-columns: auto 1fr; gap: 1.5rem; align-items: center }
}
/* The answers from a meeting: the name above the fields, which stand in one line. */
.slips > li { padding: .5rem 0 }
.slips .known { min-height: 3rem; align-content: center }
@media screen {
  .slips > li > * { grid-column: 1 / -1 }
}
@media print {
  /* Half of each line is empty, for a signature or a thumbprint. */
  .slips > li { grid-template-columns: 3fr 3fr 6fr; border-top: 1px dashed var(--alone); break-inside: avoid }
  .slips .signature { min-height: 4.5rem; border: 1px solid var(--line); padding: .25rem .5rem; color: var(--soft) }
  .foot { display: none }
  section, tr { break-inside: avoid }
}
`;
