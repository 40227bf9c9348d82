/** Buttons, fields, folded parts and the basket. */
export const forms = `
/* Buttons */
:where(button, .btn) { display: inline-flex; justify-content: center; align-items: center; gap: .375rem; min-block-size: var(--control); padding: .25rem .875rem; border: 1px solid var(--rim); border-radius: .5rem; background: var(--card); color: var(--ink); box-shadow: var(--lift); font: inherit; font-size: .875rem; font-weight: 600; line-height: 1.25; text-align: center; text-decoration: none; cursor: pointer }
:where(button, .btn):hover { background: var(--sunk) }
:is(button, .btn).primary { border-color: var(--main); background: var(--main); color: var(--on-main) }
:is(button, .btn).primary:hover { opacity: .92 }
:is(button, .btn).danger { color: var(--bad) }
:is(button, .btn).quiet { border-color: transparent; background: none; box-shadow: none; color: var(--link) }
:is(button, .btn).full { inline-size: 100% }
:is(button, .btn):disabled { color: var(--field); box-shadow: none; cursor: default }
.disclose { display: inline-flex; align-items: center; gap: .25rem; min-block-size: 1.75rem; color: var(--link); font-size: var(--small); text-decoration: none }
.disclose:hover { text-decoration: underline }
[open] > .disclose .icon { transform: rotate(180deg) }

/* Form */
.field { display: grid; grid-template-columns: minmax(0, 1fr); gap: .25rem; align-content: flex-start; min-inline-size: 0 }
fieldset { min-inline-size: 0; border: 0 }
.field > label, legend { font-size: .875rem; font-weight: 600 }
input, select, textarea { min-block-size: var(--control); min-inline-size: 0; max-inline-size: 100%; padding: .25rem .625rem; border: 1px solid var(--field); border-radius: .5rem; background: var(--card); color: inherit; font: inherit }
select { -webkit-appearance: none; appearance: none; padding-inline-end: 1.625rem; background: linear-gradient(45deg, #0000 50%, var(--soft) 0) right 14px center / 4px 4px no-repeat, linear-gradient(135deg, var(--soft) 50%, #0000 0) right 10px center / 4px 4px no-repeat var(--card); text-overflow: ellipsis }
input.only { padding-inline: 0; border-color: #0000; background: none; text-overflow: ellipsis }
[dir=rtl] select { background-position: 10px center, 14px center }
::placeholder { color: var(--soft) }
.field > :is([inputmode]:not([inputmode=email]), [type^=date], [type=time], [type=tel]) { inline-size: 13rem }
textarea { inline-size: 100%; padding-block: .5rem }
.code { letter-spacing: .1em; text-transform: uppercase }
.qty { inline-size: 4.5rem; text-align: end }
[type=file] { padding: .5rem; border-style: dashed; font-size: .875rem }
::file-selector-button { margin-inline-end: .75rem; padding: .375rem .75rem; border: 0; border-radius: .375rem; background: var(--sunk); color: inherit; font: inherit; font-weight: 600 }
[type=checkbox], [type=radio] { flex: none; inline-size: 1.125rem; block-size: 1.125rem; min-block-size: 0; accent-color: var(--main); vertical-align: middle }
.choice { display: flex; align-items: center; gap: .625rem; min-block-size: var(--control); padding-block: .375rem }
.error { color: var(--bad); font-size: .875rem; font-weight: 600 }
[aria-invalid=true] { border-color: var(--bad); box-shadow: 0 0 0 1px var(--bad) }
.errors { padding: 1rem; border: 2px solid var(--bad); border-radius: .625rem }
.errors a { display: inline-block; padding-block: .25rem; color: var(--bad) }
.inline { display: flex; flex-wrap: wrap; align-items: flex-end; gap: .5rem }
.inline .field { flex: 1 1 10rem; max-inline-size: 22rem }
.inline .field > :is(input, select) { inline-size: 100% }
.inline.upload .field { flex-basis: 18rem }
.mapping { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(15rem, 100%), 1fr)); gap: 1rem 1.25rem; align-items: flex-start }
/* The sample cells stand below the chosen column, so that the lists of one row are level. */
.mapping .field > div { order: 1; word-break: break-word }
.form { display: grid; grid-template-columns: minmax(0, 1fr); gap: 1rem; max-inline-size: 36rem }
:where(form:not([class], .card *, .sheet *)) > :where(* + :not([type=hidden])) { margin-block-start: .5rem }
.form > button { justify-self: start }
.weights { display: grid; grid-template-columns: repeat(auto-fill, minmax(8rem, 1fr)); gap: .75rem; align-items: flex-end }
.weights .field > input { inline-size: 100% }
.group { padding: .75rem; border: 1px solid var(--line); border-radius: .625rem }
.group > legend { padding-inline: .25rem }
/* In a form with many rows, the next row is hidden until this one is filled in. */
@supports selector(:has(a)) { fieldset:has(:placeholder-shown) + fieldset:has([placeholder=" "]) { display: none } }

/* The usual fields of a form, in rows. */
.fields { display: flex; flex-wrap: wrap; align-items: flex-end; gap: .75rem }
.fields > * { flex: 1 1 8rem; min-inline-size: 0 }
.fields.wide > * { flex-basis: 15rem }
.fields > fieldset, .fields.wide > .field:only-of-type { align-self: flex-start }
.fields > .field > input[name] { inline-size: 100% }
@supports selector(:has(a)) {
  .fields > :has([type=date]) { flex-basis: 9.5rem }
  .fields > :has(.error) { flex-basis: 100% }
  /* A warning about a choice appears once something is chosen. */
  .field:has(option[value=""]:checked) + .notice { display: none }
}

/* Two short fields side by side, also on a phone. */
.pair { display: grid; grid-template-columns: 1fr 1fr; gap: .75rem .5rem; align-items: flex-end }
.pair.parts { grid-template-columns: minmax(0, 1fr) 6rem }
@media (min-width: 64rem) { .pair.parts { min-inline-size: 21rem } }
.as.pair { display: grid; align-items: stretch }
@supports selector(:has(a)) {
  form:has([name$=isAlreadyOwned][value=plan]:checked) .unless-planned, form:not(:has([name$=isAlreadyOwned][value=false]:checked)) .if-bought { display: none }
  form:has([name=cause][value=RETURNED]:checked) .field:has([name^=dueAt]):not(:has(.error)) { display: none }
  .pair > :has(.error) { grid-column: 1 / -1 }
}
:is(.pair, .share) .field > input[name] { inline-size: 100% }

/* A row for each member. Its own amounts are hidden until they are asked for or filled in. */
.share { display: flex; flex-wrap: wrap; align-items: flex-end; gap: .5rem; padding-block: .5rem; border-block-end: 1px solid var(--line) }
.share > :first-child { flex: 99 1 11rem; align-self: center; min-inline-size: 0; word-break: break-word }
.share > .field { flex: 1 0 5.5rem }
/* The day, which stands before the three figures. */
.share.dated > .field:nth-child(2) { flex-basis: 9.5rem }
@supports selector(:has(a)) { .share > div:has(.error) { flex-basis: 100% } }
.share :is(label, output) { display: block; color: var(--soft); font-size: var(--small); font-weight: 400 }
@supports selector(:has(a)) {
  .shares:not(:has([name=hasOwnAmounts]:checked, .own:not(:placeholder-shown))) .field:has(.own) { display: none }
  /* Typed amounts count, whether the box is ticked or not. */
  .shares:has(.own:not(:placeholder-shown)) .choice:has([name=hasOwnAmounts]) { display: none }
  .shares:not(:has([name=hasDays]:checked)) .field:has([type=date]) { display: none }
}
.share.short { display: grid; grid-template-columns: 4rem 1fr 1fr }
.share.short > :first-child { grid-column: 1 / -1 }
@supports selector(:has(a)) { .share.short:has(.error) > * { grid-column: 1 / -1 } }
.sharer { display: flex; align-items: center; gap: .5rem; border-block-end: 1px solid var(--line) }
.sharer > label { flex: 1; word-break: break-word }
.form output:empty { display: none }
.live { font-weight: 600 }
:is(.shares, .live)[aria-busy] output { color: var(--soft) }

/* What one member said by phone. */
.call, .call-lines { display: grid; grid-template-columns: minmax(0, 1fr); gap: .5rem }
.call { padding-block-end: 1rem; border-block-end: 1px solid var(--line); word-break: break-word }
.call label { color: var(--soft); font-size: var(--small); font-weight: 400 }
.call .inline .field { flex-basis: 14rem }
.call-lines > .pair { grid-template-columns: minmax(0, 1fr) 5.5rem }
/* The next line appears once this one is begun. */
@supports selector(:has(a)) {
  .call-lines > .pair:not(:has(input:not([type=hidden], :placeholder-shown))) + :not(:has(input:not([type=hidden], :placeholder-shown))) { display: none }
}
.call-lines > button { justify-self: start }

/* A part that is folded until somebody needs it. */
:where(details:not([class])) { min-inline-size: 0; border: 1px solid var(--line); border-radius: .625rem; padding-inline: .875rem; background: var(--card) }
:where(details:not([class])) > summary { display: flex; align-items: center; justify-content: space-between; gap: 1rem; min-block-size: 2.75rem; padding-block: .25rem; font-weight: 600 }
:where(details:not([class])) > summary::after { content: ""; flex: none; inline-size: .4375rem; block-size: .4375rem; border: solid var(--soft); border-width: 0 2px 2px 0; transform: rotate(45deg) }
:where(details:not([class]))[open] { padding-block-end: .875rem }
:where(details:not([class]))[open] > summary::after { transform: rotate(225deg) }

/* Basket. The total stays in view, in place of the bottom bar. */
.product { display: flex; align-items: center; gap: .5rem; padding: .75rem; padding-inline-start: var(--pad); border-block-start: 1px solid var(--line) }
.product > :first-child { flex: 1; min-inline-size: 0 }
.product label { font-weight: 600 }
.product b { color: var(--ink) }
.product > :last-child { display: grid; gap: .125rem; text-align: center }
.stepper { display: flex; border: 1px solid var(--field); border-radius: .5rem }
.stepper :is(button, .btn) { inline-size: 2.5rem; padding: 0; border: 0; background: none; box-shadow: none }
.stepper input { inline-size: 2.25rem; padding: 0; border: 0; background: none; font-weight: 600; text-align: center }
.stepper.wide input { inline-size: 5.5rem; font-size: 1.125rem }
/* The room for − stays, so that + does not move when − appears. */
.stepper.wide input:first-child { margin-inline-start: 2.5rem }
.chosen .stepper { border-color: var(--main); background: var(--good-bg) }
.checkout { position: sticky; inset-block-end: 0; z-index: 2; display: grid; gap: .5rem; margin: 0 -1rem; padding: .625rem 1rem .75rem; border-block-start: 1px solid var(--line); background: var(--card); box-shadow: var(--float) }
.checkout :is(button, .btn) { min-block-size: 3rem; font-size: 1rem }
.checkout > :empty { display: none }
.checkout h2 { font-size: .875rem; font-weight: 400 }
#deal .figure { display: flex; flex-wrap: wrap; align-items: baseline; column-gap: .5rem }
#deal small b { display: block }
.checkout .figure { font-size: 1.5rem }
.saving { padding: .375rem .75rem; border-radius: .5rem; background: var(--gold-bg); color: var(--gold-ink); font-size: .875rem }
.saving b { color: var(--ink); font-size: 1.125rem }

@media screen and (min-width: 64rem) { .checkout { margin: 0; border: 1px solid var(--line); border-radius: .75rem } }
`;
