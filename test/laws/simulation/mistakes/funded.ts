// Machines and campaigns, which both raise money.
import * as domain from '@jointly/domain';
import { memberId, paper, price, testAssociation } from '@jointly/domain/testing';
import { daysAfter } from '@jointly/kernel';
import { campaign } from '../moves/campaign';
import { advance } from '../moves/course';
import { machine } from '../moves/machine';
import type { Play } from '../play';
import { corrects, courseOf, mistakeIn, reason, times, wrongAmount, wrongMember, wrongQuantity } from './mistake';
import type { Episode, Mistakes } from './mistake';

const withMachine = (detour?: string): Episode => ({ act: courseOf(machine, detour) });

export const machineMistakes: Mistakes = {
  'a funding has a wrong target': mistakeIn(domain.OpenFunding, {
    episode: withMachine(),
    spoil: ({ target }, factor) => ({ target: times(factor, target) }),
    correct: ({ play }, { actionId, target }) => play.officer(domain.CorrectFundingTarget, { actionId, target }),
    isReliedOn: true,
  }),
  'a funding has a wrong deadline': mistakeIn(domain.OpenFunding, {
    episode: withMachine(),
    spoil: ({ closesAt }) => ({ closesAt: daysAfter(closesAt, -59) }),
    correct: ({ play }, { actionId, closesAt }) => play.officer(domain.MoveFundingDeadline, { actionId, closesAt }),
    isReliedOn: true,
  }),
  'a pledge has a wrong amount': mistakeIn(domain.Pledge, {
    episode: withMachine(),
    spoil: wrongAmount,
    isReliedOn: true,
  }),
  'a pledge is entered for the wrong member': mistakeIn(domain.Pledge, {
    episode: withMachine(),
    spoil: wrongMember,
    withdraw: ({ play, wrong: { actionId, enterpriseId } }) =>
      play.member(domain.WithdrawPledge, { actionId, enterpriseId }),
    isReliedOn: true,
    isOnePerMember: true,
  }),
  'a grant has a wrong amount': mistakeIn(domain.RecordGrant, {
    episode: withMachine('the town gives a grant'),
    spoil: wrongAmount,
    withdraw: ({ play, wrong: { actionId }, recorded }) =>
      play.officer(domain.WithdrawGrant, { actionId, grantId: recorded('grantId'), reason }),
    isReliedOn: true,
  }),
  'a machine has a wrong price': mistakeIn(domain.RecordAcquisition, {
    episode: withMachine(),
    spoil: (right, factor) => ({ price: times(factor, right.price) }),
  }),
  'a machine has a wrong life': mistakeIn(domain.RecordAcquisition, {
    episode: withMachine(),
    spoil: (_right, factor) => ({ lifeYears: factor > 1 ? 25 : 1 }),
  }),
  'a tariff is wrong': mistakeIn(domain.SetTariff, {
    episode: withMachine(),
    spoil: ({ member }, factor) => ({ member: price(String(Number(member.amount) * factor)) }),
    correction: corrects('tariffId'),
  }),
  'a booking is made for the wrong member': mistakeIn(domain.RequestBooking, {
    episode: withMachine(),
    spoil: wrongMember,
    withdraw({ play, wrong: { assetId, enterpriseId }, recorded }) {
      const booking = { assetId, enterpriseId, bookingId: recorded('bookingId') };
      const released = play.member(domain.ReleaseBooking, booking);
      play.officer(domain.ExcuseBooking, { ...booking, reason });
      return released;
    },
    isReliedOn: true,
  }),
  'a repair has a wrong cost': mistakeIn(domain.RecordAssetCost, {
    episode: withMachine('it is repaired'),
    spoil: wrongAmount,
    withdraw: ({ play, wrong: { assetId }, recorded }) =>
      play.officer(domain.VoidAssetCost, { assetId, costId: recorded('costId'), reason }),
  }),
  'the cost of a repair is corrected': mistakeIn(domain.RecordAssetCost, {
    episode: withMachine('it is repaired'),
    spoil: wrongAmount,
    correction: corrects('costId'),
  }),
  'a run has a wrong cost': mistakeIn(domain.CompleteRun, {
    episode: withMachine('members share a run'),
    spoil: ({ cost }, factor) => ({ cost: times(factor, cost) }),
    correct: ({ play }, { assetId, runId, cost }) => play.officer(domain.CorrectRunCost, { assetId, runId, cost }),
  }),
  'a member joins a run with a wrong quantity': mistakeIn(domain.JoinRun, {
    episode: withMachine('members share a run'),
    spoil: wrongQuantity,
    isReliedOn: true,
  }),
};

export const inCampaign = (detour?: string): Episode => ({
  act: courseOf(campaign, detour),
  catchUp: (play, campaignId) => play.officer(domain.EndCampaign, { campaignId }),
});

/** Officers chose who had a stand by the wrong figures, so they name the members again. */
function nameAllPledgers(play: Play, campaignId: string): void {
  const { fundings } = play.world.state<Partial<domain.FundingHistory>>(
    domain.fundingStream(testAssociation, campaignId),
  );
  const funding = fundings?.last();
  const pledges = funding?.contributions.filter(({ pledged }) => funding.isRaised && pledged.minor > 0);
  play.officer(domain.EndCampaign, { campaignId, enterpriseIds: [...(pledges?.keys() ?? [])].sort() });
}

const inEither = (detour?: string): Episode => ({
  act: (play) => courseOf(play.dice.pick([machine, campaign]), detour)(play),
  catchUp: nameAllPledgers,
});

/** All who pledged had a stand. Nobody names them again after the mending. */
const withStandsForAll: Episode = {
  act(play) {
    const campaignId = advance(play, campaign, campaign.open(play), campaign.stages.length - 1);
    nameAllPledgers(play, campaignId);
    return campaignId;
  },
};

const memberWithoutPledge = memberId(5);

const forgottenPledge = (episode: Episode) =>
  mistakeIn(domain.Pledge, {
    episode,
    isForgotten: true,
    spoil: () => ({}),
    correct({ play }, right) {
      if (play.member(domain.Pledge, right).refusal) play.officer(domain.CorrectPledge, { ...right, evidence: paper });
    },
  });

const pledgeOfWrongMember = (episode: Episode) =>
  mistakeIn(domain.Pledge, {
    episode,
    spoil: () => ({ enterpriseId: memberWithoutPledge }),
    correct({ play, wrong: { actionId, enterpriseId }, recorded }, right) {
      const correction = { ...right, corrects: recorded('pledgeId'), evidence: paper };
      if (play.member(domain.Pledge, right).refusal) play.officer(domain.CorrectPledge, correction);
      else play.member(domain.WithdrawPledge, { actionId, enterpriseId });
    },
  });

export const campaignMistakes: Mistakes = {
  'a campaign’s cost is wrong': mistakeIn(domain.RecordCampaignCost, {
    episode: inCampaign(),
    spoil: wrongAmount,
    withdraw: ({ play, wrong: { campaignId }, recorded }) =>
      play.officer(domain.VoidCampaignCost, { campaignId, costId: recorded('costId'), reason }),
  }),
  'a campaign’s cost is corrected': mistakeIn(domain.RecordCampaignCost, {
    episode: inCampaign(),
    spoil: wrongAmount,
    correction: corrects('costId'),
  }),
  'a target was too low when the pledges were called': mistakeIn(domain.OpenFunding, {
    episode: inEither(),
    spoil: ({ target }) => ({ target: times(0.8, target) }),
    correct: ({ play }, { actionId, target }) => play.officer(domain.CorrectFundingTarget, { actionId, target }),
  }),
  'a called pledge was too high': mistakeIn(domain.Pledge, {
    episode: inEither(),
    spoil: ({ amount }) => ({ amount: times(10, amount) }),
    correct({ play }, right) {
      if (play.member(domain.Pledge, right).refusal) play.officer(domain.CorrectPledge, { ...right, evidence: paper });
    },
  }),
  'a called pledge was entered for the wrong member': pledgeOfWrongMember(inEither()),
  'a stand’s pledge was entered for the wrong member': pledgeOfWrongMember(withStandsForAll),
  'a stand’s pledge was forgotten': forgottenPledge(withStandsForAll),
  'a pledge for a machine was forgotten': forgottenPledge(withMachine()),
  'a grant is corrected': mistakeIn(domain.RecordGrant, {
    episode: inEither('the town gives a grant'),
    spoil: wrongAmount,
    correct: ({ play, recorded }, { actionId, amount }) =>
      play.officer(domain.CorrectGrant, { actionId, grantId: recorded('grantId'), amount }),
  }),
  'a member reports wrong sales': mistakeIn(domain.ReportCampaignSales, {
    episode: inCampaign('a member reports its sales'),
    spoil: wrongAmount,
  }),
};
