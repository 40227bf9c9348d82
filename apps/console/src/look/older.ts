/**
 * The style rules for browsers before Chrome 88, Safari 15 and Firefox 89, which are recognised by their lack of
 * `aspect-ratio`. They may also lack `:is`, `inset` and the gaps of flex boxes. So menus and bars stay in the flow of
 * the page there, and margins replace the gaps.
 */
export const older = `
@supports not (aspect-ratio: 1) {
  button, .btn { display: inline-block; min-height: 2.75rem; padding: .625rem; border: 1px solid var(--rim); border-radius: .5rem; background: var(--card); color: var(--ink); font: inherit }
  .primary { background: var(--main); color: var(--on-main) }
  main > *, .choice, .facts > div { margin-bottom: .75rem }
  .row > *, .actions > *, .inline > *, .choice > *, .task > *, .tabs a, .as a, .languages a, footer > * { margin: .25rem }
  th, td { padding: .25rem }
  details:not([class]) > summary { padding: .5rem 0; text-decoration: underline }
  .sheet a, .shell > nav > a { padding: .5rem; color: inherit }
  .sheet a { display: block }
  .shell > nav, .sheet, .checkout, .bulk, td.pick, label.search .icon { position: static !important }
  .menu > summary::before { display: none }
  @media (max-width: 63.99rem) { .shell > nav { flex-wrap: wrap } .shell > nav .sheet { width: 100% } }
}
`;
