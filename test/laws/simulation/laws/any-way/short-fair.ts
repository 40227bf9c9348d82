// Opens a fair with one command, and enters its costs with its end.
import * as domain from '@jointly/domain';
import { oilCluster, paper, supplierId } from '@jointly/domain/testing';
import { receipt } from '../../moves/record-statements';
import { created, type Play } from '../../play';
import { toMoney, type Case, type Way } from './cases';
import { sumInvoice } from './invoice';

function holdFair(play: Play, papers: Case): void {
  const { rows, grant, priceAlone, taxRate } = papers;
  const amount = toMoney(sumInvoice(papers));
  const lines = [{ name: 'Stands', amount, alone: toMoney(priceAlone) }];
  const terms = { place: 'Town hall', heldAt: play.now, closesAt: play.inDays(0.5), minimumMembers: 2 };
  const fair = { clusterId: oilCluster, title: 'Fair', ...terms, lines, evidence: receipt };
  const campaignId = created(play.officer(domain.OpenFair, fair), 'campaignId');
  const funding = { actionId: campaignId };
  const grantor = { grantor: 'The town', goesBack: 'FIRST', evidence: paper } as const;
  if (grant > 0) play.officer(domain.RecordGrant, { ...funding, ...grantor, amount: toMoney(grant) });
  for (const { enterpriseId } of rows)
    play.member(domain.Pledge, { ...funding, enterpriseId, amount: toMoney(Math.ceil(amount.minor / 2)) });
  play.officer(domain.CloseFunding, funding);
  const costs = [{ line: 'Stands', amount, taxRate, supplierId, evidence: paper }];
  const enterpriseIds = rows.filter(({ quantity }) => quantity > 0).map(({ enterpriseId }) => enterpriseId);
  play.officer(domain.EndCampaign, { campaignId, enterpriseIds, costs });
}

export const hasEqualShares = (rows: Case['rows']): boolean =>
  rows.length > 1 && rows.every(({ amount }) => amount === rows[0]?.amount);

export const shortFair: Partial<Way> = { CAMPAIGN: holdFair };
