import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allAggregates, carriedAccount, type OpenAccount } from '@jointly/domain';
import type { RecordedEvent } from '@jointly/kernel';
import { History } from '../history';
import { carriedCategories, stateForm } from './opening';

interface Golden {
  readonly version: number;
  /** By category: the names of the fields of its states, and the events of some streams. */
  readonly categories: Readonly<Record<string, { readonly fields: string; readonly events: RecordedEvent[] }>>;
}

const file = join(__dirname, '../../../../test/storage/golden-snapshots/openingStates.json');
const golden = JSON.parse(readFileSync(file, 'utf8')) as Golden;

/** The names of the fields, at any depth, of all the states that these events lead to. */
function listFields(events: readonly RecordedEvent[]): string {
  const history = new History();
  // If every id is named, an account is carried over with all that an opening value can hold.
  const named = new Set(JSON.stringify(events).match(/[\w-]+/g));
  const states = events.map((event) => {
    const { after } = history.add(event);
    return stateForm.toJson(event.stream.startsWith('account-') ? carriedAccount(after as OpenAccount, named) : after);
  });
  const names = JSON.stringify(states).match(/(?<=")[a-z][a-zA-Z]*(?=":)/g);
  return [...new Set(names)].sort().join(' ');
}

describe('The format version of the opening states in an audit export', () => {
  // Red? Then earlier exports hold states with other fields. If the fold or a figure can't do without a new field, raise
  // the version of `stateForm`. Then write version and fields into the file anew; its events stay.
  it.each(Object.entries(golden.categories))(
    'must be raised when the event fields of %s change',
    (_category, { fields, events }) => {
      expect({ version: stateForm.version, fields: listFields(events) }).toEqual({ version: golden.version, fields });
    },
  );

  it('is guarded by a recorded sample for each kind of stream whose state has no version of its own', () => {
    const unversioned = allAggregates.filter(({ category, snapshot }) => carriedCategories.has(category) && !snapshot);
    expect(Object.keys(golden.categories)).toEqual(unversioned.map(({ category }) => category).sort());
  });
});
