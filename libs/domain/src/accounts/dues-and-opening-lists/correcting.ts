// Edits the title of a run of dues, or corrects its due date and its amounts for all members at once. A run is a
// batch with one line for each charge. Each rule here returns a refusal, or undefined if it is met.
import { uniq, uniqBy } from 'es-toolkit';
import { accept, described, ifSet, inputRefusal, named, newId, optional, partId } from '@jointly/kernel';
import { bookOfCommand } from '../../framework/lookups';
import {
  amountSchema,
  instantSchema,
  listSchema,
  nameSchema,
  objectSchema,
  reasonSchema,
  type FieldValues,
} from '../../framework/schemas';
import { entryAmountRefusal } from '../commands/entries';
import {
  batchCommand,
  batchId,
  exists,
  getBatch,
  isNotOwnAccount,
  partyId,
  type BatchRule,
  type OnBatch,
} from './batch-command';
import { batchLineKindSchema, type BatchLine } from './events';
import { refusal } from './refusals';
import { canBeReversed } from './reversing';
import type { Batch } from './state';

/** The title of a run that waits can't be edited, because the approver must approve what they have read. */
const hasEditableTitle: BatchRule<OnBatch> = ({ data }, state) => {
  const { isApproved, postings } = getBatch(state, data);
  const isRun = Boolean(postings.title);
  return isApproved && isRun ? undefined : refusal('NO_APPROVED_RUN');
};

export const EditBatchTitle = batchCommand({
  type: 'EditBatchTitle',
  description:
    'A treasurer or coordinator edits the title of an approved run of dues, charges or credits. The accounts show the new title, and the history keeps the old one. One person is enough: no amount and no date changes.',
  fields: { batchId, title: described(nameSchema, 'What members read on their accounts from now on.') },
  rules: [exists, hasEditableTitle],
  decide: ({ data }, state) => {
    const { title: formerTitle = data.title, lines } = getBatch(state, data).postings;
    if (formerTitle === data.title) return accept();
    const itemIds = lines.map(({ itemId }) => itemId);
    return accept({ type: 'BatchTitleEdited', data: { ...data, formerTitle, itemIds } });
  },
});

const correctedAmountSchema = named(
  'CorrectedAmount',
  'The right amount for all lines of a run that have the same kind and the same wrong amount.',
  objectSchema({
    kind: described(batchLineKindSchema, 'Which lines are meant, such as dues or joining fees.'),
    wrong: described(amountSchema, 'What each of these lines charges now.'),
    right: described(amountSchema, 'What each of them is to charge.'),
  }),
);

const fields = {
  batchId,
  partyId: optional(partyId, 'The only member of the run. Absent if it has several.'),
  dueAt: optional(instantSchema, 'The right due date. Absent if it stays.'),
  amounts: optional(listSchema(correctedAmountSchema, 200), 'The amounts that change. All others stay.'),
  reason: described(reasonSchema, 'What was wrong.'),
};
type Correction = FieldValues<typeof fields>;
type CorrectedAmount = NonNullable<Correction['amounts']>[number];

const changedAmounts = ({ amounts = [] }: Correction) =>
  amounts.filter(({ wrong, right }) => wrong.minor !== right.minor);

const appliesToLine = (line: BatchLine, { kind, wrong }: CorrectedAmount) =>
  line.kind === kind && line.amount.minor === wrong.minor;

const countMembers = (lines: readonly BatchLine[]): number => uniqBy(lines, ({ party }) => party?.id).length;

/**
 * Refuses to correct an opening list or a run of credits as a whole. A credit favours its member, so each one has to be
 * corrected by people who do not act for that member. For a run with one member, the command must name that member.
 */
const isRunOfBills: BatchRule<Correction> = ({ data }, state) => {
  const { title, lines } = getBatch(state, data).postings;
  const isOpeningList = !title;
  const hasCredits = lines.some(({ kind }) => kind === 'PAYABLE');
  if (isOpeningList || hasCredits) return refusal('CORRECTED_BY_LINE');
  const onlyMemberId = countMembers(lines) === 1 ? lines[0]?.party?.id : undefined;
  return data.partyId === onlyMemberId
    ? undefined
    : inputRefusal('partyId', 'must be given for a run with one member, and only then');
};

const hasValidAmounts: BatchRule<Correction> = ({ data }, state, { association }) => {
  const { lines } = getBatch(state, data).postings;
  const refusals = changedAmounts(data).map((amount) => {
    const memberCount = countMembers(lines.filter((line) => appliesToLine(line, amount)));
    if (memberCount === 0) return inputRefusal('amounts', 'must name amounts that the run charges now');
    if (memberCount === 1 && data.partyId === undefined) return refusal('CORRECTED_BY_LINE');
    const amountRefusal = entryAmountRefusal(association.state, amount.right);
    return amountRefusal && { ...amountRefusal, field: 'amounts' };
  });
  return refusals.find(Boolean);
};

const movesDueDate = ({ postings }: Batch, { dueAt = postings.dueAt }: Correction): boolean => dueAt !== postings.dueAt;

const changesSomething: BatchRule<Correction> = ({ data, now }, state) => {
  if (!movesDueDate(getBatch(state, data), data))
    return changedAmounts(data).length > 0 ? undefined : refusal('RUN_UNCHANGED');
  return (data.dueAt ?? now) <= now ? refusal('DEADLINE_PASSED', { field: 'dueAt' }) : undefined;
};

/** A lower amount for the whole run favours nobody, if the run has at least this many members. */
const fewestMembersOfGeneralRun = 3;

/**
 * Finds the members that a correction favours by lowering their bills. Nobody who acts for them may approve it. A
 * single member is not listed here, since the command names it as `partyId`.
 */
function findFavoured({ postings: { lines }, isForSome }: Batch, correction: Correction): string[] | undefined {
  const loweredAmounts = changedAmounts(correction).filter(({ wrong, right }) => right.minor < wrong.minor);
  const loweredLines = lines.filter((line) => loweredAmounts.some((amount) => appliesToLine(line, amount)));
  const memberIds = uniq(loweredLines.flatMap(({ party }) => party?.id ?? []));
  if (memberIds.length <= 1) return undefined;
  const isForEverybody = !isForSome && memberIds.length >= Math.max(fewestMembersOfGeneralRun, countMembers(lines));
  return isForEverybody ? undefined : memberIds;
}

export const CorrectBatch = batchCommand({
  type: 'CorrectBatch',
  description:
    'A treasurer or coordinator corrects the due date or the amounts of an approved run of dues or charges. Once another person approves, each bill that changes is reversed and posted again, and keeps its payments.',
  fields,
  rules: [exists, isNotOwnAccount, canBeReversed, isRunOfBills, hasValidAmounts, changesSomething],
  decide: ({ id, data }, state) => {
    const batch = getBatch(state, data);
    const { reason, dueAt, partyId: subjectId = bookOfCommand(data) } = data;
    const amounts = changedAmounts(data);
    const rightAmount = (line: BatchLine) => amounts.find((amount) => appliesToLine(line, amount))?.right;
    const isChanged = (line: BatchLine) => movesDueDate(batch, data) || rightAmount(line) !== undefined;
    const lines = batch.postings.lines.filter(isChanged);
    const reversalId = newId('reversal', id);
    const replacements = lines.map((line, index) => {
      return { ...line, itemId: partId('entry', reversalId, `${index}`), amount: rightAmount(line) ?? line.amount };
    });
    const favouredIds = findFavoured(batch, data);
    const correction = {
      ...ifSet({ dueAt, favouredIds }),
      reversalId,
      partyId: subjectId,
      reason,
      lines,
      replacements,
    };
    return accept({ type: 'BatchReversalProposed', data: { ...batch.postings, ...correction } });
  },
});
