// The facts that follow from the events of rounds. The indicators are computed from facts.
import { money, type EnterpriseId, type NewFact } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { forInertEvents } from '../../framework/collect';
import { noFacts, withoutFacts, type FactTable, type FactWithoutAction } from '../../framework/fact-table';
import { getOrThrow } from '../../framework/get-or-throw';
import { baselineClass } from '../../joint-action/baseline';
import { actionOf } from './action';
import { versionIdOf } from './agreement/state';
import { roundEvents, type RoundData, type RoundEvent } from './events';
import { listTakenQuantities } from './rules/quantities';
import { isInOrder, listTakerBaskets, type Basket, type Round, type RoundState } from './state';
import { factIds } from '../../parts/fact-ids';

const roundFact = (round: Round, fact: FactWithoutAction): NewFact => ({ action: actionOf(round), ...fact });

const basketQuantity = (count: 0 | 1) => ({ value: String(count), unit: 'basket' });

/**
 * States a member's commitment by its basket, and replaces the earlier one. A basket that was emptied or left out of
 * the order is not binding, and counts neither for nor against the member.
 */
function committedFacts(
  before: RoundState,
  { data: { enterpriseId: enterprise }, eventId }: { data: { enterpriseId: EnterpriseId }; eventId: string },
  after: Round,
): NewFact[] {
  const earlierBasket = requireExisting(before).baskets.get(enterprise);
  const basket = after.baskets.get(enterprise);
  const binding = isInOrder(basket);
  const hasEarlierCommitment = earlierBasket?.statedIn !== undefined;
  if (!binding && !hasEarlierCommitment) return [];
  const value = money(binding ? basket.limit : 0, after.currency);
  // `statedIn` is the event behind the earlier fact. `factIds` derives that fact's id from it, and sets `supersedes`.
  const ids = factIds('committed', eventId, earlierBasket?.statedIn);
  return [roundFact(after, { fact: 'committed', enterprise, quantity: basketQuantity(1), value, binding, ...ids })];
}

/**
 * States the member's whole saving in the round. `covered` is the value of its goods that have a price to compare with,
 * and `alone` is what they would have cost it alone. A corrected bill states the saving again, even if it is then zero.
 */
function savingFacts(
  round: Round,
  { enterpriseId: enterprise, sums }: Pick<RoundData<'RoundMemberBilled'>, 'enterpriseId' | 'sums'>,
): NewFact[] {
  const { covered, alone, saving } = sums;
  const coveredBefore = round.bills.get(enterprise)?.sums.covered ?? 0;
  if (covered === 0 && coveredBefore === 0) return [];
  const { basis, currency } = round;
  const baseline = { baseline: versionIdOf(round), basis, class: baselineClass[basis] };
  const costs = { baselineCost: money(alone, currency), jointCost: money(alone - saving, currency) };
  const quantity = basketQuantity(covered > 0 ? 1 : 0);
  return [roundFact(round, { fact: 'saving', stage: 'REALISED', enterprise, ...baseline, quantity, ...costs })];
}

/**
 * States the `tie`, the fact that says which members took goods together. A member that only returned empties is not
 * among them. The first invoices make the tie, and later changes correct it.
 */
function tieFact(round: Round): NewFact {
  const tookGoods = (basket: Basket) =>
    [...listTakenQuantities(round, basket).values()].some((quantity) => quantity !== '0');
  const parties = listTakerBaskets(round)
    .filter(tookGoods)
    .map(({ enterpriseId }) => enterpriseId);
  // Members' bills follow the event of a billing, so the first billing finds none.
  const isCorrection = !round.bills.isEmpty();
  return roundFact(round, { fact: 'tie', parties, ...(isCorrection && { isCorrection }) });
}

export const roundFacts: FactTable<RoundState, RoundEvent> = {
  BasketSet: committedFacts,
  BasketCorrected: committedFacts,
  BasketRepriced: committedFacts,
  BasketDropped: committedFacts,
  BasketLeftOut: committedFacts,
  BasketMoved: (before, event, after) => {
    const wrongMember = event.data.fromEnterpriseId;
    const endOfWrongBasket = { data: { enterpriseId: wrongMember }, eventId: `${event.eventId}/from` };
    const noAnswer = roundFact(after, { fact: 'responded', enterprise: wrongMember, response: 'NONE' });
    return [
      ...committedFacts(before, endOfWrongBasket, after),
      noAnswer,
      ...committedFacts(before, event, after),
      ...(after.bills.isEmpty() ? [] : [tieFact(after)]),
    ];
  },
  RoundBilled: (_before, { data: { members } }, round) => (members.length === 0 ? [] : [tieFact(round)]),
  RoundMemberBilled: (before, { data }) => savingFacts(requireExisting(before), data),
  RoundComparedAgain: (_before, { data }, round) =>
    data.members.flatMap(({ enterpriseId }) =>
      savingFacts(round, { enterpriseId, ...getOrThrow(round.bills, enterpriseId) }),
    ),
  ...withoutFacts(
    'OrderRoundOpened',
    'ClusterCorrected',
    'TitleCorrected',
    'TextEdited',
    'RoundDeadlineChanged',
    'RoundCollectionChanged',
    'RoundPlacesSet',
    'RoundPricesChanged',
    'PhoneOrderRecorded',
    'PhoneOrderTold',
    'PhoneOrderMessageLost',
    'PoolProgressTold',
    'BasketsClosed',
    'RoundOrderPlaced',
    'RoundOrderCorrected',
    'ArticleAllotted',
    'OrderRoundCancelled',
    'OrderRoundFailed',
    'RoundReceiptRecorded',
    'RoundGoodsHandedOut',
    'RoundEmptiesReturned',
    'RoundHandOutConfirmed',
    'RoundExtraSet',
    'RoundTakingAsked',
    'RoundTakingWithdrawn',
    'RoundTakingAnswered',
    'RoundFigureAccepted',
    'RoundOrderSkipped',
    'RoundInvoiceRecorded',
    'RoundInvoiceApproved',
    'RoundInvoiceVoided',
    'RoundBillingFinished',
  ),
  ...forInertEvents(roundEvents, noFacts),
};
