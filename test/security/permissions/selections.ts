// Writes documents that ask for every field. Each type's fields are in a fragment, since a type occurs in many places.
// Written out in each of them, the documents would have megabytes, and checking them would take longer than answering.
import {
  getNamedType,
  getNullableType,
  isAbstractType,
  isCompositeType,
  isListType,
  isObjectType,
  type GraphQLCompositeType,
  type GraphQLField,
  type GraphQLNamedType,
} from 'graphql';
import { writeArguments, type Given } from '../../released/every-field';
import { schema } from './requests';

type Field = GraphQLField<unknown, unknown>;

/** An entity, such as a member or a purchase, is what `node` finds by its id. */
export const isEntity = (type: GraphQLNamedType): boolean =>
  isAbstractType(type) || (isObjectType(type) && type.getInterfaces().length > 0);

/**
 * The depth that is left inside a field, or undefined if the field is not asked. Plain values, such as amounts, are
 * read to any depth. Lists of entities are read one step deep. A link to a single entity is not followed, since each
 * entity is read through `node` anyway.
 */
function depthInside({ name, type }: Field, depth: number): number | undefined {
  const named = getNamedType(type);
  if (isEntity(named)) return depth > 0 && isListType(getNullableType(type)) ? depth - 1 : undefined;
  return name === 'edges' || (depth === 0 && named.name.endsWith('Connection')) ? undefined : depth;
}

/** Collects the fragments of one document. */
class Fragments {
  private readonly selectionsByName = new Map<string, { type: string; selection: string }>();

  constructor(private readonly given: Given) {}

  /** Returns the spread that asks for all fields of the type. It is empty if none of them is asked at this depth. */
  spread(type: GraphQLCompositeType, depth: number): string {
    const name = `${type.name}_${depth}`;
    const selection = this.selectionsByName.get(name)?.selection ?? this.select(type, depth).join(' ').trim();
    this.selectionsByName.set(name, { type: type.name, selection });
    return selection && `...${name}`;
  }

  write(): string {
    return [...this.selectionsByName]
      .filter(([, { selection }]) => selection)
      .map(([name, { type, selection }]) => `fragment ${name} on ${type} { ${selection} }`)
      .join('\n');
  }

  private select(type: GraphQLCompositeType, depth: number): string[] {
    if (isAbstractType(type)) return schema.getPossibleTypes(type).map((possible) => this.spread(possible, depth));
    return Object.values(type.getFields()).flatMap((field) => {
      // Types of one interface may disagree on whether a field of the same name can be null.
      const alias = isEntity(type) ? `${field.name}_${String(field.type).replace(/\W/g, '_')}: ` : '';
      return this.selectField(field, depth).map((asked) => alias + asked);
    });
  }

  private selectField(field: Field, depth: number): string[] {
    const type = getNamedType(field.type);
    const call = field.name + writeArguments(field, this.given);
    if (!isCompositeType(type)) return [call];
    const inside = depthInside(field, depth);
    const spread = inside === undefined ? '' : this.spread(type, inside);
    return spread ? [`${call} { ${spread} }`] : [];
  }
}

/**
 * Writes one document that asks for every field in the answers of some calls, such as `campaign(id: "campaign_1")`.
 * @param type what all the calls return
 * @param given the values for the required arguments of nested fields
 */
export function writeDocument(calls: readonly string[], type: GraphQLNamedType, given: Given): string {
  const fragments = new Fragments(given);
  const selection = isCompositeType(type) ? `{ ${fragments.spread(type, 1)} }` : '';
  return `{ ${calls.map((call, index) => `call${index}: ${call} ${selection}`).join(' ')} }\n${fragments.write()}`;
}
