import { paper } from '../../evidence';
import type { Member, Scene } from '../../founding';
import {
  accessRules,
  collectCharges,
  registerSharedAsset,
  request,
  slot,
  useAsset,
  workdays,
  declareHireRate,
  type AssetInPlay,
  type Sharing,
} from './asset';

/** The UTC offset of Adıyaman. */
const offset = '+03:00';
const lira = (amount: string) => ({ amount, currency: 'TRY' });

/** The steps of the progress bar, without those for admitting the members. */
export const engineerSteps = 11;

/**
 * Four firms share the time of an engineer. Bookings are requested, approved or declined, and billed by the hour. The
 * surplus is shared.
 */
export async function shareEngineer(scene: Scene): Promise<Sharing> {
  const { cast } = scene;
  const play = { ...scene, offset, assetId: await setUpEngineer(scene) };
  const [firat, nemrut, kahta, perre] = cast.members as [Member, Member, Member, Member];
  const visits = [
    { member: firat, when: slot(play, '04-01', '09:00', '12:00') },
    { member: nemrut, when: slot(play, '04-02', '09:00', '13:00') },
    { member: kahta, when: slot(play, '04-03', '13:00', '16:00') },
  ];
  const requestsToApprove = [];
  for (const { member, when } of visits) requestsToApprove.push({ when, ...(await request(play, member, when)) });
  const requestToDecline = await request(play, perre, slot(play, '04-04', '09:00', '12:00'));
  for (const visit of requestsToApprove) await cast.by.coordinator.decide(visit);
  await cast.by.coordinator.decide(requestToDecline, {
    verdict: 'AGAINST',
    reason: 'The engineer teaches on that day',
  });

  for (const { bookingId, when } of requestsToApprove) await useAsset(play, bookingId, when);
  const salary = {
    assetId: play.assetId,
    category: 'OPERATOR',
    variable: false,
    amount: lira('6000.00'),
    evidence: paper('Invoice of the university'),
  };
  // The amount is above the limit that one person may record alone.
  await cast.by.treasurer.propose('recordAssetCost', salary, cast.by.coordinator);
  await collectCharges(play, [firat, nemrut, kahta]);
  await shareSurplus(play);
  return { cast, assets: { 'the engineer': play.assetId } };
}

async function setUpEngineer(scene: Scene): Promise<string> {
  const { cast, clock } = scene;
  const { coordinator } = cast.by;
  const assetId = await registerSharedAsset(cast, {
    title: 'Textile engineer of the university, part-time',
    kind: 'SPECIALIST',
    owner: { kind: 'INSTITUTION', name: 'University of Adıyaman' },
    rules: accessRules({
      approval: 'REQUIRED',
      openingHours: workdays('08:30', '17:30'),
      quota: { period: 'WEEK', minutes: 480 },
    }),
  });
  const freeLoan = { price: lira('0.00'), salvage: lira('0.00'), lifeYears: 1 };
  await coordinator.do('recordAcquisition', { assetId, ...freeLoan, evidence: paper('Agreement with the university') });
  await coordinator.do('commissionAsset', { assetId });
  await coordinator.do('setTariff', {
    assetId,
    startsAt: clock.now,
    basis: 'HOUR',
    member: lira('900'),
    nonMember: lira('1400'),
  });
  await declareHireRate(scene, {
    assetId,
    per: 'HOUR',
    rate: lira('2200'),
    source: 'Offers of two consultants in Gaziantep',
    evidence: paper('Offers of consultants'),
  });
  return assetId;
}

/**
 * Shares the surplus in proportion to what each firm paid for the engineer's time. The treasurer proposes the
 * distribution, and another officer approves it.
 */
async function shareSurplus({ assetId, cast, step }: AssetInPlay): Promise<void> {
  const { treasurer, approver } = cast.by;
  await treasurer.propose('proposeDistribution', { actionId: assetId }, approver);
  step();
}
