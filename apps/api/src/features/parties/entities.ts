// Says how enterprises, suppliers, clusters and people are found by their ids. `linkedAs` lists the roles in which
// other types refer to an entity. For example, a type with a `buyerId` also gets the field `buyer`, which is a
// supplier.
import { indexBy } from '@jointly/kernel';
import { clusterShape, directory, enterpriseShape, personShape, supplierShape } from '@jointly/read-models';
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

/**
 * Finds the parties of accounts: enterprises and suppliers. The id of a consortium gives null, since it stands for the
 * consortium's own account, which has no party.
 */
const parties: EntityQuery = {
  waitsFor: [directory],
  async answer(viewer, ids, models) {
    const partyIds = ids.filter((id) => typeOfId(id) !== 'Consortium');
    const partiesById = indexBy(await nodesShownTo(viewer, partyIds, models), 'id');
    return ids.map((id) => partiesById.get(id) ?? null);
  },
};

export const partyEntities: readonly Entity[] = [
  {
    shape: enterpriseShape,
    is: Party,
    idPrefix: 'enterprise',
    linkedAs: [
      'enterprise',
      'electedEnterprise',
      'fromEnterprise',
      'debtor',
      'creditor',
      'proxy',
      'seller',
      'related',
      'partyMember',
      'payingMember',
      'supplierMember',
    ],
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
    linkedAs: [
      'person',
      'custodian',
      'leader',
      'reporter',
      'guest',
      'trainer',
      'similarOfficer',
      'approver',
      'checker',
    ],
    query: people,
  },
  {
    shape: Party,
    // A bridge is the party that advances a grant until it is paid.
    linkedAs: ['party', 'bridge', 'payer'],
    query: parties,
  },
];
