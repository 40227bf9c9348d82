// Computes the read model of accounts from their events.
import { account } from '@jointly/domain';
import type { AccountEvent, AssociationEvent, BatchEvent, OpenAccount, YearEvent } from '@jointly/domain';
import { defineProjection, type Recorded, type StreamStates } from '@jointly/projections';
import { applyFold, documentsUnchanged, type FoldsInto } from '../documents';
import { enterItem, freeAdvances, postItem, rejectItem, updateOpenAmounts, redateItem } from './items';
import { noteTimeToPay, updateDebt } from './debts';
import { enterIntoBooks } from './books';
import { noteCalendar } from './days';
import { updateAnsweredNotices, noticeFolds } from './notices';
import { noteOutflow } from './outflows/fold';
import { evidenceFolds } from './payment-evidence';
import { tables, type AccountTables } from './tables';
import { yearFolds } from './years/closings';

const folds: FoldsInto<AccountTables, AccountEvent> = {
  ItemEntered: (event, tables) => {
    enterItem(event, tables);
    updateAnsweredNotices(event, tables);
  },
  ItemPartlyApproved: documentsUnchanged,
  ItemPosted: (event, tables) => {
    postItem(event, tables);
    updateOpenAmounts(event, tables);
    enterIntoBooks(event, tables);
    noteOutflow(event, tables);
    if (event.data.kind === 'PAYMENT') updateAnsweredNotices(event, tables);
  },
  ItemRedated: (event, tables) => {
    // A move takes two events: OFF takes the item off the wrong day, and ON puts it on the right one.
    if (event.data.step === 'ON') redateItem(event, tables);
    enterIntoBooks(event, tables);
  },
  ItemRejected: (event, tables) => {
    rejectItem(event, tables);
    updateAnsweredNotices(event, tables);
    updateOpenAmounts(event, tables);
  },
  AdvancesFreed: freeAdvances,
  ItemDisputed: updateOpenAmounts,
  DebtsPostponed: updateOpenAmounts,
  ReductionReplaced: documentsUnchanged,
  ...evidenceFolds,
  ...noticeFolds,
  WaiverChanged: documentsUnchanged,
  RecordAnswerNoted: documentsUnchanged,
  PrepaymentBilled: documentsUnchanged,
  ObligationLapsed: (event, tables) => tables.items.update(event.data.itemId, { lapsedAt: event.occurredAt }),
};

/**
 * Gives the items of a batch, such as a run of dues, the batch's new title. An item that is not posted yet is skipped,
 * and keeps the title with which it was approved.
 */
function retitleItems({ type, data }: Recorded<BatchEvent>, { items, retitledBatches }: AccountTables): void {
  if (type !== 'BatchTitleEdited') return;
  retitledBatches.put(data.batchId, { title: data.title });
  for (const itemId of data.itemIds) if (items.get(itemId)) items.update(itemId, { purpose: data.title });
}

/** The read model of accounts: every item with its history, and every entry in the books. */
export const accounts = defineProjection({
  name: 'accounts',
  foldVersion: 43,
  categories: ['account', 'association', 'financialYears', 'batch'],
  // This gives the fold `after`, the state of an account after its event.
  aggregates: [account],
  tables,
  fold(event: Recorded<AccountEvent | AssociationEvent | YearEvent | BatchEvent>, tables, { after }: StreamStates) {
    if (event.stream.startsWith('association-')) noteCalendar(event as Recorded<AssociationEvent>, tables);
    else if (event.stream.startsWith('financialYears-')) applyFold(yearFolds, event as Recorded<YearEvent>, tables);
    else if (event.stream.startsWith('batch-')) retitleItems(event as Recorded<BatchEvent>, tables);
    else applyFold(folds, event as Recorded<AccountEvent>, tables);
    if (event.type === 'ItemPosted' || event.type === 'ItemDisputed') updateDebt(event, after as OpenAccount, tables);
    if (event.stream.startsWith('account-'))
      noteTimeToPay(event as Recorded<AccountEvent>, after as OpenAccount, tables);
  },
});
