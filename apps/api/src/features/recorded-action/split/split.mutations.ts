// The mutation for a split: an expense that one member paid and shares with others. It adds the day, the cluster and a
// number to what the member typed. A split that is sent twice is entered once.
import { Type } from '@sinclair/typebox';
import { isEqual, omit, pick } from 'es-toolkit';
import {
  findFreeSplitNumber,
  isUnanswered,
  mostWaitingSplits,
  recordedActionStream,
  SplitExpense,
  withoutSpelling,
  type SplitInput,
} from '@jointly/domain';
import type { Outcome } from '@jointly/event-store';
import type { ReadModels } from '@jointly/installation';
import { commandId, daysBefore, instantSchema, optional, type Instant } from '@jointly/kernel';
import { directory, numberVersion, recordedActions } from '@jointly/read-models';
import type { RecordedActionDocument, SplitEntryDocument } from '@jointly/read-models';
import { CommandRefused, unknownId, type MutationContext } from '../../../core/commands/handler';
import { idOfStream, mutation } from '../../../core/commands/mutation';
import { defineQuery } from '../../../core/queries/query';
import { loadEnterprise } from '../../../core/queries/states';
import { returns } from '../record.mutations';
import { daysAround, loadTimeZone } from '../repeats/days';

type SentSplit = Omit<SplitInput, 'clusterId' | 'happenedAt'> &
  Partial<Pick<SplitInput, 'happenedAt'>> & { readonly allowsDuplicate?: boolean };

type Text = 'title' | 'partyName' | 'payTo';
type Texts = Partial<Pick<SplitEntryDocument, Text | 'evidence'>>;

type Normalise = (text?: string) => string | undefined;
const asTyped: Normalise = (text) => text;

const hasSameTexts = (
  split: SplitInput,
  stored: Texts,
  models: ReadModels,
  fields: readonly Text[],
  normalise = asTyped,
): boolean =>
  fields.every((field) => normalise(models.name(stored[field] ?? null) ?? undefined) === normalise(split[field]));

const keepsTexts = (split: SplitInput, stored: Texts, models: ReadModels): boolean =>
  hasSameTexts(split, stored, models, ['title', 'partyName', 'payTo']) &&
  stored.evidence?.sha256 === split.evidence?.sha256;

/** If a correction changes only figures, the confirmations of those who owe no more than before stay. */
const withKeptTexts = (split: SplitInput, corrected: RecordedActionDocument | undefined, models: ReadModels) =>
  corrected?.phase === 'RECORDED' &&
  keepsTexts(split, { ...pick(corrected, ['payTo', 'evidence']), ...corrected.sealedTexts }, models)
    ? { ...split, keepsTextsOf: numberVersion(corrected) }
    : split;

const countSentSince = (ownSplits: readonly RecordedActionDocument[], since: Instant): number =>
  ownSplits
    .flatMap((record) => [...record.earlierVersions, record])
    .filter(({ checksNeeded, enteredAt }) => checksNeeded && enteredAt > since).length;

/** A split with the same title, shop, day and amount is the same expense. It is a repeat if all else is equal too. */
function compare(
  split: SplitInput,
  { splitEntry: entry, phase }: RecordedActionDocument,
  models: ReadModels,
  normalise = asTyped,
) {
  if (!entry || phase === 'REJECTED' || phase === 'WITHDRAWN') return 'OTHER';
  const hasSame = (...fields: ('happenedAt' | 'paid' | 'rows' | 'tax' | 'shopPrice' | 'refund')[]) =>
    isEqual(pick(entry, fields), pick(split, fields));
  if (!hasSame('happenedAt', 'paid') || !hasSameTexts(split, entry, models, ['title', 'partyName'], normalise))
    return 'OTHER';
  return hasSame('rows', 'tax', 'shopPrice', 'refund') && keepsTexts(split, entry, models) ? 'REPEAT' : 'SAME_EXPENSE';
}

/**
 * A split's id follows from its member and its number. The same expense gets its earlier number, so that the command
 * returns that split or refuses a second one. Any other gets a free number. `allowsDuplicate` changes that:
 * - If it is true, the same expense gets a free number too.
 * - If it is false, even an exact repeat is refused, and so is "TAXI" after "Taxi". The pages send that.
 * - Only if it is absent does a repeat return the earlier split. Texts then count as typed, as programs for 0.7 expect.
 */
function withNumber(
  split: SplitInput,
  ownSplits: readonly RecordedActionDocument[],
  models: ReadModels,
  { allowsDuplicate }: SentSplit,
): SplitInput {
  const normalise = allowsDuplicate === false ? withoutSpelling : asTyped;
  const isSameExpense = (record: RecordedActionDocument) => compare(split, record, models, normalise) !== 'OTHER';
  const twin = allowsDuplicate ? undefined : ownSplits.find(isSameExpense);
  if (twin?.split) {
    const isRepeat = allowsDuplicate === undefined && compare(split, twin, models) === 'REPEAT';
    return { ...split, splitNumber: twin.split.number, ...(isRepeat && { isRepeat }) };
  }
  const waits = (record: RecordedActionDocument) =>
    record.phase === 'WAITING' || (record.phase === 'RECORDED' && isUnanswered(record, models.clock.now()));
  const waitingById = new Map(ownSplits.map((record) => [record.id, waits(record)]));
  return { ...split, splitNumber: findFreeSplitNumber(split.enterpriseId, (id) => waitingById.get(id)) };
}

interface Request {
  readonly sent: SentSplit;
  /** Makes each try a new question, since equal ones are answered once in a request. */
  readonly retries: number;
  /** Returns the id that this request's command has on a record. */
  readonly commandIdOn: (recordId: string) => string;
}

const completedSplit = defineQuery({
  waitsFor: [directory, recordedActions],
  latest: true,
  async answer(_viewer, { sent, commandIdOn }: Request, models): Promise<SplitInput> {
    const payer = await loadEnterprise(sent.enterpriseId, models);
    if (payer.status === 'ABSENT') throw unknownId('enterprise', 'enterpriseId');
    const ownSplits = await models.recordedActions.splitsBy(sent.enterpriseId);
    const corrected = ownSplits.find(({ id }) => id === sent.corrects);
    // A repeated request gets its first answer, also on a later day or after a rejection.
    const repeated = ownSplits.find(({ id, split }) => split?.firstRequest.commandId === commandIdOn(id))?.split;
    const day = sent.happenedAt ?? (repeated?.firstRequest ?? corrected)?.happenedAt ?? models.clock.now();
    // The start of the local day.
    const happenedAt = daysAround(day, await loadTimeZone(models)).from;
    const split = {
      ...omit(sent, ['allowsDuplicate']),
      happenedAt,
      clusterId: corrected?.clusterId ?? payer.clusterId,
      sentToday: countSentSince(ownSplits, daysBefore(models.clock.now(), 1)),
    };
    if (repeated) return { ...omit(split, ['corrects']), splitNumber: repeated.number };
    // A rejected split is sent again as a new one, since it counts among those that wait.
    const isNew = !sent.corrects || corrected?.phase === 'REJECTED';
    return isNew
      ? withNumber(omit(split, ['corrects']), ownSplits, models, sent)
      : withKeptTexts(split, corrected, models);
  },
});

/** Tries again if a concurrent request took the number. */
async function sendSplit(work: MutationContext, sent: SentSplit, retries = mostWaitingSplits): Promise<Outcome> {
  const { keys, association, actor, idempotencyKey } = work;
  const commandIdOn = (id: string) =>
    commandId(
      keys.secrets.hash,
      association,
      actor,
      SplitExpense.type,
      idempotencyKey,
      recordedActionStream(association, id),
    );
  try {
    return await work.send(SplitExpense, await work.ask(completedSplit, { sent, commandIdOn, retries }));
  } catch (error) {
    const isTaken = error instanceof CommandRefused && error.outcome.refusal?.code === 'ALREADY_RECORDED';
    if (!isTaken || retries === 0) throw error;
    return sendSplit(work, sent, retries - 1);
  }
}

export const splitMutation = mutation(SplitExpense, {
  returns,
  creates: ['recordId', idOfStream],
  add: {
    allowsDuplicate: optional(
      Type.Boolean(),
      'What happens if the same split exists. True saves a second one, and false refuses it. If absent, the first one is returned.',
    ),
    happenedAt: optional(
      instantSchema,
      'The day of the purchase, within the last 90 days. Absent for today, or for the day of the corrected split.',
    ),
  },
  handle: (work, data) => sendSplit(work, data as SentSplit),
});
