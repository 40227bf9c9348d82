import { ID } from '@nestjs/graphql';
import { Type, type Static } from '@sinclair/typebox';
import { expectedCharge, isMember, nextFreeSlots, RequestBooking, slotSchema, tariffAt } from '@jointly/domain';
import { instantSchema, later, moneySchema, nullable, described } from '@jointly/kernel';
import { assetShape, defineDocument } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { userError, userErrorShape } from '../../core/graphql/types/mutation-payload';
import { notFound } from '../../core/http/fault';
import { refusalNow } from '../../core/queries/refusal';
import { SpanArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { loadAsset, loadEnterprise } from '../../core/queries/states';

class QuoteArgs extends SpanArgs {
  @Arg(ID, 'The enterprise that would book.')
  enterpriseId!: string;
}

const bookingQuoteShape = defineDocument('BookingQuote', 'The expected cost and conditions of a booking.', {
  expectedCharge: nullable(
    moneySchema,
    'The expected cost of the booked time. 0 if use is free, null if it depends on the use alone.',
  ),
  cutOffAt: described(instantSchema, 'Until when it could be released free of charge.'),
  lateReleaseFee: nullable(moneySchema, 'The fee for a release after `cutOffAt`. Null if there is none.'),
  noShowFee: nullable(moneySchema, 'The fee for a no-show. Null if there is none.'),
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
    await viewer.mustSee(enterpriseId);
    const state = await loadAsset(assetId, models);
    if (state.status === 'ABSENT') throw notFound('shared asset');
    const enterprise = await loadEnterprise(enterpriseId, models);
    const refusal = await refusalNow(RequestBooking, { assetId, ...wish }, viewer, models);
    const tariff = tariffAt(state, start);
    return {
      expectedCharge: expectedCharge(state, { start, end }, isMember(enterprise)),
      cutOffAt: later(start, -state.rules.cutOffHours * 3_600_000),
      lateReleaseFee: tariff?.lateReleaseFee ?? null,
      noShowFee: tariff?.noShowFee ?? null,
      refusal: refusal ? userError(refusal) : null,
      nextFreeSlots: refusal?.code.startsWith('SLOT_') ? nextFreeSlots(state, start, end, models.clock.now()) : [],
    };
  },
});
