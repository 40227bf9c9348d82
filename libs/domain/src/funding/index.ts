export { funding } from './aggregate';
export * from './cancelling';
export * from './events';
export * from './facts';
export * from './giving';
export { newFundingId, OpenFunding, CloseFunding } from './opening';
export { fundingSettlementProcess } from './settlement';
export type { FundingHistory, Funding, FundingState } from './state';
