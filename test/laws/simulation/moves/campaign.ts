import * as domain from '@jointly/domain';
import { etb, oilCluster, paper, supplierId, testAssociation } from '@jointly/domain/testing';
import type { EnterpriseId } from '@jointly/kernel';
import { created, type Play } from '../play';
import { anyBook, ending, reason, type Course, type Detours } from './course';
import { afterRaising, callPledges, correctPledge, raise, whileRaising } from './funding';
import { settleAction } from './payments';
import { correctCampaignDay } from './corrected-days';

function open(play: Play): string {
  const opening = { clusterId: oilCluster, title: 'Fair', purpose: 'To find buyers.', salesRule: 'Ordered there.' };
  return created(play.officer(domain.OpenCampaign, { ...opening, ...anyBook(play) }), 'campaignId');
}

function budget(play: Play, campaignId: string): void {
  const lines = [
    { name: 'Stands', amount: etb(1300), alone: etb(1400) },
    { name: 'Posters', amount: etb(200) },
  ];
  play.officer(domain.ProposeCampaignBudget, { campaignId, lines, assetIds: [], evidence: paper });
}

function spend(play: Play, campaignId: string, line = 'Stands', birr = 1000): void {
  const amount = etb(play.dice.typed(birr));
  const tax = play.dice.aside().maybe({ taxRate: '0.15' });
  play.officer(domain.RecordCampaignCost, { campaignId, line, amount, ...tax, supplierId, evidence: paper });
}

function end(play: Play, campaignId: string): void {
  const called = play.world.log.filter(
    ({ type, stream }) => type === 'ContributionCalled' && stream.endsWith(campaignId),
  );
  const contributors = new Set(called.map(({ data }) => data['enterpriseId'] as EnterpriseId));
  play.officer(domain.EndCampaign, { campaignId, enterpriseIds: play.dice.most([...contributors]) });
}

const voidCost = (play: Play, campaignId: string) =>
  play.officer(domain.VoidCampaignCost, { campaignId, costId: play.anyId(campaignId, 'costId'), reason });

function correctCost(play: Play, campaignId: string): void {
  const cost = { campaignId, line: 'Stands', amount: etb(play.dice.pick([900, 1350])), supplierId, evidence: paper };
  play.officer(domain.RecordCampaignCost, { ...cost, corrects: play.anyId(campaignId, 'costId') });
}

/** Later costs still name the first line, so only the second one gets another name. */
function renameLine(play: Play, campaignId: string): void {
  const { lines } = play.world.state<domain.Campaign>(domain.campaignStream(testAssociation, campaignId));
  const formerName = lines[1]?.name;
  if (formerName === undefined) return;
  const name = formerName === 'Posters' ? 'Flyers' : 'Posters';
  const budgeted = { lines: lines.map((line) => (line.name === formerName ? { ...line, name } : line)), assetIds: [] };
  play.officer(domain.ProposeCampaignBudget, {
    campaignId,
    ...budgeted,
    renamed: [{ formerName, name }],
    evidence: paper,
  });
}

const afterSpending: Detours = {
  'it is called off': ending((play, campaignId) => play.officer(domain.EndCampaign, { campaignId, reason })),
  'posters cost more than planned': (play, campaignId) => spend(play, campaignId, 'Posters', 250),
  'a cost is voided': voidCost,
  'a cost is corrected': correctCost,
  'everybody pays': settleAction,
  'a budget line is renamed': renameLine,
};

const afterEnd: Detours = {
  'a member reports its sales': (play, campaignId) => {
    const enterpriseId = play.anyId<EnterpriseId>(campaignId, 'enterpriseId');
    play.member(domain.ReportCampaignSales, { campaignId, enterpriseId, amount: etb(play.dice.typed(5000)) });
  },
  'a cost arrives after the end': (play, campaignId) => spend(play, campaignId, 'Stands', 100),
  'a cost is voided after the end': voidCost,
  'a cost is corrected after the end': correctCost,
  'a pledge is corrected after the end': correctPledge,
  'the last day is corrected': correctCampaignDay,
  'it is ended again': end,
  'it is called off after the end': (play, campaignId) => play.officer(domain.EndCampaign, { campaignId, reason }),
};

export const campaign: Course = {
  kind: 'campaign',
  open,
  stages: [[budget], [raise, whileRaising], [callPledges, afterRaising], [spend, afterSpending], [end, afterEnd]],
};
