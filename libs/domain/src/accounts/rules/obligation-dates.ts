// Dates a bill or credit that a joint action posts. It counts in the books at `datedAt`, and for the member's payment
// record from `countsFrom`. For goods that came on 17 December and were billed on 5 January, these are the two dates.
import { ifSet, latest, type Command, type Instant } from '@jointly/kernel';
import { isJointAction, isOfRecord } from '../chart';
import type { NewItem } from '../events';
import { findItem, type OpenAccount } from '../state/account';
import { postingDateField } from '../state/dates';
import { itemsOfAction, requireItemDate } from '../state/items';
import type { Obligation } from './obligation';

/** Only a member's backdated item needs `countsFrom`, since the member could not pay it before it was entered. */
export function dateObligation(
  command: Command<Obligation>,
  account: OpenAccount,
): Pick<NewItem, 'datedAt' | 'countsFrom'> {
  const { data, cause, now } = command;
  const date = postingDateField({ ...command, data: ifSet({ datedAt: findAccountingDate(data, account) }) });
  const countsFrom = cause?.occurredAt ?? now;
  const isDatedBack = isOfRecord(data) || (isJointAction(data.action) && (date.datedAt ?? now) < countsFrom);
  return isDatedBack && data.party.kind === 'MEMBER' ? { ...date, countsFrom } : date;
}

/**
 * The cancellation of a mistake (`isVoid`) gets the date of the item that it `undoes`. An obligation that `corrects` a
 * written-off bill changes the loss, and so can't count before the write-off. A joint action that was entered
 * afterwards (`isOfRecord`) keeps its own day even then.
 */
function findAccountingDate(obligation: Obligation, account: OpenAccount): Instant | undefined {
  const { action, datedAt, undoes, isVoid, corrects } = obligation;
  if (isVoid) return findItem(account, undoes)?.datedAt ?? datedAt;
  if (!datedAt || !corrects || isOfRecord(obligation)) return datedAt;
  return listWriteOffs(account, action).map(requireItemDate).reduce(latest, datedAt);
}

export const listWriteOffs = ({ items }: OpenAccount, action: Obligation['action']) =>
  itemsOfAction(items, action).filter(({ kind, left, undoes }) => kind === 'WRITE_OFF' && left > 0 && !undoes);
