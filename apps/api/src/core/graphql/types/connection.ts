import type { Type } from '@nestjs/common';
import { Field, Int, ObjectType } from '@nestjs/graphql';
import { Type as Schema, type Static } from '@sinclair/typebox';
import { described, nullable } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { typeName, type EntityShape } from '../../entities/entity-registry';
import { toOutputType } from './output';

const pageInfoShape = defineDocument('PageInfo', 'The position of a page in its list.', {
  hasNextPage: described(Schema.Boolean(), 'Whether there is more after `endCursor`.'),
  endCursor: nullable(Schema.String(), 'The value of `after` for the next page. Null on an empty page.'),
  hasPreviousPage: described(Schema.Boolean(), 'Whether there is more before `startCursor`.'),
  startCursor: nullable(Schema.String(), 'The value of `before` for the previous page. Null on an empty page.'),
});

export interface Connection<Node> {
  readonly edges: readonly { readonly cursor: string; readonly node: Node }[];
  readonly nodes: readonly Node[];
  readonly pageInfo: Static<typeof pageInfoShape>;
  readonly totalCount?: number | null;
  /** Counts the entries of a list that has no `totalCount`. */
  readonly count?: () => Promise<number | null>;
}

/** The connection type of a node type, by Relay's convention. */
export function connectionType(shape: EntityShape, name = typeName(shape)): Type {
  const node = toOutputType(shape);
  const pageInfo = toOutputType(pageInfoShape);

  @ObjectType(`${name}Edge`, { description: `A ${name} in a list.` })
  class Edge {
    @Field(() => String, { description: 'Opaque place of this edge in the list.' })
    cursor!: string;

    @Field(() => node, { description: 'The entry at this place of the list.' })
    node!: object;
  }

  @ObjectType(`${name}Connection`, { description: `A page of ${name}s.` })
  class Page {
    @Field(() => [Edge], { description: 'The page with a cursor for each.' })
    edges!: Edge[];

    @Field(() => [node], { description: 'The page without cursors.' })
    nodes!: object[];

    @Field(() => pageInfo, { description: 'Whether there are pages before and after it, and how to get them.' })
    pageInfo!: object;

    @Field(() => Int, {
      nullable: true,
      description: 'The number of entries on all pages that the viewer may see. Null if counting takes too long.',
    })
    totalCount!: number | null;
  }
  return Page;
}

/** Makes a cursor from an entry's sort key. With the key in the cursor, paging never skips or repeats an entry. */
export const encodeCursor = (key: readonly (string | number)[]): string =>
  Buffer.from(JSON.stringify(key)).toString('base64url');

/** The key in a cursor; undefined if the text is no cursor. */
export function decodeCursor(cursor: string): readonly (string | number)[] | undefined {
  try {
    const key: unknown = JSON.parse(Buffer.from(cursor, 'base64url').toString());
    const isKey = Array.isArray(key) && key.every((part) => typeof part === 'string' || Number.isSafeInteger(part));
    return isKey ? (key as (string | number)[]) : undefined;
  } catch {
    return undefined;
  }
}

/** An edge that computes its cursor only when it is read. Few requests ask for the cursor of each entry. */
class LazyEdge<Row, Node> {
  constructor(
    readonly node: Node,
    private readonly row: Row,
    private readonly cursorOf: (row: Row) => string,
  ) {}

  get cursor(): string {
    return this.cursorOf(this.row);
  }
}

/** A page as clients see it. The caller adds `totalCount` if it is known. */
export function connection<Row, Node>(
  rows: readonly Row[],
  hasNextPage: boolean,
  cursorOf: (row: Row) => string,
  nodeOf: (row: Row) => Node,
): Connection<Node> {
  const edges = rows.map((row) => new LazyEdge(nodeOf(row), row, cursorOf));
  return {
    edges,
    nodes: edges.map(({ node }) => node),
    pageInfo: {
      hasNextPage,
      hasPreviousPage: false,
      startCursor: edges[0]?.cursor ?? null,
      endCursor: edges.at(-1)?.cursor ?? null,
    },
  };
}
