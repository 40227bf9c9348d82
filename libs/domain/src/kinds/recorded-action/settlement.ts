// Connects records with accounts, as a table of reactions to events. A record is a joint action that was entered
// afterwards. `FollowRecord` makes an account take over the record's present day, invoice number and the member's
// answer. `MoveDisputedLoss` corrects tax and income after a dispute.
import { isOfRecord, isOutlay, outlayPart } from '../../accounts/chart';
import type { AccountEvent, Action, Party } from '../../accounts/events';
import { memberParty, ownAccount, postDebt, postTransfer } from '../../accounts/settlement/postings';
import { isChangeByDispute } from '../../accounts/state/item-ids';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import { actionOf } from './counted-parts';
import type { RecordedActionEvent, RecordVersion } from './events';

/** Posts what a billed record, its correction or its withdrawal changes on each account. It never posts a payment. */
export const recordSettlementProcess = defineProcessManager<RecordedActionEvent | AccountEvent>('record-settlement', {
  // An objection can be older than the member's first bill.
  JointActionRecorded: ({ data }) => [...postDecision(data), ...followRecord(data, listObjectors(data))],
  RecordedActionWithdrawn: ({ data }) => postDecision(data),
  RecordedActionConfirmed: ({ data }) => followRecord(data, [memberParty(data.enterpriseId)]),
  RecordedActionObjectedTo: ({ data }) => followRecord(data, [memberParty(data.enterpriseId)]),
  // Release 0.6 noted an objection only as the end of a confirmation. So the account reads the answer again.
  RecordAnswerNoted: ({ data: { party, action, isConfirmed, isObjected } }) =>
    isConfirmed || isObjected ? [] : [{ type: 'FollowRecord', data: { party, action } }],
  ItemPosted: ({ data }) =>
    data.action && isOfRecord(data) && !isOutlay(data) && isChangeByDispute(data)
      ? moveDisputedLoss(data.action, [data.party])
      : [],
});

const moveDisputedLoss = (action: Action, parties: readonly Party[]): Reaction[] =>
  parties
    .filter(({ kind }) => kind === 'MEMBER')
    .map(({ id: memberId }) => ({ type: 'MoveDisputedLoss', data: { party: ownAccount(), action, memberId } }));

type OfRecord = Pick<RecordVersion, 'recordId'>;

const followRecord = (record: OfRecord, parties: readonly Party[]): Reaction[] =>
  parties.map((party) => ({ type: 'FollowRecord', data: { party, action: actionOf(record) } }));

const listObjectors = ({ parts }: RecordVersion): Party[] =>
  parts.filter(({ answer }) => answer === 'OBJECTED').map(({ enterpriseId }) => memberParty(enterpriseId));

type Decision = Pick<RecordVersion, 'recordId' | 'accountsToUpdate' | 'postings' | 'transfers' | 'salesTax' | 'dueAt'>;

const mayChangeTaxOrIncome = ({ salesTax, transfers = [] }: Decision): boolean =>
  salesTax !== undefined || transfers.some(({ purpose }) => purpose !== 'FEE');

const postDecision = (decision: Decision): Reaction[] => [
  ...followRecord(decision, decision.accountsToUpdate),
  ...postDebts(decision),
  ...postTransfers(decision),
  ...(mayChangeTaxOrIncome(decision) ? moveDisputedLoss(actionOf(decision), decision.accountsToUpdate) : []),
];

/** For each part of the association's own share: the account that is credited (`against`) and debited (`to`). */
const ledgerAccounts = {
  FEE: { against: 'reserve', to: 'action' },
  TAX: { against: 'tax', to: 'action' },
  RECOVERED_TAX: { against: 'action', to: 'tax' },
  CAMPAIGN: { against: 'income', to: 'cost' },
  MACHINE: { against: 'use', to: 'cost' },
};

const postTransfers = ({ transfers = [], ...record }: Decision) =>
  transfers.flatMap(({ purpose, ...item }) =>
    postTransfer({ ...item, ...ledgerAccounts[purpose], action: actionOf(record) }),
  );

/**
 * An outlay is what a member paid to the supplier for the others. `part` keeps it apart from the member's own share. An
 * erased party's debt goes to the book's own account, under that party's id.
 */
const postDebts = ({ postings, dueAt, ...record }: Decision) =>
  postings.flatMap(({ party, isErased, isOutlay: isForOutlay, ...item }) => {
    const action = {
      ...actionOf(record),
      ...(isForOutlay && { part: outlayPart }),
      ...(isErased && { part: party.id }),
    };
    return postDebt(isErased ? ownAccount() : party, { ...item, action, dueAt, corrects: true });
  });
