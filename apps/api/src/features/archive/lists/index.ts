// The lists with which an association starts on another installation, in the formats that Jointly imports.
import type { ReadModels } from '@jointly/installation';
import { accounts, consortia, directory, facts, history, jointSales, recordedActions } from '@jointly/read-models';
import { requireAssociation } from '../../../core/queries/states';
import type { Viewer } from '../../../core/rights/viewer';
import { addOpeningLists } from './balances';
import { addDebtsBetweenMembers } from './debts';
import { ArchiveLists } from './lists';
import { addMemberLists, nameParties } from './members';
import { addPastActions } from './savings';
import { addShareholders } from './shareholders';

export const archiveListModels = [directory, accounts, consortia, facts, history, jointSales, recordedActions];

/** The viewer must be allowed to see all accounts and results. Contacts are left out unless they may see these too. */
export async function readArchiveLists(viewer: Viewer, models: ReadModels) {
  const lists = new ArchiveLists(await requireAssociation(models), await nameParties(models));
  await addOpeningLists(lists, models);
  await addShareholders(lists, models);
  await addDebtsBetweenMembers(lists, models);
  await addPastActions(lists, models);
  // The members come last, since a former member is listed only if another list names it.
  await addMemberLists(lists, viewer, models);
  await lists.add('not-imported', ['What', 'Details', 'Name', 'Member number', 'Date', 'Amount'], [lists.notImported]);
  return lists.files;
}
