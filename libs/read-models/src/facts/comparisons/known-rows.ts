// Reads the rows behind the auditor's comparisons and the evidence for savings, up to a limit for one query.
// A "result fact" states something such as a member's bill or saving. A "note" adds details, such as what the member
// got. Notes are stored under a "subject" in the column `actionId`: a joint action's id, or a name such as "dues".
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sql } from 'kysely';
import { StandingFacts } from '@jointly/indicators';
import type { Instant, ResultFact } from '@jointly/kernel';
import { jsonList, type Reader } from '../../reader';
import type { facts } from '../projection';
import { subjects, type Note, type Noted } from './notes/note';

/** A reader knows what was recorded before `end`, and the later events with these numbers. Without an end, it knows all. */
export interface Knowledge {
  readonly end?: Instant | undefined;
  readonly lateSequences?: readonly number[];
}

const mostRows = 200_000;
const pageSize = 2_000;

/** Smaller joint actions are read quickly, and thousands of them would push all else out of the cache. */
const fewestCachedFacts = 200;

export class KnownRows {
  private rowCount = 0;

  constructor(
    private readonly reader: Reader<typeof facts>,
    private readonly knowledge: Knowledge,
  ) {}

  /** Once this is true, what was read last may lack rows and must not be used. */
  get isExhausted(): boolean {
    return this.rowCount > mostRows;
  }

  /** Lists the joint actions in which members got something in a period, the latest first. */
  async actionIds({ start, end }: Record<'start' | 'end', string>): Promise<string[]> {
    const rows = await this.reader
      .from('supplyNotes')
      .select('actionId')
      .where(sql<boolean>`at >= ${start} AND at < ${end} AND "actionId" != ${subjects.dues}`)
      .groupBy('actionId')
      .orderBy(sql`max(at) DESC`)
      .execute();
    return rows.map(({ actionId }) => actionId);
  }

  /**
   * Computes something from the rows of one joint action. The result for a large one is kept until it has more rows.
   * @param version changes with everything else that `compute` uses
   * @param subject names the notes that `compute` reads
   */
  async ofAction<Result>(
    actionId: string,
    version: string,
    compute: (rows: KnownRows) => Promise<Result>,
    subject = actionId,
  ): Promise<Result> {
    const factCount = await this.reader.count('resultFacts', { actionId });
    if (factCount < fewestCachedFacts) return compute(this);
    const noteCount = await this.reader.count('supplyNotes', { actionId: subject });
    const read = async () => {
      const rows = new KnownRows(this.reader, this.knowledge);
      return { result: await compute(rows), rowCount: rows.rowCount };
    };
    const wholeVersion = JSON.stringify([factCount, noteCount, this.knowledge, version]);
    const { result, rowCount } = await this.reader.cached(['comparisons', subject], read, wholeVersion);
    this.rowCount += rowCount;
    return result;
  }

  /** Merges the notes with the same id. Later fields replace earlier ones, and `enteredAt` is the time of the first. */
  async notes<Fields>(subject: string): Promise<Noted<Fields>[]> {
    const byId = new Map<string, Note<Fields>>();
    for await (const page of this.pages('supplyNotes', subject))
      for (const { body, asOf } of page) {
        const notes = JSON.parse(body) as Note<Fields>[];
        // Each note counts as a row.
        this.rowCount += notes.length - 1;
        for (const note of notes) byId.set(note.id, { enteredAt: asOf, ...byId.get(note.id), ...note });
      }
    return [...byId.values()] as Noted<Fields>[];
  }

  async facts(actionId: string): Promise<StandingFacts> {
    const recorded: ResultFact[] = [];
    for await (const page of this.pages('resultFacts', actionId))
      recorded.push(...page.map(({ body }) => JSON.parse(body) as ResultFact));
    return new StandingFacts(recorded);
  }

  private async *pages(table: 'supplyNotes' | 'resultFacts', actionId: string) {
    const { end, lateSequences = [] } = this.knowledge;
    const place = sql<number>`rowid`;
    const query = this.reader
      .from(table, { actionId })
      .select(['body', 'asOf', place.as('place')])
      .where(end ? sql<boolean>`("asOf" < ${end} OR sequence IN ${jsonList(lateSequences)})` : sql<boolean>`1`)
      .orderBy(place)
      .limit(pageSize);
    let lastPlace: number | undefined = 0;
    while (lastPlace !== undefined && !this.isExhausted) {
      await nextTurn();
      const page: { body: string; asOf: Instant; place: number }[] = await query.where(place, '>', lastPlace).execute();
      this.rowCount += page.length;
      yield page;
      lastPlace = page[pageSize - 1]?.place;
    }
  }
}
