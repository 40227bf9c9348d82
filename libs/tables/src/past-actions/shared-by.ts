// Reads a list that has a row for each action, and names its participants in one cell or not at all.
// That cell is in the column `sharedBy`. `outlays` are columns with what one member paid, such as "Paid by Alder".
// `findExceptions` gives ["Cedar"] for "All but Cedar", an empty list for "All", and undefined for plain names.
import { memoize, once, uniq, uniqBy } from 'es-toolkit';
import { wordsOf } from '../headings';
import type { FigureCells } from './figure-cells';
import { sumOf } from './figures';
import { readListedShares } from './listed-shares';
import {
  sharingGroups,
  type Figures,
  type Line,
  type Part,
  type PastActionsKnown,
  type RowFigures,
  type Table,
} from './meanings';
import { getNameLists } from './name-lists';
import { memberReader, readAllNames } from './names';
import { askForFigure, toSubject } from './subjects';
import { toEqualShares } from './ticks';
import { isPerUnit } from './units';
import { requireOwner, type MemberColumn } from './unknown-columns';
import { mentions } from './words';

interface Participant extends Part {
  readonly name: string;
}

const identify = ({ memberId, name }: Participant): string => memberId ?? wordsOf(name);

const asParticipants = (line: Line, payers: readonly Part[]): Participant[] =>
  payers.map(({ memberId }) => ({ memberId, name: line.text('payer') }));

export class SharedByReader {
  private readonly names;
  private readonly readMember;
  private readonly listNames = once(() => {
    const texts = this.lines.flatMap((line) => [line.text('payer'), line.text('sharedBy')]);
    return uniq(texts.flatMap((text) => this.names.findExceptions(text) ?? this.names.split(text)));
  });
  /**
   * Lists everybody that any row or column names. It throws while a name is unclear, so it can't use `once`, which
   * would return undefined at the next call.
   */
  private readonly listNamed = memoize((): Participant[] => {
    const payers = this.outlays.map(({ owner, index }) => ({ ...requireOwner(owner), name: `${index}` }));
    return uniqBy([...this.readNames(this.listNames()), ...payers], identify);
  });
  private readonly findRowPaidBy = memoize((name: string) =>
    this.lines.find((line) => wordsOf(line.text('payer')) === wordsOf(name)),
  );

  /** @param lines the rows of all actions, also those that are left out */
  constructor(
    private readonly table: Table,
    private readonly known: PastActionsKnown,
    private readonly cells: FigureCells,
    private readonly lines: readonly Line[],
    private readonly outlays: readonly MemberColumn[],
  ) {
    this.names = getNameLists(known);
    this.readMember = memberReader(known, table.report);
  }

  /**
   * Reads a row's parts. "Alder, Birch" gives each a quantity of 1, which is one share. "Alder 60, Birch 30" gives
   * amounts. For "All" or an empty cell, the person says who is meant.
   */
  read = (line: Line, payers: readonly Part[]): RowFigures => {
    const read = this.cells.readAll(line);
    const { figures } = read;
    const listed = readListedShares(line, figures, this.known, this.cells, this.readMember);
    if (listed) return listed;
    if (this.outlays.length > 0) this.settleOutlays(line, figures, payers);
    const sharing = this.readParticipants(line, payers);
    if (!sharing && payers.every(({ amount }) => amount)) return { whole: figures, parts: payers, units: [] };
    const parts = (sharing ?? asParticipants(line, payers)).map(({ memberId, name }) => ({
      memberId,
      quantity: this.readWeight(line, name),
    }));
    if (parts.length === 0) throw line.refuse('NO_SHARES');
    // What a payer paid is the cost for all, unless its heading says "per person".
    const heading = this.table.headingFor(figures.amount ? 'amount' : 'price');
    const isForAll = parts.length === 1 || (payers.length > 0 && !isPerUnit(heading) && !mentions(heading, 'each'));
    return {
      // This gives the action's totals. Unless `isForAll`, it may ask whether an amount is for each or for all.
      whole: toEqualShares(line, read, parts.length, this.known.decimals, isForAll),
      parts,
      units: [],
      countsShares: true,
    };
  };

  /** What the members paid in their own columns adds up to the cost. */
  private settleOutlays(line: Line, figures: Figures, payers: readonly Part[]): void {
    const paid = sumOf(payers, 'amount').toFixed();
    const costColumn = figures.total ? 'total' : 'amount';
    if (figures[costColumn]) line.verify('TOTAL_COLUMN', figures[costColumn] === paid, costColumn, paid);
    else figures.amount = paid;
  }

  /** A name that stands twice may bear two shares. "Shared with" may leave out the payer, who shares too. */
  private readList(line: Line, payers: readonly Part[]): Participant[] {
    const named = this.readNames(this.names.split(line.text('sharedBy')));
    const hasRepeats = uniqBy(named, identify).length < named.length;
    if (hasRepeats && line.ask('MEMBER_TWICE', ['ADD', 'CORRECT'], 'sharedBy') !== 'ADD')
      throw line.refuse('NO_SHARES');
    const withPayers = uniqBy([...named, ...asParticipants(line, payers)], identify);
    const mayLackPayer = withPayers.length > named.length && mentions(this.table.headingFor('sharedBy'), 'with');
    return mayLackPayer && line.ask('PAYER_SHARES', ['YES', 'NO'], 'sharedBy') === 'YES' ? withPayers : named;
  }

  private readNames(names: readonly string[]): Participant[] {
    return readAllNames(names, (name) => {
      const member = this.readMember(name);
      return member === 'IGNORE' ? [] : { ...member, name };
    }).flat();
  }

  /** Undefined if the payers paid only for themselves. */
  private readParticipants(line: Line, payers: readonly Part[]): Participant[] | undefined {
    const text = line.text('sharedBy');
    const exceptions = text ? this.names.findExceptions(text) : [];
    if (!exceptions) return this.readList(line, payers);
    const group = text ? line.ask('EVERYONE', ['NAMED', 'MEMBERS'], 'sharedBy') : line.ask('SHARED_BY', sharingGroups);
    if (group === 'PAYER') return undefined;
    const members = this.known.members.filter(({ membership }) => membership !== 'FORMER');
    const all =
      group === 'NAMED' ? this.listNamed() : members.map(({ id, name }) => ({ memberId: id, name: name ?? '' }));
    const excepted = this.readNames(exceptions).map(identify);
    return all.filter((participant) => !excepted.includes(identify(participant)));
  }

  /** A member with the weight 2 bears two shares. A list states a weight only beside a payer, so others are asked for. */
  private readWeight(line: Line, name: string): string {
    if (!this.table.has('payerWeight')) return '1';
    const row = this.findRowPaidBy(name);
    const weight = row && this.cells.read(line, 'payerWeight', false, row.cell('payerWeight'))?.value;
    return weight ?? askForFigure(line, `WEIGHT_OF:${toSubject(name)}`, { text: name });
  }
}
