// Common parts of the queries on stored documents: conditions, pages and counts.
import type { AssociationId } from '@jointly/kernel';
import { CompiledQuery, sql, type Kysely, type RawBuilder, type SelectQueryBuilder } from 'kysely';
import { documentKey, parseDocument } from './documents';
import { pageOf, type Page, type PageRequest } from './paging';

type Values = Readonly<Record<string, string | number | readonly string[] | undefined>>;

/**
 * SQL with a question mark for each parameter. The commonest queries are written like this, since Kysely takes longer to
 * build one than a read model takes to answer it.
 */
interface Sql {
  readonly text: string;
  readonly parameters: readonly unknown[];
}

function matching(values: Values): Sql {
  const conditions: string[] = [];
  const parameters: unknown[] = [];
  for (const [column, value] of Object.entries(values)) {
    if (value === undefined) continue;
    const allowed: readonly unknown[] = Array.isArray(value) ? value : [value];
    conditions.push(`"${column}" IN (${allowed.map(() => '?').join(', ')})`);
    parameters.push(...allowed);
  }
  return { text: conditions.join(' AND '), parameters };
}

/** A condition for rows whose columns have these values. Columns without a value are not compared. */
export function columnsMatch(values: Values): RawBuilder<boolean> {
  const { text, parameters } = matching(values);
  // These are the two arguments that a template would pass.
  return sql<boolean>(text.split('?') as unknown as TemplateStringsArray, ...parameters);
}

async function select<Schema, Row>(database: Kysely<Schema>, what: string, table: string, which: Sql): Promise<Row[]> {
  const query = CompiledQuery.raw(`SELECT ${what} FROM "${table}" WHERE ${which.text}`, [...which.parameters]);
  return (await database.executeQuery<Row>(query)).rows;
}

/**
 * The parsed documents of rows. Until its file changes, a read model returns the same row objects for the same query.
 * So each document is parsed once.
 */
const documents = new WeakMap<object, unknown>();

function documentIn<Document>(row: { readonly document: string }): Document {
  if (!documents.has(row)) documents.set(row, parseDocument(row));
  return documents.get(row) as Document;
}

/**
 * The documents of the rows that meet the condition `which`, which may also set their order. Several callers may get the
 * same document, so nobody may change it.
 */
export const findDocuments = <Schema, Document>(
  database: Kysely<Schema>,
  table: keyof Schema & string,
  which: RawBuilder<unknown>,
): Promise<Document[]> => {
  const { sql: text, parameters } = which.compile(database);
  return documentsWhere(database, table, { text, parameters });
};

const documentsWhere = async <Schema, Document>(database: Kysely<Schema>, table: string, which: Sql) =>
  (await select<Schema, { document: string }>(database, 'document', table, which)).map(documentIn<Document>);

/**
 * The documents with these ids, in no particular order. Ids that do not exist are left out. An id may consist of
 * several parts.
 */
export const findByIds = <Schema, Document>(
  database: Kysely<Schema>,
  table: keyof Schema & string,
  association: AssociationId,
  ids: readonly (string | readonly string[])[],
): Promise<Document[]> => documentsWhere(database, table, keysAre(ids.map((id) => keyOf(association, id))));

const keyOf = (association: AssociationId, id: string | readonly string[]): string =>
  typeof id === 'string' ? documentKey(association, id) : documentKey(association, ...id);

/** One parameter for all keys, so that the query has the same text for any number of them. */
const keysAre = (keys: readonly string[]): Sql => ({
  text: 'key IN (SELECT value FROM json_each(?))',
  parameters: [JSON.stringify(keys)],
});

/** The documents that contain this id. Each document of the association is searched, so this is for small tables. */
export const findMentioning = <Schema, Document>(
  database: Kysely<Schema>,
  table: keyof Schema & string,
  association: AssociationId,
  id: string,
): Promise<Document[]> =>
  findDocuments(database, table, sql`${columnsMatch({ association })} AND instr(document, ${id}) > 0`);

/** Applies a page to a query that is ordered by the event numbers in this column. It reads one row more than needed. */
export const pageBy =
  (column: string, { first, after, backward }: PageRequest) =>
  <Schema, Table extends keyof Schema, Row>(query: SelectQueryBuilder<Schema, Table, Row>) =>
    (after === undefined ? query : query.where(sql.ref(column), backward ? '<' : '>', after))
      .orderBy(sql.ref(column), backward ? 'desc' : 'asc')
      .limit(first + 1);

/**
 * A page of the documents whose columns have these values, in the order in which they appeared. The column `since` has
 * the number of the first event about a document.
 */
export async function oldestFirst<Schema, Document>(
  database: Kysely<Schema>,
  table: keyof Schema & string,
  values: Values,
  { first, after, backward }: PageRequest,
): Promise<Page<Document>> {
  const { text, parameters } = matching(values);
  const rest = backward ? 'since < ? ORDER BY since DESC' : 'since > ? ORDER BY since';
  const from = after ?? (backward ? Number.MAX_SAFE_INTEGER : 0);
  const which = { text: `${text} AND ${rest} LIMIT ?`, parameters: [...parameters, from, first + 1] };
  return pageOf(await documentsWhere<Schema, Document>(database, table, which), first);
}

/** The same in reverse order. */
export const newestFirst: typeof oldestFirst = (database, table, values, page) =>
  oldestFirst(database, table, values, { ...page, backward: !page.backward });

/** The number of entries on all pages. */
export async function countOf<Schema>(
  database: Kysely<Schema>,
  table: keyof Schema & string,
  values: Values,
): Promise<number> {
  const [found] = await select<Schema, { total: number }>(database, 'count(*) AS total', table, matching(values));
  return found!.total;
}
