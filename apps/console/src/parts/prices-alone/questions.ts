// Asks about a doubtful price alone wherever it, or the price that it is compared with, is entered or approved.
import { readText } from '../../forms/form-text';
import type { Ask } from '../../forms/define-form';
import type { MemberVisit } from '../../visit';
import { askAboutGaps, type Price, type Prices } from './gaps';
import { loadPrices } from './stored';

/** The name of another field in the same row. */
const beside = (field: string, name: string): string => field.replace(/\w+$/, name);

/** The fields of money that match, without the ending ".amount". */
const findFields = (form: FormData, pattern: RegExp): string[] =>
  [...form.keys()].flatMap((name) => /^(.+)\.amount$/.exec(name)?.[1] ?? []).filter((field) => pattern.test(field));

/** An empty or unclear amount is NaN, and is never asked about. */
function readPrice(form: FormData, { format }: MemberVisit, field: string): Price {
  const path = `${field}.amount`;
  const currency = readText(form, `${field}.currency`);
  const amount = format.read(readText(form, path), currency ? { currency, isPrice: true } : {});
  const rate = format.read(readText(form, 'exchange.rate') || '1', {});
  return { path, amount: Number(amount || NaN) * Number(rate) };
}

interface OneSide {
  readonly side: 'alone' | 'together';
  /** The field with the id of the joint action, which has the other side. */
  readonly id: string;
  readonly fields: RegExp;
  /** The field beside a price that says what it is for. */
  readonly per?: string;
}

const askAboutOneSide =
  ({ side, id, fields, per }: OneSide): Ask =>
  async (form, visit) => {
    const typed = findFields(form, fields).map((field) => ({
      ...readPrice(form, visit, field),
      ...(per && { per: readText(form, beside(field, per)) }),
    }));
    const stored = typed.length > 0 && readText(form, id) ? await loadPrices(visit, readText(form, id)) : [];
    return askAboutGaps(
      visit,
      stored.map((prices) => ({ ...prices, [side]: typed })),
    );
  };

export const askAboutBaseline = askAboutOneSide({ side: 'alone', id: 'purchaseId', fields: /^schedule\./ });
export const askAboutOffer = askAboutOneSide({ side: 'together', id: 'purchaseId', fields: /^tiers\./ });
export const askAboutHirePrice = askAboutOneSide({ side: 'alone', id: 'assetId', fields: /^rate$/, per: 'per' });
export const askAboutTariff = askAboutOneSide({ side: 'together', id: 'assetId', fields: /^member$/, per: 'basis' });
export const askAboutGatePrices = askAboutOneSide({ side: 'alone', id: 'saleId', fields: /^prices\./, per: 'grade' });
export const askAboutSaleOffer = askAboutOneSide({ side: 'together', id: 'saleId', fields: /^prices\./, per: 'grade' });

/** For a form whose rows have a name and both prices. */
const askAboutRows =
  (fieldsAlone: RegExp, together: string): Ask =>
  (form, visit) => {
    const readRow = (field: string): Prices => ({
      name: readText(form, beside(field, 'name')),
      alone: [readPrice(form, visit, field)],
      together: [readPrice(form, visit, beside(field, together))],
    });
    return askAboutGaps(visit, findFields(form, fieldsAlone).map(readRow));
  };

export const askAboutArticlePrices = askAboutRows(/^article\.priceAlone$/, 'tiers.0.unitPrice');
export const askAboutBudgetLines = askAboutRows(/^lines\.\d+\.alone$/, 'amount');

// A budget line is for all members together. Only at the end is it known how many share it.
export const askAboutCostPerMember: Ask = async (form, visit) => {
  const members = [...form].filter(([name, value]) => name.startsWith('enterpriseIds') && value).length;
  if (members === 0 || readText(form, 'reason')) return [];
  const lines = await loadPrices(visit, readText(form, 'campaignId'));
  const perMember = ({ amount }: Price) => ({ amount: amount / members });
  return askAboutGaps(
    visit,
    lines.map((line) => ({ ...line, together: line.together.map(perMember) })),
  );
};

// The card of a proposal names the joint action or the agreement whose prices an approval accepts.
export const askAboutApprovedPrices: Ask = async (form, visit) => {
  const id = readText(form, 'pricesOf');
  return id ? askAboutGaps(visit, await loadPrices(visit, id)) : [];
};
