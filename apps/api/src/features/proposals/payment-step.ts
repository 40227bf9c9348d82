// The step `enterPayments` is the same in all kinds of joint actions: one person enters payments, and another approves.
import { associationBook } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { idsOf } from '@jointly/kernel';
import { proposalOn, wholeList, type ItemDocument } from '@jointly/read-models';
import { flatMapAsync, mapAsync, uniq, uniqBy } from 'es-toolkit';
import { filterAsync } from '../../core/queries/filter-async';
import type { Viewer } from '../../core/rights/viewer';
import { mayEnterOn } from '../accounts/kept-books';
import { loadRemainders, toAccountKey } from '../accounts/left-to-enter';
import { refundable } from '../accounts/refundable';
import { whoMayDecide } from './who-may-decide.fields';

/** The most open items on which an officer's right to enter payments is tried. */
const maxItems = 3;
/** The most waiting payments whose approvers are looked for. */
const maxPayments = 8;

/** Whether the person is asked to enter the payment for one of these items. */
async function isAskedToEnterPayments(person: Viewer, items: readonly ItemDocument[], models: ReadModels) {
  const [firstItem] = items;
  if (!firstItem) return false;
  const mayEnter = await mapAsync(items, ({ partyId, bookId }) => mayEnterOn(partyId, bookId, person, models));
  if (!mayEnter.includes(true)) return false;
  // The association's officers may stand in for a consortium's, but only those who keep its book are asked.
  return mayEnterOn(associationBook, firstItem.bookId, person, models);
}

/** Loads the payments for the action's bills that have to be paid back, as after a correction. */
async function loadRefunds(actionId: string, models: ReadModels): Promise<ItemDocument[]> {
  const { entries: payments } = await models.accounts.items(wholeList, { open: true, kinds: ['PAYMENT_IN'] });
  const credits = payments.filter((payment) => payment.settlesId && !payment.actionId);
  if (credits.length === 0) return [];
  const billIds = new Set(idsOf((await models.accounts.items(wholeList, { actionId })).entries));
  const creditsOfAction = credits.filter(({ settlesId }) => billIds.has(settlesId ?? ''));
  return refundable(creditsOfAction, models);
}

/** Loads the items whose payment is still to be entered, and the ids of the entries that wait for approval. */
async function loadPayments(actionId: string, models: ReadModels) {
  const { entries: openItems } = await models.accounts.items(wholeList, { actionId, open: true });
  const items = [...openItems, ...(await loadRefunds(actionId, models))].filter(({ isReserved }) => !isReserved);
  if (items.length === 0) return { unpaidItems: [], waitingIds: [] };
  const { entries: waitingEntries } = await models.accounts.items(wholeList, { status: 'ENTERED' });
  const waitingKeys = new Set(waitingEntries.map(toAccountKey));
  const accounts = uniqBy(items, toAccountKey).filter((item) => waitingKeys.has(toAccountKey(item)));
  const byAccount = await mapAsync(accounts, (account) => loadRemainders(account, models));
  const remainders = new Map(byAccount.flatMap((ofAccount) => [...ofAccount]));
  return {
    unpaidItems: items.filter(({ id }) => remainders.get(id)?.minor !== 0),
    waitingIds: uniq(items.flatMap(({ id }) => remainders.get(id)?.entryIds ?? [])),
  };
}

/** Says who can enter the payments of a joint action, and who can approve the entered ones. */
export async function findPaymentStep(id: string, officers: readonly Viewer[], viewer: Viewer, models: ReadModels) {
  const { unpaidItems, waitingIds } = await loadPayments(id, models);
  // Money has to be received before it is paid out, so the items that are owed to the association come first.
  const receivableItems = unpaidItems.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION');
  const sampleItems = (receivableItems.length > 0 ? receivableItems : unpaidItems).slice(0, maxItems);
  const askedOfficers = await filterAsync(officers, (officer) => isAskedToEnterPayments(officer, sampleItems, models));
  const approverIds = await flatMapAsync(waitingIds.slice(0, maxPayments), async (entryId) =>
    idsOf(await whoMayDecide.answer(viewer, { id: proposalOn(entryId) }, models)),
  );
  // The approvers show whose payments wait, so a member learns only that it is asked itself.
  const { seesMembers } = await viewer.withRightsIn(id);
  const shownApproverIds = uniq(approverIds).filter((person) => seesMembers || person === viewer.person);
  return {
    isDue: seesMembers ? unpaidItems.length + waitingIds.length > 0 : shownApproverIds.length > 0,
    isPayout: receivableItems.length === 0,
    bookId: sampleItems[0]?.bookId,
    personIds: askedOfficers.map(({ person }) => person),
    approvableByIds: shownApproverIds,
  };
}
