// The only way to the tables of a read model. A reader is bound to one association, and finds nothing of another.
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Period } from '@jointly/indicators';
import { indexBy, orThrow, type AssociationId } from '@jointly/kernel';
import { documentKey, wholeAssociation, type AnswerCache, type SchemaOf, type DocumentId } from '@jointly/projections';
import { CompiledQuery, sql, type AliasedExpression, type Kysely } from 'kysely';
import type { KyselyPlugin, RawBuilder, SelectQueryBuilder } from 'kysely';
import { parseShared } from './documents';
import { firstPage, reversed, type Page, type PageRequest } from './paging';

interface ReadModel {
  readonly name: string;
  readonly tables: object;
}

type Table<Model> = keyof SchemaOf<Model> & string;

type Document<Model extends ReadModel, Name> = Model['tables'][Name & keyof Model['tables']] extends {
  readonly __document?: infer Stored;
}
  ? Stored
  : never;

/** All keys are one parameter, so that one prepared statement serves for any number of them. */
const hasOneOfKeys = 'key IN (SELECT value FROM json_each(?))';

const bodiesAtOnce = 2_000;

/** A query on one table, to which conditions and columns can be added. */
export type Select<Model, Name extends Table<Model>> = SelectQueryBuilder<SchemaOf<Model>, Name, object>;

/**
 * Reads one association's documents and rows from a read model. Answers are cached and shared, so no caller may change
 * a document or a list. The SQL for documents is put together by hand, since Kysely takes longer to build such a query
 * than SQLite takes to answer it.
 */
export class Reader<Model extends ReadModel> {
  /** Checks the result of each query that Kysely builds. */
  private readonly checking: KyselyPlugin = {
    transformQuery: ({ node }) => node,
    transformResult: async ({ result }) => this.checked(result),
  };

  /**
   * The readers of all associations share the database, with its prepared statements, and the cache.
   * @param requireWhole throws if the read model has stopped for the association
   */
  constructor(
    private readonly model: Model,
    private readonly database: Kysely<SchemaOf<Model>>,
    readonly association: AssociationId,
    private readonly cache?: AnswerCache,
    private readonly requireWhole?: () => void,
  ) {}

  /**
   * Keeps an answer until the read model changes. `question` is the name of the query, followed by its arguments.
   * @param version if it is given, the answer is kept until this version changes, even if the read model does
   */
  async cached<Answer extends object>(
    question: readonly unknown[],
    read: () => Promise<Answer>,
    version?: string,
  ): Promise<Answer> {
    const key = JSON.stringify([this.association, question]);
    return this.checked(await (this.cache?.answer(this.model.name, key, read, version) ?? read()));
  }

  key(id: DocumentId): string {
    return documentKey(this.association, id);
  }

  /** Returns the document with this id. Without an id, it returns the document about the association itself. */
  async get<Name extends Table<Model>>(table: Name, id = wholeAssociation): Promise<Document<Model, Name> | undefined> {
    return (await this.documents(table, 'key = ?', [this.key(id)]))[0];
  }

  /** The documents come in no particular order. Ids that do not exist are left out. */
  byIds<Name extends Table<Model>>(table: Name, ids: readonly DocumentId[]): Promise<Document<Model, Name>[]> {
    return this.documents(table, hasOneOfKeys, [this.keys(ids)]);
  }

  /** Reads one text field of these documents without parsing them. Returns a function that gives the text for an id. */
  async textByIds(table: Table<Model>, field: string, ids: readonly string[]) {
    const query = `SELECT key, document ->> ? AS text FROM "${table}" WHERE ${hasOneOfKeys}`;
    const rows = await this.rows<{ key: string; text: string | null }>(query, [field, this.keys(ids)]);
    const rowByKey = indexBy(rows, 'key');
    return (id: string): string | undefined => rowByKey.get(this.key(id))?.text ?? undefined;
  }

  /**
   * Returns the documents whose columns have these values.
   * @param rest SQL that follows the conditions on the columns: `AND …`, `ORDER BY …` or `LIMIT …`
   */
  find<Name extends Table<Model>>(
    table: Name,
    columns: Columns = {},
    rest?: RawBuilder<unknown>,
  ): Promise<Document<Model, Name>[]> {
    const { text, parameters } = this.conditions(columns);
    const compiledRest = rest?.compile(this.database) ?? { sql: '', parameters: [] };
    return this.documents(table, `${text} ${compiledRest.sql}`, [...parameters, ...compiledRest.parameters]);
  }

  /** Searches the text of each document for an id, so this is for small tables. */
  mentioning<Name extends Table<Model>>(table: Name, id: string): Promise<Document<Model, Name>[]> {
    return this.find(table, {}, sql`AND instr(document, ${id}) > 0`);
  }

  /** A page in the order of the column `since`, which has the number of the first event about a document. */
  async oldestFirst<Name extends Table<Model>>(
    table: Name,
    { first, after, backward }: PageRequest,
    columns: Columns = {},
  ): Promise<Page<Document<Model, Name>>> {
    const { text, parameters } = this.conditions(columns);
    const rest = backward ? 'since < ? ORDER BY since DESC' : 'since > ? ORDER BY since';
    const start = after ?? (backward ? Number.MAX_SAFE_INTEGER : 0);
    const documents = await this.documents(table, `${text} AND ${rest} LIMIT ?`, [...parameters, start, first + 1]);
    return firstPage(documents, first);
  }

  newestFirst<Name extends Table<Model>>(
    table: Name,
    page: PageRequest,
    columns?: Columns,
  ): Promise<Page<Document<Model, Name>>> {
    return this.oldestFirst(table, reversed(page), columns);
  }

  async count(table: Table<Model>, columns: Columns): Promise<number> {
    const { text, parameters } = this.conditions(columns);
    const [row] = await this.rows<{ n: number }>(`SELECT count(*) AS n FROM "${table}" WHERE ${text}`, parameters);
    return orThrow(row, 'the result of a count').n;
  }

  /**
   * Reads the column `body` of rows in the order in which they were added, a page at a time. SQLite joins each page
   * into one text, which is much faster to pass on and to parse than single rows.
   * @param rest SQL that follows the conditions on the columns: `AND …`
   */
  async *bodies<Body>(table: Table<Model>, columns: Columns, rest?: RawBuilder<unknown>): AsyncGenerator<Body[]> {
    const { text, parameters } = this.conditions(columns);
    const compiledRest = rest?.compile(this.database) ?? { sql: '', parameters: [] };
    const query = `SELECT '[' || group_concat(body) || ']' AS list, max(place) AS last FROM (
      SELECT body, rowid AS place FROM "${table}" WHERE ${text} ${compiledRest.sql} AND rowid > ?
      ORDER BY rowid LIMIT ${bodiesAtOnce})`;
    let lastPlace = 0;
    for (;;) {
      const values = [...parameters, ...compiledRest.parameters, lastPlace];
      const [page] = await this.rows<{ list: string | null; last: number }>(query, values);
      if (!page?.list) return;
      const bodies = JSON.parse(page.list) as Body[];
      yield bodies;
      if (bodies.length < bodiesAtOnce) return;
      lastPlace = page.last;
      await nextTurn();
    }
  }

  /** Begins any other query, on the association's rows whose columns have these values. */
  from<Name extends Table<Model>>(table: Name, columns: Columns = {}): Select<Model, Name> {
    const { text, parameters } = this.conditions(columns);
    // `sql` is called as a tagged template would call it: with the texts between the parameters, and the parameters.
    const textsBetweenParameters = text.split('?') as unknown as TemplateStringsArray;
    const condition = sql<boolean>(textsBetweenParameters, ...parameters);
    return this.wholeTable(table).where(condition);
  }

  /** Begins a query on all of the association's rows, ordered by key. It needs no index on `association`. */
  fromKeys<Name extends Table<Model>>(table: Name): Select<Model, Name> {
    // Keys begin with the association and "/", and "0" follows "/" in ASCII.
    const beforeFirstKey = this.key('');
    const afterLastKey = `${this.association}0`;
    return this.wholeTable(table)
      .where(sql<boolean>`key > ${beforeFirstKey} AND key < ${afterLastKey}`)
      .orderBy(sql`key`);
  }

  /** Begins a query on the documents with these ids. */
  fromIds<Name extends Table<Model>>(table: Name, ids: readonly DocumentId[]): Select<Model, Name> {
    return this.wholeTable(table).where(sql<boolean>`key IN ${jsonList(ids.map((id) => this.key(id)))}`);
  }

  /** Begins a query on the result of another one. */
  fromResult<Row, Alias extends string>(query: AliasedExpression<Row, Alias>) {
    return this.database.withPlugin(this.checking).selectFrom(query);
  }

  /** Every answer passes here after it was read, since the read model may stop while a query waits for it. */
  private checked<Answer>(answer: Answer): Answer {
    this.requireWhole?.();
    return answer;
  }

  private keys(ids: readonly DocumentId[]): string {
    return JSON.stringify(ids.map((id) => this.key(id)));
  }

  private wholeTable<Name extends Table<Model>>(table: Name): Select<Model, Name> {
    return (this.database.selectFrom(table) as unknown as Select<Model, Name>).withPlugin(this.checking);
  }

  private conditions(columns: Columns) {
    return columnConditions(columns, this.association);
  }

  private async documents<Name extends Table<Model>>(table: Name, condition: string, parameters: unknown[]) {
    const rows = await this.rows<{ document: string }>(
      `SELECT document FROM "${table}" WHERE ${condition}`,
      parameters,
    );
    return rows.map(parseShared<Document<Model, Name>>);
  }

  private async rows<Row>(text: string, parameters: unknown[]): Promise<Row[]> {
    return this.checked(await this.database.executeQuery<Row>(CompiledQuery.raw(text, parameters))).rows;
  }
}

/** The values that columns must have; a list or a period means any value in it. Undefined columns are not compared. */
export type Columns = Readonly<Record<string, string | number | null | readonly string[] | Period | undefined>>;

/** SQL with a question mark for each parameter. */
function columnConditions(columns: Columns, association: AssociationId): { text: string; parameters: unknown[] } {
  const conditions: string[] = [];
  const parameters: unknown[] = [];
  for (const column of Object.keys(columns)) {
    const value = columns[column];
    if (value === undefined || column === 'association') continue;
    if (value && typeof value === 'object' && 'until' in value) {
      conditions.push(`"${column}" >= ? AND "${column}" < ?`);
      parameters.push(value.from, value.until);
      continue;
    }
    const allowedValues: readonly unknown[] = Array.isArray(value) ? value : [value];
    const placeholders = allowedValues.map(() => '?').join(', ');
    conditions.push(value === null ? `"${column}" IS ?` : `"${column}" IN (${placeholders})`);
    parameters.push(...allowedValues);
  }
  conditions.push('"association" IN (?)');
  parameters.push(association);
  return { text: conditions.join(' AND '), parameters };
}

/** A list for `IN`. It is one parameter, so that one prepared statement serves for any length. */
export const jsonList = <Value>(values: readonly Value[]) =>
  sql<Value>`(SELECT value FROM json_each(${JSON.stringify(values)}))`;

/** Keeps SQLite from using an index for a condition, where the index of another condition finds fewer rows. */
export const unindexed = (condition: RawBuilder<unknown>): RawBuilder<boolean> => sql<boolean>`+(${condition})`;

/** Joins conditions with AND. Those that are absent are left out. */
export function allOf(
  conditions: readonly (RawBuilder<unknown> | false | '' | null | undefined)[],
): RawBuilder<boolean> {
  const presentConditions = conditions.flatMap((condition) => condition || []);
  // This keeps the SQL valid if no condition is present.
  const alwaysTrue = sql`1`;
  return sql<boolean>`${sql.join([alwaysTrue, ...presentConditions], sql` AND `)}`;
}
