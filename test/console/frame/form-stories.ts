// Many stories meet the same form, each with other data. form-stories.json names the one spec that checks it. So each
// form is checked once, and always on the same data, whichever specs run and in whatever order.
import { readFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { once } from 'es-toolkit';

const readJson = (name: string): unknown => JSON.parse(readFileSync(`test/console/frame/${name}`, 'utf8'));

/** The forms that each spec checks. A form has the name of its mutation, and a spec that of its path. */
export const readFormsBySpec = once(() => readJson('form-stories.json') as Record<string, string[]>);

/** The forms for which no spec is named, since they need a stage, a role or an input that few stories have. */
export const readUnreachedForms = once(() => readJson('unreached-forms.json') as string[]);

export const listAllListedForms = once(() => [...Object.values(readFormsBySpec()).flat(), ...readUnreachedForms()]);

export const listFormsOf = (spec: string): string[] => readFormsBySpec()[spec] ?? [];

/** A spec checks the forms that are listed for it. A new form is checked by every spec that meets it. */
export const isCheckedBy = (spec: string, mutation: string): boolean =>
  listFormsOf(spec).includes(mutation) || !listAllListedForms().includes(mutation);

export const nameOfRunningSpec = (): string => relative('.', expect.getState().testPath!).replaceAll(sep, '/');
