// Asks the API what each member's share would be, by the figures typed into the form that records a past joint action.
// `doubts` lists the typed texts that can't be read clearly. An outlay is what a member paid to the supplier.
import { Decimal } from 'decimal.js';
import { graphql } from '../../../api/graphql';
import type { Ask } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { question } from '../../../forms/questions';
import { withoutFields } from '../../../forms/requests';
import { isZero, sum } from '../../../parts/money/amounts';
import { askAboutGaps } from '../../../parts/prices-alone/gaps';
import type { Money } from '../../../texts/formatter';
import { createFigureReader, ignoreRefusedQuery, type Outputs } from '../../../parts/records/live-form';
import type { MemberVisit } from '../../../visit';
import { warnOfThirdPerson } from '../third-person';
import {
  hasFigures,
  listUnsentFields,
  readKind,
  readRows,
  readUnit,
  toSentRows,
  withMemberIds,
  type TypedRow,
} from './typed';
import { loadMemberNames } from '../../../parts/pickers/member-names';
import { readSentPayers, type TypedPayer } from './typed-payers';

const document = graphql(`
  query RecordShares($figures: RecordFiguresInput!, $corrects: ID) {
    recordShares(figures: $figures, corrects: $corrects) {
      enterprise {
        id
      }
      amount {
        amount
        currency
      }
      fee {
        amount
        currency
      }
      tax {
        amount
        currency
      }
      subsidy {
        amount
        currency
      }
      alone {
        amount
        currency
      }
      saved {
        amount
        currency
      }
    }
  }
`);

function readFigures(visit: MemberVisit, form: FormData, rows: readonly TypedRow[]) {
  const kind = readKind(form);
  const unit = readUnit(form);
  const { doubts, day, rate, money, quantity } = createFigureReader(visit);
  const field = (name: string) => (listUnsentFields(form).includes(name) ? '' : readText(form, name).trim());
  const figures = {
    kind,
    happenedAt: day(field('happenedAt.start')) ?? visit.format.now,
    amount: money(field('amount.amount')),
    costs: money(field('costs.amount')),
    tax: money(field('tax.amount')),
    grant: money(field('grant.amount')),
    commission: money(field('commission.amount')),
    purchaseFee: rate(field('purchaseFee.percent')),
    salesTax: rate(field('salesTax.percent')),
    tieBreakAt: field('tieBreakAt') || null,
    priceAlone: money(field('priceAlone.amount'), true),
    rows: rows.filter(hasFigures).map((row) => ({
      enterpriseId: row.enterpriseId,
      usedAt: day(row.day),
      quantity: quantity(row.quantity, unit),
      amount: money(row.amount),
      alone: money(row.alone),
      taxRate: rate(row.taxRate),
    })),
  };
  return { figures, doubts };
}

type Outlays = Awaited<ReturnType<typeof loadOutlays>>;

async function loadShares(visit: MemberVisit, form: FormData, paidBy: Outlays = []) {
  const sentRows = toSentRows(readRows(form), readKind(form));
  const hasNewNames = sentRows.some(({ enterpriseId, name }) => name && !enterpriseId);
  const rows = hasNewNames ? withMemberIds(sentRows, (await loadMemberNames(visit)).members) : sentRows;
  const { figures, doubts } = readFigures(visit, form, rows);
  if (doubts.length > 0 || figures.rows.length === 0) return { rows, figures, doubts, shares: [] };
  const corrects = readText(form, 'corrects') || null;
  const answer = await visit.query(document, { figures: { ...figures, paidBy }, corrects }).catch(ignoreRefusedQuery);
  return { rows, figures, doubts, shares: answer?.recordShares ?? [] };
}

const sumAmounts = (amounts: readonly (Money | null)[]) =>
  Decimal.sum(0, ...amounts.map((money) => money?.amount ?? 0));

/** Gives a payer without an amount the invoice's total. That is zero while the API would refuse the other figures. */
export async function loadPaidAmounts(visit: MemberVisit, form: FormData): Promise<TypedPayer[]> {
  const payers = readSentPayers(form);
  if (payers.every(({ amount }) => amount)) return payers;
  // Without the association's fee, the shares add up to the invoice.
  const { shares } = await loadShares(visit, withoutFields(form, /^purchaseFee\.percent$/));
  const total = sumAmounts(shares.flatMap(({ amount, tax, subsidy }) => [amount, tax, subsidy]));
  return payers.map(({ name, amount }) => ({ name, amount: amount || visit.format.typed(total.toFixed()) }));
}

/** Reads `paidBy`, without the payers whose name or amount is unclear. */
async function loadOutlays(visit: MemberVisit, form: FormData) {
  const payers = await loadPaidAmounts(visit, form);
  if (payers.length === 0) return [];
  const { members } = await loadMemberNames(visit);
  const { money } = createFigureReader(visit);
  return payers.flatMap((payer) => {
    const enterpriseId = members.findId(payer.name);
    const amount = money(payer.amount);
    return enterpriseId && amount ? { enterpriseId, amount } : [];
  });
}

/**
 * Returns the texts that the form shows while the person types, by the ids of their elements: each member's share, the
 * totals, and a warning if the approval will need a third person.
 */
export async function loadOutputs(visit: MemberVisit, form: FormData): Promise<Outputs> {
  // Who paid can decide who gets an odd cent of tax. That does not apply under OUTSIDE, where nothing is owed.
  const paidBy = form.get('settlement') === 'OUTSIDE' ? [] : await loadOutlays(visit, form);
  const calculated = await loadShares(visit, form, paidBy);
  const partyMember = readText(form, 'partyMember').trim();
  const warning = await warnOfThirdPerson(visit, {
    figures: calculated.shares.length > 0 ? { ...calculated.figures, paidBy } : null,
    settlement: form.get('settlement') === 'BILLED' ? 'BILLED' : 'OUTSIDE',
    partyName: readText(form, 'partyName'),
    partyMemberId: (partyMember && (await loadMemberNames(visit)).members.findId(partyMember)) || null,
    corrects: readText(form, 'corrects') || null,
  }).catch(ignoreRefusedQuery);
  return { ...describeShares(visit, form, calculated), ...(warning && { 'third-person': warning }) };
}

type Calculated = Awaited<ReturnType<typeof loadShares>>;

/** Writes each member's figures into the output `share-<row>` of its first row, and their sums into `shares`. */
function describeShares({ t, format }: MemberVisit, form: FormData, { rows, doubts, shares }: Calculated): Outputs {
  const kind = readKind(form);
  if (doubts[0]) return { shares: format.refusal(doubts[0]) };
  if (shares.length === 0) return rows.some(hasFigures) ? { shares: t('recorded.form.notCalculated') } : {};
  const describe = (parts: typeof shares, of: 'one' | 'all') => {
    const sayTotal = (field: 'amount' | 'fee' | 'tax' | 'saved') => {
      const total = sum(parts.flatMap((part) => part[field] ?? []));
      if (!total || (field === 'tax' && isZero(total))) return [];
      const name = field === 'saved' && of === 'all' ? 'membersSaved' : field;
      return t(`recorded.form.share.${name}`, {
        kind,
        amount: of === 'all' ? format.money(total) : format.exact(total),
      });
    };
    return (['amount', 'fee', 'tax', 'saved'] as const).flatMap(sayTotal).join(' · ');
  };
  const ofMembers = shares.map((share) => {
    const firstRow = rows.findIndex(({ enterpriseId }) => enterpriseId === share.enterprise?.id);
    return [`share-${firstRow}`, describe([share], 'one')] as const;
  });
  const figures = describe(shares, 'all');
  return { ...Object.fromEntries(ofMembers), shares: t('recorded.form.allShares', { count: shares.length, figures }) };
}

/** A total below the rows is shared as a discount, but may be a typing mistake. */
export const askAboutDiscount: Ask = async (form, visit) => {
  const { figures, shares } = await loadShares(visit, form);
  const { amount, grant, rows: filledRows } = figures;
  if (!amount || shares.length === 0) return [];
  const difference = sumAmounts([grant, ...filledRows.map((row) => row.amount)]).minus(amount.amount);
  if (difference.lte(0)) return [];
  const discount = visit.format.money({ ...amount, amount: difference.toFixed() });
  return [question('TOTAL_BELOW_ROWS', `discount:${difference.toFixed()}`, { discount }, 'amount.amount')];
};

/** Catches the price of a sack that was entered for one kilo, and a cost with a zero too many. */
export const askAboutPriceAlone: Ask = async (form, visit) => {
  const shares = (await loadShares(visit, form)).shares.filter(({ alone }) => alone);
  const alone = { amount: sumAmounts(shares.map((share) => share.alone)).toNumber(), path: 'priceAlone.amount' };
  const together = { amount: sumAmounts(shares.flatMap(({ amount, subsidy }) => [amount, subsidy])).toNumber() };
  const isSale = readKind(form) === 'SALE';
  const name = readText(form, 'title');
  return askAboutGaps(visit, [{ name, alone: [alone], together: [together], isSale, isLossDoubtful: true }]);
};
