// Collects what joint actions and categories were called at each closing, as far as an export shows it.
import { attempt } from 'es-toolkit';
import { associationBook } from '@jointly/domain';
import { parseStreamId, type StoredEvent } from '@jointly/kernel';
import type { ShownFigure } from '../figures/figures';
import type { ParsedInput } from '../input';
import { statementsFigure, type ShownStatement } from './export-line';
import { sectionNames, type ComparedLine, type RecomputedStatement } from './lines';
import type { SignedStatement } from './signed';

export class StatementTitles {
  /** By the id of a joint action, or by a book and an account. */
  private readonly titles = new Map<string, string>();
  private readonly titlesByClosing = new Map<number, ReadonlyMap<string, string>>();

  take(input: ParsedInput): void {
    // The checks report a line that can't be read.
    attempt(() => {
      if (input.is === 'shown') this.takeGiven(input);
      if (input.is === 'event' && input.entry.event) this.takeEvent(input.entry.event, input.entry.sequence);
    });
  }

  /** A joint action whose title is hidden is named by its id. */
  find({ book, sequence }: RecomputedStatement, { actionId, categoryAccount }: ComparedLine) {
    const titles = this.titlesByClosing.get(sequence);
    return {
      actionTitle: actionId ? (titles?.get(actionId) ?? actionId) : null,
      categoryName: titles?.get(`${book} ${categoryAccount}`) ?? null,
    };
  }

  /** Lists the titles of a statement's rows as they are now. A server states them, since earlier events are hidden. */
  listFor({ book, figures }: SignedStatement): Record<string, string> {
    const rows = sectionNames.flatMap((name) => figures[name].rows);
    const keys = rows.flatMap(({ actionId, categoryAccount }) => [actionId, `${book} ${categoryAccount}`]);
    return Object.fromEntries([...this.titles].filter(([key]) => keys.includes(key)));
  }

  /** Takes the titles that the server put into the export with `listFor`. */
  private takeGiven({ figure, value = '' }: ShownFigure): void {
    if (figure !== statementsFigure) return;
    for (const { titles = {} } of (JSON.parse(value) as ShownStatement[]).toReversed())
      for (const [key, title] of Object.entries(titles)) this.note(key, title);
  }

  private takeEvent({ type, stream, data }: Pick<StoredEvent, 'type' | 'stream' | 'data'>, sequence: number): void {
    const { title, name, account, book = associationBook } = data as Partial<Record<string, string>>;
    const { id } = parseStreamId(stream);
    // A stream's first event with a `title` names its joint action. Only these two types can rename it.
    if (type === 'TitleCorrected' || type === 'JointActionRecorded' || !this.titles.has(id)) this.note(id, title);
    if (type === 'CategorySet') this.note(`${book} ${account}`, name);
    if (type === 'YearClosed') this.titlesByClosing.set(sequence, new Map(this.titles));
  }

  /** Control characters are removed, since a terminal would obey them. */
  private note(key: string, title: string | undefined): void {
    if (title) this.titles.set(key, title.replace(/\p{Cc}/gu, ' '));
  }
}
