// A debt between members that its creditor gave up counts in the results like a bill that was written off. Only the
// creditor bears the loss, and not the association. A debt for a part that does not count is no loss either.
import { isEqual, uniq } from 'es-toolkit';
import { getOrAdd, type EnterpriseId, type ResultFact } from '@jointly/kernel';
import { actionOf, findCountedVersion, isCounted } from './counted-parts';
import { listMemberDebts } from './member-debts';
import { findPart, type RecordedAction, type RecordedActionState } from './state';

const noLoss = { unpaid: 0, borne: 0 };

function sumLosses(state: RecordedActionState): Map<EnterpriseId, typeof noLoss> {
  const losses = new Map<EnterpriseId, typeof noLoss>();
  if (state.status === 'ABSENT' || !state.repayments?.some(({ givenUp }) => givenUp)) return losses;
  const counted = findCountedVersion(state);
  for (const { debtorId, creditorId, givenUp, share } of listMemberDebts(state.current, state.repayments)) {
    // What is only owed back after a correction paid for no goods.
    const minor = isCounted(findPart(counted, debtorId)) ? Math.min(givenUp, share) : 0;
    getOrAdd(losses, debtorId, () => ({ ...noLoss })).unpaid += minor;
    getOrAdd(losses, creditorId, () => ({ ...noLoss })).borne += minor;
  }
  return losses;
}

/** States the losses that an event has changed. */
export function stateLosses(before: RecordedActionState, _event: unknown, record: RecordedAction): ResultFact[] {
  const [earlier, present] = [sumLosses(before), sumLosses(record)];
  return uniq([...earlier.keys(), ...present.keys()]).flatMap((enterprise): ResultFact[] => {
    const loss = present.get(enterprise) ?? noLoss;
    if (isEqual(loss, earlier.get(enterprise) ?? noLoss)) return [];
    return [{ fact: 'givenUp', action: actionOf(record), enterprise, ...loss }];
  });
}
