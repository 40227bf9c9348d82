// The input of a mutation, as the API describes it.
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query InputType($name: String!) {
    __type(name: $name) {
      enumValues {
        name
      }
      inputFields {
        name
        description
        defaultValue
        type {
          kind
          name
          ofType {
            kind
            name
            ofType {
              kind
              name
              ofType {
                kind
                name
              }
            }
          }
        }
      }
    }
  }
`);

export interface Input {
  readonly name: string;
  /** The name of its type in the API, such as "Decimal" or "MoneyInput". */
  readonly type: string;
  readonly isRequired: boolean;
  readonly isList: boolean;
  /** A fraction, which people type as a percentage. */
  readonly isShare: boolean;
  readonly defaultValue: string | undefined;
  /** The values of an enum. */
  readonly codes: readonly string[];
  /** The fields of an object. */
  readonly fields: readonly Input[];
}

interface TypeReference {
  readonly kind: string;
  readonly name: string | null;
  readonly ofType?: TypeReference | null;
}

/** The generated types do not cover the API's description of itself. */
interface Described {
  readonly enumValues: readonly { readonly name: string }[] | null;
  readonly inputFields:
    | readonly { name: string; description: string | null; defaultValue: string | null; type: TypeReference }[]
    | null;
}

const layersOf = (type: TypeReference): TypeReference[] => [type, ...(type.ofType ? layersOf(type.ofType) : [])];

type Parts = Pick<Input, 'codes' | 'fields'>;

/** The schema does not change while the server runs. */
const known = new Map<string, Parts>();

async function partsOf(visit: Pick<MemberVisit, 'query'>, typeName: string): Promise<Parts> {
  const kept = known.get(typeName);
  if (kept) return kept;
  const found = (await visit.query(document, { name: typeName })).__type as Described;
  const fields = (found.inputFields ?? []).map(async ({ name, description, defaultValue, type }) => {
    const layers = layersOf(type);
    const named = layers.at(-1)!;
    return {
      name,
      type: named.name!,
      isRequired: type.kind === 'NON_NULL',
      isList: layers.some(({ kind }) => kind === 'LIST'),
      // Shares are decimals like others. Their descriptions have an example such as '"0.05" is 5 %'.
      isShare: named.name === 'Decimal' && (name === 'share' || /\d ?%/.test(description ?? '')),
      defaultValue: defaultValue?.replaceAll('"', ''),
      ...(named.kind === 'SCALAR' ? { codes: [], fields: [] } : await partsOf(visit, named.name!)),
    };
  });
  const parts = { codes: found.enumValues?.map(({ name }) => name) ?? [], fields: await Promise.all(fields) };
  known.set(typeName, parts);
  return parts;
}

/** The fields that a person or the page fills in. */
export async function inputsOf(visit: Pick<MemberVisit, 'query'>, mutation: string): Promise<Input[]> {
  const { fields } = await partsOf(visit, `${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`);
  return fields.filter(({ name }) => name !== 'idempotencyKey');
}
