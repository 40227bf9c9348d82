// Facts about joint runs, in which several members use an asset together. A member that joins commits itself to bring a
// quantity, and its attendance counts for its reliability. Most functions here are named after the event whose facts
// they return.
import type { EnterpriseId, NewFact } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { RecordedSharedAssetEvent } from '../events';
import type { Asset, Run } from '../state/asset';
import { assetFact, commitmentFacts, joinedFacts, commitmentEndedFacts } from './about';

/** The enterprise is committed to bring this quantity. The cost is known only after the run. */
export function runJoined(asset: Asset, event: RecordedSharedAssetEvent<'RunJoined'>): NewFact[] {
  const { runId, enterpriseId: enterprise, quantity } = event.data;
  // Joining again replaces the commitment that the earlier event made.
  const earlierEventId = getRun(asset, runId).participants.get(enterprise)?.joinedBy;
  return [
    ...joinedFacts(asset, enterprise),
    ...commitmentFacts(asset, { enterprise, quantity, value: null }, event.eventId, earlierEventId, runId),
  ];
}

export const runLeft = (asset: Asset, event: RecordedSharedAssetEvent<'RunLeft' | 'RunPlaceLapsed'>): NewFact[] =>
  exitFacts(asset, event, event.data.enterpriseId);

export const joiningClosed = (asset: Asset, event: RecordedSharedAssetEvent<'RunJoiningClosed'>): NewFact[] =>
  event.data.leftOut.flatMap((enterprise) => exitFacts(asset, event, enterprise));

export function runCancelled(asset: Asset, event: RecordedSharedAssetEvent<'RunCancelled'>): NewFact[] {
  return [...getRun(asset, event.data.runId).participants.keys()].flatMap((enterprise) =>
    exitFacts(asset, event, enterprise),
  );
}

/** States a `tie` between the enterprises that were present, which means that they have worked together. */
export function runCompleted(asset: Asset, { data }: RecordedSharedAssetEvent<'RunCompleted'>): NewFact[] {
  const { runId, absent } = data;
  const parties = [...getRun(asset, runId).participants.keys()].filter((enterprise) => !absent.includes(enterprise));
  return parties.length < 2 ? [] : [assetFact(data, { fact: 'tie', parties }, runId)];
}

/**
 * States the member's obligation to attend with the announced quantity, and whether it was kept. The member's part of
 * the cost is the obligation's value. A corrected cost states both facts again.
 */
export function attendanceCounted(_asset: Asset, event: RecordedSharedAssetEvent<'RunCostShared'>): NewFact[] {
  const { runId, enterpriseId: enterprise, at, amount, attended: wasThere } = event.data;
  const obligation = `${runId}_${enterprise}`;
  const terms = { counterparty: event.association, dueAt: at, graceDays: 0, value: amount };
  const dueFact = { fact: 'obligationDue' as const, obligation, of: 'CONTRIBUTION' as const, enterprise, ...terms };
  // `share` says that this settles the whole obligation, and `outcome` whether it was kept.
  const observation = { outcome: wasThere ? '1' : '0', share: '1', observedAt: at };
  return [
    assetFact(event.data, dueFact, runId),
    assetFact(event.data, { fact: 'obligationDischarged', obligation, enterprise, ...observation }, runId),
  ];
}

const getRun = ({ runs }: Asset, runId: string): Run => getOrThrow(runs, runId);

/** Ends the commitment of an enterprise that is no longer in the run. */
function exitFacts(
  asset: Asset,
  {
    data: { runId },
    eventId,
  }: RecordedSharedAssetEvent<'RunLeft' | 'RunPlaceLapsed' | 'RunJoiningClosed' | 'RunCancelled'>,
  enterprise: EnterpriseId,
): NewFact[] {
  const { quantity, joinedBy } = getOrThrow(getRun(asset, runId).participants, enterprise);
  return commitmentEndedFacts(asset, { enterprise, quantity, value: null }, eventId, joinedBy, runId);
}
