import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allRefusals } from '@jointly/domain';
import { refusalCatalogue } from './refusal-catalogue';

const page = readFileSync(join(__dirname, '../../../../docs/reference/errors.md'), 'utf8');

it('docs/reference/errors.md ends with the list of all refusals (if it does not: npm run generated)', () => {
  expect(page.slice(page.indexOf('## Refusals\n'))).toBe(refusalCatalogue(allRefusals));
});
