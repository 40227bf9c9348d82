// A fair that is over its budget saves the group the same, whether the members or the association bear the overrun.
import * as domain from '@jointly/domain';
import { paper, supplierId } from '@jointly/domain/testing';
import type { Dice } from '../../dice';
import { campaign } from '../../moves/campaign';
import { receipt } from '../../moves/record-statements';
import { requireSame, requireThat } from '../law';
import { toMoney, type Case, type Player } from './cases';
import { sumInvoice } from './invoice';
import { readOutcome } from './outcome';
import { playCase } from './playing';

/** In minor units. The van has no price alone. */
export interface Overrun {
  readonly plannedVan: number;
  readonly ofVan: number;
  readonly ofStands: number;
}

export const anyOverrun = (dice: Dice): Overrun => ({
  plannedVan: dice.pick([10_00, 0]),
  ofVan: dice.pick([3_00, 0, 1 + dice.below(2000)]),
  ofStands: dice.pick([0, 1 + dice.below(2000)]),
});

const holdFair =
  ({ plannedVan, ofVan, ofStands }: Overrun, bearer: 'members' | 'association'): Player =>
  (play, papers) => {
    const { rows, grant, priceAlone, taxRate } = papers;
    const campaignId = campaign.open(play);
    const funding = { actionId: campaignId };
    const stands = { name: 'Stands', amount: toMoney(sumInvoice(papers)), alone: toMoney(priceAlone) };
    const lines = [stands, { name: 'Van', amount: toMoney(plannedVan) }];
    play.officer(domain.ProposeCampaignBudget, { campaignId, lines, assetIds: [], evidence: receipt });
    const target = toMoney(stands.amount.minor + plannedVan + (bearer === 'members' ? ofVan + ofStands : 0));
    play.officer(domain.OpenFunding, { ...funding, target, closesAt: play.inDays(60) });
    const grantor = { grantor: 'The town', goesBack: 'FIRST', evidence: paper } as const;
    if (grant > 0) play.officer(domain.RecordGrant, { ...funding, ...grantor, amount: toMoney(grant) });
    for (const { enterpriseId } of rows) play.member(domain.Pledge, { ...funding, enterpriseId, amount: target });
    play.officer(domain.CloseFunding, funding);
    const costs = Object.entries({ Stands: stands.amount.minor + ofStands, Van: plannedVan + ofVan })
      .filter(([, minor]) => minor > 0)
      .map(([line, minor]) => ({ line, amount: toMoney(minor), taxRate, supplierId, evidence: paper }));
    const enterpriseIds = rows.filter(({ quantity }) => quantity > 0).map(({ enterpriseId }) => enterpriseId);
    play.officer(domain.EndCampaign, { campaignId, enterpriseIds, costs });
  };

/** Each member's cost is rounded, so the savings may differ by a cent for each. @returns the association's outcome */
export async function requireSameWhoeverBears(papers: Case, overrun: Overrun) {
  const playWith = (bearer: 'members' | 'association') => {
    const play = playCase({ ...papers, bills: 'paid' }, holdFair(overrun, bearer));
    requireSame(`The refusals if the ${bearer} bear the overrun`, [...play.refusals], [], play);
    return readOutcome(play);
  };
  const outcomes = [await playWith('members'), await playWith('association')];
  const [byMembers = 0, byAssociation = 0] = outcomes.map((outcome) => outcome['2026 saved']);
  requireThat(
    Math.abs(byMembers - byAssociation) <= papers.rows.length,
    `${JSON.stringify({ papers, overrun })} saves ${byMembers} if members bear the overrun, and else ${byAssociation}.`,
  );
  return outcomes[1];
}
