// Queries on an association, its people, enterprises and suppliers.
import { ArgsType } from '@nestjs/graphql';
import { Type, type Static } from '@sinclair/typebox';
import { enterpriseIdSchema, limitedRoles, personIdSchema, roleSchema } from '@jointly/domain';
import { described } from '@jointly/kernel';
import {
  associationShape,
  clusterShape,
  defineDocument,
  directory,
  enterpriseShape,
  mandateShape,
  personShape,
  plotShape,
  roleGrantShape,
  supplierContactsShape,
  supplierShape,
  type AssociationDocument,
  type ClusterDocument,
  type MandateDocument,
  type PersonDocument,
  type PlotDocument,
  type SupplierDocument,
} from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import type { ReadModels } from '@jointly/installation';
import { OptionalArg, SearchArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { enumType } from '../../core/graphql/types/enums';
import { Fault, notFound } from '../../core/http/fault';
import { IdArgs, PageArgs, SortedPageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { defineFields } from '../../core/fields/define-fields';
import { connectionOf, pageRequest } from '../../core/lists/paging';
import { defineQuery } from '../../core/queries/query';
import { matchesSearch, matchingPage } from '../../core/lists/search';
import { languageOf, sortedPage, readToSort } from '../../core/lists/sorting';
import type { Viewer } from '../../core/rights/viewer';
import { enterpriseOrders } from './enterprise-list.fields';

/** Queries wait until this read model includes what the client wrote before. */
const waitsFor = [directory];

export const meShape = defineDocument('Me', 'The viewer: the person who sends the request.', {
  personId: described(personIdSchema, 'The person, as the association knows them.'),
  roles: described(Type.Array(roleSchema), 'The roles they hold now.'),
  enterpriseIds: described(Type.Array(enterpriseIdSchema), 'The enterprises they act for now.'),
  electedEnterpriseIds: described(
    Type.Array(enterpriseIdSchema),
    'Those of their enterprises that they act for only because they were elected, such as the members of a network that they lead.',
  ),
});

export const me = defineQuery({
  waitsFor,
  isAboutViewer: () => true,
  answer: async (viewer, _args: object, models): Promise<Static<typeof meShape>> => ({
    personId: viewer.person,
    roles: [...viewer.roles],
    enterpriseIds: await viewer.ownEnterprises(models.directory),
    electedEnterpriseIds: await filterAsync(await viewer.ownEnterprises(models.directory), (id) =>
      viewer.isOnlyElectedFor(id),
    ),
  }),
});

/** @throws Fault NOT_FOUND */
export const association = defineField('Query', 'association', {
  description: 'An association in which the viewer has a role or a mandate.',
  type: associationShape,
  waitsFor,
  answer: async (_viewer, _args, models): Promise<AssociationDocument> => {
    const found = await models.directory.association();
    if (!found) throw notFound('association');
    return found;
  },
});

/** Everybody in the association may know its officers. */
export const roleGrants = defineField(associationShape, 'roles', {
  description: 'The people with roles.',
  type: [roleGrantShape],
  waitsFor,
  answer: async (viewer, _args, models) => {
    const { grants } = await association.answer(viewer, {}, models);
    return grants.map(({ clusterIds = [], actionIds = [], ...grant }) => ({
      ...{ ...grant, clusterIds, actionIds },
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
    connectionOf(await models.directory.clusters(pageRequest(args))),
});

/** Whether the viewer may see how to reach everybody. */
export const seesContacts = defineQuery({
  waitsFor: [],
  answer: (viewer, _args: object) => Promise.resolve(viewer.holds('COORDINATOR', 'TREASURER')),
});

/**
 * People with their names. Other details are only for coordinators, treasurers and the people themselves. Cluster
 * development agents (`CDA`) also see how to reach the officers.
 */
export async function peopleShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const people = await models.directory.personsById(ids);
  const seesAllDetails = viewer.holds('COORDINATOR', 'TREASURER');
  const officers = viewer.roles.includes('CDA') ? viewer.officers : [];
  const hiddenContacts = { phone: null, email: null };
  const hiddenDetails = {
    newPhone: null,
    newEmail: null,
    otherPhones: null,
    sex: null,
    yearOfBirth: null,
  };
  return people.map((person) =>
    seesAllDetails || viewer.person === person.id
      ? person
      : { ...person, ...hiddenDetails, ...(!officers.includes(person.id) && hiddenContacts) },
  );
}

/** For coordinators and for the person. @throws Fault NOT_FOUND */
export const person = defineField('Query', 'person', {
  description: 'A person. Only for coordinators and for the person themselves.',
  type: personShape,
  args: IdArgs,
  waitsFor,
  answer: async (viewer, { id }, models): Promise<PersonDocument> => {
    const mayLook = viewer.person === id || viewer.holds('COORDINATOR');
    const [found] = mayLook ? await peopleShownTo(viewer, [id], models) : [];
    if (!found) throw notFound('person');
    return found;
  },
});

/** For coordinators, treasurers and the enterprise's delegates. Empty for others, since a mandate names a person. */
export const mandates = defineField(enterpriseShape, 'mandates', {
  description:
    'The people with a mandate for it, including unconfirmed ones. Only for coordinators, treasurers and its delegates.',
  type: [mandateShape],
  waitsFor,
  answer: async (viewer, { id }, models): Promise<MandateDocument[]> =>
    (await viewer.sees(id)) ? models.directory.mandatesOfEnterprise(id) : [],
});

/** For coordinators, treasurers, inspectors and the enterprise's delegates. Empty for others. */
export const plots = defineField(enterpriseShape, 'plots', {
  description: 'Where its harvest grows. Only for coordinators, treasurers, inspectors and its delegates.',
  type: [plotShape],
  waitsFor,
  answer: async (viewer, { id }, models): Promise<readonly PlotDocument[]> => {
    const maySee = viewer.holds('INSPECTOR') || (await viewer.sees(id));
    const [found] = maySee ? await models.directory.enterprisesById([id]) : [];
    return found?.plots ?? [];
  },
});

/** How to reach a supplier, for people who send orders to it. */
export const supplierContacts = defineFields(supplierShape, supplierContactsShape, {
  waitsFor,
  answer: async (viewer, { id }, models) => {
    const found = viewer.holds('COORDINATOR', 'TREASURER') ? await models.directory.suppliersById([id]) : [];
    const { phone = null, email = null } = found[0] ?? {};
    return { phone, email };
  },
});

const SupplierOrder = enumType('SupplierOrder', 'An order of suppliers.', { NAME: enterpriseOrders.NAME });

@ArgsType()
class SuppliersArgs extends SortedPageArgs {
  @OptionalArg(SupplierOrder, 'The order. Absent for the order of registration.')
  orderBy?: 'NAME' | null;

  @SearchArg('Only those with this in their name, whatever the case and the accents.')
  search?: string | null;
}

/** For people whose role has to do with suppliers. @throws Fault FORBIDDEN */
export const suppliers = defineField('Query', 'suppliers', {
  description: 'The suppliers of an association.',
  type: connectionType(supplierShape),
  args: SuppliersArgs,
  waitsFor,
  answer: async (viewer, args, models): Promise<Connection<SupplierDocument>> => {
    if (!viewer.seesTotals && !viewer.roles.some((role) => limitedRoles.includes(role)))
      throw new Fault('FORBIDDEN', 'Only people with a role in the association can see suppliers.');
    if (args.orderBy) return suppliersByName(args, models);
    const { search } = args;
    const list = async (page: PageArgs) => connectionOf(await models.directory.suppliers(pageRequest(page)));
    return search ? matchingPage(list, args, ({ name }) => matchesSearch(search, models.name(name))) : list(args);
  },
});

async function suppliersByName(args: SuppliersArgs, models: ReadModels) {
  const entries = await readToSort((page) => models.directory.suppliers(page));
  const names = new Map<unknown, string | null>(entries.map(({ since, name }) => [since, models.name(name)]));
  const found = entries.filter(({ since }) => matchesSearch(args.search, names.get(since)!));
  const language = await languageOf(models);
  return sortedPage(found, { keyOf: ({ since }) => since, nameOf: (since) => names.get(since), language }, args);
}
