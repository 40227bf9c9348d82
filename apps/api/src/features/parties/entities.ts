// How the parties of an association are found by their ids.
import { clusterShape, consortia, directory, enterpriseShape, personShape, supplierShape } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { Node, Party } from '../../core/graphql/types/interfaces';
import {
  entityQuery,
  getEntityQuery,
  typeOfId,
  type Entity,
  type EntityQuery,
} from '../../core/entities/entity-registry';
import { defineQuery } from '../../core/queries/query';
import { peopleShownTo } from './association.fields';

const inDirectory = (find: 'enterprisesById' | 'suppliersById' | 'clustersById'): EntityQuery =>
  entityQuery([directory], (_viewer, ids, models) => models.directory[find](ids));

const people: EntityQuery = {
  ...entityQuery([directory], peopleShownTo),
  // People can look up themselves even if they have no part in the association.
  isAboutViewer: ({ person }, ids) => ids.every((id) => id === person),
};

const parties: EntityQuery = defineQuery({
  waitsFor: [directory, consortia],
  answer: async (viewer, ids: readonly string[], models) =>
    getEntityQuery(Node).answer(viewer, await partiesOf(ids, models), models),
});

export const partyEntities: readonly Entity[] = [
  {
    shape: enterpriseShape,
    is: Party,
    idPrefix: 'enterprise',
    linkedAs: ['enterprise', 'electedEnterprise', 'proxy', 'seller', 'related'],
    query: inDirectory('enterprisesById'),
    description: 'The enterprise with this id. Null if there is none that the viewer may see.',
  },
  {
    shape: supplierShape,
    is: Party,
    idPrefix: 'supplier',
    // Buyers are entered among the suppliers.
    linkedAs: ['supplier', 'buyer'],
    query: inDirectory('suppliersById'),
  },
  {
    shape: clusterShape,
    idPrefix: 'cluster',
    query: inDirectory('clustersById'),
    description: 'The cluster with this id. Null if there is none that the viewer may see.',
  },
  {
    shape: personShape,
    idPrefix: 'person',
    linkedAs: ['person', 'custodian', 'leader', 'reporter', 'guest', 'trainer'],
    query: people,
  },
  {
    shape: Party,
    // A bridge is the party that advances a grant until it is paid.
    linkedAs: ['party', 'bridge'],
    query: parties,
  },
];

/** A consortium pays and is paid under its own record among the enterprises. */
async function partiesOf(ids: readonly string[], models: ReadModels): Promise<string[]> {
  const companies = await models.consortia.consortiaById(ids.filter(isOfConsortium));
  const records = new Map(companies.map(({ id, enterpriseId }) => [id, enterpriseId]));
  // Nothing has the id "none", so an unknown consortium is not found.
  return ids.map((id) => (isOfConsortium(id) ? (records.get(id) ?? 'none') : id));
}

const isOfConsortium = (id: string): boolean => typeOfId(id) === 'Consortium';
