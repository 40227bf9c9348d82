/** The picture of a cluster's network, and its key. */
export const network = `
.network { inline-size: calc(100% + 1rem); max-inline-size: 28rem; margin-inline: -.5rem; place-self: center; overflow: visible; font-size: 11px; text-anchor: middle }
.print .network { inline-size: calc(100% - 1rem); margin-inline: 0 }
.network path { fill: none; stroke-linecap: round }
.network .area { stroke: var(--sunk); stroke-width: 36 }
.network .ties { stroke: var(--field); stroke-width: .7 }
.network g { fill: var(--card); stroke: var(--plot); stroke-width: 1.25 }
.network text { fill: var(--ink); stroke: none; dominant-baseline: central }
.network > text { stroke: var(--card); stroke-width: 3; stroke-linejoin: round; paint-order: stroke }
.network .action { fill: var(--soft); stroke: var(--card); font-style: italic }
.network .crowd { fill: var(--good-bg) }
.network .linking { fill: var(--wait-bg); stroke: var(--wait); stroke-width: 2 }
.network .linking rect, .network-key .key-linking::before { transform: rotate(45deg) }
.network .hub { fill: var(--main) }
.network .hub text { fill: var(--on-main) }
.network .alone { stroke: var(--bad); stroke-dasharray: 3 2 }
.network-key li::before { border: 1px solid var(--plot); border-radius: 50%; background: none; -webkit-print-color-adjust: exact; print-color-adjust: exact }
.network-key .key-action::before { border: 0; border-radius: 2px; background: var(--soft) }
.network-key .key-hub::before { background: var(--main) }
.network-key .key-linking::before { border: 2px solid var(--wait); border-radius: 0 }
.network-key .key-alone::before { border: 1px dashed var(--bad) }
.network-key .key-group::before { border: 0; background: var(--line); transform: scale(1.5) }
`;
