/** Menus, and stages that are folded into a line. */
export const menu = `
/* Menu: a details element. While it is open, a tap anywhere else closes it. */
.menu { position: relative }
.menu[open] > summary::before { content: ""; position: fixed; inset: 0; z-index: 4; cursor: default }
.sheet { padding: .375rem; border: 1px solid var(--line); border-radius: .75rem; background: var(--card); color: var(--ink); box-shadow: var(--float) }
.menu > .sheet { position: absolute; z-index: 5; inline-size: max-content; min-inline-size: 14rem; max-inline-size: calc(100vw - 2rem); max-block-size: 70vh; overflow: auto }
main .sheet { inset-inline-end: 0; margin-block-start: .25rem }
@media (max-width: 47.99rem) { .actions, .toolbar { position: relative } :is(.actions, .toolbar) .menu { position: static } }
.sheet :is(a, button) { display: flex; align-items: center; gap: .625rem; inline-size: 100%; min-block-size: var(--control); padding: .25rem .625rem; border: 0; border-radius: .375rem; background: none; box-shadow: none; color: inherit; font: inherit; justify-content: flex-start; text-align: start; text-decoration: none; cursor: pointer }
.sheet :is(a, button):hover, .sheet [aria-current] { background: var(--sunk) }
.sheet [aria-current] { font-weight: 600 }
.sheet small { padding: .375rem .625rem }
.sheet hr { margin-block: .375rem; border: 0; border-block-start: 1px solid var(--line) }

/* The "⋯" menu of a row or a page. */
.more { flex: none; inline-size: fit-content; margin-inline-start: auto; font-size: .875rem; font-weight: 400; white-space: normal }
.more > summary { display: grid; place-content: center; inline-size: var(--control); block-size: var(--control); padding: 0; border-radius: .5rem }
.more > summary:hover, .more[open] > summary { background: var(--sunk) }
.more > .sheet { max-inline-size: min(22rem, 100vw - 4rem) }
.sheet a.danger { color: var(--bad) }
.head > .actions + .more { margin-inline-start: -.5rem }
.actions:empty, .stack:empty, .row:empty, .card > footer:empty { display: none }
.card > header > .more, :is(.card > header, .facts dd) > .row > .more { margin-block: -.5rem }
.facts dd > .row { flex-wrap: nowrap; justify-content: flex-end }
.table tr > td.has-menu:last-child { inline-size: 1px; padding: 0 .5rem 0 0 }
@media screen and (max-width: 47.99rem) {
  .head > .actions { order: 1 }
  .head > .more { align-self: flex-start }
  .table tr > td.has-menu:last-child { order: 1; flex: 1 0 auto; inline-size: auto; min-inline-size: 0; margin-block: -.75rem; margin-inline: -.75rem -.875rem; padding: 0; text-align: end }
  @supports selector(:has(a)) {
    .table tr:has(> .has-menu > *) { padding-inline-end: 3rem }
    .table tr > td.has-menu:last-child { position: absolute; inset-block-start: 0; inset-inline-end: .125rem; margin: 0 }
  }
}
/* Where the buttons need more room, they wrap among themselves, so that the menu stays beside them. */
@media screen and (min-width: 48rem) {
  @supports selector(:has(a)) {
    .head:has(> .more) { flex-wrap: nowrap }
    .head:has(> .more) > div:first-child { flex: 1 0 12rem }
    .head > .actions:has(+ .more) { justify-content: flex-end }
  }
}
@media print {
  .more { display: none }
  @supports selector(::details-content) { .stage::details-content { content-visibility: visible } }
}

.stage > summary { display: flex; align-items: center; gap: .75rem; padding: .75rem var(--pad) }
.stage > summary > small { flex: 1; text-align: end }
.stage[open] > summary > .icon { transform: rotate(180deg) }
.stage.later > summary { padding-block: .25rem; border-block-start: 1px solid var(--line) }
.stage > .table, .stage > .card { border: 0; box-shadow: none }
.card.stage > :is(.body, header) { padding-block-start: 0 }
`;
