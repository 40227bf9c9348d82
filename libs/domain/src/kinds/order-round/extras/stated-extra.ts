// Reads an "extra" from an officer's input, and checks it. An extra is an article of one round that is not on the price
// list, or has another price. Its "figures" are all that describes it, such as its name, unit, price, tax and deposit.
import { Type } from '@sinclair/typebox';
import { isEqual, pick } from 'es-toolkit';
import { Decimal, ifSet, inputRefusal, optional, quantityValueSchema, type Refusal } from '@jointly/kernel';
import { unitPriceSchema } from '../../../framework/price';
import { enterpriseIdSchema, shareSchema, textSchema, type FieldValues } from '../../../framework/schemas';
import { moneyRefusal } from '../../../joint-action/amounts';
import { evidenceSchema } from '../../../parts/evidence';
import { extraFields, type Extra } from '../events/extras';
import { articleCodeSchema } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import { getReceivedQuantity } from '../rules/quantities';
import { isOrderSkipped, type Round } from '../state';
import { newExtraCode, sharesCharges } from './articles';
import { isByDeposit } from './deposits';

export const extraInput = {
  corrects: optional(
    articleCodeSchema,
    'An article of the round that was entered wrongly. State all its figures again.',
  ),
  source: extraFields.source,
  basedOn: optional(
    articleCodeSchema,
    'The listed article that it is, at another price. It gives the unit, tax and deposit. Required for LEFTOVERS.',
  ),
  name: optional(textSchema(120), 'The name on members’ invoices. Required unless it is based on a listed article.'),
  unit: optional(textSchema(20), 'Such as kg or piece. Required unless it is based on a listed article.'),
  unitPrice: extraFields.unitPrice,
  taxRate: optional(shareSchema, 'The rate of tax: "0.06" is 6 %. Absent for none.'),
  deposit: optional(unitPriceSchema, 'The deposit on one unit. Members get it back for empties.'),
  depositTaxRate: extraFields.depositTaxRate,
  received: optional(quantityValueSchema, 'For DELIVERY: all that arrived. Absent for at least what members take.'),
  enterpriseId: optional(enterpriseIdSchema, 'The member that takes some. It needs no basket.'),
  quantity: optional(quantityValueSchema, 'What that member takes. It is added to what it has taken.'),
  evidence: optional(evidenceSchema, 'The signed slip. With a raised price: the new slips of all who took it.'),
  asksMember: optional(Type.Boolean(), 'True to ask the member for its yes where a slip is needed and missing.'),
};
export type ExtraInput = FieldValues<typeof extraInput>;

const mostExtras = 100;

const pickFigures = (extra: Omit<Extra, 'code'>) =>
  pick(extra, ['source', 'basedOn', 'name', 'unit', 'unitPrice', 'taxRate', 'deposit', 'depositTaxRate']);

export const hasSameFigures = (extra: Extra, candidate: Omit<Extra, 'code'>): boolean =>
  isEqual(pickFigures(extra), pickFigures(candidate));

function readFigures(listedArticles: Articles, input: ExtraInput): Omit<Extra, 'code'> {
  const { source, basedOn, unitPrice, quantity = '0', received = '0' } = input;
  const baseArticle = listedArticles.get(basedOn ?? '');
  const { unit = '', taxRate = '0', deposit, depositTaxRate } = baseArticle ?? input;
  const hasFractions = [quantity, received].some((value) => !new Decimal(value).isInteger());
  const isWeighed = unit === 'kg' || hasFractions;
  return {
    source,
    name: (input.name ?? baseArticle?.name ?? '').trim(),
    unit: unit.trim(),
    unitDecimals: baseArticle?.unitDecimals ?? (isWeighed ? 3 : 0),
    taxRate,
    ...ifSet({ basedOn, unitPrice, deposit, depositTaxRate: deposit && depositTaxRate }),
  };
}

/**
 * Builds the extra that the input describes. It keeps the code of the extra that the input corrects, or of an extra
 * with the same figures. Otherwise it gets a new code.
 */
export function readExtra(round: Round, listedArticles: Articles, roundArticles: Articles, input: ExtraInput): Extra {
  const figures = readFigures(listedArticles, input);
  const existingExtra = round.extras?.find((extra) =>
    input.corrects === undefined ? hasSameFigures(extra, figures) : extra.code === input.corrects,
  );
  const unitDecimals = Math.max(figures.unitDecimals, existingExtra?.unitDecimals ?? 0);
  return { ...figures, unitDecimals, code: existingExtra?.code ?? newExtraCode(figures, roundArticles) };
}

/**
 * Refuses an input that names an unknown article, lacks a field that its other fields require, or has a wrong currency.
 */
export function missingFieldRefusal(round: Round, listedArticles: Articles, input: ExtraInput): Refusal | undefined {
  const { corrects, source, basedOn, name, unit, unitPrice, deposit, enterpriseId, quantity } = input;
  if (corrects !== undefined && (!round.extras?.has(corrects) || isByDeposit(round, corrects)))
    return refusal('ARTICLE_NOT_LISTED', { code: corrects, field: 'corrects' });
  if (corrects !== undefined && enterpriseId) return inputRefusal('enterpriseId', 'must be left out of a correction');
  if (basedOn !== undefined && !listedArticles.has(basedOn))
    return refusal('ARTICLE_NOT_LISTED', { code: basedOn, field: 'basedOn' });
  // A listed article gives its name and unit. Any other extra may have only a deposit and no price, like a crate.
  const isBasedOnListed = basedOn !== undefined;
  const needsPrice = isBasedOnListed || !deposit;
  const isMissingByField = {
    basedOn: !isBasedOnListed && source === 'LEFTOVERS',
    name: !isBasedOnListed && !name?.trim(),
    unit: !isBasedOnListed && !unit?.trim(),
    unitPrice: needsPrice && !unitPrice,
    enterpriseId: quantity !== undefined && !enterpriseId,
    quantity: enterpriseId !== undefined && (quantity ?? '0') === '0',
  };
  const missingFields = Object.entries(isMissingByField).filter(([, isMissing]) => isMissing);
  const [field] = missingFields.map(([fieldName]) => fieldName);
  if (field) return inputRefusal(field, 'must be given');
  return moneyRefusal(round, unitPrice, 'unitPrice') ?? moneyRefusal(round, deposit, 'deposit');
}

/** Refuses an extra if the round has too many, or if its source contradicts the round's order, receipt or invoices. */
export function unfitRefusal(round: Round, { code, name, source, basedOn = '' }: Extra): Refusal | undefined {
  const isNew = !round.extras?.has(code);
  const extraCount = round.extras?.size ?? 0;
  if (isNew && extraCount >= mostExtras) return refusal('TOO_MANY_EXTRAS', { most: mostExtras });
  if (source === 'DELIVERY') return isOrderSkipped(round) ? refusal('ORDER_SKIPPED', { field: 'source' }) : undefined;
  if (source === 'LEFTOVERS' && getReceivedQuantity(round, basedOn) === '0') return refusal('NOT_RECEIVED', { name });
  // Goods that a supplier has invoiced can't come from the shelf or be leftovers.
  const isInvoiced = round.invoices.some(({ lines }) => lines.some(({ article }) => article === code));
  return isInvoiced ? refusal('EXTRA_INVOICED', { name }) : undefined;
}

/** Calculates what one unit costs: without tax, with tax, and with tax and deposit. */
function calculateUnitCosts({ unitPrice, taxRate, deposit, depositTaxRate = '0' }: Extra) {
  const net = new Decimal(unitPrice?.amount ?? 0);
  const gross = Decimal.sum(1, taxRate).times(net);
  const grossDeposit = Decimal.sum(1, depositTaxRate).times(deposit?.amount ?? 0);
  return { net, gross, withDeposit: gross.plus(grossDeposit) };
}

/** Whether a member could pay more for the extra after a correction, also because it starts to bear freight. */
export function isRaised(round: Round, before: Extra, after: Extra): boolean {
  const startsToBearCharges = after.source === 'DELIVERY' && !sharesCharges(round, before.code);
  if (startsToBearCharges) return true;
  const oldCosts = calculateUnitCosts(before);
  const newCosts = calculateUnitCosts(after);
  return (
    newCosts.net.gt(oldCosts.net) || newCosts.gross.gt(oldCosts.gross) || newCosts.withDeposit.gt(oldCosts.withDeposit)
  );
}
