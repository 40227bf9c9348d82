/** The frame around a page: the association, the navigation and the account. */
export const shell = `
.logo { flex: none; inline-size: 1.75rem; block-size: 1.75rem }
.avatar { flex: none; display: grid; place-content: center; inline-size: 2rem; block-size: 2rem; border-radius: 50%; background: var(--sunk); color: var(--ink); font-size: .75rem; font-weight: 600 }
.shell .avatar { background: #2d5a50; color: #fff }
.count { min-inline-size: 1.25rem; padding-inline: .375rem; border-radius: 1rem; background: var(--line); color: var(--ink); font-size: .75rem; font-weight: 600; line-height: 1.25rem; text-align: center }
h2 .count { display: inline-block; margin-inline-start: .25rem; vertical-align: .0625rem }


/* On a phone, the header is a bar at the top. The first entries of the navigation are a bar at the bottom. */
.shell { display: contents }
.shell > header { position: relative; z-index: 4; display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 0 .5rem; padding: .25rem .5rem; background: var(--side); color: #fff }
.shell > header .menu { position: static }
.shell > header .sheet { inset-inline-end: .5rem }
.brand, .account > summary { display: flex; align-items: center; gap: .625rem; min-inline-size: 0; min-block-size: 2.75rem; padding: .375rem .5rem; border-radius: .5rem; color: inherit; font-size: .875rem; line-height: 1.25; text-decoration: none }
.brand b, .account > summary span { min-inline-size: 0; word-break: break-word }
.account > summary :is(small, .icon) { color: #b1c7bf }
.account > summary small::first-letter { text-transform: uppercase }
.account > summary:focus-visible { outline-color: #fff; outline-offset: -2px }
.find { grid-column: 1 / -1; display: flex; margin: 0 .5rem .375rem; border-radius: .5rem; background: #2a4c44 }
.find input, .find button, .find button:hover { border: 0; background: none; box-shadow: none; color: #fff; outline-color: #fff; outline-offset: -2px }
.find input { flex: 1; inline-size: 0; padding-inline-end: 0 }
.find ::placeholder { color: #c9dad4 }
.find button { padding-inline: .625rem }
.languages { display: flex; flex-wrap: wrap; gap: 0 1.25rem; font-size: .875rem }
.languages a { padding-block: .75rem }
.as { display: flex; flex-wrap: wrap; align-items: center; gap: .375rem; color: var(--soft); font-size: var(--small) }
.as :where(a, [name]) { padding: .375rem .75rem; border: 1px solid var(--rim); border-radius: 1rem; color: inherit; text-decoration: none }
.as [aria-current] { border-color: var(--main); background: var(--main); color: var(--on-main); font-weight: 600 }
.task .as a { display: grid; align-items: center; min-block-size: var(--control); color: var(--ink) }
@media screen and (max-width: 63.99rem) {
  .account > summary > :not(.avatar, .hide) { display: none }
  .shell > nav { order: 1; position: sticky; inset-block-end: 0; z-index: 3; display: flex; border-block-start: 1px solid var(--line); background: var(--card) }
  /* The total of an order stays above the bar. Newer browsers show it in place of the bar. */
  .with-shell .checkout { inset-block-end: 3.5rem }
  @supports selector(:has(a)) {
    .with-shell .checkout { inset-block-end: 0 }
    /* A deal needs the room of the search. */
    body:has(#deal) .find { display: none }
    body:has(.checkout) .shell > nav { position: relative }
  }
  .shell > nav > :is(a, details) { flex: 1 1 auto; min-inline-size: 3.5rem }
  .shell > nav > a, .shell > nav summary { display: grid; align-content: flex-start; justify-items: center; gap: .125rem; min-block-size: 3.5rem; padding: .25rem .125rem; color: var(--soft); font-size: .75rem; line-height: 1.2; text-align: center; text-decoration: none }
  .shell > nav > a .icon, .shell > nav summary .icon { box-sizing: content-box; inline-size: 1.375rem; block-size: 1.375rem; padding: .1875rem .875rem; border-radius: 1rem }
  .shell > nav > a { position: relative }
  .shell > nav .count { position: absolute; inset-block-start: .125rem; inset-inline-start: calc(50% + .375rem); background: var(--main); color: var(--on-main) }
  .shell > nav > [aria-current], .shell .here { color: var(--ink); font-weight: 600 }
  .shell > nav > [aria-current] .icon, .shell .here .icon { background: var(--good-bg) }
  .shell > nav .sheet { display: none; position: absolute; z-index: 5; inset: auto .5rem calc(100% + .5rem); max-block-size: 70vh; overflow: auto }
  .shell > nav [open] + .sheet { display: block }
}
/* On a laptop, both are a sidebar. Only what the association does not use yet is folded under "More". */
@media screen and (min-width: 64rem) {
  .with-shell { display: grid; grid-template-columns: 15rem minmax(0, 1fr) }
  .shell { position: sticky; inset-block-start: 0; z-index: 4; display: flex; flex-direction: column; gap: .5rem; block-size: 100vh; padding: .75rem; background: var(--side); color: #fff }
  .shell > header, .shell > nav .sheet { display: contents }
  .shell > header .account { order: 2; position: relative }
  .account > summary > .icon { margin-inline-start: auto }
  .find { margin: 0; font-size: .875rem }
  .shell > header .sheet { inset: auto 0 100% }
  .shell > nav { flex: 1; display: flex; flex-direction: column; overflow: auto }
  .shell > nav :is(a, summary) { flex: none; display: flex; align-items: center; gap: .625rem; min-block-size: 2.125rem; padding: 0 .75rem; border-radius: .5rem; color: #c9dad4; text-decoration: none }
  .shell > nav :is(a, summary):hover, .account > summary:hover { background: #ffffff12 }
  .shell > nav a[aria-current] { background: #2a4c44; color: #fff; font-weight: 600 }
  .shell > nav .count { margin-inline-start: auto; background: #dcebe5; color: #12312b }
  .shell > nav :focus-visible { outline-color: #fff; outline-offset: -2px }
  .shell > nav :is(.sheet > :not(.further), details) { margin-block-start: 1rem }
  .shell > nav details { order: 1 }
  .shell > nav .sheet > div.unused { order: 2; margin: 0 }
  .shell > nav details:not([open]) + .sheet > .unused, .shell .only-in-bar, .shell > nav .menu > summary::before { display: none }
}
`;
