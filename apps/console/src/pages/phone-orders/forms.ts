// Prepares the grid for the API: it drops the empty rows, and finds the members and articles that were typed by name.
import { difference, uniqBy } from 'es-toolkit';
import { defineForm, type Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { toForm } from '../../forms/requests';
import { unclear } from '../../texts/typed';
import { loadChoices, type Choices } from './query';
import { isFilled, listPaths } from './typed';
import { askAboutPhonePromises } from '../../parts/joint-actions/sale-target';

const refuseAt = (path: string, code: Parameters<typeof unclear>[0], name = '') => ({
  ...unclear(code, { name }),
  path,
});

/** Sets the id that a typed name stands for, unless one of the suggestions was chosen. Returns what is wrong. */
function resolveName(form: FormData, path: string, field: string, findId: (typed: string) => string | undefined) {
  const name = readText(form, `${path}.name`).trim();
  const id = findId(name) ?? readText(form, `${path}.${field}`);
  form.set(`${path}.${field}`, id);
  form.delete(`${path}.name`);
  if (!id) return refuseAt(`${path}.name`, 'PHONE_NAME_UNKNOWN');
  return isFilled(form, path) ? undefined : refuseAt(`${path}.name`, 'PHONE_FIGURE_MISSING', name);
}

function resolveRow(form: FormData, path: string, { members, findArticle }: Choices) {
  const lines = listPaths(form, `${path}.lines`).filter((line) => isFilled(form, line));
  const refusals = [
    resolveName(form, path, 'enterpriseId', (name) => members.findId(name)),
    ...lines.map((line) => resolveName(form, line, 'article', findArticle)),
  ];
  form.set(`${path}.about`, members.findName(readText(form, `${path}.enterpriseId`)) ?? '');
  return refusals;
}

/** A member has one answer, so nothing is saved until the officer says which row is right. Bookings can be several. */
function findRepeatedMember(form: FormData, rows: readonly string[]) {
  const answers = rows.filter((path) => !form.has(`${path}.start.at`));
  const [repeated] = difference(
    answers,
    uniqBy(answers, (path) => readText(form, `${path}.enterpriseId`)),
  );
  return repeated ? refuseAt(`${repeated}.name`, 'PHONE_NAME_TWICE', readText(form, `${repeated}.about`)) : undefined;
}

const prepareRows: Check = async (typed, visit) => {
  const rows = listPaths(typed, 'rows').filter((path) => isFilled(typed, path));
  if (rows.length === 0) return refuseAt('rows', 'PHONE_ROWS_EMPTY');
  const isSent = (name: string) => !name.startsWith('rows.') || rows.some((path) => name.startsWith(`${path}.`));
  const form = toForm([...typed].filter(([name]) => isSent(name)));
  const choices = await loadChoices(visit, readText(form, 'actionId'));
  return (
    rows.flatMap((path) => resolveRow(form, path, choices)).find(Boolean) ?? findRepeatedMember(form, rows) ?? form
  );
};

export const phoneOrderForms = [
  defineForm('recordPhoneOrders', {
    unguarded: 'addsEntry',
    checks: [prepareRows],
    questions: [askAboutPhonePromises],
  }),
];
