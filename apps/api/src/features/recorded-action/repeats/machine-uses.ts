// Refuses a use of a machine that counts already, in the machine's own log or in a record. A use is a member's day.
import { filterAsync, flatMapAsync, intersection } from 'es-toolkit';
import { recordRefusal, type RecordStatement } from '@jointly/domain';
import type { Period } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { idsOf, type Instant, type Refusal } from '@jointly/kernel';
import { wholeList, type Trade, type TradeTerms } from '@jointly/read-models';
import { plain } from '../../../core/lists/search';
import { daysAround, loadTimeZone, monthAround } from './days';

type MachineRecord = Omit<TradeTerms, 'minor'>;
type Machine = { readonly id: string; readonly title: string };
/** A use without a day stands for the member's whole month. */
type Use = { readonly enterpriseId: string; readonly usedAt?: Instant };

const listWords = (text: string): string[] => text.match(/[\p{L}\p{M}\p{N}]+/gu)?.map(plain) ?? [];

/** Whether a word, or two in a row, spell the name. So "Filterpress" and "Filter press" name each other. */
const spellsName = (words: readonly string[], name: string): boolean =>
  words.some((word, index) => [word, word + (words[index + 1] ?? '')].includes(plain(name)));

/** Lists the ids of the machines that a record names. A machine that is not registered is known by title and party. */
function identifyMachines(record: MachineRecord, machines: readonly Machine[]): string[] {
  const { machineId, title = '', partyName = '', supplierId = '' } = record;
  if (machineId) return [machineId];
  const words = listWords(`${title} ${partyName}`);
  const named = machines.filter(
    (machine) =>
      spellsName(words, machine.title) ||
      listWords(machine.title).every((word) => words.includes(word)) ||
      (!supplierId && words.every((word) => listWords(machine.title).includes(word))),
  );
  return named.length > 0 ? named.map(({ id }) => id) : [words.join('') + supplierId];
}

const isSameUse = (first: Use, second: Use): boolean =>
  first.enterpriseId === second.enterpriseId && (!first.usedAt || !second.usedAt || first.usedAt === second.usedAt);

/** A spreadsheet often has one record for each day of use. Such a record names no machine by id, and no other days. */
const isForOneDay = ({ machineId, rows = [] }: MachineRecord): boolean =>
  !machineId && rows.every(({ usedAt }) => !usedAt);

/** Loads the month's records of the same machine. */
async function loadMonth(record: MachineRecord, models: ReadModels) {
  const timeZone = await loadTimeZone(models);
  const period = monthAround(record.happenedAt, timeZone);
  const { entries: machines } = await models.sharedAssets.assets(wholeList);
  const machineIds = identifyMachines(record, machines);
  const records = (await models.trades.within(period, { kind: 'MACHINE' }))
    .filter((trade) => !isForOneDay(record) || !isForOneDay(trade) || trade.happenedAt === record.happenedAt)
    .filter((trade) => intersection(machineIds, identifyMachines(trade, machines)).length > 0);
  return { period, machineIds, records, dayOf: (at: Instant) => daysAround(at, timeZone).from };
}

const statuses = ['IN_USE', 'RETURNED', 'BILLED'] as const;

async function loadLoggedUses(asset: string, period: Period, models: ReadModels): Promise<Use[]> {
  const timeZone = await loadTimeZone(models);
  const { entries } = await models.bookings.bookings(wholeList, { asset, period, statuses });
  return entries.map(({ enterpriseId, start }) => ({ enterpriseId, usedAt: daysAround(start, timeZone).from }));
}

/** Shorter words, such as "the", say nothing about a machine. */
const shortestTellingWord = 4;

const sharesWord = (title: string, machine: Machine): boolean =>
  listWords(machine.title).some((word) => word.length >= shortestTellingWord && plain(title).includes(word));

/**
 * Finds the machines whose log has a use by one of the record's members on the same day. A row without a day is compared
 * with the whole month only if the titles share a word.
 */
export async function findMachinesWithSimilarUse(record: MachineRecord, models: ReadModels): Promise<string[]> {
  const { kind, machineId, happenedAt, title = '', rows = [] } = record;
  if (kind !== 'MACHINE' || machineId) return [];
  const { entries: machines } = await models.sharedAssets.assets(wholeList);
  if (machines.length === 0) return [];
  const month = monthAround(happenedAt, await loadTimeZone(models));
  const usedMachines = await filterAsync([...machines], async (machine) => {
    const loggedUses = await loadLoggedUses(machine.id, month, models);
    const uses: readonly Use[] = sharesWord(title, machine)
      ? rows
      : rows.map((row) => ({ usedAt: happenedAt, ...row }));
    return uses.some((use) => loggedUses.some((logged) => isSameUse(use, logged)));
  });
  return idsOf(usedMachines);
}

export async function repeatedUseRefusal(
  record: RecordStatement,
  isEarlier: (trade: Trade) => boolean,
  models: ReadModels,
): Promise<Refusal | undefined> {
  if (record.kind !== 'MACHINE') return undefined;
  if (record.machineId && !(await models.sharedAssets.asset(record.machineId)))
    return recordRefusal('NOT_FOUND', { thing: 'asset', field: 'machineId' });
  const { period, machineIds, records } = await loadMonth(record, models);
  const loggedUses = await flatMapAsync(machineIds, (asset) => loadLoggedUses(asset, period, models));
  const uses = [...loggedUses, ...records.filter(isEarlier).flatMap(({ rows = [] }) => rows)];
  const index = record.rows.findIndex((row) => uses.some((use) => isSameUse(row, use)));
  return index < 0 ? undefined : recordRefusal('USE_COUNTED', { field: `rows.${index}.quantity` });
}

type PastUse = { readonly assetId: string; readonly enterpriseId: string; readonly startsAt: Instant };

/** Refuses an entry in a machine's log that an approved record has. */
export async function recordedUseRefusal({ assetId, enterpriseId, startsAt }: PastUse, models: ReadModels) {
  const { records, dayOf } = await loadMonth({ kind: 'MACHINE', machineId: assetId, happenedAt: startsAt }, models);
  const use = { enterpriseId, usedAt: dayOf(startsAt) };
  const isRecorded = records.some(
    ({ status, rows }) => status === 'COUNTED' && rows?.some((row) => isSameUse(row, use)),
  );
  return isRecorded ? recordRefusal('USE_COUNTED', { field: 'startsAt' }) : undefined;
}
