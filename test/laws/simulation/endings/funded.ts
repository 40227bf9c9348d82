// Machines and campaigns, which both raise money.
import * as domain from '@jointly/domain';
import { testAssociation } from '@jointly/domain/testing';
import { campaign } from '../moves/campaign';
import { machine } from '../moves/machine';
import { assetOf, readingOf } from '../moves/machine-bookings';
import type { Play } from '../play';
import { reason, type Ending } from './ending';

function cancelFundings(play: Play, actionId: string): void {
  for (const fundingId of play.ids(actionId, 'fundingId'))
    play.officer(domain.CancelFunding, { actionId, fundingId, reason });
}

function endUses(play: Play, assetId: string): void {
  const { bookings, runs } = assetOf(play, assetId);
  for (const [bookingId, { status, enterpriseId }] of bookings) {
    const returned = { assetId, bookingId, enterpriseId, condition: 'GOOD', ...readingOf(play, { assetId }) } as const;
    if (status === 'IN_USE') play.officer(domain.RecordReturn, returned);
    if (status === 'RETURNED') play.officer(domain.BillBooking, { assetId, bookingId });
  }
  for (const [runId, { closedAt }] of runs) if (!closedAt) play.officer(domain.CancelRun, { assetId, runId });
}

const openStatuses = ['REQUESTED', 'HELD', 'CONFIRMED', 'IN_USE', 'RETURNED', 'WAITLISTED'];

export const machineEnding: Ending = {
  course: machine,
  findUnfinished(play, assetId) {
    const { status, bookings, runs } = assetOf(play, assetId);
    if (status !== 'RETIRED') return 'it is not retired';
    const booking = bookings.find((candidate) => openStatuses.includes(candidate.status));
    if (booking) return `a booking is ${booking.status}`;
    return runs.some(({ closedAt }) => !closedAt) ? 'a run is underway' : undefined;
  },
  proceed: endUses,
  callOff(play, assetId) {
    if (!assetOf(play, assetId).acquisition) cancelFundings(play, assetId);
    const { refusal } = play.officer(domain.CallOffAsset, { assetId, reason });
    if (refusal) play.officer(domain.RetireAsset, { assetId, reason });
  },
};

const campaignOf = ({ world }: Play, campaignId: string): domain.Campaign =>
  world.state(domain.campaignStream(testAssociation, campaignId));

export const campaignEnding: Ending = {
  course: campaign,
  findUnfinished: (play, campaignId) => (campaignOf(play, campaignId).ended ? undefined : 'it has not ended'),
  proceed: (play, campaignId) => play.officer(domain.EndCampaign, { campaignId }),
  callOff: (play, campaignId) => play.officer(domain.EndCampaign, { campaignId, reason }),
};
