// Stores what the search for unusual patterns (findings) needs to know of money: payments that were entered late,
// payments soon after a change of account or contact, write-offs and excuses. `tally` counts an event towards a
// finding. A "step" is an event's number and time.
import { compact, uniq, uniqBy } from 'es-toolkit';
import {
  absoluteAmount,
  needsConfirmation,
  type AccountEvent,
  type AssociationEvent,
  type EnterpriseEvent,
  type JointSaleEvent,
  type PersonEvent,
  type SharedAssetEvent,
  type SupplierEvent,
} from '@jointly/domain';
import { daysAfter, daysBefore, localMonth, orThrow } from '@jointly/kernel';
import type { Recorded, RecordedOfType } from '@jointly/projections';
import { toStep, type Found } from '../observed';
import type { Entry } from '../review/documents';
import { daysBetween } from '../rules/rule';
import { observation, tally, type Tables } from '../tables';
import { readTimeZone } from './periods';

/** After so many days, entering a payment is late. One with evidence has longer, since a bank's list comes monthly. */
const lateAfterDays = { withPaper: 60, withoutPaper: 14 };
const daysAfterChange = 7;

/** The key in the table `changes` for the account that members pay to. All other keys there are ids of parties. */
const paymentAccountKey = 'payTo';

type Posted = RecordedOfType<AccountEvent, 'ItemPosted'>;

/** Checks a posted payment for unusual patterns, if one person entered it and another confirmed it. */
export function observePayment(event: Recorded<AccountEvent>, tables: Tables): void {
  if (event.type !== 'ItemPosted' || event.data.kind !== 'PAYMENT' || event.data.undoes) return;
  const entry = tables.entries.get(event.data.itemId);
  if (!entry) return;
  noteIfLate(event, entry, tables);
  noteIfAfterChange(event, entry, tables);
}

function noteIfLate(event: Posted, { sequence, at, datedAt, paper }: Entry, tables: Tables): void {
  const allowedDays = paper ? lateAfterDays.withPaper : lateAfterDays.withoutPaper;
  if (at <= daysAfter(datedAt, allowedDays)) return;
  const amount = absoluteAmount(event.data.amount);
  const variant = paper ? 'WITH_PAPER' : 'WITHOUT_PAPER';
  const monthOfEntry = localMonth(at, readTimeZone(tables));
  const groupKey = [monthOfEntry, variant, amount.currency].join();
  // Releases up to 0.6 began a finding with the first payment of each month in UTC.
  const previous = observation(tables, 'tally', `LATE_PAYMENTS ${groupKey}`).known?.steps.at(-1);
  const beganFinding = previous && localMonth(previous.at, 'UTC') !== localMonth(at, 'UTC');
  const formerKeys = beganFinding ? [sequence] : [];
  const details: Partial<Found> = { key: sequence, formerKeys, variant, amount, days: daysBetween(datedAt, at) };
  tally(tables, 'LATE_PAYMENTS', groupKey, { sequence, at }, details);
}

/**
 * Notes a payment that was made within a week after a change. For money going out, the change is a new contact of the
 * receiver or of the two people who sent the money. For money coming in, it is a new account that members pay to.
 */
function noteIfAfterChange(event: Posted, { by, datedAt: paidAt }: Entry, tables: Tables): void {
  const { amount } = event.data;
  const changes = compact(listConcernedIds(event, by).map((id) => tables.changes.get(id)?.change));
  // One event can change the contact of both a person and their enterprise. It counts only once.
  const distinctChanges = uniqBy(changes, (change) => readChangeEvent(change).sequence);
  for (const change of distinctChanges) {
    const { sequence, at } = readChangeEvent(change);
    // People often give only the day of a payment, which is stored as its first moment.
    const isSoonAfterChange = paidAt > daysBefore(at, 1) && paidAt <= daysAfter(at, daysAfterChange);
    if (!isSoonAfterChange) continue;
    const groupKey = `${sequence} ${amount.currency}`;
    tally(tables, 'CHANGE_BEFORE_PAYMENT', groupKey, toStep(event), { ...change, amount: absoluteAmount(amount) });
  }
}

/** Lists the keys in the table `changes` that matter for a payment. */
function listConcernedIds({ data, metadata }: Posted, enteredBy: string): string[] {
  const goesOut = data.amount.minor > 0;
  if (goesOut) return [data.party.id, enteredBy, metadata.actor];
  const isForAssociation = data.book === undefined; // Otherwise `book` names a consortium.
  const isToAssociationAccount = isForAssociation && data.against !== 'cash';
  return isToAssociationAccount ? [paymentAccountKey] : [];
}

/** Returns the number and the time of the event that made a change. That event is the change's only step. */
const readChangeEvent = ({ steps }: Pick<Found, 'steps'>) => orThrow(steps[0], 'the event of a change');

type PartyEvent = Recorded<AssociationEvent | PersonEvent | EnterpriseEvent | SupplierEvent>;

/** Stores who acts for which enterprise. An appointment from a signed paper or a request counts once it is confirmed. */
function observeMandates({ type, data }: PartyEvent, { appointees, delegates }: Tables): void {
  const addDelegate = (personId: string, enterpriseId: string) =>
    delegates.put(personId, { enterpriseIds: uniq([...(delegates.get(personId)?.enterpriseIds ?? []), enterpriseId]) });
  if (type === 'DelegateAppointed' && needsConfirmation(data.consent))
    appointees.put(data.mandateId, { personId: data.personId });
  else if (type === 'DelegateAppointed' || type === 'MandateMoved') addDelegate(data.personId, data.enterpriseId);
  else if (type === 'MandateConfirmed') addDelegate(appointees.getOrThrow(data.mandateId).personId, data.enterpriseId);
}

/** Stores the latest change of each party's contact, and of the account that members pay to. */
export function observeChanges(event: PartyEvent, tables: Tables): void {
  const { changes, delegates } = tables;
  const findEnterpriseIds = (personId: string) => delegates.get(personId)?.enterpriseIds ?? [];
  const noteChange = (id: string, details: Partial<Found>) =>
    changes.put(id, { change: { variant: 'CONTACT', steps: [toStep(event)], ...details } });
  observeMandates(event, tables);
  // The first account is no change. It gets an empty document, so that the next one counts as a change.
  if (event.type === 'PaymentAccountConfirmed') {
    if (changes.get(paymentAccountKey)) noteChange(paymentAccountKey, { variant: 'PAY_TO_ACCOUNT' });
    else changes.put(paymentAccountKey, {});
    return;
  }
  // Without a `contactId`, the event confirms the contact from the person's registration, which is no change.
  if (event.type === 'ContactConfirmed' && event.data.contactId) {
    const { personId } = event.data;
    for (const id of [personId, ...findEnterpriseIds(personId)]) noteChange(id, { personIds: [personId] });
  }
  if (event.type === 'PersonLetIn' && event.data.replacesContact) {
    const { personId, enterpriseId } = event.data;
    for (const id of [personId, enterpriseId, ...findEnterpriseIds(personId)])
      noteChange(id, { personIds: [personId] });
  }
  const supplierId = findSupplierWithNewContact(event);
  if (supplierId) noteChange(supplierId, { supplierId });
}

/**
 * Returns the id of the supplier whose contact the event changes. Earlier releases did this with `EntryCorrected`,
 * without a second person.
 */
function findSupplierWithNewContact({ type, data, stream }: PartyEvent): string | undefined {
  if (!stream.startsWith('supplier-')) return undefined;
  if (type === 'CorrectionConfirmed') return data.subjectId;
  if (type !== 'EntryCorrected') return undefined;
  const newContact = data.phone ?? data.email;
  return newContact ? data.subjectId : undefined;
}

/** Stores each relief of a member, which is a write-off or an excuse, and notes when one is undone. */
export function observeRelief(event: Recorded<AccountEvent | SharedAssetEvent | JointSaleEvent>, tables: Tables): void {
  const noteRelief = (id: string, enterpriseId: string): void => {
    observation(tables, 'relief', id).put({ ...toStep(event), enterpriseId });
  };
  const undoRelief = (id: string): void => {
    const { known: storedRelief, put } = observation(tables, 'relief', id);
    if (storedRelief) put({ ...storedRelief, isUndone: true });
  };
  if (event.type === 'BookingExcused') noteRelief(event.data.bookingId, event.data.enterpriseId);
  if (event.type === 'SalePromiseExcused') {
    const { saleId, enterpriseId, isExcused } = event.data;
    const promiseKey = `${saleId}/${enterpriseId}`;
    if (isExcused) noteRelief(promiseKey, enterpriseId);
    else undoRelief(promiseKey);
  }
  if (event.type !== 'ItemPosted' || event.data.party.kind !== 'MEMBER') return;
  const { kind, itemId, undoes, party, amount } = event.data;
  if (undoes) return undoRelief(undoes);
  // A small difference of a payment is written off automatically. Nobody proposed that, so it is no relief.
  const wasProposed = () => tables.entries.get(itemId) !== undefined;
  if (kind === 'WRITE_OFF' && amount.minor < 0 && wasProposed()) noteRelief(itemId, party.id);
}
