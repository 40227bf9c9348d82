// A price alone is what a member would pay or get without the joint action. These checks of forms ask "are you sure?"
// if it is far from the price together. They run wherever either price is entered or approved.
// Only a very large saving raises the question. With `isLossDoubtful`, a very large loss does too.
import { readText } from '../../forms/form-text';
import type { Ask } from '../../forms/define-form';
import type { MemberVisit } from '../../visit';
import { askAboutGaps, type Price, type Prices } from './gaps';
import { loadPrices } from './stored';

/** Names another field in the same row: `prices.0.unitPrice` and "grade" give `prices.0.grade`. */
const siblingField = (field: string, name: string): string => field.replace(/\w+$/, name);

/** Finds the form's fields of money that match the pattern. Their names are returned without the ending ".amount". */
function findFields(form: FormData, pattern: RegExp): string[] {
  const amountNames = [...form.keys()].filter((name) => name.endsWith('.amount'));
  return amountNames.map((name) => name.slice(0, -'.amount'.length)).filter((field) => pattern.test(field));
}

/** Reads a price at the form's exchange rate. An empty or unclear one is NaN and raises no question. */
export function readPrice(form: FormData, { format }: MemberVisit, field: string): Price {
  const path = `${field}.amount`;
  const currency = readText(form, `${field}.currency`);
  const amount = format.read(readText(form, path), currency ? { currency, isPrice: true } : {});
  const rate = format.read(readText(form, 'exchange.rate') || '1', {});
  return { path, amount: Number(amount || NaN) * Number(rate) };
}

interface OneSide {
  /** Which of the two prices the form has. */
  readonly side: 'alone' | 'together';
  /** The field with the id of the joint action, which has the other price. */
  readonly id: string;
  /** Matches the names of the fields with prices. */
  readonly fields: RegExp;
  /** The field beside a price that has its grade or its unit of use. */
  readonly per?: string;
}

/** Builds the check of a form that has only prices alone, or only prices together. The other side is loaded. */
function askAboutOneSide({ side, id: idField, fields, per }: OneSide): Ask {
  return async (form, visit) => {
    const typedPrices = findFields(form, fields).map((field) => ({
      ...readPrice(form, visit, field),
      ...(per && { per: readText(form, siblingField(field, per)) }),
    }));
    const actionId = readText(form, idField);
    const storedPrices = typedPrices.length > 0 && actionId ? await loadPrices(visit, actionId) : [];
    const comparisons = storedPrices.map((prices) => ({ ...prices, [side]: typedPrices }));
    return askAboutGaps(visit, comparisons);
  };
}

export const askAboutBaseline = askAboutOneSide({ side: 'alone', id: 'purchaseId', fields: /^schedule\./ });
export const askAboutOffer = askAboutOneSide({ side: 'together', id: 'purchaseId', fields: /^tiers\./ });
export const askAboutHirePrice = askAboutOneSide({ side: 'alone', id: 'assetId', fields: /^rate$/, per: 'per' });
export const askAboutTariff = askAboutOneSide({ side: 'together', id: 'assetId', fields: /^member$/, per: 'basis' });
export const askAboutGatePrices = askAboutOneSide({ side: 'alone', id: 'saleId', fields: /^prices\./, per: 'grade' });
export const askAboutSaleOffer = askAboutOneSide({ side: 'together', id: 'saleId', fields: /^prices\./, per: 'grade' });

/**
 * Builds the check of a form whose rows have a name and both prices.
 * @param fieldsAlone matches the names of the fields with prices alone
 * @param fieldTogether the name of the field with the price together, within the row
 */
function askAboutRows(fieldsAlone: RegExp, fieldTogether: string): Ask {
  return (form, visit) => {
    // A fair's costs are shared by at least its minimum of members. A stand for 900 among 3 is compared as 300.
    const sharers = Number(readText(form, 'minimumMembers') || readText(form, 'fair.minimumMembers')) || 1;
    const perMember = (price: Price) => ({ ...price, amount: price.amount / sharers });
    const readRow = (field: string): Prices => ({
      name: readText(form, siblingField(field, 'name')),
      alone: [readPrice(form, visit, field)],
      together: [perMember(readPrice(form, visit, siblingField(field, fieldTogether)))],
    });
    return askAboutGaps(visit, findFields(form, fieldsAlone).map(readRow));
  };
}

export const askAboutArticlePrices = askAboutRows(/^article\.priceAlone$/, 'tiers.0.unitPrice');
export const askAboutBudgetLines = askAboutRows(/^lines\.\d+\.alone$/, 'amount');

/** A new sale to a known buyer has both prices of each grade. */
export const askAboutKnownBuyer: Ask = (form, visit) => {
  const readGrade = (field: string): Prices => ({
    name: readText(form, 'item.name'),
    isSale: true,
    isLossDoubtful: true,
    alone: [readPrice(form, visit, field)],
    together: [readPrice(form, visit, field.replace('gatePrices', 'prices'))],
  });
  return askAboutGaps(visit, findFields(form, /^knownBuyer\.gatePrices\./).map(readGrade));
};

/**
 * Compares each budget line's price alone with the line's cost for one member. A line's amount is for all members
 * together, and only this form at the end of a campaign says how many members share it.
 */
export const askAboutCostPerMember: Ask = async (form, visit) => {
  const chosenMembers = [...form].filter(([name, value]) => name.startsWith('enterpriseIds') && value);
  const memberCount = chosenMembers.length;
  // A fair was checked when it was opened, with its minimum of members.
  if (memberCount === 0 || form.has('costs.0.line') || readText(form, 'reason')) return [];
  const lines = await loadPrices(visit, readText(form, 'campaignId'));
  const perMember = ({ amount }: Price) => ({ amount: amount / memberCount });
  return askAboutGaps(
    visit,
    lines.map((line) => ({ ...line, together: line.together.map(perMember) })),
  );
};

/** Checks the stored prices before an approval. The form's field `pricesOf` names the joint action or agreement. */
export const askAboutApprovedPrices: Ask = async (form, visit) => {
  const id = readText(form, 'pricesOf');
  return id ? askAboutGaps(visit, await loadPrices(visit, id)) : [];
};

export const askAboutKnownPrice: Ask = (form, visit) => {
  const alone = [readPrice(form, visit, 'priceAlone')];
  const together = findFields(form, /^tiers\./).map((field) => readPrice(form, visit, field));
  return askAboutGaps(visit, [{ name: readText(form, 'item.name'), alone, together, isLossDoubtful: true }]);
};
