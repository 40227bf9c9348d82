// Says which members get an officer's notice about a joint action.
import { uniq } from 'es-toolkit';
import {
  fundingStream,
  listTakerBaskets,
  type Asset,
  type BookingStatus,
  type Consortium,
  type FundingState,
  type Purchase,
  type QualityMark,
  type RecordedAction,
  type Round,
  type Sale,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { idsOf, kindOfId, type ActionKind, type EnterpriseId } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import { actionStream } from '../../core/rights/permit';

const membersOf = (entries: Iterable<{ readonly enterpriseId: EnterpriseId }>): EnterpriseId[] =>
  Array.from(entries, ({ enterpriseId }) => enterpriseId);

const openBookingStatuses: readonly BookingStatus[] = ['REQUESTED', 'HELD', 'CONFIRMED', 'IN_USE', 'WAITLISTED'];

/**
 * Who takes part, by the category of the action's stream. A campaign has only those who pledged money. `words` are the
 * answers that an officer entered for members, and that wait for approval. They count until the order is placed with
 * the supplier, which sets a round's `order` or a purchase's `confirmation`.
 */
const participantsByCategory: Readonly<Record<ActionKind | 'qualityMark', (action: never) => EnterpriseId[]>> = {
  orderRound: (round: Round) => membersOf([...listTakerBaskets(round), ...(round.order ? [] : round.words.values())]),
  bulkPurchase: ({ commitments, confirmation, demands, words }: Purchase) => [
    ...commitments.filter(({ released }) => !released).keys(),
    ...(confirmation ? [] : [...demands.keys(), ...membersOf(words.values())]),
  ],
  jointSale: ({ promises, deliveries }: Sale) => [
    ...promises.filter((promised) => promised.length > 0).keys(),
    ...membersOf(deliveries.values()),
  ],
  sharedAsset: ({ shares, bookings, runs }: Asset) => [
    ...shares.filter((count) => count > 0).keys(),
    ...membersOf(bookings.filter(({ status }) => openBookingStatuses.includes(status)).values()),
    ...[...runs.values()].flatMap(({ closedAt, participants }) => (closedAt ? [] : [...participants.keys()])),
  ],
  consortium: ({ shares, signatures }: Consortium) => [...(shares.isEmpty() ? signatures.keys() : shares.keys())],
  campaign: () => [],
  qualityMark: ({ holders }: QualityMark) => [
    ...holders.filter(({ application, licences }) => application !== undefined || licences.length > 0).keys(),
  ],
  recordedAction: ({ current }: RecordedAction) => membersOf([...(current?.parts ?? []), ...(current?.paidBy ?? [])]),
};

/** Lists who pledged in the newest funding, or in an earlier one that raised its money. */
async function listPledgers(actionId: string, { association, load }: ReadModels): Promise<EnterpriseId[]> {
  const { state } = await load<FundingState>(fundingStream(association, actionId));
  if (state.status === 'ABSENT') return [];
  return [...state.fundings.values()]
    .filter((funding) => funding.isRaised || funding === state.fundings.last())
    .flatMap(({ contributions }) => [...contributions.filter(({ pledged }) => pledged.minor > 0).keys()]);
}

/** Lists the enterprises that take part in a joint action now. Without an action, it lists all members. */
export async function listParticipants(actionId: string | undefined, models: ReadModels): Promise<string[]> {
  if (!actionId) {
    const { entries } = await models.directory.enterprises(wholeList, { membership: 'MEMBER' });
    return idsOf(entries);
  }
  const stream = actionStream(models.association, actionId);
  if (!stream) return [];
  const { state } = await models.load<{ status: string }>(stream);
  if (state.status === 'ABSENT') return [];
  const category = kindOfId(actionId) ?? 'qualityMark';
  // Whoever has left a consortium takes no part in it, whatever it once pledged.
  const pledgers = category === 'consortium' ? [] : await listPledgers(actionId, models);
  return uniq([...participantsByCategory[category](state as never), ...pledgers]);
}
