export { consortium } from './aggregate';
export * from './commands';
export * from './events';
export * from './events/enums';
// A rule pack says what a law requires of a consortium’s statutes.
export * from './packs/packs';
export * from './packs/schema';
export { laws } from './packs/laws';
export { leverageRefusal } from './rules/guarantees';
export { afterAccounts, freeSurplus, redemptionValue } from './state/share-value';
export { listBallotsOnItem, isCounted, calculateTurnout } from './rules/votes';
export { withdrawableClaim, withdrawableDecisions } from './state/withdrawing';
export { listExcesses } from './state/excesses';
export { compareWithRule, sharePrice } from './state/statutes';
export {
  consortiumPhase,
  sharesWithValue,
  type Consortium,
  type ConsortiumState,
  type Guarantee,
  unpaidFounderCharges,
} from './state/consortium';
export { isReadyToCount } from './rules/early-count';
