// Lists the names under which a bank statement may show a member or a supplier.
import type { KnownParty } from '@jointly/bank-statements';
import type { ReadModels } from '@jointly/installation';
import type { SealedAt } from '@jointly/kernel';
import { wholeList, type EnterpriseDocument } from '@jointly/read-models';
import { wordsOf } from '@jointly/tables';
import { loadDelegates } from '../parties/delegates';

/** An entry of the directory, with the id of the party that its names stand for. */
type Named = Pick<EnterpriseDocument, 'name' | 'formerNames'> & Pick<KnownParty, 'id' | 'memberNumber'>;

/**
 * All members and suppliers. A member is listed again with the name of each person who represents it. Each former name
 * is listed too, unless it is somebody's present name.
 */
export async function loadKnownParties(models: ReadModels): Promise<KnownParty[]> {
  const { entries: members } = await models.directory.enterprises(wholeList);
  const { entries: suppliers } = await models.directory.suppliers(wholeList);
  const delegates = (await loadDelegates(models)).flatMap(({ enterpriseId: id, person }) =>
    person ? { ...person, id } : [],
  );
  const entries: Named[] = [...members, ...suppliers, ...delegates];
  const read = (name: SealedAt | null) => models.name(name) ?? '';
  const present = entries.map(({ id, name, memberNumber = null }) => ({ id, name: read(name), memberNumber }));
  const former = [...entries, ...(await loadDuplicates(members, models))].flatMap(({ id, formerNames = [] }) =>
    formerNames.map((name) => ({ id, name: read(name) })),
  );
  const presentNames = new Set(present.map(({ name }) => wordsOf(name)));
  return [...present, ...former.filter(({ name }) => !presentNames.has(wordsOf(name)))];
}

/** The names of a duplicate count as former names of the member that it was joined to, until that member is erased. */
async function loadDuplicates(members: readonly EnterpriseDocument[], { directory }: ReadModels) {
  const duplicateIds = members.flatMap(({ name, duplicateIds: ids = [] }) => (name ? ids : []));
  const duplicates = await directory.enterprisesById(duplicateIds);
  return duplicates.flatMap(({ originalId: id, name, formerNames = [] }) =>
    id && name ? { id, formerNames: [...formerNames, name] } : [],
  );
}
