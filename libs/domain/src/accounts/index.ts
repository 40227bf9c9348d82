export { account } from './aggregate';
export * from './dues-and-opening-lists';
export * from './chart';
export { checkEvent, emptyCheck, type CheckedAccount } from './check';
export { findWaitingCounterpart } from './commands/counterpart';
export { ConfirmItem, RejectItem } from './commands/deciding';
export { EnterPayment, paymentDirectionSchema } from './commands/enter-payment';
export { newItemId } from './commands/entries';
export { ReverseItem, WriteOff } from './commands/correcting';
export {
  billPartId,
  differenceId,
  findCauseOfLoss,
  isChangeByDispute,
  isSmallDifference,
  loanSettlementId,
  paymentOfDifference,
  wholeBillId,
} from './state/item-ids';
export { FreeAdvances } from './commands/free-advances';
export { makeMemberReference, makePaymentReference } from './rules/payment-reference';
export { EnterExpense, EnterIncome, EnterIncomeOrExpense } from './commands/own-entries';
export { PostObligation } from './commands/post-obligation';
export { EnterTransfer } from './commands/enter-transfer';
export { getAccountingDate } from './state/dates';
export * from './events';
export { computePaymentReliability } from './member-record/payment-record';
export { withoutGaps, carriedAccount, entersResults } from './state/carried';
export { creditForAction, getMatches, netDebt, sumPayments } from './state/balances';
export type { AccountState, Item as AccountItem, Match, OpenAccount } from './state/account';
export * from './notices/commands';
export { isLapsedNotice } from './notices/taking-up';
export * from './years';
export { endOfDueDay, findMidday, findTimeZone } from './due-day';
export { canRepeatReliability, getCounting } from './member-record/counting';
export { listOpenAmounts, type OpenAmount } from './member-record/open-amounts';
export { billsOfDebt } from './state/debts';
export { billsCovering, findOpenDispute } from './state/disputed-bills';
export { billsNamedBy } from './state/increases';
export { isNotOwnAccount } from './commands/account-command';
export { PaymentTrial, type PaymentEffect } from './commands/payment-trial';
