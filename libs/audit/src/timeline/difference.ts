// Finds what changed in the figures between two moments, and the entries (the numbers of the events) that changed it. A
// member's figures have one "part" for each joint action, and a joint action's have one for each member. If a member's
// saving rose from 100 to 130, the parts may show 40 more in a purchase and 10 less in a sale.
//
// A "line" is one contribution to the figures, such as a member's saving in a purchase. A "mention" says that an event
// concerns a joint action, or one member in it.
import { isEqual, pick, uniq } from 'es-toolkit';
import type { TrustExplanation, WeighedCommitment } from '@jointly/indicators';
import { groupBy, indexBy } from '@jointly/kernel';
import type { Mention, Subject } from './facts';
import { unavailable, type FigureRow, type Moment } from './moment';
import type { Reading } from './reading';
import type { Numbered } from './versions';

export interface BeforeAndAfter<Value> {
  readonly before: Value;
  readonly after: Value;
}

/** A part whose figures changed. Without entries, only time has passed: a due date came, for example. */
export interface ChangedPart extends BeforeAndAfter<FigureRow> {
  readonly entries: readonly number[];
}

/** A commitment that is new, or of which more changed than its weight. `entries` has all events about it. */
export interface ChangedCommitment {
  readonly before: WeighedCommitment | undefined;
  readonly after: WeighedCommitment;
  readonly entries: readonly number[];
}

export interface TrustDifference extends BeforeAndAfter<TrustExplanation> {
  readonly commitments: readonly ChangedCommitment[];
}

export interface Difference extends BeforeAndAfter<FigureRow> {
  /** By joint action or, within one, by member. Their savings and commitments add up to the whole difference. */
  readonly parts: readonly ChangedPart[];
  /** The entries that changed who is a member or, for one member, the association's rules. */
  readonly otherEntries: readonly number[];
  /** Only a member has it. */
  readonly trust?: TrustDifference | typeof unavailable;
}

export function explainDifference(reading: Reading, moments: BeforeAndAfter<Moment>, subject: Subject): Difference {
  const { before, after } = moments;
  const { memberId, actionId } = subject;
  const changesOfRules = reading.rules.between(before.upTo, after.upTo).map(({ sequence }) => sequence);
  return {
    before: before.sumUp(),
    after: after.sumUp(),
    parts: before.isAvailable && after.isAvailable ? listChangedParts(reading, moments, subject) : [],
    otherEntries: memberId ? changesOfRules : reading.facts.listMembershipChanges(before.upTo, after.upTo),
    ...(memberId && !actionId && { trust: compareTrust(reading, moments, memberId) }),
  };
}

/** Lists what the figures of a member or a joint action consist of, by comparing them with an empty start. */
export function listParts(reading: Reading, moment: Moment, subject: Subject): ChangedPart[] {
  const nothing: Start = { upTo: 0, listLines: () => [], sumUp: (part) => moment.sumUp(part, []) };
  return listChangedParts(reading, { before: nothing, after: moment }, subject);
}

type Start = Pick<Moment, 'upTo' | 'listLines' | 'sumUp'>;

/** The key of a joint action's lines that belong to no member, such as costs that the association bore. */
const noMember = '';

function listChangedParts(reading: Reading, { before, after }: { before: Start; after: Moment }, subject: Subject) {
  const keyOf = (actionId: string, memberId: string | null | undefined) =>
    subject.actionId ? (memberId ?? noMember) : actionId;
  const groupLines = (moment: Start) => groupBy(moment.listLines(), (line) => keyOf(line.action.id, line.enterprise));
  const linesBefore = groupLines(before);
  const linesAfter = groupLines(after);
  const mentions = reading.facts.mentions
    .between(before.upTo, after.upTo)
    .filter(({ value }) => isAbout(value, subject));
  const mentionsByKey = groupBy(mentions, ({ value }) => keyOf(value.action.id, value.memberId));
  // What happens to a joint action as a whole, such as the arrival of its goods, bears on each member's part.
  const commonMentions = (subject.actionId && mentionsByKey.get(noMember)) || [];
  const keys = uniq([...linesBefore.keys(), ...linesAfter.keys()]);
  // Joint actions stay in the order of the log.
  const parts = (subject.actionId ? reading.sortByName(keys) : keys).map((key): ChangedPart => {
    const part = subject.actionId ? { ...subject, memberId: key || undefined } : { ...subject, actionId: key };
    return {
      before: before.sumUp(part, linesBefore.get(key) ?? []),
      after: after.sumUp(part, linesAfter.get(key) ?? []),
      entries: listSequences([...commonMentions, ...(mentionsByKey.get(key) ?? [])]),
    };
  });
  return parts.filter((part) => !isEqual(listFigures(part.before), listFigures(part.after)));
}

const isAbout = ({ action, memberId }: Mention, subject: Subject): boolean =>
  (!subject.actionId || action.id === subject.actionId) &&
  (!subject.memberId || !memberId || memberId === subject.memberId);

/**
 * The figures to compare. Of the participants, only those who took part (`k`) count. A new member changes the number of
 * possible participants in every joint action, which explains nothing.
 */
const listFigures = ({ participants, ...row }: FigureRow) => [row, participants !== unavailable && participants.k];

const listSequences = (mentions: readonly Numbered<Mention>[]): number[] =>
  uniq(mentions.map(({ sequence }) => sequence)).sort((first, second) => first - second);

/** Lists the numbers of the events about each commitment of a member, by the commitment's id. */
export function listEntriesByCommitment({ facts }: Reading, memberId: string, upTo: number): Record<string, number[]> {
  const mentions = facts.mentions.between(0, upTo).filter(({ value }) => value.lineId && value.memberId === memberId);
  const byCommitment = groupBy(mentions, ({ value }) => value.lineId ?? '');
  return Object.fromEntries([...byCommitment].map(([lineId, group]) => [lineId, listSequences(group)]));
}

function compareTrust(reading: Reading, moments: BeforeAndAfter<Moment>, memberId: string) {
  const before = moments.before.explainTrust(memberId);
  const after = moments.after.explainTrust(memberId);
  if (before === unavailable || after === unavailable) return unavailable;
  const earlierCommitments = indexBy(before.commitments, 'lineId');
  const entries = listEntriesByCommitment(reading, memberId, moments.after.upTo);
  const commitments = after.commitments.map((commitment) => ({
    before: earlierCommitments.get(commitment.lineId),
    after: commitment,
    entries: entries[commitment.lineId] ?? [],
  }));
  return { before, after, commitments: commitments.filter(hasChanged) };
}

const comparedFields = ['dueAt', 'value', 'metAt', 'daysLate', 'result', 'uncountedBecause'] as const;

/** Every weight fades a little each day, so weights are not compared. */
const hasChanged = ({ before, after }: ChangedCommitment): boolean =>
  !before || !isEqual(pick(before, comparedFields), pick(after, comparedFields));
