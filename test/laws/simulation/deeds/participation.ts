// Lists what members did, by the table "Took part" in docs/reference/indicators.md.
import { groupBy, sumBy, uniqBy } from 'es-toolkit';
import {
  bulkPurchase,
  listTakenQuantities,
  listTakerBaskets,
  type Purchase,
  type RecordedAction,
  type Round,
  type Sale,
} from '@jointly/domain';
import type { EnterpriseId } from '@jointly/kernel';
import { listItems, sumPayable } from '../books';
import type { SimulatedWorld } from '../simulated-world';
import { isCounted, keepLatest, listEvents, listStates, type Participation } from './records';

export const listParticipation = (world: SimulatedWorld): Participation[] => [
  ...listSharedPurchases(world).flatMap(listDeliveries),
  ...listStates<Round>(world, 'orderRound').flatMap(listTakings),
  ...listStates<Sale>(world, 'jointSale').flatMap(listWeighings),
  ...listUses(world),
  ...listAttendance(world),
  ...listContributions(world),
  ...listStands(world),
  ...listMachineShares(world),
  ...listTransfers(world),
  ...listBallots(world),
  ...listStates<RecordedAction>(world, 'recordedAction').flatMap(listRows),
];

/** Returns each purchase as it last was with a complete delivery. A recount counts once it is complete too. */
function listSharedPurchases(world: SimulatedWorld): Purchase[] {
  return uniqBy(listEvents(world, 'DeliveryCompleted'), ({ stream }) => stream).flatMap(({ stream }) => {
    const states = [bulkPurchase.initial];
    for (const event of world.log)
      if (event.stream === stream) states.push(bulkPurchase.evolve(states.at(-1)!, event as never));
    if (states.at(-1)!.status === 'CANCELLED') return [];
    return (states as Purchase[]).findLast(({ accepted }) => accepted) ?? [];
  });
}

function listDeliveries({ purchaseId: actionId, accepted, deliveries }: Purchase): Participation[] {
  const receivers = [...(accepted ?? [])].filter(([, quantity]) => Number(quantity.value) > 0);
  const goodDeliveries = [...deliveries.values()].filter(({ inspection }) => Number(inspection?.accepted.value) > 0);
  return receivers.flatMap(([member]) => goodDeliveries.map(({ arrivedAt: at }) => ({ actionId, member, at })));
}

function listTakings(round: Round): Participation[] {
  const { roundId: actionId, receipt, extras } = round;
  if (!receipt) return [];
  const isEmptyCrate = (code: string) => extras?.has(code) && !extras.get(code)?.unitPrice;
  const isGoods = ([code, quantity]: [string, string]) => Number(quantity) > 0 && !isEmptyCrate(code);
  const takers = listTakerBaskets(round).filter((basket) => [...listTakenQuantities(round, basket)].some(isGoods));
  return takers.map(({ enterpriseId: member }) => ({ actionId, member, at: receipt.receivedAt }));
}

const listWeighings = ({ saleId: actionId, deliveries }: Sale): Participation[] =>
  [...deliveries.values()].map(({ enterpriseId: member, weighedAt: at }) => ({ actionId, member, at }));

function listUses(world: SimulatedWorld): Participation[] {
  const recordings = ['AssetHandedOver', 'UseEntered', 'UseCorrected', 'UseCorrectedFromLogbook'] as const;
  const events = listEvents(
    world,
    ...recordings,
    'UseConfirmed',
    'UseWithdrawn',
    'BookingExcused',
    'UsageBilled',
  ).filter(
    // A bill for no time and no money says that the machine was not used.
    ({ type, data }) =>
      type !== 'UsageBilled' || (data.basis !== 'METER' && data.quantity.value === '0' && data.amount.minor === 0),
  );
  return keepLatest(events, ({ data }) => data.bookingId).flatMap(({ type, data }) => {
    if (type === 'UseWithdrawn' || type === 'BookingExcused' || type === 'UsageBilled') return [];
    return { actionId: data.assetId, member: data.enterpriseId, at: type === 'AssetHandedOver' ? data.at : data.start };
  });
}

function listAttendance(world: SimulatedWorld): Participation[] {
  return listEvents(world, 'RunCompleted').flatMap(({ data: { assetId: actionId, runId, at } }) => {
    const present = new Set<string>();
    let absent: readonly string[] = [];
    const joining = ['RunJoined', 'RunLeft', 'RunPlaceLapsed', 'RunJoiningClosed'] as const;
    for (const { type, data } of listEvents(world, ...joining, 'RunCompleted', 'CompletedRunCorrected')) {
      if (data.runId !== runId) continue;
      if (type === 'RunJoined') present.add(data.enterpriseId);
      else if (type === 'RunLeft' || type === 'RunPlaceLapsed') present.delete(data.enterpriseId);
      else if (type === 'RunJoiningClosed') for (const member of data.leftOut) present.delete(member);
      else absent = data.absent;
    }
    return [...present].filter((member) => !absent.includes(member)).map((member) => ({ actionId, member, at }));
  });
}

/** Money for a funding or for a consortium's new shares counts, unless all of it was returned or written off. */
function listContributions(world: SimulatedWorld): Participation[] {
  const capital = listItems(world).filter(
    ({ whose, kind, against, undoes }) =>
      whose.party.kind === 'MEMBER' && kind === 'OBLIGATION' && against === 'capital' && !undoes,
  );
  const ofFundings = capital.filter(({ action }) => action?.part?.startsWith('funding_'));
  const pledges = Object.values(groupBy(ofFundings, ({ whose, action }) => `${whose.party.id} ${action?.part}`));
  const issues = listEvents(world, 'SharesIssued').map(({ data }) =>
    capital.filter(({ itemId }) => itemId === data.chargeId),
  );
  return [...pledges, ...issues]
    .filter((items) => sumPayable(items) > 0)
    .map(([call]) => ({ actionId: call!.action!.id, member: call!.whose.party.id, at: call!.datedAt! }));
}

/** The last ending of a campaign says who had a stand, and when. */
function listStands(world: SimulatedWorld): Participation[] {
  const endings = listEvents(world, 'CampaignEnded');
  return uniqBy(endings, ({ stream }) => stream).flatMap(({ stream, occurredAt }) => {
    const {
      campaignId: actionId,
      enterpriseIds,
      reason,
      tradedAt: at = occurredAt,
    } = endings.findLast((ending) => ending.stream === stream)!.data;
    const isCancelled = reason !== undefined;
    return isCancelled ? [] : enterpriseIds.map((member) => ({ actionId, member, at }));
  });
}

/** Issues of a machine's shares count until all of the member's issued shares are withdrawn. */
function listMachineShares(world: SimulatedWorld): Participation[] {
  const events = listEvents(world, 'ShareIssued', 'ShareWithdrawn');
  const sumShares = (changes: typeof events) =>
    sumBy(changes, ({ type, data }) => (type === 'ShareIssued' ? data.shares : -data.shares));
  return Object.values(groupBy(events, ({ data }) => `${data.assetId} ${data.enterpriseId}`)).flatMap((changes) => {
    const lastEmptied = changes.findLastIndex((_, index) => sumShares(changes.slice(0, index + 1)) <= 0);
    const issues = changes.slice(lastEmptied + 1).filter(({ type }) => type === 'ShareIssued');
    return issues.map(({ data, occurredAt: at }) => ({ actionId: data.assetId, member: data.enterpriseId, at }));
  });
}

const listTransfers = (world: SimulatedWorld): Participation[] =>
  listEvents(world, 'ShareTransferred', 'SharesTransferred').map(({ type, data, occurredAt: at }) =>
    type === 'ShareTransferred'
      ? { actionId: data.assetId, member: data.to, at }
      : { actionId: data.consortiumId, member: data.enterpriseId, at },
  );

function listBallots(world: SimulatedWorld): Participation[] {
  const ballots = keepLatest(listEvents(world, 'BallotCast'), ({ data }) => `${data.meetingId} ${data.enterpriseId}`);
  return ballots.map(({ data, occurredAt: at }) => ({ actionId: data.consortiumId, member: data.enterpriseId, at }));
}

/** Each row of a record counts on its day, if its member's part counts. */
function listRows({ recordId: actionId, current }: RecordedAction): Participation[] {
  if (!current) return [];
  const counted = current.parts.filter((part) => isCounted(current, part)).map(({ enterpriseId }) => enterpriseId);
  return current.rows
    .filter(({ enterpriseId }) => counted.includes(enterpriseId))
    .map(({ enterpriseId: member, usedAt: at = current.happenedAt }) => ({ actionId, member, at }));
}

/**
 * Exception: if a member's goods are taken back, its bill or proceeds stand until the round is billed or the sale is
 * shared again. Meanwhile it may still count as a participant of that joint action.
 */
export function awaitsNewBill(
  world: SimulatedWorld,
  deeds: readonly Participation[],
  { actionId, member }: Participation,
): boolean {
  if (deeds.some((deed) => deed.actionId === actionId && deed.member === member)) return false;
  const round = listStates<Round>(world, 'orderRound').find(({ roundId }) => roundId === actionId);
  const share = listEvents(world, 'MemberProceedsShared').findLast(
    ({ data }) => data.saleId === actionId && data.enterpriseId === member,
  );
  return (round?.bills.get(member as EnterpriseId)?.sums.alone ?? share?.data.alone.minor ?? 0) > 0;
}
