// The driver checks the forms that a story meets: each must be guarded against concurrent edits, and must not give a
// server error if fields are missing. The checks send trials, which save nothing, so the story does not notice them.
// frame/form-stories.ts says which spec checks which form.
import { difference, intersection } from 'es-toolkit';
import { declaredForms } from '../../../apps/console/src/pages';
import { firstOfEachKind } from '../../support/harness/crawl';
import { isLongRun } from '../../support/harness/long-run';
import type { Browsing } from '../../support/harness/sign-in';
import { serversWithTrials, trialHeader } from '../../support/harness/trials';
import { isCheckedBy, listFormsOf, nameOfRunningSpec, readUnreachedForms } from '../frame/form-stories';
import { newFormFinder, type Form } from '../frame/found-forms';
import { findGuardFaults } from '../frame/guard-faults';
import { eachIdAndTheRest, findFaultsOfMissingFields } from '../frame/missing-fields';

/** Sends a request as the person who has the page open. */
type Request = (address: URL, form: FormData | URLSearchParams | undefined, headers: object) => Promise<Response>;

/** Benches use the driver too. They run without Jest, and check no forms. */
const spec = typeof afterAll === 'function' ? nameOfRunningSpec() : undefined;

// Jest loads this file anew for each spec, so no spec's checks depend on those of another.
const findNewForms = newFormFinder();
const isNewMenuEntry = firstOfEachKind((name) => name);
const isFirstReport = firstOfEachKind((mutation) => mutation);
const checkedMutations = new Set<string>();
const faults: string[] = [];

const isDue = (mutation: string): boolean => spec !== undefined && isCheckedBy(spec, mutation);

const listUnmetForms = (): string[] => (spec ? difference(listFormsOf(spec), [...checkedMutations]) : []);

if (spec) {
  afterEach(() => expect({ faultsOfForms: faults.splice(0) }).toEqual({ faultsOfForms: [] }));
  // Only CI is sure to play all stories of the spec. The long run may play others, and `jest -t` may leave some out.
  afterAll(() => {
    const unmet = process.env['CI'] && !isLongRun ? listUnmetForms() : [];
    if (unmet.length > 0)
      throw new Error(
        `This spec no longer meets ${unmet.join(', ')}. Name another spec for that in form-stories.json.`,
      );
  });
}

/** Checks the forms on a page, and those behind the entries of its menus, unless this spec has checked them before. */
export async function checkNewForms(address: URL, html: string, request: Request): Promise<void> {
  if (!spec || !serversWithTrials.has(address.origin)) return;
  // A refused form shows what was typed, and no longer the values with which it begins.
  if (html.includes('role="alert"')) return;
  const open: Browsing = (path, form) => request(new URL(path, address), form, { [trialHeader]: 'true' });
  await checkFormsOn(address.pathname + address.search, html, open);
  for (const path of listNewMenuEntries(html)) await checkFormsOn(path, await (await open(path)).text(), open);
}

/** Most entries of menus are named after their mutation. Any form may be behind the others. */
const mayHaveDueForm = (entry: string): boolean =>
  declaredForms.has(entry) ? isDue(entry) && !checkedMutations.has(entry) : listUnmetForms().length > 0;

/** An entry of a menu is a link such as "/village/rounds/round_1?form=skipRoundOrder". */
function listNewMenuEntries(html: string): string[] {
  return [...html.matchAll(/ href="(\/[^"#]*[?;]form=(\w+)[^"#]*)/g)]
    .filter(([, , name = '']) => mayHaveDueForm(name) && isNewMenuEntry(name))
    .map(([, path = '']) => path.replaceAll('&amp;', '&'));
}

/** Says so if this spec could check a form that no spec checks. */
function reportUnreached(mutations: readonly string[]): void {
  for (const mutation of intersection(mutations, readUnreachedForms()).filter((name) => isFirstReport(name)))
    process.stderr.write(`${spec} meets ${mutation}. Move it from unreached-forms.json to form-stories.json.\n`);
}

async function checkFormsOn(path: string, text: string, open: Browsing): Promise<void> {
  const mutations: string[] = text.match(/(?<= name="do" value=")\w+/g) ?? [];
  reportUnreached(mutations);
  if (!mutations.some(isDue)) return;
  for (const form of findNewForms({ path, text, open }))
    if (form.mutation && isDue(form.mutation)) await checkForm(form);
}

/** A mutation can have several forms, as to enter and to correct. Only the first is sent with missing fields. */
async function checkForm(form: Form): Promise<void> {
  const isFirst = !checkedMutations.has(form.mutation);
  checkedMutations.add(form.mutation);
  faults.push(...(await findGuardFaults(form)));
  if (isFirst) faults.push(...(await findFaultsOfMissingFields([form], eachIdAndTheRest)));
}
