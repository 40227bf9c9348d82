/** Page header, tabs, cards, figures, badges, steps, tasks, approvals and timelines. */
export const parts = `
/* Fields that belong to a checkbox */
@supports selector(:has(a)) { .unfolds:not(:has(> .choice > :checked, [aria-invalid])) > .group { display: none } }
/* Other browsers show all fields. They say when these apply, and drop the checkboxes that would only unfold them. */
@supports not selector(:has(a)) {
  .condition[hidden] { display: block !important; flex-basis: 100%; margin-bottom: .5rem }
  .unless-planned, .if-bought { padding: .75rem; border: 1px solid var(--line); border-radius: .625rem }
  .shares > .choice { display: none }
}

/* Page header and tabs */
.head { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: flex-end; gap: .75rem 1rem }
.head > :first-child { flex: 1 1 16rem; min-inline-size: 0 }
.head h1, .task .title { min-inline-size: 0 }
.head p { margin-block-start: .25rem; color: var(--soft); font-size: .875rem }
.back { display: inline-flex; align-items: center; gap: .125rem; min-block-size: 2rem; margin-block-start: -.5rem; color: var(--soft); font-size: .875rem; text-decoration: none }
.actions { display: flex; flex-wrap: wrap; gap: .5rem }
.tabs { display: flex; flex-wrap: wrap; gap: 0 1rem; box-shadow: inset 0 -1px var(--rim); font-size: .875rem }
.tabs a { display: flex; align-items: center; gap: .375rem; min-block-size: 2.75rem; color: var(--soft); text-decoration: none; white-space: nowrap }
.tabs a:hover { color: var(--ink) }
.tabs [aria-current] { color: var(--ink); font-weight: 600; box-shadow: inset 0 -2px var(--ink) }

/* Card */
.card { min-inline-size: 0; border: 1px solid var(--line); border-radius: .75rem; background: var(--card); box-shadow: var(--lift) }
.card > header { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; gap: .625rem 1rem; padding: .875rem var(--pad) }
.card > header > div:first-child { flex: 1 1 9rem; min-inline-size: 0 }
.card > footer > small { flex: 1 1 6rem }
.card > footer { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; gap: .5rem 1rem; padding: .75rem var(--pad); border-block-start: 1px solid var(--line) }
.card > .body { padding: var(--pad) }
.card > header + .body { padding-block-start: 0 }

/* Stat card. Several small ones share a .strip. */
.stats { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(14rem, 100%), 1fr)); gap: var(--gap) }
.stats > .stat { border: 1px solid var(--line); border-radius: .75rem; background: var(--card); box-shadow: var(--lift) }
.stat { display: grid; grid-template-columns: minmax(0, 1fr); gap: .125rem; align-content: flex-start; padding: 1rem var(--pad) }
.stat > :first-child { color: var(--soft); font-size: .875rem; font-weight: 400 }
.stat .chart { margin-block: .25rem -.375rem }
.figure { font-size: 1.75rem; font-weight: 600; line-height: 1.2; letter-spacing: -.025em }
.figure span:where(:not(.badge)) { color: var(--soft); font-size: .875rem; font-weight: 400; letter-spacing: 0 }
.trend { color: var(--soft); font-size: var(--small) }
.trend b { color: var(--good) }
.trend.down b { color: var(--bad) }
.stat > p > a { display: inline-flex; align-items: center; color: inherit; text-decoration: none }
.stat > p > a:hover { color: var(--link); text-decoration: underline }
.strip { display: flex; flex-wrap: wrap; overflow: hidden }
.strip .stat { flex: 1 1 9.5rem; grid-template-columns: auto; min-inline-size: min-content; box-shadow: 0 0 0 1px var(--line); background: var(--card) }
.strip .stat :where(:not(.figure, .figure > b)) { word-break: break-word }
.strip .stat.saved { background: var(--gold-bg) }
.strip .figure { font-size: 1.25rem }

/* Status badge, notice, empty state */
.badge { display: inline-block; padding: .125rem .5rem; border-radius: .375rem; background: var(--sunk); color: var(--soft); font-size: .75rem; font-weight: 600; line-height: 1.125rem }
.badge.good, .notice.good, .mark.good { background: var(--good-bg); color: var(--good) }
.badge.bad, .notice.bad, .mark.bad { background: var(--bad-bg); color: var(--bad) }
.badge.wait, .notice.wait, .mark.wait { background: var(--wait-bg); color: var(--wait) }
.badge.saved { background: var(--gold-bg); color: var(--gold-ink) }
.mark { flex: none; display: grid; place-content: center; inline-size: 2.25rem; block-size: 2.25rem; border-radius: .5rem; background: var(--sunk); color: var(--soft) }
.notice { display: flex; gap: .625rem; padding: .75rem 1rem; border-radius: .625rem; background: var(--sunk); font-size: .875rem }
.notice > .icon { margin-block-start: .0625rem }
.notice > div { flex: 1; min-inline-size: 0; color: var(--ink) }
.notice a:where(:not(.sheet a)) { display: inline-block; color: inherit }
.empty h2 { font-size: 1em }
.empty { display: grid; justify-items: center; gap: .5rem; padding: 2.5rem var(--pad); text-align: center }
.empty p { max-inline-size: 24rem; margin-block-end: .5rem; color: var(--soft) }

/* Step bar. On a phone only the current step is spelled out. */
.steps { display: flex; gap: 0 .25rem; margin-block-start: .25rem; font-size: var(--small); color: var(--soft) }
.steps li { flex: 1; min-inline-size: 0 }
.steps li::before { content: ""; display: block; block-size: .25rem; margin-block-end: .5rem; border-radius: 1rem; background: var(--rim) }
.steps .done::before { background: var(--plot) }
.steps [aria-current] { color: var(--ink); font-weight: 600 }
.steps [aria-current]::before { background: linear-gradient(90deg, var(--plot) 50%, var(--rim) 0) }
[dir=rtl] .steps li::before { transform: scaleX(-1) }
.steps .icon { inline-size: .875rem; block-size: .875rem; margin-inline-start: .25rem; color: var(--plot); stroke-width: 2.5; vertical-align: -.125rem }

/* Task row. The link in its title covers the whole row. */
.card > header > .menu { margin-inline-start: auto }
@supports selector(:has(a)) { .card > header > :has(> .menu) { margin-inline-start: auto } }
.task { position: relative; display: flex; align-items: center; gap: .75rem; padding: .75rem var(--pad); border-block-start: 1px solid var(--line) }
.card > ul:first-child > .task:first-child { border: 0 }
.task > div { flex: 1; display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; gap: .25rem .75rem; min-inline-size: 0 }
.task > div > :first-child { flex: 1 1 12rem; min-inline-size: 0 }
.task > .icon { color: var(--field) }
.task .row { position: relative; margin-block-start: .25rem }
.task .title { color: inherit; font-weight: 600; text-decoration: none }
.task a.title::after { content: ""; position: absolute; inset: 0 }
@supports selector(:has(a)) { .task:has(a.title):hover { background: var(--tint) } }
.task:last-child { border-end-start-radius: .75rem; border-end-end-radius: .75rem }

/* Label and value, with an optional total */
.payment { display: grid; grid-template-columns: minmax(0, 1fr); gap: .5rem; margin-block-start: -.75rem }
.payment details svg { display: block; inline-size: 12rem; margin-inline: auto; shape-rendering: crispEdges }
.to-copy { display: flex; justify-content: space-between; align-items: center; gap: .5rem; word-break: break-word }
.to-copy small + b { display: block; font-size: .9375rem }
.to-copy button { flex: none; padding-inline: .25rem }
.facts > div { display: flex; justify-content: space-between; gap: 1rem; padding-block: .5rem; font-size: .875rem }
.facts > div + div { border-block-start: 1px solid var(--line) }
.facts dt { min-inline-size: 0; color: var(--soft) }
.facts dd { flex: none; max-inline-size: 65%; text-align: end; word-break: break-word }
.facts del { color: var(--soft) }
.facts > .total { border-block-start: 1px solid var(--field); font-weight: 600 }
.facts .total dt { color: inherit }

/* Approval card */
.approval > header { flex-wrap: nowrap; justify-content: flex-start; gap: .75rem; padding-block: var(--pad) 1rem; align-items: flex-start }
.approval > header > div { flex: 1; display: flex; flex-wrap: wrap; justify-content: space-between; align-items: flex-start; gap: .375rem 1rem; min-inline-size: 0 }
.approval > .body > :nth-child(3) { grid-column: 1 / -1 }
.approval > .body > :empty { display: none }
.approval > .body { display: grid; grid-template-columns: minmax(0, 1fr); gap: 1rem 2rem; font-size: .875rem }
.approval > footer { justify-content: flex-start; align-items: flex-start; gap: .5rem; border-end-start-radius: .75rem; border-end-end-radius: .75rem; background: var(--tint) }
.card.approval > footer > small { flex: 1 1 16rem; align-self: center }
.approval > footer [open] { flex-basis: 100% }
.approval > footer [open] > form { margin-block-start: .75rem }
.change { display: flex; flex-wrap: wrap; align-items: flex-end; gap: .5rem .75rem; padding: .75rem 1rem; border-radius: .625rem; background: var(--sunk) }
.change > div { min-inline-size: 0; word-break: break-word }
.change > .icon { margin-block-end: .125rem; color: var(--soft) }
.change :is(del, ins) { text-decoration: none }
.change del { color: var(--soft) }
.change ins { font-weight: 600 }
.change.large :is(del, ins, b) { font-size: 1.25rem; line-height: 1.25; letter-spacing: -.02em }
.change.large > .icon { margin-block-end: .25rem }
.change .difference { flex-basis: 100%; display: flex; justify-content: space-between; align-items: baseline; padding-block-start: .5rem; border-block-start: 1px solid var(--rim) }
.paper { display: flex; align-items: center; gap: .625rem; padding: .5rem .625rem; border: 1px solid var(--line); border-radius: .5rem; color: inherit; font-size: .875rem; text-decoration: none }
.paper:hover { border-color: var(--field) }
.paper > .icon { color: var(--link) }
.paper > span { min-inline-size: 0 }
.checks li { display: flex; gap: .5rem; padding-block: .1875rem; font-size: .875rem }
.checks .icon { margin-block-start: .0625rem }
.label { color: var(--soft); font-size: var(--small); font-weight: 400 }

/* Timeline */
.timeline li { position: relative; padding-block-end: 1rem; padding-inline-start: 1.5rem; font-size: .875rem }
.timeline li::before { content: ""; position: absolute; inset-block: 1.125rem -.125rem; inset-inline-start: .28125rem; border-inline-start: 1px solid var(--rim) }
.timeline li::after { content: ""; position: absolute; inset-block-start: .3125rem; inset-inline-start: 0; inline-size: .625rem; block-size: .625rem; border: 2px solid var(--field); border-radius: 50% }
.timeline .now::after { border-color: var(--plot); background: var(--plot) }
.timeline li:last-child { padding-block-end: 0 }
.timeline li:last-child::before { content: none }

/* A figure traced to its papers */
.fill { display: flex; flex-direction: column }
.trace { flex: 1; display: grid; grid-template-columns: minmax(0, 1fr) }
.trace > li { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: .125rem 1rem; align-content: center; padding: .875rem var(--pad); border-block-start: 1px solid var(--line) }
.trace :is(small, .row) { grid-column: 1 / -1 }
.trace .row { margin-block-start: .375rem }
.trace .paper { gap: .375rem; padding-block: .375rem }
.trace .total { align-items: center; border-end-start-radius: .75rem; border-end-end-radius: .75rem; background: var(--gold-bg) }
.trace .total .num { font-size: 1.25rem }

@media screen and (max-width: 47.99rem) {
  .cols.leads { display: contents }
  .cols.leads > :first-child { order: -1 }
  .approval .avatar { display: none }
  .head .actions { flex: 1 1 100% }
  .head .actions > .primary { flex: 1; order: -1 }
  .head .actions > .btn:not(:only-child) { flex: 1 1 9rem }
  @supports selector(:has(a)) {
    .head .actions:has(> :nth-child(3)) > .btn.primary { flex-basis: 100% }
    .card > header > div:has(+ .badge) { display: contents }
    .card > header > div:has(+ .badge) > h2 { flex: 1 1 9rem }
    .card > header > div:has(+ .badge) > small { order: 1; flex-basis: 100%; margin-block-start: -.375rem }
  }
  .steps { flex-wrap: wrap }
  .steps li { display: contents }
  .steps li::before { flex: 1 }
  .steps::after { content: ""; flex-basis: 100% }
  .steps [aria-current] > * { order: 1; flex-basis: 100% }
  .task { gap: .625rem; font-size: .9375rem }
  @supports selector(:has(a)) { .task:has(.badge) > .icon { display: none } }
  .task .mark { align-self: flex-start; margin-block-start: .125rem }
  .task > div > :first-child { flex-basis: 9rem }
  @supports selector(:has(a)) {
    .task:has(.badge) > div > :first-child { display: contents }
    .task:has(.badge) .title { flex-basis: 100% }
  }
  .task > div { row-gap: 0; column-gap: .5rem }
  .card > footer > :not(.row, .download), .bulk :is(button, .btn) { flex-grow: 1 }
  .approval > footer > * > :is(button, .btn) { inline-size: 100% }
  .steps li:not([aria-current]) > * { position: absolute; clip-path: inset(50%); inline-size: 1px; block-size: 1px; overflow: hidden }
}
@media print, (min-width: 48rem) {
  .tabs { gap: 0 1.5rem }
  .strip .figure { font-size: 1.5rem }
  .approval > .body { grid-template-columns: minmax(0, 1fr) fit-content(17rem) }
  .cols .approval > .body { grid-template-columns: minmax(0, 1fr) }
  .approval > footer > small { text-align: end }
  .change { column-gap: 1.25rem }
  .change > div:first-child { min-inline-size: 7rem }
  .change.large :is(del, ins, b) { font-size: 1.5rem }
  .change .difference { flex: none; display: block; margin-inline-start: auto; padding: 0; border: 0; text-align: end }
}
`;
