import { orThrow } from '@jointly/kernel';
import type { Progress } from '@jointly/terminal';
import { inParallel } from '../actor';
import type { ServerClock } from '../clock';
import { paper } from '../evidence';
import { requireMember, type Cast, type Scene } from '../founding';
import { budget, costs, fair, municipalityGrant, orders, paidAfterwards, pledgePerMember } from '../story/fair';
import { pay } from './payments';
import { eventually, readOpenItems } from './questions';

/**
 * Garment makers go to a fair together. The members and the municipality share the cost. The municipality pays its
 * grant only after the fair, so the chamber of commerce advances that money ("bridges" the grant).
 * @returns the id of the campaign
 */
export async function goToFair(cast: Cast, clock: ServerClock, progress: Progress): Promise<string> {
  const { by, members, suppliers, clusterId } = cast;
  const { coordinator, approver, treasurer, verifier } = by;
  progress.begin('Garment makers go to a fair together', members.length);
  const opening = { clusterId, ...fair };
  const campaignId = await coordinator.create('openCampaign', opening, 'campaignId');
  const budgetProposal = { campaignId, ...budget, evidence: paper('Price list of the fair') };
  await coordinator.propose('proposeCampaignBudget', budgetProposal, approver);

  const fundedAction = { actionId: campaignId };
  await coordinator.do('openFunding', { ...fundedAction, target: costs.all, closesAt: clock.in(7) });
  await inParallel(members, async ({ by: delegate, enterpriseId }) => {
    await delegate.do('pledge', { ...fundedAction, enterpriseId, amount: pledgePerMember });
    progress.step();
  });
  const letter = {
    grantor: 'Municipality',
    grantorId: suppliers['municipality'],
    evidence: paper('Letter of the mayor'),
  };
  const grantId = await coordinator.create(
    'recordGrant',
    { ...fundedAction, ...letter, amount: municipalityGrant },
    'grantId',
  );
  const bridge = { grantId, partyId: suppliers['chamber'], evidence: paper('Letter of the chamber') };
  await treasurer.do('bridgeGrant', bridge);
  await coordinator.do('closeFunding', fundedAction);

  const bill = { campaignId, line: 'Stands', amount: costs.stands, supplierId: suppliers['fair'] };
  await treasurer.do('recordCampaignCost', { ...bill, evidence: paper('Invoice of the fair') });
  const partyIds = members.map(({ enterpriseId }) => enterpriseId);
  await settle({ cast, clock }, [...partyIds, suppliers['chamber'], suppliers['fair']]);

  await clock.pass(2);
  for (const [index, amount] of orders) {
    const { by: delegate, enterpriseId } = requireMember(cast, index);
    const salesReport = { campaignId, enterpriseId, amount };
    await delegate.propose('reportCampaignSales', salesReport, verifier);
  }
  await coordinator.do('endCampaign', { campaignId, enterpriseIds: partyIds });
  await settle({ cast, clock }, [suppliers['municipality']], paidAfterwards.amount);
  await settle({ cast, clock }, [suppliers['chamber']]);
  progress.end();
  return campaignId;
}

/**
 * Records that these parties pay what they owe, or get what they are owed. It first waits until each party has an open
 * item on its account. With `amount`, only open items of exactly this amount count.
 */
async function settle(
  { cast, clock }: Pick<Scene, 'cast' | 'clock'>,
  partyIds: readonly (string | undefined)[],
  amount?: string,
): Promise<void> {
  const items = await eventually('not everybody is charged for the fair', async () => {
    const openItems = await readOpenItems(cast);
    const itemsOfParties = openItems
      .filter(({ party }) => party && partyIds.includes(party.id))
      .filter(({ open: unpaid }) => !amount || unpaid.amount === amount);
    const chargedParties = new Set(itemsOfParties.map(({ party }) => party?.id));
    const isEverybodyCharged = chargedParties.size === partyIds.length;
    // `eventually` asks again as long as the answer is undefined.
    return isEverybodyCharged ? itemsOfParties : undefined;
  });
  const payments = items.map(({ party, inFavourOf, open }) => {
    const { id } = orThrow(party, 'the party of an open item');
    return {
      party: { kind: id.startsWith('supplier') ? 'SUPPLIER' : 'MEMBER', id },
      direction: inFavourOf === 'PARTY' ? 'OUT' : 'IN',
      amount: open,
      reference: fair.title,
    };
  });
  await pay({ cast, clock }, payments);
}
