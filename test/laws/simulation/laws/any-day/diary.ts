// Notes the commands of a play with their true days, and types them again weeks later.
import type { Answer } from '@jointly/domain/testing';
import {
  daysAfter,
  latest,
  type AnyCommandDefinition,
  type Instant,
  type JsonObject,
  type PersonId,
} from '@jointly/kernel';
import { sortBy } from 'es-toolkit';
import { Play } from '../../play';
import { correctDay, withWrongDay } from './wrong-day';

interface Entry {
  readonly definition: AnyCommandDefinition;
  readonly data: JsonObject;
  readonly people: readonly PersonId[];
  readonly at: Instant;
  /** Ids follow from the step's name, so a command gets the same ids whenever it is typed. */
  readonly origin: string;
}

/** The optional fields for the true day. Other commands require theirs, take `occurredAt`, or need none. */
const dayFields: Readonly<Record<string, string>> = {
  EndCampaign: 'happenedAt',
  RecordCampaignCost: 'incurredAt',
  RecordInvoice: 'invoicedAt',
  RecordRoundInvoice: 'invoicedAt',
  WriteOff: 'datedAt',
};

function withTrueDay(type: string, data: JsonObject, at: Instant): JsonObject {
  if (data['invoice']) return { ...data, invoice: withTrueDay('RecordInvoice', data['invoice'] as JsonObject, at) };
  const field = dayFields[type];
  return field && !data['corrects'] ? { [field]: at, ...data } : data;
}

/** Orders, promises and pledges bind when they are made. These commands begin to report what happened afterwards. */
const firstReports = [
  'EndCampaign',
  'RecordAssetCost',
  'RecordCampaignCost',
  'RecordDelivery',
  'RecordJointAction',
  'RecordRoundReceipt',
  'RecordSaleDeliveries',
  'RecordSaleDelivery',
];

/** A weighing gets a new id when its day is corrected. A later correction names that one, as a person would. */
function withPresentWeighing({ world }: Play, input: JsonObject): JsonObject {
  if (!input['corrects']) return input;
  const successor = world.log.find(
    ({ type, data }) => type === 'SaleDelivered' && data['corrects'] === input['corrects'],
  );
  return successor ? { ...input, corrects: successor.data['deliveryId'] as string } : input;
}

/** Late uses of a machine are invoiced at the end of the day. So what follows them, such as a payment, waits. */
function findTimeOfTyping(entry: Entry, lateEntries: readonly Entry[], typedAt: Instant): Instant {
  const lastUse = lateEntries.findLastIndex(({ definition }) => definition.type === 'RecordPastUse');
  return lastUse >= 0 && lateEntries.indexOf(entry) > lastUse ? daysAfter(typedAt, 1) : typedAt;
}

export class Diary extends Play {
  readonly entries: Entry[] = [];

  override send(definition: AnyCommandDefinition, input: unknown, people: readonly PersonId[]): Answer {
    const data = withTrueDay(definition.type, input as JsonObject, this.now);
    this.entries.push({ definition, data, people, at: this.now, origin: this.world.origin });
    return super.send(definition, data, people);
  }

  /** Lists the entries that can wait until this time. Members book a machine themselves, and so in time. */
  listReports(until: Instant): Entry[] {
    const first = this.entries.findIndex(({ definition }) => firstReports.includes(definition.type));
    return this.entries.slice(first).filter(({ definition, at }) => at < until && definition.type !== 'RequestBooking');
  }

  /**
   * Plays all entries in a new association. The late ones are typed together, at `typedAt`.
   * @param wrongEntries the late entries that are typed before somebody notices that the trade has the day of typing
   */
  typeLate(lateEntries: readonly Entry[], typedAt: Instant, wrongEntries: readonly Entry[] = []): Play {
    const play = new Play({ timeZone: this.world.timeZone });
    const findTime = (entry: Entry) =>
      lateEntries.includes(entry) ? latest(entry.at, findTimeOfTyping(entry, lateEntries, typedAt)) : entry.at;
    for (const entry of sortBy(this.entries, [findTime])) {
      const { definition, people, origin } = entry;
      const { data, at } = wrongEntries.includes(entry)
        ? withWrongDay(definition.type, entry.data, entry.at, typedAt)
        : entry;
      play.world.passTime(findTime(entry));
      play.world.origin = origin;
      const input = withPresentWeighing(play, data);
      play.send(definition, input, people, definition.mayBeRecordedLater && !data['corrects'] ? at : undefined);
      if (entry !== wrongEntries.at(-1)) continue;
      play.world.origin = 'the day is corrected';
      correctDay(play, wrongEntries[0]!.at);
    }
    return play;
  }
}
