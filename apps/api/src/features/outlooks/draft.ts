// A draft is a mutation of which only some ids are known, as in a form that nobody has filled in yet.
import { Type, type Static } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { upperFirst } from 'es-toolkit';
import { allCommands, idSchema, objectSchema } from '@jointly/domain';
import { described, idFieldOf, indexBy, kindOfId, named, type AnyCommandDefinition } from '@jointly/kernel';

const nameSchema = Type.String({ maxLength: 80 });

const knownIdSchema = named(
  'KnownId',
  'An id in the input of a mutation.',
  objectSchema({
    field: described(nameSchema, 'The name of the input field: "purchaseId".'),
    id: described(idSchema, 'The value of that field.'),
  }),
);

export const draftSchema = Type.Object(
  {
    mutation: described(nameSchema, 'The name of the mutation: "openBulkPurchase".'),
    ids: described(Type.Array(knownIdSchema, { maxItems: 10 }), 'The ids that are known already, 10 at most.'),
  },
  { description: 'A mutation whose input is not filled in yet.' },
);
export type DraftInput = Static<typeof draftSchema>;

export interface Draft {
  readonly definition: AnyCommandDefinition;
  readonly ids: Readonly<Record<string, string>>;
  /** The joint action or the book in which it would be sent. */
  readonly about: string;
}

/** These mutations send a command with another name. */
const commandsByMutation = new Map([
  ['enterPayments', 'EnterPayment'],
  ['importPastActions', 'RecordJointAction'],
  ['importPriceListFile', 'ImportPriceList'],
  ['proposePriceChange', 'ProposeSupplyTerms'],
  ['recordPastUses', 'RecordPastUse'],
  ['recordPhoneOrders', 'RecordPhoneOrder'],
  ['registerEnterprises', 'RegisterEnterprise'],
  ['setBaskets', 'SetBasket'],
]);

const definitions = indexBy(allCommands, 'type');

/**
 * Finds the draft's command, and the ids that it takes. Undefined for a mutation without a single one, such as
 * `decide`.
 */
export function readDraft({ mutation, ids }: DraftInput, about: string): Draft | undefined {
  const definition = definitions.get(commandsByMutation.get(mutation) ?? upperFirst(mutation));
  if (!definition || definition.isStep) return undefined;
  const { properties, required = [] } = definition.input;
  // An id begins with its kind. So a draft about "purchase_1" has that id as its `purchaseId`.
  const kind = kindOfId(about);
  const idField = kind ? idFieldOf(kind) : `${about.split('_')[0]}Id`;
  const impliedIds = required.includes(idField) && Value.Check(idSchema, about) ? [{ field: idField, id: about }] : [];
  const knownIds = [...impliedIds, ...ids].filter(({ field }) => properties[field]?.type === 'string');
  return { definition, about, ids: Object.fromEntries(knownIds.map(({ field, id }) => [field, id])) };
}
