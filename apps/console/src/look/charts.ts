/** Meters, records and charts. */
export const charts = `
/* Meter, and a record as one mark for each commitment */
.meter { display: block; inline-size: 100%; block-size: .375rem; border-radius: 1rem; background: var(--line); fill: var(--plot) }
.meter.gold { fill: var(--gold) }
.meter.thick { block-size: 1.25rem; border-radius: .25rem }
.meter.paid { background: var(--gold) }
[dir=rtl] .meter { transform: scaleX(-1) }
.table .meter { inline-size: 5rem; margin-block-start: .25rem }
.meter .limit { stroke: var(--ink); stroke-width: 2 }
.meter.bad { fill: var(--bad) }
.ticks { display: flex; gap: 2px; margin-block-start: .25rem }
.ticks i { flex: 0 1 .3125rem; block-size: .5rem; border-radius: 1px; background: var(--plot) }
.ticks .no { background: none; box-shadow: inset 0 0 0 1.5px var(--bad) }
.ticks.large { gap: .25rem }
.ticks.large i { flex: 1; display: grid; place-content: center; min-inline-size: 0; block-size: 1.75rem; border-radius: .25rem; background: var(--good-bg); color: var(--good) }
.ticks.large .no { background: var(--bad-bg); color: var(--bad) }
.ticks .icon { inline-size: .875rem; stroke-width: 2.5 }

/* Charts. Places are per cent of the width, so that text keeps its size on any screen. */
.chart > svg { display: block; width: calc(100% - 4.75rem); margin-left: 4.25rem; direction: ltr; overflow: visible; font-size: .75rem }
.chart.slim > svg { width: calc(100% - 3rem); margin-left: 2.5rem }
.chart.broad > svg { width: calc(100% - 6.5rem); margin-left: 6rem }
.chart .num { white-space: normal }
.chart svg svg { overflow: visible }
.chart text { fill: var(--soft) }
.chart .grid { stroke: var(--line) }
.chart .axis { stroke: var(--field) }
.chart .bar { fill: var(--gold); stroke: var(--gold-rim); stroke-width: .75 }
.chart .bar.plain { fill: var(--plot); stroke: none }
.chart .estimate { stroke: var(--gold-rim); stroke-width: .75 }
.chart pattern { fill: var(--gold-rim) }
.chart .legend { margin-block-start: .25rem; -webkit-print-color-adjust: exact; print-color-adjust: exact }
.chart .planned { stroke: var(--soft); stroke-dasharray: 4 3 }
.chart .goal { fill: var(--card); stroke: var(--ink); stroke-width: 1.5 }
.chart .partial { fill: var(--gold-bg); stroke-dasharray: 3 2 }
.chart .line { fill: none; stroke: var(--plot); stroke-width: 2; stroke-linejoin: round; vector-effect: non-scaling-stroke }
.chart .dot { fill: var(--plot) }
.stats.charts { grid-template-columns: repeat(auto-fill, minmax(min(17rem, 100%), 1fr)) }
.charts .stat { grid-template-rows: auto auto 1fr; word-break: break-word }
.charts .figure { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; column-gap: .5rem; font-size: 1.375rem }
.legend { display: flex; flex-wrap: wrap; gap: .25rem 1.25rem; color: var(--soft); font-size: var(--small) }
.legend li::before { content: ""; display: inline-block; inline-size: .625rem; block-size: .625rem; margin-inline-end: .5rem; border-radius: 2px; background: var(--plot) }
.legend .gold::before { background: var(--gold) }
.legend .hatched::before { border: 1px solid var(--gold-rim); background: repeating-linear-gradient(135deg, var(--gold-rim) 0 1px, transparent 1px 3px) }
.legend b { color: var(--ink) }

/* Minor labels are shown only where the chart is known to be wide enough. */
.chart .minor { display: none }
@supports (container-type: inline-size) {
  .chart { container-type: inline-size }
  @container (min-width: 36.01rem) { .chart .minor { display: inline } }
}
`;
