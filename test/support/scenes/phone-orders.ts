// One joint action of each kind that takes orders by phone. Each is open for members' answers until 10 February or later.
import { proposals, verdict } from '../harness/client';
import { shopPrice } from './cheese';
import { openCocoa } from './cocoa';
import { agreed, opened } from './mill';
import { birr, evidence, kg, opening, type Village } from './village';
import { pressInService } from './workshop';

async function awardPurchase(village: Village): Promise<string> {
  const {
    by: { coordinator, approver },
    members,
    supplierId,
  } = village;
  const { purchaseId } = await coordinator.does(
    'openBulkPurchase',
    opening(village, { minimumQuantity: kg(2) }),
    'purchaseId',
  );
  await coordinator.does('inviteEnterprises', {
    purchaseId,
    enterpriseIds: members.map(({ enterpriseId }) => enterpriseId),
  });
  for (const { by, enterpriseId } of members.slice(0, 2))
    await by.does('registerDemand', { purchaseId, enterpriseId, quantity: kg(5), termsVersion: 1 });
  await coordinator.does('closeDemand', { purchaseId });
  const baseline = { purchaseId, ...shopPrice, source: 'Shop', quotedAt: '2026-01-04T00:00:00Z', evidence };
  await village.by.verifier.does('decide', verdict(await coordinator.does('declareBaseline', baseline, proposals)));
  const offer = { purchaseId, supplierId, tiers: [{ from: '1', unitPrice: birr(10) }], charges: [], evidence };
  const { offerId } = await coordinator.does('recordOffer', { ...offer, expiresAt: '2026-03-01T00:00:00Z' }, 'offerId');
  await approver.does(
    'decide',
    verdict(await coordinator.does('awardDirectly', { offerId, reason: 'Cheapest.' }, proposals)),
  );
  return purchaseId;
}

async function fundFair({ by: { coordinator }, clusterId }: Village): Promise<string> {
  const fair = { clusterId, title: 'Fair', purpose: 'To find buyers', salesRule: 'Ordered there' };
  const { campaignId } = await coordinator.does('openCampaign', fair, 'campaignId');
  await coordinator.does('openFunding', { actionId: campaignId, target: birr(3), closesAt: '2026-02-10T00:00:00Z' });
  return campaignId;
}

/** Returns their ids by the folders of their pages. */
export const openForCalls = async (village: Village) => ({
  rounds: await opened(village, (await agreed(village)).agreementId, 1),
  purchases: await awardPurchase(village),
  sales: await openCocoa(village),
  campaigns: await fundFair(village),
  equipment: await pressInService(village),
});
