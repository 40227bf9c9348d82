// Asks about a credit that does not fit the returned goods, and about free goods that a count seems to leave out.
// The figures only decide whether to ask, so plain numbers are exact enough.
import { sumBy } from 'es-toolkit';
import { currencyDigits } from '@jointly/kernel';
import { readTypedFigure, type Expectation } from '../../forms/far-off';
import { parsedField, readText } from '../../forms/form-text';
import { question, type Ask, type Question } from '../../forms/questions';
import type { Visit } from '../../visit';
import { purchasePricesDocument, roundPricesDocument } from './prices.query';

/** The share of the goods' value by which a credit may differ without a question. */
const tolerance = 0.1;

/** An empty or unclear figure counts as zero. The API says what is wrong with it. */
function readNumber(form: FormData, name: string, { format }: Visit): number {
  const figure = readTypedFigure(form, name, format);
  return typeof figure === 'string' ? Number(figure) : 0;
}

const listFields = (form: FormData, pattern: RegExp): string[] => [...form.keys()].filter((name) => pattern.test(name));

const readArticle = (form: FormData, quantityField: string): string =>
  readText(form, quantityField.replace(/quantity$/, 'article'));

function askAboutCredit(form: FormData, visit: Visit, field: string, value: number, currency: string): Question[] {
  const path = `${field}.amount`;
  const credit = readNumber(form, path, visit);
  const isFarOff = credit > 0 && value > 0 && Math.abs(credit - value) > value * tolerance;
  if (!isFarOff) return [];
  const write = (amount: number) => visit.format.money({ amount: amount.toFixed(currencyDigits(currency)), currency });
  const values = { label: visit.t('invoices.kind.CREDIT_NOTE'), figure: write(credit), expected: write(value) };
  return [question('FIGURE_FAR_OFF', `${path}=${value}:${credit}`, values, path)];
}

export const askAboutPurchaseCredit: Ask = async (form, visit) => {
  const returned = sumBy(listFields(form, /^returned\.\d+\.quantity\.value$/), (name) => readNumber(form, name, visit));
  if (returned === 0) return [];
  const { bulkPurchase: purchase } = await visit.query(purchasePricesDocument, { id: readText(form, 'purchaseId') });
  if (!purchase) return [];
  const papers = (purchase.invoices ?? []).filter((paper) => !paper.voided && !paper.awaitsApproval && !paper.returned);
  const goods = papers.flatMap(({ lines }) => lines).filter(({ kind }) => kind === 'GOODS');
  const paidQuantity = sumBy(purchase.deliveries ?? [], ({ quantity, freeQuantity, inspection }) =>
    Math.min(Number(inspection?.accepted.value ?? 0), Number(quantity.value) - Number(freeQuantity?.value ?? 0)),
  );
  const value = sumBy(goods, ({ amount }) => Number(amount.amount)) * Math.min(1, returned / paidQuantity);
  return askAboutCredit(form, visit, 'lines.0.amount', value, purchase.currency);
};

export const askAboutRoundCredit: Ask = async (form, visit) => {
  const fields = listFields(form, /^returned\.\d+\.quantity$/);
  if (fields.length === 0) return [];
  const ids = { id: readText(form, 'roundId'), credits: readText(form, 'credits') || null };
  const { orderRound: round } = await visit.query(roundPricesDocument, ids);
  if (!round) return [];
  const value = sumBy(fields, (name) => {
    const line = round.invoiceDraft?.lines.find(({ article }) => article.code === readArticle(form, name));
    if (!line) return 0;
    const price =
      Number(line.unitPrice.amount) * (1 + Number(line.taxRate)) + Number(line.article.deposit?.amount ?? 0);
    return price * readNumber(form, name, visit);
  });
  return askAboutCredit(form, visit, 'total', value, round.currency);
};

/** Free goods are a part of the count. If that is just what was ordered, they were probably not added. */
function askAboutCount(form: FormData, visit: Visit, freeField: string, countField = ''): Question[] {
  const free = readNumber(form, freeField, visit);
  if (free <= 0) return [];
  const count = readNumber(form, countField, visit);
  const expectations = form.getAll('expected').map((json) => parsedField(json) as Expectation);
  const ordered = expectations.find(({ name }) => name === countField)?.figures[''];
  if (count !== Number(ordered)) return [];
  const { format } = visit;
  const values = { counted: format.number(count), free: format.number(free), sum: format.number(count + free) };
  return [question('FREE_NOT_ADDED', `${freeField}=${count}:${free}`, values, freeField)];
}

export const askAboutFreeDelivery: Ask = (form, visit) =>
  askAboutCount(form, visit, 'freeQuantity.value', 'quantity.value');

export const askAboutFreeArticles: Ask = (form, visit) => {
  const countFields = new Map(
    listFields(form, /^lines\.\d+\.quantity$/).map((name) => [readArticle(form, name), name]),
  );
  return listFields(form, /^freeGoods\.\d+\.quantity$/).flatMap((name) =>
    askAboutCount(form, visit, name, countFields.get(readArticle(form, name))),
  );
};
