/** The style sheet of the verifier, the single HTML file with which an auditor checks an export offline. */
export const style = `
:root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
body { max-inline-size: 44rem; margin: auto; padding: 1rem; word-break: break-word }
h1 { margin-block-end: 0; font-size: 1.6rem } h2 { margin: 0; font-size: 1.25rem } h3 { margin-block-end: 0; font-size: 1rem }
ul { margin-block: .25rem; padding-inline-start: 1.25rem }
form, #result:not(:empty) { margin-block: 1rem; padding: 1.25rem; border: 1px solid #8886; border-radius: .75rem }
label, small, input, textarea, progress:not([hidden]) { display: block; inline-size: 100%; box-sizing: border-box }
label { font-weight: 600 } input, textarea { margin-block: .375rem 1.25rem; font: inherit }
button, ::file-selector-button { min-block-size: 2.75rem; padding-inline: 1rem; border: 1px solid #888; border-radius: .5rem; font: inherit }
button { border: 0; background: #17493f; color: #fff; font-weight: 600 }
progress { margin-block-start: 1rem }
#result[data-outcome] { border-inline-start: .5rem solid #b7791f; outline: 0 }
#result[data-outcome=good] { border-inline-start-color: #1d7a4d } #result[data-outcome=bad] { border-inline-start-color: #b3341c }
@media print { form { display: none } }`;
