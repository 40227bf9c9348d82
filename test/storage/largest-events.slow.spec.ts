// An event that is too large for the log stops its joint action for ever, since the step that writes it can't be left out.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { noStream } from '@jointly/event-store';
import { openMemoryEventStore } from '@jointly/event-store/testing';
import type { JsonObject } from '@jointly/kernel';
import { exampleEvent, sesame } from './contract/example-events';

interface Schema {
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly maxItems?: number;
  readonly maxLength?: number;
  readonly pattern?: string;
  readonly format?: string;
  /** The value of a sealed field. */
  readonly opens?: Schema;
}

const { $defs } = JSON.parse(readFileSync('docs/event-schemas.json', 'utf8')) as { $defs: Record<string, Schema> };

const articles = 10_000;
const baskets = 2_000;
const members = 10_000;

/** The lists whose schema has no limit, with the most that the rules allow. A new list of this kind has to be added here. */
const longest: Readonly<Record<string, number>> = {
  'RoundOrderPlaced.lines': articles,
  'RoundOrderCorrected.lines': articles,
  'RoundReceiptRecorded.lines': articles,
  'RoundReceiptRecorded.replanned': articles,
  'RoundInvoiceRecorded.lines': articles,
  'RoundInvoiceRecorded.freeLines': 1_000,
  'RoundInvoiceRecorded.grounds': 6,
  'RoundInvoiceRecorded.returned': 30,
  'RoundReceiptRecorded.freeGoods': 100,
  'ArticleAllotted.shares': baskets,
  'RoundBilled.weights': baskets,
  'RoundComparedAgain.members': baskets,
  // A round and a new list in every week of fifty years.
  'PriceAloneCorrected.priceListIds': 2_600,
  'PriceAloneCorrected.roundIds': 2_600,
  'RoundBilled.members': baskets,
  'RoundMemberBilled.cancelsRefunds': 100,
  'BasketMoved.empties': 240,
  'JointActionRecorded.transfers': 10,
  'RecordedActionWithdrawn.transfers': 10,
  'RoundBilled.otherDays': 100,
  'RoundBilled.change.otherDays': 100,
  'RoundBilled.invoiceWeights': 30,
  'RoundBilled.invoiceWeights.weights': baskets,
  'RoundBilled.invoiceWeights.listValues': baskets,
  'RoundGoodsHandedOut.lines': 240,
  'RoundGoodsHandedOut.unsigned': 240,
  'RoundEmptiesReturned.lines': 100,
  'OpeningListProposed.editedRows': 500,
  'AssociationReopened.debtors': members,
  'MeetingOpened.electorate': members,
  'ConsortiumAbandoned.charges': members,
  'QualityMarkCalledOff.applicantIds': members,
  'CampaignEnded.fundingIds': 1_000,
  'CampaignEnded.enterpriseIds': 1_000,
  'CampaignEnded.parts': 1_000,
  'ChangeProposed.personalValues': 300,
  'JointActionRecorded.parts': 300,
  'JointActionRecorded.approvedBy': 21,
  'JointActionRecorded.postings': 663,
  'JointActionRecorded.accountsToUpdate': members,
  'RecordedActionWithdrawn.approvedBy': 21,
  'RecordedActionWithdrawn.postings': 663,
  'RecordedActionWithdrawn.accountsToUpdate': members,
  // Two accounts in each month of a life of 100 years, for a wrong purchase and for its correction.
  'AssetDepreciated.writeDowns': 5_000,
  // Nothing limits these, but they follow from a booking's days, a member's people or a bill's payments.
  'BookingRequested.quotaParts': 1_000,
  'WaitlistJoined.quotaParts': 1_000,
  'BookingExtended.quotaParts': 1_000,
  'AssetHandedOver.otherDelegateIds': 1_000,
  'UseEntered.otherDelegateIds': 1_000,
  'DowntimeReported.actsFor': 1_000,
  // Nothing limits this either, but each entry takes a correction of its own that raises the same use.
  'UsageBilled.cancelledIncreases': 1_000,
  'AdvancesReleased.parties': members,
  'RoundReceiptRecorded.movedDays.parties': baskets,
  '*.movedDays.parties': members,
  '*.movedDays.moves': 1_000,
  'PaymentRecordIssued.figures.bills.payments': 10,
};

const pool = createHash('shake128', { outputLength: 1_100_000 }).digest();
let drawn = 0;

/** Bytes that can't be compressed, and are the same in each run. */
function noise(length: number): Buffer {
  const start = drawn % 1_000_000;
  drawn += length;
  return pool.subarray(start, start + length);
}

/** Each letter takes three bytes. */
const ethiopic = (byte: number): string => String.fromCodePoint(0x1200 + (byte % 72));
const words = Array.from({ length: 256 }, () => [...noise(5)].map(ethiopic).join(''));

const textOf = (length: number): string =>
  [...noise(Math.ceil(length / 6))]
    .map((byte) => words[byte])
    .join(' ')
    .slice(0, length);

function stringOf({ maxLength, pattern = '', format }: Schema): string {
  // A short text may be a code, which has no words.
  if (maxLength) return maxLength <= 40 ? noise(maxLength).toString('base64').slice(0, maxLength) : textOf(maxLength);
  if (format === 'instant') return new Date(noise(4).readUInt32BE() * 1_000).toISOString();
  if (/A-Za-z0-9_-|a-f/.test(pattern)) return noise(20).toString('hex');
  return pattern.includes('\\d') ? String(noise(2).readUInt16BE() / 100) : 'ETB';
}

/** A value in which every field is present, and every list and text is as long as it can be. */
function largest(schema: Schema, path: string): unknown {
  const { type, properties = {}, items, anyOf, opens } = schema;
  const maxItems = schema.maxItems ?? longest[path] ?? longest[path.replace(/^\w+/, '*')];
  if (opens) return noise(150 + Math.min(opens.maxLength ?? 0, 2_000)).toString('base64url');
  if (anyOf) return longestOf(anyOf.map((choice) => largest(choice, path)));
  if ('const' in schema || schema.enum) return schema.const ?? schema.enum?.[0] ?? null;
  if (type === 'string') return stringOf(schema);
  if (type === 'object')
    return Object.fromEntries(Object.entries(properties).map(([name, one]) => [name, largest(one, `${path}.${name}`)]));
  if (type !== 'array') return noise(3).readUIntBE(0, 3);
  if (maxItems === undefined) throw new Error(`Nothing says how long ${path} can be.`);
  return Array.from({ length: maxItems }, () => largest(items!, path));
}

const longestOf = (values: readonly unknown[]): unknown =>
  values.reduce((longest, candidate) =>
    JSON.stringify(longest).length < JSON.stringify(candidate).length ? candidate : longest,
  );

test('the log takes each type of event with its longest lists and texts', async () => {
  const refused: string[] = [];
  for (const [name, schema] of Object.entries($defs)) {
    const [type = '', version] = name.split('.');
    if (!version) continue;
    const events = [{ ...exampleEvent(sesame, 0), data: largest(schema, type) as JsonObject }];
    await openMemoryEventStore()
      .append({ stream: sesame, expected: noStream, events })
      .catch(({ message }: Error) => refused.push(`${type}: ${message}`));
  }
  expect(refused).toEqual([]);
});
