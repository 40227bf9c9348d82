import { existsSync } from 'node:fs';
import { declaredForms } from '../../../apps/console/src/pages';
import { listAllListedForms, readFormsBySpec } from './form-stories';

// To list a new form, add it to form-stories.json under a spec that opens its page, or a page that has it in a menu.
test('Each form is listed once, with the spec that checks it or as not reached', () => {
  expect(listAllListedForms().toSorted()).toEqual([...declaredForms.keys()].toSorted());
});

test('Each spec that checks forms runs in CI', () => {
  const specs = Object.keys(readFormsBySpec());
  expect(specs.filter((spec) => !spec.endsWith('.slow.spec.ts') || !existsSync(spec))).toEqual([]);
});
