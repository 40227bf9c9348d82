// The audit rebuilds a command's input from its events. This file finds the fields that the events don't state under
// their own names. For example, the `itemId` of `ReverseItem` is the event's `undoes`. A command needs an entry only if
// a rule that looks at the sender reads such a field.
// `data` is one event's data, and `state` is its stream's state before the command. A "word" is a command from a signed
// paper, which waits for a second person. `said` is the input of a waiting command.
import { compact } from 'es-toolkit';
import { waitingElection } from '@jointly/domain';
import type { AccountState, ActiveAssociation, Batches, Network, Round, UnconfirmedCommands } from '@jointly/domain';
import { parseStreamId, type JsonObject } from '@jointly/kernel';
import { findChange, type LoggedCommand } from './logged-command';

/**
 * Finds the value of an input field in one of the command's events. With undefined, the next event is tried. Null means
 * that the input can't have had the field. Where only its presence matters, any value stands for it, such as `{}`.
 */
type FindValue = (data: JsonObject, command: LoggedCommand) => unknown;
type Fields = Readonly<Record<string, FindValue>>;

const get = (data: JsonObject, path: string) =>
  path.split('.').reduce<unknown>((value, field) => (value as JsonObject | undefined)?.[field], data);

/** For a field that the events have with another meaning, such as the id of what the command created. */
const unstated: FindValue = () => undefined;

/** For a required list whose rows give the sender no right. */
const emptyList: FindValue = () => [];

const findWordId = (data: JsonObject) => (data['wordId'] ?? get(data, 'consent.wordId')) as string;

/** A confirmed paper can also have events about other members than the one that signed it. */
const findEnterpriseId: FindValue = (data, { definition, state }) =>
  'wordId' in definition.input.properties
    ? (state as { words?: UnconfirmedCommands }).words?.get(findWordId(data))?.enterpriseId
    : data['enterpriseId'];

/** A member's paper is not recorded if it only takes back an earlier one that still waits. */
const findEvidence: FindValue = (data, { events }) =>
  events.every(({ type }) => type === 'WordTurnedDown') ? {} : (data['evidence'] ?? get(data, 'consent.evidence'));

const ofAllCommands: Fields = {
  evidence: findEvidence,
  wordId: findWordId,
  enterpriseId: findEnterpriseId,
  command: (data, { state }) => findChange(state, data)?.command,
  said: (data, { state }) => data['said'] ?? findChange(state, data)?.said,
  corrects: unstated,
  onlyProposed: (data) => data['onlyProposed'] ?? false,
};

const ofRuleChange: Fields = {
  ruleChangeId: (_data, { state }) => (state as ActiveAssociation).proposedRules?.ruleChangeId,
};

const ofOwnEntry: Fields = {
  supplierId: (data) => (get(data, 'party.kind') === 'SUPPLIER' ? get(data, 'party.id') : undefined),
};

function findEntry({ itemId }: JsonObject, { state }: LoggedCommand) {
  const account = state as AccountState;
  return account.status === 'OPEN' ? account.entered.get(itemId as string) : undefined;
}

/**
 * Lists the members that a batch favours. An approval of an earlier release (`hasFormerRights`) checked only the members
 * whose streams it read. It also read the stream of `memberId`, whose delegate stood in for an officer.
 */
function listSingledOutMembers({ events: [{ metadata }], hasFormerRights, proposedInput = {} }: LoggedCommand) {
  if (!hasFormerRights) return proposedInput['favouredIds'] ?? compact([proposedInput['partyId']]);
  const { memberId } = (metadata.lookups?.['input'] ?? {}) as JsonObject;
  const streams = metadata.authority.map(({ stream }) => parseStreamId(stream));
  return streams.filter(({ category, id }) => category === 'enterprise' && id !== memberId).map(({ id }) => id);
}

const listConfirmedEntries = ({ enterpriseId, lines, empties = [] }: JsonObject) => [
  ...(lines as JsonObject[]).map((line) => ({ ...line, enterpriseId })),
  ...(empties as JsonObject[]).map((line) => ({ ...line, enterpriseId, isEmpties: true })),
];

/** The input names an election only if the command rejects the waiting one, and dismisses no leader. */
const findRejectedElection: FindValue = (_data, { events, state }) => {
  const { electionId } = waitingElection(state as Network) ?? {};
  return events.every(({ data }) => data['electionId'] === electionId) ? electionId : null;
};

const findEnteredUse = ({ events }: LoggedCommand) =>
  events.find(({ type }) => type === 'UseEntered' || type === 'UseConfirmed')?.data;

const hasEvent = ({ events }: LoggedCommand, wanted: string) => events.some(({ type }) => type === wanted);

/** A correction has events only for what it changes. The purchase has the rest. */
const ofPurchase =
  (path: string): FindValue =>
  (data, { state }) =>
    get(data, path) ?? get(state as JsonObject, path);

const byCommand: Readonly<Record<string, Fields>> = {
  AcceptRoundFigures: { accepts: (_data, { events }) => events.map(({ data }) => data['key']) },
  AnswerNewPrices: {
    version: (_data, { state }) => (state as Round).version,
    accepts: ({ lines }) => (lines as JsonObject[] | undefined)?.map((line) => line['article']),
  },
  // The login that a delegate stated is not recorded. It tells who the new delegate is, and gives the sender no right.
  AppointDelegate: { identity: () => 'not recorded' },
  AppointByRequest: {
    requestId: (data) => get(data, 'consent.requestId'),
    lapsesAt: (data) => get(data, 'consent.lapsesAt'),
    overrules: (data) => get(data, 'consent.overrules'),
  },
  ApproveBatch: {
    partyId: ({ batchId }, { state }) => (state as Batches).batches.get(batchId as string)?.reversal?.partyId,
    favouredIds: (_data, command) => listSingledOutMembers(command),
  },
  ApproveRecordSaleDeliveries: {
    buyerResult: (_data, command) => (hasEvent(command, 'SaleLotJudged') ? { lots: [] } : null),
  },
  BridgeGrant: { partyId: (data) => get(data, 'bridge.party.id') ?? null },
  BuyAtKnownPrice: {
    purchaseId: (data, command) => (hasEvent(command, 'BulkPurchaseOpened') ? null : data['purchaseId']),
    item: ofPurchase('item'),
    minimumQuantity: ofPurchase('terms.minimumQuantity'),
    commitmentsCloseAt: ofPurchase('terms.commitmentsCloseAt'),
  },
  // An approval also posts other items. Only the one that waited was in the input.
  ConfirmItem: {
    itemId: (data, command) => findEntry(data, command) && data['itemId'],
    formerParty: (data, command) => findEntry(data, command)?.movedFrom?.party,
  },
  ConfirmNetwork: { personId: (data) => get(data, 'leadership.personId') },
  ConfirmRoundHandOuts: { entries: (_data, { events }) => events.flatMap(({ data }) => listConfirmedEntries(data)) },
  ConfirmRules: ofRuleChange,
  DismissLeader: { electionId: findRejectedElection },
  EndCampaign: {
    costs: (_data, { events }) => events.filter(({ type }) => type === 'CampaignCostRecorded').map(({ data }) => data),
  },
  EnterExpense: ofOwnEntry,
  EnterIncome: ofOwnEntry,
  EnterIncomeOrExpense: ofOwnEntry,
  EnterPayment: {
    direction: (data) => (Number(get(data, 'amount.minor')) < 0 ? 'IN' : 'OUT'),
    advanceFor: (data) => (data['bound'] ? data['action'] : undefined),
    formerParty: (data) => get(data, 'movedFrom.party'),
  },
  MarkRepaid: {
    repayments: (_data, { events }) => events.map(({ data: { debtorId, total } }) => ({ debtorId, total })),
  },
  OpenDispute: { line: ({ action, handledBy }) => ({ action, handledBy }) },
  RecordPastUse: {
    startsAt: (_data, command) => findEnteredUse(command)?.['start'],
    endsAt: (_data, command) => findEnteredUse(command)?.['end'],
    firstReading: (_data, command) => get(findEnteredUse(command) ?? {}, 'readings.first.value'),
    corrects: (data) => data['corrects'],
  },
  RecordRoundExtra: { source: (data) => data['source'] ?? 'not recorded' },
  RecordRoundHandOut: { members: emptyList },
  RecordSaleCost: { costId: unstated },
  RejectRules: ofRuleChange,
  ReverseItem: { itemId: (data) => data['undoes'] },
  WriteOff: { itemId: (data) => data['meantFor'] },
};

/** Finds an input field in one event: by the command's own entry, by the entry for all commands, or by its name. */
export function findStatedValue(command: LoggedCommand, field: string, data: JsonObject): unknown {
  const findValue = byCommand[command.definition.type]?.[field] ?? ofAllCommands[field];
  return findValue ? findValue(data, command) : data[field];
}
