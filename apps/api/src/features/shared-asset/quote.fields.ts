import { ID } from '@nestjs/graphql';
import { Type, type Static } from '@sinclair/typebox';
import {
  countFreePieces,
  expectedCharge,
  isMember,
  nextFreeSlots,
  RequestBooking,
  slotSchema,
  tariffAt,
} from '@jointly/domain';
import {
  daysAfter,
  earliest,
  instantSchema,
  later,
  money,
  moneySchema,
  nullable,
  described,
  type Money,
} from '@jointly/kernel';
import { assetShape, defineDocument } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { userError, userErrorShape } from '../../core/graphql/types/mutation-payload';
import { notFound } from '../../core/http/fault';
import { refusalNow } from '../../core/queries/refusal';
import { defineField } from '../../core/fields/define-field';
import { loadAsset, loadEnterprise } from '../../core/queries/states';
import { PiecesArgs } from './asset.args';

class QuoteArgs extends PiecesArgs {
  @Arg(ID, 'The enterprise that would book.')
  enterpriseId!: string;
}

const bookingQuoteShape = defineDocument('BookingQuote', 'The expected cost and conditions of a booking.', {
  expectedCharge: nullable(
    moneySchema,
    'The expected cost of the booked time, with tax. 0 if use is free, null if it depends on the use alone.',
  ),
  cutOffAt: described(instantSchema, 'Until when it could be released free of charge.'),
  lateReleaseFee: nullable(moneySchema, 'The fee for a release after `cutOffAt`. Null if there is none.'),
  noShowFee: nullable(moneySchema, 'The fee for a no-show. Null if there is none.'),
  freePieces: described(
    Type.Integer(),
    'How many pieces nobody has booked for any of that time, or of its first year.',
  ),
  refusal: nullable(userErrorShape, 'Why it is not possible now. Null if it is.'),
  nextFreeSlots: described(Type.Array(slotSchema), 'If the slot is taken: the next three free slots of that length.'),
});

/** Calculated from the asset's present state, by the same rules as for a booking. @throws Fault NOT_FOUND */
export const bookingQuote = defineField(assetShape, 'quote', {
  description: 'The expected cost of a booking, and whether it is possible. Asking binds nobody.',
  type: bookingQuoteShape,
  args: QuoteArgs,
  cost: 300,
  // The states are loaded from the log, so no read model has to catch up.
  waitsFor: [],
  async answer(viewer, { id: assetId, ...wish }, models): Promise<Static<typeof bookingQuoteShape>> {
    const { enterpriseId, start, end } = wish;
    const wanted = { start, end, pieces: wish.pieces ?? 1 };
    await viewer.mustSee(enterpriseId);
    const state = await loadAsset(assetId, models);
    if (state.status === 'ABSENT') throw notFound('shared asset');
    const enterprise = await loadEnterprise(enterpriseId, models);
    const refusal = await refusalNow(RequestBooking, { assetId, enterpriseId, ...wanted }, viewer, models);
    const tariff = tariffAt(state, start);
    const forAllPieces = (fee?: Money) => (fee ? money(fee.minor * wanted.pieces, fee.currency) : null);
    return {
      expectedCharge: refusal?.field === 'pieces' ? null : expectedCharge(state, wanted, isMember(enterprise)),
      cutOffAt: later(start, -state.rules.cutOffHours * 3_600_000),
      lateReleaseFee: forAllPieces(tariff?.lateReleaseFee),
      noShowFee: forAllPieces(tariff?.noShowFee),
      freePieces: countFreePieces(state, { start, end: earliest(end, daysAfter(start, 366)) }),
      refusal: refusal ? userError(refusal) : null,
      nextFreeSlots: refusal?.code.startsWith('SLOT_') ? nextFreeSlots(state, wanted, models.clock.now()) : [],
    };
  },
});
