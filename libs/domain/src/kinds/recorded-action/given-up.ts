// A debt between members that its creditor gave up counts in the results like a bill that was written off. Only the
// creditor bears the loss, and not the association. A debtor can't end that loss by objecting to what it had confirmed.
import { isEqual, uniq } from 'es-toolkit';
import { getOrAdd, type EnterpriseId, type ResultFact } from '@jointly/kernel';
import { actionOf, findCountedVersion, isCounted } from './counted-parts';
import { listConfirmedDebtors, listMemberDebts } from './member-debts';
import { isVouchedFor } from './split/counting';
import { findPart, type RecordedAction, type RecordedActionState } from './state';

const noLoss = { unpaid: 0, borne: 0 };

function sumLosses(state: RecordedActionState): Map<EnterpriseId, typeof noLoss> {
  const losses = new Map<EnterpriseId, typeof noLoss>();
  if (state.status === 'ABSENT' || !state.repayments?.some(({ givenUp }) => givenUp)) return losses;
  const { current, repayments } = state;
  if (!current || current.isDebtOnly || !isVouchedFor(current)) return losses;
  const counted = findCountedVersion(state);
  const confirmedIds = listConfirmedDebtors(current);
  for (const { debtorId, creditorId, givenUp, share } of listMemberDebts(current, repayments)) {
    // What is only owed back after a correction paid for no goods.
    const minor = Math.min(givenUp, share);
    const counts = isCounted(findPart(counted, debtorId));
    if (counts) getOrAdd(losses, debtorId, () => ({ ...noLoss })).unpaid += minor;
    if (counts || confirmedIds.includes(debtorId)) getOrAdd(losses, creditorId, () => ({ ...noLoss })).borne += minor;
  }
  return losses;
}

/** States the losses that an event has changed. */
export function stateLosses(before: RecordedActionState, _event: unknown, record: RecordedAction): ResultFact[] {
  const earlier = sumLosses(before);
  const present = sumLosses(record);
  return uniq([...earlier.keys(), ...present.keys()]).flatMap((enterprise): ResultFact[] => {
    const loss = present.get(enterprise) ?? noLoss;
    if (isEqual(loss, earlier.get(enterprise) ?? noLoss)) return [];
    return [{ fact: 'givenUp', action: actionOf(record), enterprise, ...loss }];
  });
}
