// Adds the resolvers that turn a stored document into what clients see. A document has encrypted ("sealed") texts, ids
// of other things ("links"), and amounts in minor units.
import { mapAsync } from 'es-toolkit';
import type { GraphQLFieldResolver, GraphQLSchema } from 'graphql';
import { formatMoney, orThrow, type Money, type SealedAt } from '@jointly/kernel';
import type { Connection } from '../types/connection';
import type { Link, LoadLinked } from '../types/links';
import type { RequestContext } from '../context';
import { listObjectTypes } from './object-types';

/** The plain text of a sealed value; null once it was erased. */
type Open = (sealed: SealedAt) => string | null;

type Ids = Readonly<Record<string, string | readonly string[] | null | undefined>>;

/** Returns the resolver that loads the things whose ids the document has in the field named by `from`. */
function linkResolver({ from, type, many }: Link, linked: LoadLinked) {
  if (!many)
    return ({ [from]: id }: Ids, _args: unknown, context: RequestContext) =>
      id ? linked(context, type, id as string) : null;
  return async (document: Ids, _args: unknown, context: RequestContext): Promise<unknown> => {
    const loaded = await mapAsync((document[from] ?? []) as readonly string[], (id) => linked(context, type, id));
    return loaded.filter((entity) => entity !== null);
  };
}

type Parent = Readonly<Record<string, SealedAt | string | null | undefined>>;

type Resolver = GraphQLFieldResolver<Parent, RequestContext>;

/** Decrypts a sealed field. If the value is not in the document itself, the field's own resolver finds it. */
function sealedResolver({ name, resolve: ownResolver }: { name: string; resolve?: Resolver }, open: Open): Resolver {
  const plainText = (value: Parent[string]): string | null => {
    // A field can also hold the name of an association, which is not sealed.
    if (typeof value === 'string') return value;
    return value ? open(value) : null;
  };
  if (!ownResolver) return (parent) => plainText(parent[name]);
  return async (...args) => plainText((await ownResolver(...args)) as SealedAt | null);
}

/** What the API needs to show a document. */
export interface DocumentReader {
  readonly open: Open;
  readonly linked: LoadLinked;
}

/**
 * Sets the resolvers of sealed fields, of links, of `totalCount` and of `Money.amount`. So a value is decrypted, looked
 * up, counted or formatted only if a client asks for its field.
 */
export function documentFields(schema: GraphQLSchema, { open, linked }: DocumentReader): GraphQLSchema {
  for (const type of listObjectTypes(schema)) {
    for (const field of Object.values(type.getFields())) {
      const { sealed, link } = field.extensions as { readonly sealed?: true; readonly link?: Link };
      if (sealed) field.resolve = sealedResolver(field, open);
      if (link) field.resolve = linkResolver(link, linked);
    }
    const totalCount = type.name.endsWith('Connection') ? type.getFields()['totalCount'] : undefined;
    if (totalCount) totalCount.resolve = (page: Connection<unknown>) => page.totalCount ?? page.count?.() ?? null;
    if (type.name === 'Money') {
      const amountField = orThrow(type.getFields()['amount'], 'the field Money.amount');
      amountField.resolve = (money: Money) => formatMoney(money);
    }
  }
  return schema;
}
