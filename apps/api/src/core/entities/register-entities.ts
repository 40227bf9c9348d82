import type { Type } from '@nestjs/common';
import { fieldName } from '../graphql/types/field-name';
import { toOutputType } from '../graphql/types/output';
import { notFound } from '../http/fault';
import { IdArgs } from '../fields/general.args';
import { addEntity, typeName, type Entity, type Identified } from './entity-registry';
import { defineField, derivedFields } from '../fields/define-field';

/** Registers the entities of a feature's module. Any other type can then refer to them. */
export const RegisterEntities =
  (...entities: readonly Entity[]): ClassDecorator =>
  () => {
    for (const entity of entities) {
      addEntity(entity);
      // This call declares the GraphQL type. Fields that link to the type need it while the schema is built, and it
      // would be too late to declare it then.
      toOutputType(entity.shape);
      if (entity.description) derivedFields.push(defineFieldById(entity, entity.description));
    }
  };

/** The field of `Query` that finds one entity, such as `bulkPurchase(id)`. */
function defineFieldById({ shape, query }: Entity, description: string): Type {
  const type = typeName(shape);
  return defineField('Query', fieldName(type), {
    description,
    type: shape,
    args: IdArgs,
    waitsFor: query.waitsFor,
    async answer(viewer, { id }, models): Promise<Identified> {
      const [entity] = await query.answer(viewer, [id], models);
      if (!entity) throw notFound(toWords(type));
      return entity;
    },
  });
}

/** "BulkPurchase" becomes "bulk purchase". */
const toWords = (type: string): string => type.replace(/\B[A-Z]/g, ' $&').toLowerCase();
