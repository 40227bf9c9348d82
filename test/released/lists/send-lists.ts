// Sends all lists of this folder to a server, which may be that of any release. The answers of a release are kept as
// `lists.json` in its folder.
import { memoize } from 'es-toolkit';
import type { Client } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { bankStatements } from './bank-statements';
import {
  compareMemberList,
  importPastActions,
  importPriceList,
  readBankStatement,
  type Answer,
  type Program,
} from './imports';
import { memberLists, registeredMembers } from './member-lists';
import { pastActionLists } from './past-actions';
import { priceLists } from './price-lists';
import type { Sample } from './sample';

/** The answers by the names of their lists. */
export type Answers = Readonly<Record<string, Answer>>;

/** Pairs each list with the way to send it. `field` is the query or mutation that a release must have for that. */
function sentBy<List extends Sample>(
  type: 'Query' | 'Mutation',
  field: string,
  send: (program: Program, list: List) => Promise<Answer>,
  lists: readonly List[],
) {
  return lists.map((list) => ({
    type,
    field,
    name: `${field}: ${list.name}`,
    misreadBy: list.misreadBy,
    send: (program: Program) => send(program, list),
  }));
}

export const allLists = [
  ...sentBy('Mutation', 'importPriceListFile', importPriceList, priceLists),
  ...sentBy('Mutation', 'importPastActions', importPastActions, pastActionLists),
  ...sentBy('Query', 'bankRows', readBankStatement, bankStatements),
  ...sentBy('Query', 'memberListChanges', compareMemberList, memberLists),
];

function fieldSelector(client: Client): Program['select'] {
  const listFields = memoize(async (type: string): Promise<string[]> => {
    const { type: known } = await client.ask(
      `{ type: __type(name: "${type}") { fields(includeDeprecated: true) { name } } }`,
    );
    return known.fields.map(({ name }: { name: string }) => name);
  });
  return async (type, ...fields) => {
    const names = await listFields(type);
    return fields.filter((field) => names.some((name) => field.split(' ')[0] === name)).join(' ');
  };
}

/** Founds the association "lists" on the server, and sends it each list for which the server has an import. */
export async function sendLists(server: SpawnedServer): Promise<Answers> {
  const { by, clusterId } = await found(server, 'lists', 0, ['coordinator', 'treasurer'], { currency: 'EUR' });
  const firm = { kind: 'FIRM', size: 'MICRO', sector: 'Food', clusterId, isMember: true };
  for (const member of registeredMembers) await by.coordinator.does('registerEnterprise', { ...firm, ...member });
  const select = fieldSelector(by.coordinator);
  by.treasurer.token = by.coordinator.token;
  const answers: Record<string, Answer> = {};
  for (const { type, field, name, send } of allLists) {
    const client = field === 'bankRows' ? by.treasurer : by.coordinator;
    if (await select(type, field)) answers[name] = await send({ client, select });
  }
  return answers;
}
