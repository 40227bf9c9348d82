// Raising money for a machine or a campaign.
import * as domain from '@jointly/domain';
import { delegateOf, etb, municipality, paper } from '@jointly/domain/testing';
import { members } from '../founding';
import type { Play } from '../play';
import { leave } from './association';
import { reason, type Detours } from './course';
import type { AnyCommandDefinition, EnterpriseId } from '@jointly/kernel';

export function pledge(play: Play, actionId: string): void {
  const { dice, isWellFunded } = play;
  const pledgers = members.slice(0, 4);
  const amounts = isWellFunded ? [1500, 2000] : [1000, 500, 700];
  for (const enterpriseId of isWellFunded ? pledgers : dice.most(pledgers))
    play.member(domain.Pledge, { actionId, enterpriseId, amount: etb(dice.pick(amounts)) });
}

function grant(play: Play, actionId: string, command: AnyCommandDefinition = domain.RecordGrant): void {
  const grantor = { grantor: 'The town', grantorId: municipality, evidence: paper };
  const goesBack = play.dice.pick(['FIRST', 'ALIKE', 'NEVER']);
  play.officer(command, { actionId, ...grantor, amount: etb(300), goesBack });
}

function correctGrant(play: Play, actionId: string): void {
  const amount = etb(play.dice.pick([200, 450]));
  play.officer(domain.CorrectGrant, { actionId, grantId: play.anyId(actionId, 'grantId'), amount });
}

export function correctPledge(play: Play, actionId: string): void {
  const pledge = { actionId, enterpriseId: play.anyId<EnterpriseId>(actionId, 'enterpriseId'), evidence: paper };
  play.officer(domain.CorrectPledge, { ...pledge, amount: etb(play.dice.pick([400, 900, 0])) });
}

export function raise(play: Play, actionId: string): void {
  play.officer(domain.OpenFunding, { actionId, target: etb(1500), closesAt: play.inDays(60) });
  pledge(play, actionId);
  if (play.dice.oneIn(3)) grant(play, actionId);
}

export const callPledges = (play: Play, actionId: string) => play.officer(domain.CloseFunding, { actionId });

export const whileRaising: Detours = {
  'a member leaves the association': leave,
  'a pledge is withdrawn': (play, actionId) =>
    play.member(domain.WithdrawPledge, { actionId, enterpriseId: play.anyId(actionId, 'enterpriseId') }),
  'a member pledges by phone, and may take it back': (play, actionId) => {
    const caller = { actionId, enterpriseId: play.dice.pick(members.toReversed()) };
    play.officer(domain.PledgeByPhone, { ...caller, amount: etb(400) });
    if (play.dice.pick([true, false])) play.officer(domain.WithdrawPledgeByPhone, caller);
  },
  'the town gives a grant': (play, actionId) => grant(play, actionId),
  'the deadline moves': (play, actionId) =>
    play.officer(domain.MoveFundingDeadline, { actionId, closesAt: play.inDays(70) }),
  'the target is corrected': (play, actionId) =>
    play.officer(domain.CorrectFundingTarget, { actionId, target: etb(1400) }),
  'the grant is corrected': correctGrant,
};

export const afterRaising: Detours = {
  'a grant is added after the call': (play, actionId) => grant(play, actionId, domain.AddLateGrant),
  'the grant is corrected after the call': correctGrant,
  'the target is corrected after the call': (play, actionId) =>
    play.officer(domain.CorrectFundingTarget, { actionId, target: etb(play.dice.pick([1400, 1600, 600, 4000])) }),
  'somebody advances the grant': (play, actionId) => {
    const bridge = { actionId, grantId: play.anyId(actionId, 'grantId'), evidence: paper };
    const partyId = play.dice.pick(members);
    if (play.dice.oneIn(2)) play.officer(domain.BridgeGrant, bridge);
    else play.send(domain.BridgeGrant, { ...bridge, partyId }, [delegateOf(partyId)]);
  },
  'a called pledge is corrected': correctPledge,
  'a called pledge is another member’s': (play, actionId) => {
    const right = { actionId, enterpriseId: play.dice.pick(members.toReversed()), amount: etb(700), evidence: paper };
    play.officer(domain.CorrectPledge, { ...right, corrects: play.anyId(actionId, 'pledgeId') });
  },
  'the grant is withdrawn': (play, actionId) =>
    play.officer(domain.WithdrawGrant, { actionId, grantId: play.anyId(actionId, 'grantId'), reason }),
  'a grant is corrected after the call, and then withdrawn': (play, actionId) => {
    play.officer(domain.CancelFunding, { actionId, reason });
    raise(play, actionId);
    grant(play, actionId);
    callPledges(play, actionId);
    const ofGrant = { actionId, grantId: play.anyId(actionId, 'grantId') };
    play.officer(domain.CorrectGrant, { ...ofGrant, amount: etb(200) });
    play.officer(domain.WithdrawGrant, { ...ofGrant, reason });
  },
  'the funding is cancelled and begun again': (play, actionId) => {
    play.officer(domain.CancelFunding, { actionId, fundingId: play.anyId(actionId, 'fundingId'), reason });
    raise(play, actionId);
    const hasWrongGrant = play.dice.pick([true, false, false]);
    if (hasWrongGrant) grant(play, actionId);
    callPledges(play, actionId);
    if (hasWrongGrant) correctGrant(play, actionId);
  },
};
