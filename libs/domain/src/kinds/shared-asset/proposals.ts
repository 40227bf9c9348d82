// The decisions on a shared asset that need a second person: bookings, costs, the purchase price, hire rates that
// savings are measured against ("baselines"), and corrections. A "paper" here is the input of a command that waits for
// that person.
import { ifSet, money } from '@jointly/kernel';
import type { SharedAssetEvent, RecordedSharedAssetEvent } from './events';
import type { Asset } from './state/asset';
import type { AccessRules, Slot } from './events/schemas';
import { quoteChange } from './commands/booking/change';
import { findConfirmedUse, quoteEntry, type EnteredUse } from './commands/use/kept-booking';
import { bookingWithReading } from './commands/use/meter';
import { findUseToCorrect } from './commands/use/use-correction';
import { sumPriceAndGrants } from './rules/depreciation';
import type { Proposal, ProposalsOf } from '../../framework/proposals';
import { tariffAt } from './state/tariffs';
import { findTariff } from './rules/billing-again';
import {
  changesUser,
  describeBookingPrice,
  describeTariffCorrection,
  describeUse,
  withoutIdlePrice,
} from './rules/proposed-bills';
import { describeReach, describeWrongRate } from './rules/proposed-rate';
import { withKeptRules } from './rules/access-rules';
import { describeOwnership } from './rules/acquisition';
import { describeCoveredBookings, describeRestoredNoShows } from './rules/covered-bookings';
import { describeSetUp } from './rules/set-up';

const priceProposalId = (assetId: string): string => `${assetId}_price`;

type BookingIds = Pick<RecordedSharedAssetEvent<'BookingRequested'>['data'], 'assetId' | 'bookingId' | 'enterpriseId'>;
const bookingProposal = ({ assetId, bookingId, enterpriseId }: BookingIds): Proposal => ({
  id: bookingId,
  kind: 'BOOKING',
  assetId,
  enterpriseId,
  approve: 'ApproveBooking',
  reject: 'DeclineBooking',
  withdraw: 'ReleaseBooking',
  data: { assetId, bookingId, enterpriseId },
});

/**
 * The fields of a booking that only repeat the asset's rules. The person who approves the booking is not shown them.
 */
const standingTerms = [
  'member',
  'quotaPeriod',
  'rulesVersion',
  'cutOffAt',
  'graceEndsAt',
  'noShowAt',
  'lateReleaseOutcome',
  'returnGraceHours',
  'paymentDueDays',
  'reference',
  'isBilledAsBooked',
  'isInvoicedMonthly',
] as const;

/**
 * What a second person decides on in a shared asset. `opened` names the events that begin a proposal, and `approved`,
 * `rejected`, `calledOff` and `lapsed` those that end it. `changes` (by event) and `changesOfPapers` (by command) say
 * what that person is shown: the values `before` the change, and its `effects`. A field that is `undefined` is hidden.
 */
export const assetProposals: ProposalsOf<SharedAssetEvent, Asset> = {
  opened: {
    // The rate of a set-up has waited as a part of it.
    HireBaselineDeclared: ({ assetId, baselineId: id }, { metadata }) =>
      metadata.command === 'ApproveCommissionAsset'
        ? undefined
        : {
            id,
            kind: 'BASELINE',
            assetId,
            approve: 'VerifyHireBaseline',
            reject: 'RejectHireBaseline',
            data: { assetId, baselineId: id },
          },
    // Without `decideBy`, nobody has to approve the booking.
    BookingRequested: (booking) => (booking.decideBy === undefined ? undefined : bookingProposal(booking)),
    // A booking moves up from the waitlist when somebody releases the time. Its proposer is the person who requested
    // it, not the actor of this event.
    BookingPromoted: ({ requestedBy: proposedById, ...booking }) =>
      proposedById && { ...bookingProposal(booking), proposedById },
    AssetCostRecorded: ({ assetId, costId: id, amount, supplierId, awaitsApproval }) =>
      awaitsApproval && {
        id,
        kind: 'INVOICE',
        assetId,
        amount,
        ...ifSet({ supplierId }),
        approve: 'ApproveAssetCost',
        reject: 'VoidAssetCost',
        data: { assetId, costId: id },
      },
    AcquisitionRecorded: ({ assetId, supplierId, ...bill }) => ({
      id: priceProposalId(assetId),
      kind: 'INVOICE',
      assetId,
      amount: sumPriceAndGrants(bill),
      approve: 'ApproveAssetPrice',
      reject: 'RejectAssetPrice',
      ...ifSet({ supplierId }),
      data: { assetId },
    }),
    RunCostStated: ({ assetId, runId: id, cost: amount, supplierId, awaitsApproval }) =>
      awaitsApproval && {
        id,
        kind: 'INVOICE',
        assetId,
        amount,
        approve: 'ApproveRunCost',
        reject: 'RejectRunCost',
        data: { assetId, runId: id },
        ...ifSet({ supplierId }),
      },
  },
  changes: {
    HireBaselineDeclared: { leftOut: ['declaredBy', 'corrects'], effects: describeReach, before: describeWrongRate },
    AssetCostRecorded: {
      leftOut: ['corrects'],
      effects: ({ corrects }) => ({ isCorrection: corrects && true }),
      before: ({ corrects = '' }, { costs }) => {
        const { category, variable, amount, reclaimedTax, incurredAt, supplierId } = costs.get(corrects) ?? {};
        return { category, variable, amount, reclaimedTax, incurredAt, supplierId };
      },
    },
    BookingRequested: { leftOut: standingTerms },
    BookingPromoted: {
      leftOut: ['requestedBy'],
      effects: ({ bookingId }, { bookings }) => {
        const { start, end, pieces, expectedCharge } = bookings.get(bookingId) ?? {};
        return { start, end, pieces, expectedCharge };
      },
    },
    AcquisitionRecorded: {
      effects: (bill, asset) => ({
        total: sumPriceAndGrants(bill),
        isCorrection: asset.acquisition && true,
        ...describeOwnership(asset, bill, asset.acquisition),
      }),
      before: (bill, asset) => {
        const { acquisition } = asset;
        const ownership = acquisition && describeOwnership(asset, acquisition, bill);
        const { price, salvage, lifeYears, granted, donated, supplierId, acquiredAt, dueAt } = acquisition ?? {};
        return { price, salvage, lifeYears, granted, donated, supplierId, acquiredAt, dueAt, ...ownership };
      },
    },
    RunCostStated: {
      leftOut: ['replaces'],
      effects: ({ runId }, { runs }) => {
        const { estimatedCost, participants = [] } = runs.get(runId) ?? {};
        const sharedAmong = [...participants].map(([enterpriseId, { quantity }]) => ({ enterpriseId, quantity }));
        return { estimatedCost, sharedAmong };
      },
      before: ({ replaces }) => ({ cost: replaces?.cost }),
    },
  },
  changesOfPapers: {
    CommissionAsset: { effects: (paper, asset, now) => describeSetUp(asset, paper, now) },
    CorrectAssetDetails: {
      before: (_, { kind, meterUnit, owner, shareCapital }) => ({ kind, meterUnit, owner, shareCapital }),
    },
    SetTariff: {
      effects: (paper, asset, now) => ({
        ...describeTariffCorrection(asset, paper, now),
        ...withoutIdlePrice(asset, paper),
      }),
      before: (paper, asset, now) => ({
        ...(findTariff(asset, paper['corrects'] as string | undefined) ?? tariffAt(asset, now)),
        ...withoutIdlePrice(asset, paper),
        tariffId: undefined,
        startsAt: undefined,
      }),
    },
    RecordPastUse: {
      effects: (paper, asset, now) => ({
        corrects: undefined,
        isCorrection: paper['corrects'] && true,
        confirmsBookedUse: findConfirmedUse(asset, paper as EnteredUse) && true,
        bill: quoteEntry(asset, paper, now),
        replacedBookings: describeCoveredBookings(asset, paper),
        missedAgain: describeRestoredNoShows(asset, paper['corrects'], now, paper),
        wrongBill: changesUser(asset, paper) ? money(0, asset.currency) : undefined,
      }),
      before: (paper, asset) => {
        const { bill, ...use } = describeUse(asset, paper['corrects']);
        return { ...use, [changesUser(asset, paper) ? 'wrongBill' : 'bill']: bill };
      },
    },
    WithdrawUse: {
      effects: ({ bookingId }, asset, now) => ({
        ...describeUse(asset, bookingId),
        bookingId: undefined,
        bill: money(0, asset.currency),
        missedAgain: describeRestoredNoShows(asset, bookingId, now),
      }),
      before: ({ bookingId }, asset) => ({ bill: describeUse(asset, bookingId).bill }),
    },
    RequestBooking: { effects: (paper, asset) => describeBookingPrice(asset, paper) },
    ChangeBooking: {
      effects: (paper, asset, now) => {
        const booking = asset.bookings.get(paper['bookingId'] as string);
        const quote = booking && quoteChange(asset, booking, paper as Slot, now);
        const release = { isLateRelease: quote?.isLate || undefined, lateReleaseFee: quote?.fee };
        return { bookingId: undefined, ...release, ...describeBookingPrice(asset, paper) };
      },
      before: ({ bookingId }, { bookings }) => {
        const { start, end, pieces } = bookings.get(bookingId as string) ?? {};
        return { start, end, pieces };
      },
    },
    ExtendBooking: {
      effects: (paper, asset) => ({
        start: asset.bookings.get(paper['bookingId'] as string)?.start,
        ...describeBookingPrice(asset, paper),
      }),
      before: ({ bookingId }, { bookings }) => ({ end: bookings.get(bookingId as string)?.end }),
    },
    CorrectCompletedRun: {
      effects: ({ runId, absent = [] }, { runs }) => {
        const { start, bill } = runs.get(runId as string) ?? {};
        return { runId: undefined, start, cost: bill?.cost, absent };
      },
      before: ({ runId }, { runs }) => {
        const { completed, bill } = runs.get(runId as string) ?? {};
        return { absent: completed?.absent, supplierId: bill?.supplierId };
      },
    },
    VoidAssetCost: {
      effects: ({ costId }, { costs }) => {
        const { category, amount, reclaimedTax, incurredAt, supplierId } = costs.get(costId as string) ?? {};
        return { costId: undefined, category, amount, reclaimedTax, incurredAt, supplierId };
      },
    },
    RetireAsset: { before: (_, { sale }) => ({ salePrice: sale?.salePrice, buyerId: sale?.buyerId }) },
    ChangeAccessRules: {
      effects: ({ rules }, asset) => ({ rules: withKeptRules(rules as AccessRules, asset.rules) }),
      before: (_, { rules }) => ({ rules }),
    },
    CorrectMeterReading: {
      effects: ({ readingId }, asset) => ({
        readingId: undefined,
        enterpriseId: bookingWithReading(asset, readingId as string)?.enterpriseId,
      }),
      before: ({ readingId }, { readings }) => ({
        reading: readings.find((reading) => reading.readingId === readingId)?.value,
      }),
    },
    ConfirmBooking: {
      effects: ({ bookingId }, { bookings }) => {
        const { start, end, pieces, expectedCharge } = bookings.get(bookingId as string) ?? {};
        return { start, end, pieces, expectedCharge };
      },
    },
    CorrectUse: {
      effects: ({ wordId }, asset, now) => ({ bill: findUseToCorrect(asset, wordId as string, now)?.correctedAmount }),
      before: ({ wordId }, asset, now) => {
        const { start, end, amount } = findUseToCorrect(asset, wordId as string, now) ?? {};
        return { start, end, bill: amount };
      },
    },
  },
  // In the tables below, a string names the event's field that holds the id of the proposal.
  approved: {
    HireBaselineVerified: 'baselineId',
    BookingConfirmed: 'bookingId',
    RunCostApproved: 'runId',
    AssetCostApproved: 'costId',
    // A price that is corrected to one below the limit needs no approval, and the earlier proposal lapses.
    AssetAcquired: ({ assetId }, { metadata }) =>
      metadata.command === 'ApproveAssetPrice' ? priceProposalId(assetId) : undefined,
  },
  rejected: {
    BookingDeclined: 'bookingId',
    AssetCostVoided: 'costId',
    HireBaselineRejected: 'baselineId',
    AssetPriceRejected: ({ assetId }) => priceProposalId(assetId),
    RunCostRejected: 'runId',
  },
  calledOff: { AssetRetired: ({ assetId, isCalledOff }) => isCalledOff && assetId },
  lapsed: {
    AssetAcquired: ({ assetId }) => priceProposalId(assetId),
    AssetRetired: ({ assetId }) => priceProposalId(assetId),
    RunCostStated: ({ runId, awaitsApproval }) => (awaitsApproval ? undefined : runId),
    BookingLapsed: 'bookingId',
    BookingReleased: 'bookingId',
    BookingDisplaced: 'bookingId',
  },
};
