// The figures of a round's billing.
import { Type } from '@sinclair/typebox';
import {
  agreedInvoice,
  billsIn,
  borneIn,
  netAmountOf,
  standingInvoice,
  type Articles,
  type Round,
} from '@jointly/domain';
import { oncePerState, described, moneySchema } from '@jointly/kernel';
import { defineDocument, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { sumFields } from './basket-shapes';
import { asMoney, shownSums } from './basket-view';
import { loadRound } from './reading';

const billingShape = defineDocument('RoundBilling', 'What all members of a round are billed, as things stand.', {
  isBilled: described(
    Type.Boolean(),
    'Whether members were billed these figures. If not, `billRound` would bill them.',
  ),
  ...sumFields,
  agreed: described(
    moneySchema,
    'The received goods at agreed prices, with deposits and the order’s freight, without tax.',
  ),
  invoiced: described(
    moneySchema,
    'All invoices less credit notes, without tax. An invoice that is awaited counts as agreed.',
  ),
  supplierFreight: described(moneySchema, 'The freight in that amount.'),
  supplierTotal: described(
    moneySchema,
    'That amount with tax. Until the invoice is recorded, the total that it should have.',
  ),
  borne: described(moneySchema, 'What the association bears: rests and overcharges. Negative for a gain.'),
});

const billingFigures = oncePerState((round: Round, articles: Articles) => {
  const { currency, isUnbilled } = round;
  const invoice = standingInvoice(round, articles);
  const sums = isUnbilled ? billsIn(round, articles).sums : round.billing!.sums;
  const totals = isUnbilled
    ? borneIn(round, articles, sums)
    : { borne: round.billing!.borne.minor, supplierTotal: round.billing!.supplierTotal.minor };
  const amounts = {
    ...totals,
    agreed: netAmountOf(agreedInvoice(round, articles)),
    invoiced: netAmountOf(invoice),
    supplierFreight: invoice.freight,
  };
  return { isBilled: !isUnbilled, ...shownSums(sums, currency), ...asMoney(amounts, currency) };
});

export const billing = defineField(orderRoundShape, 'billing', {
  description: 'What is billed, or would be. Null before the receipt, or if the viewer may not see totals.',
  type: billingShape,
  nullable: true,
  cost: 3_000,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const { round, articles } = await loadRound(id, models);
    return viewer.seesTotals && round.receipt ? billingFigures(round, articles) : null;
  },
});
