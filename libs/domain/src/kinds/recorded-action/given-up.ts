// If one member paid for others in a recorded action, they owe it their shares directly. It can give such a debt up,
// which counts in the results like a bill that was written off. If A gives up B's share of 30, B has 30 `unpaid` and A
// has `borne` 30. The association bears nothing.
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
    // A debt can exceed the share, if money has to go back after a correction. That excess paid for no goods.
    const minor = Math.min(givenUp, share);
    const counts = isCounted(findPart(counted, debtorId));
    if (counts) getOrAdd(losses, debtorId, () => ({ ...noLoss })).unpaid += minor;
    // A debtor can't end the creditor's loss by objecting to a share that it had confirmed.
    if (counts || confirmedIds.includes(debtorId)) getOrAdd(losses, creditorId, () => ({ ...noLoss })).borne += minor;
  }
  return losses;
}

/** Returns a fact for each member whose losses an event has changed. */
export function stateLosses(before: RecordedActionState, _event: unknown, record: RecordedAction): ResultFact[] {
  const earlier = sumLosses(before);
  const present = sumLosses(record);
  return uniq([...earlier.keys(), ...present.keys()]).flatMap((enterprise): ResultFact[] => {
    const loss = present.get(enterprise) ?? noLoss;
    if (isEqual(loss, earlier.get(enterprise) ?? noLoss)) return [];
    return [{ fact: 'givenUp', action: actionOf(record), enterprise, ...loss }];
  });
}
