// Collects the CSV files of an archive, which another installation can import. It writes parties, days and amounts in
// the same way in all of them.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk, memoize } from 'es-toolkit';
import { localTime } from '@jointly/domain';
import { formatMoney, money, type Instant } from '@jointly/kernel';
import type { AssociationDocument } from '@jointly/read-models';
import { writeCsvRow, type SheetRow } from '@jointly/tables';

/** After this many rows, the work pauses so that the server can answer other requests. */
export const rowsAtOnce = 500;

/** Amounts always have a decimal point, since the language of the page that will import them is unknown. */
const writeRow = (row: SheetRow): string => writeCsvRow(row, '.');

export class ArchiveLists {
  readonly files: { name: string; text: string }[] = [];
  /** The rows of the file `not-imported`, which lists what can't be moved by an import. */
  readonly notImported: SheetRow[] = [];
  /** The ids of the parties that a row names. */
  readonly namedIds = new Set<string>();
  readonly day = memoize((at: Instant) => localTime(at, this.association.timeZone).toPlainDate().toString());

  /** @param names the name and the member number of each party, by its id */
  constructor(
    readonly association: AssociationDocument,
    private readonly names: ReadonlyMap<string, readonly string[]>,
  ) {}

  /** Returns two cells, with a name and a member number. They are empty for the book's own account. */
  party(id: string): readonly string[] {
    this.namedIds.add(id);
    return this.names.get(id) ?? ['', ''];
  }

  /** Three decimals get a fourth, since "1.250" could be read as 1250, and "1.2500" can't. */
  amount(minor: number) {
    return { amount: formatMoney(money(minor, this.association.currency)).replace(/\.\d{3}$/, '$&0') };
  }

  /** Adds an amount to the file `not-imported`. */
  note(what: string, details: string, minor: number, partyId = '', day = ''): void {
    this.notImported.push([what, details, ...this.party(partyId), day, this.amount(minor)]);
  }

  /** Adds as many numbered files as the import's limit on rows needs. The rows of a group stay in one file. */
  async add(name: string, head: SheetRow, groups: readonly SheetRow[][], mostRows = Infinity): Promise<void> {
    const parts: SheetRow[][] = [];
    for (const group of groups) {
      const part = parts.at(-1);
      if (part && part.length + group.length <= mostRows) part.push(...group);
      else parts.push([...group]);
    }
    for (const [index, rows] of parts.entries()) {
      // Without the byte-order mark, Excel misreads accents.
      let text = `\uFEFF${writeRow(head)}`;
      for (const batch of chunk(rows, rowsAtOnce)) text += await nextTurn(batch.map(writeRow).join(''));
      this.files.push({ name: index > 0 ? `${name}-part-${index + 1}.csv` : `${name}.csv`, text });
    }
  }
}
