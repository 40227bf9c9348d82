import { inParallel } from '../actor';
import type { ServerClock } from '../clock';
import { paper } from '../evidence';
import type { OilCast, Scene } from '../founding';
import type { SupplierKey } from '../story/association';
import type { PurchasePlan, Tier } from '../story/purchases';
import {
  birr,
  isMember,
  kilograms,
  purchaseTerms,
  listRespondingMembers,
  toPriceSchedule,
  unit,
  calculateWantedKilograms,
  type PurchaseInPlay,
} from './purchase';
import { tender } from './tender';

const demandDays = 14;
const commitmentDays = 35;

/**
 * Plays a purchase from its opening to the approved award: members state their demand, the price of buying alone is
 * verified, and an offer is accepted.
 */
export async function pool(plan: PurchasePlan, scene: Scene<OilCast>): Promise<PurchaseInPlay> {
  const { cast, clock } = scene;
  const play = { ...scene, plan, purchaseId: await openPurchase(plan, cast, clock) };
  await invite(play);
  await clock.pass(3);
  await respond(play);
  await clock.pass(6);
  await cast.by.coordinator.do('closeDemand', { purchaseId: play.purchaseId });
  await agreeOnBaseline(play);
  // `rivals` are the sealed bids of other suppliers. Without them, the purchase is awarded directly.
  if (plan.rivals) await tender(play, plan.rivals);
  else {
    await clock.pass(1);
    await award(play);
  }
  return play;
}

function openPurchase(plan: PurchasePlan, { by, clusterId }: OilCast, clock: ServerClock): Promise<string> {
  const { title, item: name, minimumQuantity, minimumMembers } = plan;
  return by.coordinator.create(
    'openBulkPurchase',
    {
      clusterId,
      title,
      item: { name, unit, unitDecimals: 0 },
      terms: {
        minimumQuantity: kilograms(minimumQuantity),
        minimumMembers,
        demandClosesAt: clock.in(demandDays),
        commitmentsCloseAt: clock.in(commitmentDays),
        ...purchaseTerms,
      },
    },
    'purchaseId',
  );
}

async function invite({ cast, clock, purchaseId }: PurchaseInPlay): Promise<void> {
  const enterpriseIds = cast.members
    .filter((member) => isMember(member, clock))
    .map(({ enterpriseId }) => enterpriseId);
  await cast.by.coordinator.do('inviteEnterprises', { purchaseId, enterpriseIds });
}

const declineReasons = ['COST', 'COORDINATION', 'COST', 'TRUST', 'CULTURE'];

/**
 * The interested members state their demand. About a third of the other members decline, and the rest do not answer.
 */
async function respond(play: PurchaseInPlay): Promise<void> {
  const { cast, clock, purchaseId, step } = play;
  const interestedMembers = listRespondingMembers(play);
  await inParallel(cast.members, async (member, index) => {
    const { by, enterpriseId } = member;
    if (interestedMembers.includes(member)) {
      const quantity = kilograms(calculateWantedKilograms(play, member));
      await by.do('registerDemand', { purchaseId, enterpriseId, quantity, termsVersion: 1 });
    } else if (index % 3 === 1 && isMember(member, clock)) {
      const reason = declineReasons[index % declineReasons.length];
      await by.do('declineInvitation', { purchaseId, enterpriseId, reason });
    }
    step();
  });
}

const describeTiers = (tiers: readonly Tier[]): string[] =>
  tiers.map(({ from, price }) => `From ${from} kg: ${price} birr a kg`);

/** Declares and verifies the baseline: the prices that members would pay alone. Savings are measured against it. */
async function agreeOnBaseline({ plan, cast, clock, purchaseId }: PurchaseInPlay): Promise<void> {
  const { agent, verifier } = cast.by;
  const baseline = {
    purchaseId,
    basis: 'STANDALONE',
    schedule: toPriceSchedule(plan.alone),
    source: 'Price lists of three retailers in Addis Ababa',
    quotedAt: clock.in(-2),
    evidence: paper('Prices of three retailers in Addis Ababa', plan.item, ...describeTiers(plan.alone)),
  };
  await agent.propose('declareBaseline', baseline, verifier);
}

async function award({ plan, cast, clock, purchaseId }: PurchaseInPlay): Promise<void> {
  const { coordinator, approver } = cast.by;
  const recordOffer = (supplier: SupplierKey, tiers: readonly Tier[], freight: string) => {
    const lines = [plan.item, ...describeTiers(tiers), `Freight: ${freight} birr`];
    const offer = {
      purchaseId,
      supplierId: cast.suppliers[supplier],
      tiers: toPriceSchedule(tiers),
      charges: [{ kind: 'FREIGHT', amount: birr(freight) }],
      expiresAt: clock.in(30),
      evidence: paper(`Offer of ${cast.plan.suppliers[supplier]}`, ...lines),
    };
    return coordinator.create('recordOffer', offer, 'offerId');
  };
  const { second: losingOffer } = plan;
  if (losingOffer)
    await recordOffer(losingOffer.supplier, [{ from: '1000', price: losingOffer.price }], losingOffer.freight);
  const offerId = await recordOffer(plan.supplier, plan.offer, plan.freight);
  await coordinator.propose('awardDirectly', { offerId, reason: plan.awardReason }, approver);
}

/** The first `count` members with a demand commit to it. */
export async function commit(play: PurchaseInPlay, count = play.plan.responding): Promise<void> {
  const { plan, purchaseId, step } = play;
  await inParallel(listRespondingMembers(play).slice(0, count), async (member) => {
    const { by, enterpriseId } = member;
    const quantity = kilograms(calculateWantedKilograms(play, member));
    const maximumLandedUnitPrice = birr(plan.maximum);
    await by.do('makeCommitment', { purchaseId, enterpriseId, quantity, maximumLandedUnitPrice, termsVersion: 1 });
    step();
  });
}
