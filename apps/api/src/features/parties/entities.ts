// How the parties of an association are found by their ids.
import { consortia, directory } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineQuery } from '../../core/queries/queries';
import { byIds, entitiesByIds, typeOfId, type ByIds, type Entity } from '../../core/queries/register-entities';
import { peopleShownTo } from './association.queries';

const inDirectory = (find: 'enterprisesById' | 'suppliersById' | 'clustersById'): ByIds =>
  byIds([directory], (_viewer, ids, models) => models.directory[find](ids));

const people: ByIds = {
  ...byIds([directory], peopleShownTo),
  // People can look up themselves even if they have no part in the association.
  isAboutViewer: ({ person }, ids) => ids.every((id) => id === person),
};

const parties: ByIds = defineQuery({
  waitsFor: [directory.name, consortia.name],
  answer: async (viewer, ids: readonly string[], models) =>
    entitiesByIds('Node').answer(viewer, await partiesOf(ids, models), models),
});

export const partyEntities: readonly Entity[] = [
  { type: 'Enterprise', idPrefix: 'enterprise', query: inDirectory('enterprisesById') },
  { type: 'Supplier', idPrefix: 'supplier', query: inDirectory('suppliersById') },
  { type: 'Cluster', idPrefix: 'cluster', query: inDirectory('clustersById') },
  { type: 'Person', idPrefix: 'person', query: people },
  { type: 'Party', query: parties },
];

/** A consortium pays and is paid under its own record among the enterprises. */
async function partiesOf(ids: readonly string[], models: ReadModels): Promise<string[]> {
  const companies = await models.consortia.consortiaById(ids.filter(isOfConsortium));
  const records = new Map(companies.map(({ id, enterpriseId }) => [id, enterpriseId]));
  // Nothing has the id "none", so an unknown consortium is not found.
  return ids.map((id) => (isOfConsortium(id) ? (records.get(id) ?? 'none') : id));
}

const isOfConsortium = (id: string): boolean => typeOfId(id) === 'Consortium';
