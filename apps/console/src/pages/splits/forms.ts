// Declares what the server does with the form for sharing an expense that one member paid before it calls the API.
// `checks` can change or refuse a form. `questions` ask the person to confirm something. `unguarded` says why a form is
// not merged with what others have changed meanwhile. See forms/define-form.ts.
import { defineForm, type Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { refuse } from '../../forms/refuse';
import { toForm } from '../../forms/requests';
import { wantsSecondOne } from '../../forms/sent-before';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { unclear } from '../../texts/typed';
import { askAboutShopPrice } from './shares';
import { hasFigure, readRows } from './typed';
import { rewordByField } from '../../forms/reword';

/** The API's limit for one split. */
const mostMembers = 30;

/** Refuses a member that was searched for or has a figure, but is not ticked. The others would pay its share. */
const requireTicks: Check = (form) => {
  if (!form.has('listed')) return form;
  if (readText(form, 'search').trim()) return refuse('SPLIT_SEARCH_OPEN', 'search');
  const rows = readRows(form);
  const index = rows.findIndex((row) => !row.isTicked && hasFigure(row));
  const field = rows[index]?.amount ? 'amount' : 'quantity';
  if (index >= 0) return refuse('SPLIT_NOT_TICKED', `rows.${index}.${field}`);
  const ticked = rows.filter(({ isTicked }) => isTicked);
  if (ticked.length > mostMembers) return unclear('SPLIT_TOO_MANY', { most: String(mostMembers) });
  return ticked.some(({ id }) => id !== form.get('enterpriseId')) ? form : unclear('SPLIT_WITH_NOBODY', {});
};

/**
 * Gives each ticked row without a figure one share, since it would not be sent otherwise. Without `allowsDuplicate`,
 * the API would answer a repeat as if it had been saved. Returns a copy, so that a refused form comes back as typed.
 */
const completeRequest: Check = (form) => {
  const request = toForm([...form, ['allowsDuplicate', String(wantsSecondOne(form))]]);
  for (const [index, row] of readRows(form).entries())
    if (row.isTicked && !hasFigure(row)) request.set(`rows.${index}.quantity`, '1');
  return request;
};

const reword = rewordByField({
  happenedAt: 'SPLIT_TOO_OLD',
  rows: 'SPLIT_SUM',
  shopPrice: 'SPLIT_SHOP_PRICE',
  tax: 'SPLIT_TAX',
});

export const splitForms = [
  defineForm('splitExpense', {
    unguarded: 'confirmsShown',
    checks: [requireTicks, completeRequest, citeEarlierPaper],
    questions: [askAboutShopPrice],
    reword,
  }),
];
