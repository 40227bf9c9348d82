import { orThrow } from '@jointly/kernel';
import { requireMember, type Cast, type Member, type PlayScene, type Scene } from '../../founding';
import { paper } from '../../evidence';
import { carParts, founders, shoemakers } from '../../story/consortia';
import { accessRules, registerSharedAsset } from '../equipment/asset';
import { foundConsortium, callAndOpenMeeting, reportVoteCount, vote, type ConsortiumInPlay } from './consortium';
import type { WithId } from '../../actor';

/** An association and the consortium that its members founded. */
export interface Founded {
  readonly cast: Cast;
  readonly consortiumId: string;
}

export type Consortia = Readonly<Record<'company' | 'board' | 'guarantees', Founded>>;

/** Oil pressers found a company, which votes on its refinery. */
export const foundCompany = (playScene: PlayScene): Promise<Founded> =>
  playScene(founders, 'Oil pressers found a company', 112, playCompany);

/** An association elects its board, and shoemakers pay for the debt of one of them. */
export async function foundOtherConsortia(playScene: PlayScene): Promise<Omit<Consortia, 'company'>> {
  // The numbers are the steps of the progress bar, without those for admitting the members.
  return {
    board: await playScene(carParts, 'Suppliers of car parts elect their board', 65, playBoardElection),
    guarantees: await playScene(shoemakers, 'Shoemakers guarantee each other’s debts', 19, playGuarantee),
  };
}

const birr = (amount: string) => ({ amount, currency: 'ETB' });

/** Founds a company with a capital of 1,000,000 birr. After a fifth of it is lost, one founder leaves. */
async function playCompany(scene: Scene): Promise<Founded> {
  const { cast, clock } = scene;
  const play = await foundConsortium(scene, {
    title: 'Right Edible Oil Producers plc',
    rulePackId: 'ethiopia_plc',
    rules: { SHARE_PRICE: '20000' },
  });
  const [chair, leaver, treasurer] = cast.members as [Member, Member, Member];
  const { consortiumId } = play;
  const foundingMeeting = await callAndOpenMeeting(play, 'Founding meeting', [
    { subject: 'ELECT', personId: await chair.by.person(), office: 'CHAIR' },
    { subject: 'ELECT', personId: await treasurer.by.person(), office: 'TREASURER' },
  ]);
  for (const itemId of foundingMeeting.items) await vote(play, itemId, cast.members.slice(0, 30), 'FOR');
  await clock.passTo(foundingMeeting.endsAt);

  await buyRefinery(play, chair, treasurer);

  await clock.pass(100);
  // The net assets come from the books: about 800,000 birr.
  const yearlyMeeting = await callAndOpenMeeting(play, 'Yearly meeting', [{ subject: 'APPROVE_ACCOUNTS' }], {
    byTellers: true,
  });
  const approvalId = orThrow(yearlyMeeting.items[0], 'the item that approves the accounts');
  await reportVoteCount(play, approvalId, { votesFor: 38, votesAgainst: 2, abstained: 0 }, chair);
  await leaver.by.do('leaveConsortium', { consortiumId, enterpriseId: leaver.enterpriseId });
  await clock.pass(30);
  return play;
}

/** The general meeting decides on a refinery and a trial season, and the company's officers pay for both. */
async function buyRefinery(play: ConsortiumInPlay, chair: Member, treasurer: Member): Promise<void> {
  const { cast, clock, consortiumId } = play;
  // The refinery belongs to the company, and what it costs is in the company's own book.
  const ownership = { owner: { kind: 'CONSORTIUM' }, book: consortiumId };
  const assetId = await registerSharedAsset(
    cast,
    { title: 'Refinery', kind: 'FACILITY', ...ownership, rules: accessRules() },
    chair.by,
  );
  const refinery = { subject: 'INVEST', assetId, amount: birr('900000.00') };
  // With the refinery's depreciation of 9,863.01 until the yearly meeting, that is a loss of 200,000.
  const trialSeason = { subject: 'SPEND', amount: birr('190136.99') };
  const meeting = await callAndOpenMeeting(play, 'General meeting: a refinery', [refinery, trialSeason], {
    byTellers: true,
  });
  for (const itemId of meeting.items)
    await reportVoteCount(play, itemId, { votesFor: 31, votesAgainst: 9, abstained: 3 }, chair);
  const acquisition = { price: birr('700000.00'), salvage: birr('100000.00'), lifeYears: 15 };
  const bill = { assetId, ...acquisition, evidence: paper('Bill for the refinery') };
  await chair.by.propose('recordAcquisition', bill, treasurer.by);
  const outgoingPayment = {
    party: { kind: 'BOOK', id: consortiumId },
    book: consortiumId,
    direction: 'OUT',
    paidAt: clock.now,
  };
  const payments = [{ ...outgoingPayment, amount: birr('890136.99'), reference: 'Refinery and trial season' }];
  await chair.by.propose('enterPayments', { payments }, treasurer.by);
}

/** Elects three people, each by a separate vote. */
async function playBoardElection(scene: Scene): Promise<Founded> {
  const { cast, clock } = scene;
  const play = await foundConsortium(scene, {
    title: 'Association of car part suppliers, Samara',
    rules: { SHARE_PRICE: '5000' },
  });
  const people = await Promise.all(cast.members.slice(0, 3).map(({ by }) => by.person()));
  const agenda = people.map((personId, index) => ({
    subject: 'ELECT',
    personId,
    office: index === 0 ? 'CHAIR' : 'BOARD',
  }));
  const { items, endsAt } = await callAndOpenMeeting(play, 'Founding meeting in the chamber', agenda);
  for (const [index, itemId] of items.entries()) {
    await vote(play, itemId, cast.members.slice(0, 12 + index), 'FOR');
    await vote(play, itemId, cast.members.slice(12 + index, 16), 'AGAINST');
  }
  await clock.passTo(endsAt);
  return play;
}

const francs = (amount: string) => ({ amount, currency: 'XOF' });

const guaranteesQuery = `query Issued($id: ID!) {
  consortium(id: $id) {
    guarantees { id }
  }
}`;

/** A guarantee fund of 10,000,000 francs. One member can't repay 900,000 to the bank; 70 % of it are covered. */
async function playGuarantee(scene: Scene): Promise<Founded> {
  const { cast, clock } = scene;
  const rules = { SHARE_PRICE: '1000000', GUARANTEES_UP_TO: '5' };
  const play = await foundConsortium(scene, { title: 'Mutuelle de garantie de la Médina', rules });
  const { consortiumId } = play;
  const { enterpriseId } = requireMember(cast, 2);
  const debt = { enterpriseId, supplierId: cast.suppliers['bank'], amount: francs('900000'), part: '7/10' };
  const meeting = await callAndOpenMeeting(play, 'Monthly meeting', [{ subject: 'GUARANTEE', ...debt }]);
  const otherMembers = cast.members.filter((member) => member.enterpriseId !== enterpriseId);
  await vote(play, orThrow(meeting.items[0], 'the item about the guarantee'), otherMembers, 'FOR');
  await clock.passTo(meeting.endsAt);
  await clock.pass(120);
  const { coordinator } = cast.by;
  const { guarantees } = await coordinator.read<{ guarantees: WithId[] }>(guaranteesQuery, { id: consortiumId });
  const claim = {
    guaranteeId: orThrow(guarantees[0], 'the issued guarantee').id,
    debt: francs('900000'),
    evidence: paper('Claim of the bank'),
  };
  await coordinator.do('callGuarantee', claim);
  return play;
}
