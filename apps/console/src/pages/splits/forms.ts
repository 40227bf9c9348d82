// Declares what the server does with the form for sharing an expense that one member paid before it calls the API.
// `checks` can change or refuse a form. `questions` ask the person to confirm something. `unguarded` says why a form is
// not merged with what others have changed meanwhile. See forms/define-form.ts.
import { isAccountOrPhone } from '@jointly/kernel';
import { defineForm, type Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { refuse } from '../../forms/refuse';
import { toForm } from '../../forms/requests';
import { wantsSecondOne } from '../../forms/sent-before';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { unclear } from '../../texts/typed';
import { askAboutShopPrice } from './shares';
import { hasFigure, isRefundAsPaid, readRows } from './typed';
import { rewordByField } from '../../forms/reword';
import { unpackChecks } from './check';

/** The API's limit for one split. */
const mostMembers = 30;

/** Refuses a member that was searched for or has a figure, but is not ticked. The others would pay its share. */
const requireTicks: Check = (form) => {
  if (!form.has('listed')) return form;
  if (readText(form, 'search').trim()) return refuse('SPLIT_SEARCH_OPEN', 'search');
  const rows = readRows(form);
  const index = rows.findIndex((row) => !row.isTicked && hasFigure(row));
  const field = (['amount', 'extra'] as const).find((name) => rows[index]?.[name]) ?? 'quantity';
  if (index >= 0) return refuse('SPLIT_NOT_TICKED', `rows.${index}.${field}`);
  const ticked = rows.filter(({ isTicked }) => isTicked);
  if (ticked.length > mostMembers) return unclear('SPLIT_TOO_MANY', { most: String(mostMembers) });
  return ticked.some(({ id }) => id !== form.get('enterpriseId')) ? form : unclear('SPLIT_WITH_NOBODY', {});
};

/** Under the rule `splitsAtOnce`, any other text about where to pay would make the split wait for an officer. */
const requireSoundEntry: Check = (form, { who }) => {
  if (isRefundAsPaid(form)) return refuse('SPLIT_REFUND', 'paid');
  const payTo = readText(form, 'payTo').trim();
  const isUnsound = payTo && who.association?.rules?.splitsAtOnce && !isAccountOrPhone(payTo);
  return isUnsound ? refuse('SPLIT_ACCOUNT', 'payTo') : form;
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

const rewordField = rewordByField({
  happenedAt: 'SPLIT_TOO_OLD',
  refund: 'SPLIT_REFUND_TOO_HIGH',
  rows: 'SPLIT_SUM',
  'rows.enterpriseId': 'SPLIT_REFUSED',
  'rows.extra': 'SPLIT_EXTRA',
  shopPrice: 'SPLIT_SHOP_PRICE',
  tax: 'SPLIT_TAX',
});

/** If the members' figures don't fit the total, the last one that was typed is marked. */
const reword: typeof rewordField = (refusal, form) => {
  const reworded = rewordField(refusal, form);
  const rows = readRows(form);
  const index = rows.findLastIndex(({ amount, extra }) => amount || extra);
  if (refusal.path !== 'rows' || index < 0) return reworded;
  return { ...reworded, path: `rows.${index}.${rows[index]?.amount ? 'amount' : 'extra'}` };
};

export const splitForms = [
  defineForm('splitExpense', {
    unguarded: 'confirmsShown',
    checks: [requireSoundEntry, requireTicks, completeRequest, citeEarlierPaper],
    questions: [askAboutShopPrice],
    reword,
  }),
  defineForm('checkSplit', { unguarded: 'confirmsShown', checks: [unpackChecks] }),
];
