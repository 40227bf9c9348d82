// Machines and campaigns, which both raise money.
import * as domain from '@jointly/domain';
import { price } from '@jointly/domain/testing';
import { campaign } from '../moves/campaign';
import { machine } from '../moves/machine';
import { courseOf, mistakeIn, reason, times, wrongAmount, wrongMember, wrongQuantity } from './mistake';
import type { Episode, Mistakes } from './mistake';

const withMachine = (detour?: string): Episode => ({ act: courseOf(machine, detour) });

export const machineMistakes: Mistakes = {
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
  'a tariff is wrong': mistakeIn(domain.SetTariff, {
    episode: withMachine(),
    spoil: ({ member }, factor) => ({ member: price(String(Number(member.amount) * factor)) }),
    isReliedOn: true,
  }),
  'a hire rate is wrong': mistakeIn(domain.DeclareHireBaseline, {
    episode: withMachine(),
    spoil: (_right, factor) => ({ rate: price(String(300 * factor)) }),
    isReliedOn: true,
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
  'a member joins a run with a wrong quantity': mistakeIn(domain.JoinRun, {
    episode: withMachine('members share a run'),
    spoil: wrongQuantity,
    isReliedOn: true,
  }),
};

const inCampaign = (detour?: string): Episode => ({
  act: courseOf(campaign, detour),
  catchUp: (play, campaignId) => play.officer(domain.EndCampaign, { campaignId }),
});

export const campaignMistakes: Mistakes = {
  'a budget is wrong': mistakeIn(domain.ProposeCampaignBudget, {
    episode: inCampaign(),
    spoil: ({ lines }) => ({ lines: lines.map((line) => ({ ...line, alone: times(10, line.amount) })) }),
    isReliedOn: true,
  }),
  'a campaign’s cost is wrong': mistakeIn(domain.RecordCampaignCost, {
    episode: inCampaign(),
    spoil: wrongAmount,
    withdraw: ({ play, wrong: { campaignId }, recorded }) =>
      play.officer(domain.VoidCampaignCost, { campaignId, costId: recorded('costId'), reason }),
  }),
  'a member reports wrong sales': mistakeIn(domain.ReportCampaignSales, {
    episode: inCampaign('a member reports its sales'),
    spoil: wrongAmount,
  }),
};
