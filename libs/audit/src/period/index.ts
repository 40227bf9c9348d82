// Recomputes the figures of a period from its events and from opening values, for an auditor who sees no other events.
export { formatCompared, isAmount, PeriodCheck, type RecomputedPeriod } from './check';
export { groupBalances, isOfParty, type ComparedFigure } from './figures';
export type { Counted } from './facts';
export { postedLines } from './opening';
export { periodFigure } from './line';
export { recomputePeriod, shownPeriod, type PeriodSource } from './server';
