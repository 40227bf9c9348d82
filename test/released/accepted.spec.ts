import { readFileSync } from 'node:fs';
import { join } from 'node:path';

it('Each accepted difference has its new value in `now`, or says in `unpinned` why it has none', () => {
  const entries = JSON.parse(readFileSync(join(__dirname, 'accepted.json'), 'utf8')) as object[];
  // An entry without a value would also accept an emptied list, or any other wrong result.
  expect(entries.filter((entry) => !('now' in entry || 'unpinned' in entry))).toEqual([]);
});
