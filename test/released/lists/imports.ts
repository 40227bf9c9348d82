// Sends one list of each kind as a program does, and keeps what the server read. Ids are left out, since each server
// makes its own. A refused list gives `refused`.
import type { Client } from '../../support/harness/client';
import type { MemberSample } from './member-lists';
import type { TextSample } from './sample';

export interface Program {
  readonly client: Client;
  /** Keeps those fields of a type that the server has, as in "doubts" of "BankRow". Early releases lack some. */
  readonly select: (type: string, ...fields: readonly string[]) => Promise<string>;
}

export type Answer = Readonly<Record<string, unknown>>;

function toList({ lines, answers }: TextSample) {
  const pairs = Object.entries(answers ?? {}).map(([question, answer]) => ({ question, answer }));
  return { text: lines.join('\n'), ...(answers && { choices: { answers: pairs } }) };
}

/** Turns remarks into keys such as "2 PRICE_DIFFERS", so that a later release may add remarks but not drop one. */
const toKeys = (remarks: readonly { row: string | null; reason: string }[] = []) =>
  Object.fromEntries(remarks.map(({ row, reason }) => [`${row ?? 'list'} ${reason}`, true]));

/** Sends a request whose only field is named `result`. A request that is not valid for the server is refused too. */
async function request(client: Client, query: string, variables: object) {
  const { body } = await client.inTurn(query, variables, { atLeast: client.token });
  const [refusal] = body.errors ?? body.data.result.userErrors ?? [];
  return refusal ? { refused: refusal.message as string } : { result: body.data.result };
}

export async function importPriceList({ client, select }: Program, sample: TextSample): Promise<Answer> {
  // Each list has a supplier of its own, because a supplier's last list changes how the next one is read.
  const { supplierId } = await client.does('registerSupplier', { name: `Seller of ${sample.name}` }, 'supplierId');
  const prices = await select(
    'Article',
    'tiers { from unitPrice { amount } }',
    'priceAlone { amount }',
    'deposit { amount }',
  );
  const remarks = await select('ImportPriceListFilePayload', 'remarks { row reason }');
  const articles = `articles(first: 10) { edges { node { name unit caseSize taxRate ${prices} } } }`;
  const query = `mutation ($input: ImportPriceListFileInput!) {
    result: importPriceListFile(input: $input) { userErrors { message } ${remarks} priceList { ${articles} } } }`;
  const input = { idempotencyKey: `prices-${supplierId}`, supplierId, taxRate: '0', ...toList(sample) };
  const { refused, result } = await request(client, query, { input });
  if (refused) return { refused };
  return { articles: result.priceList.articles.edges.map(({ node }: Answer) => node), remarks: toKeys(result.remarks) };
}

export async function importPastActions({ client }: Program, sample: TextSample): Promise<Answer> {
  const preview = `query ($text: String, $choices: ListChoicesInput) { result: pastActionList(text: $text, choices: $choices) {
    actions { kind title happenedAt memberCount total { amount } } remarks { row reason } } }`;
  const mutation = `mutation ($input: ImportPastActionsInput!) {
    result: importPastActions(input: $input) { userErrors { message } proposals { id } } }`;
  const list = toList(sample);
  const shown = await request(client, preview, list);
  const sent = await request(client, mutation, {
    input: { idempotencyKey: sample.name.replaceAll(/\W/g, '-'), ...list },
  });
  const refused = shown.refused ?? sent.refused;
  if (refused) return { refused };
  return {
    actions: shown.result.actions,
    remarks: toKeys(shown.result.remarks),
    proposalCount: sent.result.proposals.length,
  };
}

export async function readBankStatement({ client, select }: Program, { lines }: TextSample): Promise<Answer> {
  const fields = await select('BankRow', 'day', 'direction', 'amount { amount currency }');
  const query = `query ($text: String!) { result: bankRows(text: $text) { ${fields} } }`;
  const { refused, result } = await request(client, query, { text: lines.join('\n') });
  return refused ? { refused } : { rows: result };
}

export async function compareMemberList({ client }: Program, { members }: MemberSample): Promise<Answer> {
  const query = `query ($members: [ListedMemberInput!]!) {
    result: memberListChanges(members: $members) { outcome enterprises { name } differences { field before after } } }`;
  const { refused, result } = await request(client, query, { members });
  return refused ? { refused } : { changes: result };
}
