import { openDatabase } from '@jointly/sqlite';
import { defineProjection, type Recorded } from '../projection';
import { documents, rows, wholeAssociation, type Writers } from '../tables';
import { numbers } from '../testing/fixture-log';
import { Folding } from './folding';
import { createTables } from './projection-file';

type Item = { readonly party: string; readonly minor: number };

const tables = {
  items: documents<Item, 'party' | 'minor'>({ columns: { party: 'party', minor: 'minor' } }),
  lines: rows<{ minor: number }>({ columns: ['minor'], indexes: [] }),
};

type Write = (writers: Writers<typeof tables>) => void;

/** The data of each event is the function that folds it. */
const scripted = defineProjection({
  name: 'scripted',
  foldVersion: 1,
  categories: ['script'],
  tables,
  fold: ({ data }: Recorded, writers) => (data as unknown as Write)(writers),
  totals: { items: () => undefined },
});

function openFolding() {
  const statements: string[] = [];
  const database = openDatabase(':memory:', { verbose: (sql) => statements.push(String(sql)) });
  createTables(database, scripted, { logId: '', restoreEpoch: 0, clock: 'wall' });
  const folding = new Folding(database, scripted);
  const fold = (data: Write, association = 'reop'): void =>
    folding.fold([{ category: 'script', event: { association, sequence: 1, data } as unknown as Recorded }]);
  /** Returns the statements that ran. */
  const commit = (write: Write, association?: string): string[] => {
    statements.length = 0;
    fold(write, association);
    folding.flush();
    folding.afterCommit();
    return [...statements];
  };
  return { folding, fold, commit, select: (sql: string) => database.prepare(sql).raw().all() };
}

describe('Appended rows', () => {
  it('share few statements, and keep their order', () => {
    const { commit, select } = openFolding();
    expect(commit(({ lines }) => numbers(40).forEach((minor) => lines.append({ minor })))).toHaveLength(3);
    expect(select('SELECT minor FROM lines').flat()).toEqual(numbers(40));
  });

  it('keep their association, and can be amended while they wait', () => {
    const { fold, commit, select } = openFolding();
    for (const association of ['samara', 'reop']) fold(({ lines }) => lines.append({ minor: 1 }), association);
    commit(({ lines }) => lines.amend({ minor: 1 }, () => ({ minor: 2 })));
    expect(select('SELECT association, minor FROM lines').flat()).toEqual(['samara', 1, 'reop', 2]);
  });

  it('are not written after a rollback', () => {
    const { folding, fold, commit } = openFolding();
    fold(({ lines }) => lines.append({ minor: 1 }));
    folding.afterRollback();
    expect(commit(() => undefined)).toEqual([]);
  });
});

describe('A document', () => {
  const item = { party: 'mill', minor: 1 };

  it('is changed by one statement, which sets only the columns that differ', () => {
    const { commit, select } = openFolding();
    commit(({ items }) => items.put('a', item));
    for (const minor of [2, 1]) {
      expect(commit(({ items }) => items.update('a', { minor }))).toEqual([expect.not.stringContaining('"party" =')]);
      expect(select('SELECT party, minor FROM items')).toEqual([['mill', minor]]);
    }
  });

  it('is made once, although a fold and a total read it', () => {
    const { fold, commit } = openFolding();
    const make = jest.fn(() => item);
    fold(({ items }) => items.putLazily('a', make));
    commit(({ items }) => items.get('a'));
    expect(make).toHaveBeenCalledTimes(1);
  });

  it('has a row for each association and id', () => {
    const { commit, select } = openFolding();
    commit(({ items }) => [wholeAssociation, '', 'a/b', ['a', 'b']].forEach((id) => items.put(id, item)));
    commit(({ items }) => items.put('a/b', item), 'samara');
    expect(select('SELECT key FROM items ORDER BY key').flat()).toEqual(['reop', 'reop/', 'reop/a/b', 'samara/a/b']);
  });

  it('is read from the file again after many others', () => {
    const { commit, select } = openFolding();
    commit(({ items }) => numbers(5_001).forEach((id) => items.put(`${id}`, item)));
    expect(commit(({ items }) => items.update('1', { minor: 2 }))).toHaveLength(2);
    expect(select(`SELECT party, minor FROM items WHERE key = 'reop/1'`)).toEqual([['mill', 2]]);
  });
});
