// How the parties of an association are found by their ids.
import { compact } from 'es-toolkit';
import { indexBy } from '@jointly/kernel';
import { clusterShape, consortia, directory, enterpriseShape, personShape, supplierShape } from '@jointly/read-models';
import { Party } from '../../core/graphql/types/interfaces';
import { entityQuery, typeOfId, type Entity, type EntityQuery } from '../../core/entities/entity-registry';
import { nodesShownTo } from '../../core/entities/node.fields';
import { peopleShownTo } from './association.fields';

const enterprises = entityQuery([directory], (_viewer, ids, models) => models.directory.enterprisesById(ids));
const suppliers = entityQuery([directory], (_viewer, ids, models) => models.directory.suppliersById(ids));
const clusters = entityQuery([directory], (_viewer, ids, models) => models.directory.clustersById(ids));

const people: EntityQuery = {
  ...entityQuery([directory], peopleShownTo),
  // People can look up themselves even if they have no part in the association.
  isAboutViewer: ({ person }, ids) => ids.every((id) => id === person),
};

/** Enterprises and suppliers. A consortium pays and is paid as an enterprise, so its id leads to that enterprise. */
const parties: EntityQuery = {
  waitsFor: [directory, consortia],
  async answer(viewer, ids, models) {
    const isConsortium = (id: string): boolean => typeOfId(id) === 'Consortium';
    const consortiaById = indexBy(await models.consortia.consortiaById(ids.filter(isConsortium)), 'id');
    const partyIds = ids.map((id) => (isConsortium(id) ? consortiaById.get(id)?.enterpriseId : id));
    const partiesById = indexBy(await nodesShownTo(viewer, compact(partyIds), models), 'id');
    return partyIds.map((id) => (id && partiesById.get(id)) || null);
  },
};

export const partyEntities: readonly Entity[] = [
  {
    shape: enterpriseShape,
    is: Party,
    idPrefix: 'enterprise',
    linkedAs: ['enterprise', 'electedEnterprise', 'fromEnterprise', 'proxy', 'seller', 'related'],
    query: enterprises,
    description: 'The enterprise with this id. Null if there is none that the viewer may see.',
  },
  {
    shape: supplierShape,
    is: Party,
    idPrefix: 'supplier',
    // Buyers are entered among the suppliers.
    linkedAs: ['supplier', 'buyer'],
    query: suppliers,
  },
  {
    shape: clusterShape,
    idPrefix: 'cluster',
    query: clusters,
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
    linkedAs: ['party', 'bridge', 'payer'],
    query: parties,
  },
];
