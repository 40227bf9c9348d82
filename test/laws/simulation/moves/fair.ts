// A fair by the short way. Once it has ended, the moves of campaigns go on with it.
import * as domain from '@jointly/domain';
import { etb, oilCluster, paper, supplierId } from '@jointly/domain/testing';
import { members } from '../founding';
import { created, type Play } from '../play';
import { campaign } from './campaign';
import { anyBook, type Moves } from './course';
import { callPledges } from './funding';

const lines = [
  { name: 'Stands', amount: etb(1300), alone: etb(1400) },
  { name: 'Posters', amount: etb(200) },
];

/** Opens a fair, and bills the members for their pledges. */
export function callFair(play: Play) {
  const { dice } = play;
  const terms = {
    place: 'Town hall',
    heldAt: play.inDays(70),
    closesAt: play.inDays(60),
    minimumMembers: dice.pick([2, 3]),
  };
  const opening = { clusterId: oilCluster, title: 'Fair', ...terms, lines, evidence: paper, ...anyBook(play) };
  const campaignId = created(play.officer(domain.OpenFair, opening), 'campaignId');
  play.progress.set(campaignId, { kind: campaign.kind, stages: campaign.stages.length });
  const fair = { ...terms, place: 'Market', minimumMembers: 3 };
  play.officer(domain.ProposeCampaignBudget, { campaignId, lines, fair, assetIds: [], evidence: paper });
  const enterpriseIds = dice.most(members);
  for (const enterpriseId of enterpriseIds)
    play.member(domain.Pledge, { actionId: campaignId, enterpriseId, amount: etb(500) });
  callPledges(play, campaignId);
  return { campaignId, enterpriseIds };
}

function holdFair(play: Play): void {
  const { campaignId, enterpriseIds } = callFair(play);
  const costs = lines.map(({ name: line, amount }) => ({
    line,
    amount: play.dice.pick([amount, etb(250)]),
    supplierId,
    evidence: paper,
  }));
  play.officer(domain.EndCampaign, { campaignId, enterpriseIds, costs });
}

export const fairMoves: Moves = { 'a fair is opened, corrected and ended with its costs': holdFair };
