// Makes the types that mutations return.
import type { Type } from '@nestjs/common';
import { Field, ID, ObjectType } from '@nestjs/graphql';
import { getEntityQuery, typeName, type EntityShape } from '../entities/entity-registry';
import { defineField, derivedFields } from '../fields/define-field';
import type { Ask } from '../queries/query';
import { fieldName } from '../graphql/types/field-name';
import { MutationPayload } from '../graphql/types/mutation-payload';
import type { FieldType } from '../graphql/types/output';
import type { Answer, ChangedEntity } from './handler';

/** A payload's field for something that the mutation changed. */
export interface PayloadField {
  readonly field: string;
  readonly type: FieldType;
  /** Called only if a client asks for the field. */
  readonly read: (written: ChangedEntity, ask: Ask) => object | null | Promise<object | null>;
  /** Set if the field is a list of `type`: its description in the API. */
  readonly listDescription?: string;
}

interface PayloadShape {
  /** The mutation's name with a capital letter. */
  readonly name: string;
  /** The payload's field with the id of the created thing. */
  readonly created?: string | undefined;
  readonly returns?: readonly PayloadField[] | undefined;
}

/**
 * Declares a payload's field for an entity that the mutation changed. `pickId` chooses the entity. The default is the
 * entity to whose stream the command was sent.
 */
export const changedEntity = (
  shape: EntityShape,
  pickId: (written: ChangedEntity) => string | undefined = ({ id }) => id,
): PayloadField => ({
  field: fieldName(typeName(shape)),
  type: shape,
  async read(written, ask) {
    const id = pickId(written);
    if (id === undefined) return null;
    const [entity] = await ask(getEntityQuery(shape), [id]);
    return entity ?? null;
  },
});

/**
 * Makes the class of a mutation's payload, such as `RegisterDemandPayload`. Its name and its fields are known only at
 * run time, so Nest's decorators are called as functions.
 */
export function payloadType({ name, created, returns = [] }: PayloadShape): Type<MutationPayload> {
  class Payload extends MutationPayload {}
  const description = `The result of ${fieldName(name)}.`;
  ObjectType(`${name}Payload`, { description, implements: () => [MutationPayload] })(Payload);
  if (created !== undefined) {
    const description = 'The id of the new thing. Null if the mutation was refused.';
    Field(() => ID, { nullable: true, name: created, description })(Payload.prototype, 'createdId');
  }
  derivedFields.push(...returns.map((field) => definePayloadField(Payload, field)));
  return Payload;
}

function definePayloadField(payload: Type, { field, type, read, listDescription }: PayloadField): Type {
  const isList = listDescription !== undefined;
  return defineField(payload, field, {
    description: listDescription ?? 'Its present state. Null if it does not exist or the viewer may not see it.',
    type: isList ? [type] : type,
    nullable: !isList,
    resolve({ subject }: Answer, { ask }) {
      if (subject) return read(subject, ask);
      return isList ? [] : null;
    },
  });
}
