// Queries on an association, its people and its enterprises.
import {
  associationShape,
  clusterShape,
  directory,
  enterpriseShape,
  mandateShape,
  personShape,
  plotShape,
  roleGrantShape,
  type ClusterDocument,
  type MandateDocument,
  type PersonDocument,
  type PlotDocument,
} from '@jointly/read-models';
import { Type } from '@sinclair/typebox';
import type { ReadModels } from '@jointly/installation';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { notFound } from '../../core/http/fault';
import { IdArgs, PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { defineQuery } from '../../core/queries/query';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';

const waitsFor = [directory];

/** @throws Fault NOT_FOUND */
export const association = defineField('Query', 'association', {
  description: 'An association in which the viewer has a role or a mandate.',
  type: associationShape,
  waitsFor,
  answer: (_viewer, _args, models) => requireAssociation(models),
});

/** Lists who has which role. Everybody in the association may know its officers. */
export const roleGrants = defineField(associationShape, 'roles', {
  description: 'The people with roles.',
  type: [roleGrantShape],
  waitsFor,
  async answer(_viewer, _args, models) {
    const { grants } = await requireAssociation(models);
    return grants.map(({ clusterIds = [], actionIds = [], ...grant }) => ({
      ...grant,
      clusterIds,
      actionIds,
      // Whether the role still waits for another person's confirmation.
      awaits: grant.awaits !== undefined,
    }));
  },
});

export const clusters = defineField('Query', 'clusters', {
  description: 'The clusters of an association.',
  type: connectionType(clusterShape),
  args: PageArgs,
  waitsFor,
  answer: async (_viewer, args, models): Promise<Connection<ClusterDocument>> =>
    pageToConnection(await models.directory.clusters(pageRequest(args))),
});

/** Whether the viewer may see how to reach everybody. */
export const seesContacts = defineQuery({
  waitsFor: [],
  answer: (viewer, _args: object) => Promise.resolve(viewer.isCoordinatorOrTreasurer),
});

/**
 * Finds people, and hides the details that the viewer may not see. Everybody sees names. Other details are only for
 * coordinators, treasurers and the people themselves. Cluster development agents (`CDA`) also see how to reach the
 * officers.
 */
export async function peopleShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const people = await models.directory.personsById(ids);
  const seesAllDetails = viewer.isCoordinatorOrTreasurer;
  const reachableOfficers = viewer.roles.includes('CDA') ? viewer.officers : [];
  const hiddenContacts = { phone: null, email: null };
  const hiddenDetails = {
    corrections: {} as NonNullable<PersonDocument['corrections']>,
    newPhone: null,
    newEmail: null,
    otherPhones: null,
    sex: null,
    yearOfBirth: null,
  };
  return people.map((person) => {
    if (seesAllDetails || viewer.person === person.id) return person;
    if (reachableOfficers.includes(person.id)) return { ...person, ...hiddenDetails };
    return { ...person, ...hiddenDetails, ...hiddenContacts };
  });
}

export const personNewName = defineField(personShape, 'newName', {
  description:
    'A corrected name that another person has not confirmed yet. `name` stays until then. For coordinators, treasurers and the person.',
  type: Type.String(),
  nullable: true,
  resolve: ({ id, corrections }: PersonDocument, { ask }) => (corrections?.name ? ask(waitingName, { id }) : null),
});

const waitingName = defineQuery({
  waitsFor,
  async answer(viewer, { id }: { readonly id: string }, models) {
    const [shownPerson] = await peopleShownTo(viewer, [id], models);
    return models.name(shownPerson?.corrections?.name ?? null) ?? null;
  },
});

/** @throws Fault NOT_FOUND */
export const person = defineField('Query', 'person', {
  description: 'A person. Only for coordinators and for the person themselves.',
  type: personShape,
  args: IdArgs,
  waitsFor,
  async answer(viewer, { id }, models): Promise<PersonDocument> {
    const mayLook = viewer.person === id || viewer.holds('COORDINATOR');
    const [document] = mayLook ? await peopleShownTo(viewer, [id], models) : [];
    if (!document) throw notFound('person');
    return document;
  },
});

/**
 * Lists an enterprise's mandates for coordinators, treasurers and its delegates. Other viewers get an empty list, since
 * a mandate names a person.
 */
export const mandates = defineField(enterpriseShape, 'mandates', {
  description:
    'The people with a mandate for it, including unconfirmed ones. Only for coordinators, treasurers and its delegates.',
  type: [mandateShape],
  waitsFor,
  answer: async (viewer, { id }, models): Promise<MandateDocument[]> =>
    (await viewer.sees(id)) ? models.directory.mandatesOfEnterprise(id) : [],
});

/** Lists an enterprise's plots of land. A viewer who may not see them gets an empty list. */
export const plots = defineField(enterpriseShape, 'plots', {
  description: 'Where its harvest grows. Only for coordinators, treasurers, inspectors and its delegates.',
  type: [plotShape],
  waitsFor,
  async answer(viewer, { id }, models): Promise<readonly PlotDocument[]> {
    const maySee = viewer.holds('INSPECTOR') || (await viewer.sees(id));
    const [enterprise] = maySee ? await models.directory.enterprisesById([id]) : [];
    return enterprise?.plots ?? [];
  },
});
