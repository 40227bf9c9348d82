// Somebody who asks to join is shown four digits. An officer approves such requests in one form, by typing each
// person's digits beside their name. This file prepares that form for the mutation `decide`, and words its refusals.
import type { Check, FormDeclaration } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { refuse } from '../../forms/refuse';
import { toForm } from '../../forms/requests';
import { findRowPrefix } from '../../forms/rows';
import { unclear } from '../../texts/typed';

/** Leaves out the people whose number the officer does not have yet. Other forms of `decide` stay as they are. */
export const keepRowsWithNumber: Check = (form) => {
  const numberFields = [...form.keys()].filter((name) => /^each\.decisions\.\d+\.number$/.test(name));
  const emptyRows = new Set(numberFields.filter((name) => !readText(form, name).trim()).map(findRowPrefix));
  if (emptyRows.size === 0) return form;
  if (emptyRows.size === numberFields.length) return refuse('NO_JOIN_NUMBER', null);
  return toForm([...form].filter(([name]) => !emptyRows.has(findRowPrefix(name))));
};

/** Replaces the API's general refusal of a number with a text that says what is wrong, and how many tries are left. */
export const rewordWrongNumber: NonNullable<FormDeclaration['reword']> = (refusal) => {
  if (refusal.code !== 'INVALID_INPUT' || !refusal.path?.endsWith('.number')) return refusal;
  const triesLeft = refusal.values?.find(({ name }) => name === 'triesLeft')?.text;
  if (triesLeft === undefined) return { ...refusal, ...unclear('NOT_A_JOIN_NUMBER', {}) };
  return { ...refusal, ...unclear(triesLeft === '0' ? 'LAST_JOIN_NUMBER' : 'WRONG_JOIN_NUMBER', { triesLeft }) };
};
