// The query `me`: who the viewer is, with their roles, enterprises, associations and tasks.

import { Type, type Static } from '@sinclair/typebox';
import { mapAsync } from 'es-toolkit';
import { enterpriseIdSchema, personIdSchema, roleSchema } from '@jointly/domain';
import { described } from '@jointly/kernel';
import { associationShape, defineDocument, directory } from '@jointly/read-models';
import { Viewers } from '../../core/auth/viewers.service';
import { Fault } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { toDo, toDoShape } from '../joint-actions/to-do.queries';
import { filterAsync } from '../../core/queries/filter-async';
import { Queries } from '../../core/queries/queries.service';
import { defineQuery } from '../../core/queries/query';

/** The answer for a person who belongs to several associations and names none. */
const withoutAssociation = { personId: null, roles: [], enterpriseIds: [], electedEnterpriseIds: [] };

const meShape = defineDocument('Me', 'The viewer: the person who sends the request.', {
  personId: described(personIdSchema, 'The person, as the association knows them.'),
  roles: described(Type.Array(roleSchema), 'The roles they hold now.'),
  enterpriseIds: described(Type.Array(enterpriseIdSchema), 'The enterprises they act for now.'),
  electedEnterpriseIds: described(
    Type.Array(enterpriseIdSchema),
    'Those of their enterprises that they act for only because they were elected, such as the members of a network that they lead.',
  ),
});

const rolesAndMandates = defineQuery({
  waitsFor: [directory],
  // A person may ask this even if they have no role or mandate in the association.
  isAboutViewer: () => true,
  async answer(viewer, _args: object): Promise<Static<typeof meShape>> {
    const enterpriseIds = await viewer.ownEnterprises();
    const electedEnterpriseIds = await filterAsync(enterpriseIds, (id) => viewer.isOnlyElectedFor(id));
    return { personId: viewer.person, roles: [...viewer.roles], enterpriseIds, electedEnterpriseIds };
  },
});

export const me = defineField('Query', 'me', {
  description: 'The viewer, with their roles and mandates in the association of the request.',
  type: meShape,
  async resolve(_args, { ask, context }): Promise<object> {
    try {
      return await ask(rolesAndMandates, {});
    } catch (error) {
      if (error instanceof Fault && error.code === 'ASSOCIATION_UNKNOWN' && !context.association)
        return withoutAssociation;
      throw error;
    }
  },
});

export const myAssociations = defineField(meShape, 'associations', {
  description: 'The associations in which they act. If there are several, name one in the header Jointly-Association.',
  type: [associationShape],
  inject: [Viewers, Queries],
  async resolve(_me, { context: { holder }, models }, viewers, queries): Promise<object[]> {
    const ids = await filterAsync(await viewers.associationsOf(holder), async (association) => {
      const person = await viewers.personOf(holder, association);
      return person && queries.takesPart({ association, person });
    });
    const associations = await mapAsync(ids, (id) => models.lastGoodOf(id).directory.association());
    return associations.filter((association) => association !== undefined);
  },
});

export const myTasks = defineField(meShape, 'toDo', {
  description: 'Their tasks, the earliest deadline first.',
  type: [toDoShape],
  cost: 1_000,
  resolve: (_me, { ask }): Promise<object[]> => ask(toDo, {}),
});
