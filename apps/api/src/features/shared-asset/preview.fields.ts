// These fields calculate in advance what releasing a booking would cost, and how a corrected tariff would change
// members' bills. Both use the asset's present state, and record nothing.
import { ID, Int } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { Matches, Min } from 'class-validator';
import {
  enterpriseIdSchema,
  findKeptPart,
  listBillDifferences,
  quoteRelease,
  tariffBasisSchema,
} from '@jointly/domain';
import type { TariffTerms } from '@jointly/domain';
import { Decimal, described, ifSet, moneySchema, nullable, roundMoney, type Instant } from '@jointly/kernel';
import { assetShape, bookingShape, defineDocument, directory, sharedAssets } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { DateTime } from '../../core/graphql/types/scalars';
import { loadAsset } from '../../core/queries/states';
import { assetVisibility } from './asset.fields';
import { bookingsShownTo } from './booking.fields';

const waitsFor = [sharedAssets, directory];

class KeptArgs {
  @OptionalArg(DateTime, 'For a shortening: the start of the part that is kept.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'For a shortening: the end of the part that is kept.')
  end?: Instant | null;

  @OptionalArg(Int, 'For a shortening: how many pieces are kept. Absent for all.')
  @Min(1)
  pieces?: number | null;
}

const releaseQuoteShape = defineDocument('ReleaseQuote', 'What giving back a booked time would mean now.', {
  isLate: described(Type.Boolean(), 'Whether it would count against the enterprise’s reliability.'),
  fee: nullable(moneySchema, 'What it would cost. Null if it is free.'),
});

export const releaseQuote = defineField(bookingShape, 'releaseQuote', {
  description: 'What releasing or shortening the booking would cost now. Asking binds nobody.',
  type: releaseQuoteShape,
  args: KeptArgs,
  cost: 5,
  waitsFor,
  async answer(viewer, { id, start, end, pieces }, models) {
    const now = models.clock.now();
    const [visibleBooking] = await bookingsShownTo(viewer, [id], models);
    const freeRelease = { isLate: false, fee: null };
    // Only a confirmed booking whose cut-off time has passed can cost something.
    if (visibleBooking?.status !== 'CONFIRMED' || now < visibleBooking.cutOffAt) return freeRelease;
    const asset = await loadAsset(visibleBooking.assetId, models);
    if (asset.status === 'ABSENT') return freeRelease;
    const booking = asset.bookings.get(id);
    if (!booking) return freeRelease;
    const wanted = { start: start ?? booking.start, end: end ?? booking.end, ...ifSet({ pieces }) };
    const isShortening = Boolean(start ?? end ?? pieces) && wanted.start < wanted.end;
    return quoteRelease(asset, booking, now, isShortening ? findKeptPart(booking, wanted) : undefined);
  },
});

const isPrice = Matches(/^\d{1,9}(\.\d{1,6})?$/, { message: 'must be a decimal, such as "12.50"' });

class TariffArgs {
  @Arg(ID, 'The wrong tariff.')
  tariffId!: string;

  @Arg(tariffBasisSchema, 'The unit by which use should have been charged.')
  basis!: TariffTerms['basis'];

  @Arg(String, 'The right price for members, in major units.')
  @isPrice
  member!: string;

  @Arg(String, 'The right price for others, in major units.')
  @isPrice
  nonMember!: string;

  @Arg(String, 'The right minimum charge in major units. "0" for none.')
  @isPrice
  minimumCharge!: string;

  @OptionalArg(String, 'The right rate of tax, such as "0.2". Absent for that of the wrong tariff.')
  @Matches(/^(0(\.\d{1,6})?|1)$/, { message: 'must be a share from 0 to 1, such as "0.2"' })
  taxRate?: string | null;
}

const tariffDifferenceShape = defineDocument(
  'TariffDifference',
  'What a corrected tariff changes for one enterprise.',
  {
    enterpriseId: described(enterpriseIdSchema, 'The enterprise whose uses are billed again.'),
    uses: described(Type.Integer(), 'How many of its uses get another amount.'),
    difference: described(moneySchema, 'What it would owe more. Negative if it would owe less.'),
  },
);

export const tariffDifferences = defineField(assetShape, 'tariffDifferences', {
  description:
    'What `setTariff` with `corrects` would bill again, for 400 uses at most. Empty if the viewer does not keep the asset or the books.',
  type: [tariffDifferenceShape],
  args: TariffArgs,
  cost: 1_500,
  waitsFor,
  async answer(viewer, { id, tariffId, basis, ...prices }, models) {
    const { all: seesEveryUse } = await assetVisibility(viewer, id, models);
    const asset = await loadAsset(id, models);
    if (!seesEveryUse || asset.status === 'ABSENT') return [];
    const { currency } = asset;
    const member = { amount: prices.member, currency };
    const nonMember = { amount: prices.nonMember, currency };
    const minimumCharge = roundMoney(new Decimal(prices.minimumCharge), currency);
    const taxRate = prices.taxRate ?? asset.tariffs.find((tariff) => tariff.tariffId === tariffId)?.taxRate;
    const terms = { basis, member, nonMember, minimumCharge, taxRate } as TariffTerms;
    return listBillDifferences(asset, tariffId, terms, models.clock.now());
  },
});
