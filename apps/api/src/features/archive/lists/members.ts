// Writes the member lists of an archive, which another installation can import.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { compact, orderBy } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import type { SheetRow } from '@jointly/tables';
import type { Viewer } from '../../../core/rights/viewer';
import { peopleShownTo } from '../../parties/association.fields';
import { hasEnded } from '../../parties/has-ended';
import { nextMemberNumber } from '../../parties/member-numbers.queries';
import type { ArchiveLists } from './lists';

const personHead = ['Contact person', 'Phone', 'Email', 'Sex', 'Year of birth'];
const head = ['Enterprise', 'Member number', 'Village', 'Cluster', ...personHead];
const mostMembers = 2_000;

/** Maps ids to names and numbers. A member without a number gets one, so that no import confuses two with one name. */
export async function nameParties(models: ReadModels) {
  const { entries: suppliers } = await models.directory.suppliers(wholeList);
  const { entries: enterprises } = await models.directory.enterprises(wholeList);
  const names = new Map(suppliers.map(({ id, name }) => [id, [models.name(name) ?? `Erased ${id}`, '']]));
  const numbers = enterprises.map(({ memberNumber }) => memberNumber);
  let freeNumber = await nextMemberNumber(numbers, models);
  for (const { id, name, memberNumber } of enterprises)
    names.set(id, [models.name(name) ?? 'Erased member', memberNumber ?? `M-${freeNumber++}`]);
  return names;
}

/**
 * Lists the cells of each person who acts for a member. Only the first is imported, and may then do everything for it.
 * So the person with the widest mandate comes first, and the elected leader of a network is left out.
 */
async function listContactPersons(enterpriseId: string, viewer: Viewer, models: ReadModels) {
  const mandates = await models.directory.mandatesOfEnterprise(enterpriseId);
  const granted = mandates.filter((mandate) => mandate.given !== 'ELECTED' && !hasEnded(mandate, models.clock.now()));
  const ids = orderBy(granted, [({ scopes }) => scopes.length], ['desc']).map(({ personId }) => personId);
  const people = await peopleShownTo(viewer, ids, models);
  return orderBy(people, [({ id }) => ids.indexOf(id)], ['asc']).map((person) => {
    const phones = compact([person.phone, person.otherPhones].map(models.name)).join(' ').replaceAll(' +', ', +');
    return [models.name(person.name), phones, ...[person.email, person.sex, person.yearOfBirth].map(models.name)];
  });
}

/**
 * An import admits all its rows to one cluster, so each cluster has its own file. A second file has those of its former
 * members that another list names.
 */
export async function addMemberLists(lists: ArchiveLists, viewer: Viewer, models: ReadModels): Promise<void> {
  const { entries: clusters } = await models.directory.clusters(wholeList);
  for (const [index, { id: clusterId, name: cluster }] of clusters.entries()) {
    const { entries: enterprises } = await models.directory.enterprises(wholeList, { clusterId });
    const files = new Map<string, SheetRow[][]>();
    for (const { id, membership, village } of enterprises) {
      // `lists.party` returns a party's name and number as cells, and adds its id to `namedIds`.
      if (membership !== 'MEMBER' && !lists.namedIds.has(id)) continue;
      const [person = personHead.map(() => ''), ...others] = await listContactPersons(id, viewer, models);
      const row = [...lists.party(id), models.name(village), cluster, ...person];
      getOrAdd(files, membership === 'MEMBER' ? 'members' : 'former-members', () => []).push([row]);
      for (const other of others)
        lists.notImported.push(['Further contact person', compact(other).join(', '), ...lists.party(id)]);
      await nextTurn();
    }
    for (const [name, rows] of files) await lists.add(`${name}-${index + 1}`, head, rows, mostMembers);
  }
}
