// Imports the members of an association from its own list. The import has three stages: it plans what each row would
// do, tries all rows in a dry run, and only then records them. So one refused row keeps the whole list from being
// entered.
import { setImmediate as letOthersGo } from 'node:timers/promises';
import { Type, type Static } from '@sinclair/typebox';
import { chunk } from 'es-toolkit';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import {
  clusterIdSchema,
  evidenceSchema,
  nameSchema,
  refusal,
  RegisterEnterprise,
  RegisterPerson,
} from '@jointly/domain';
import { described, optional, orThrow, parseStreamId, type Refusal } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { asSignedList } from '@jointly/papers';
import {
  CommandRefused,
  type MutationContext,
  type MutationHandler,
  type SendCommand,
} from '../../../core/commands/handler';
import { mutation } from '../../../core/commands/mutation';
import type { PayloadField } from '../../../core/commands/payload';
import { firstCluster } from '../first-cluster.mutations';
import { membersSchema, tidyMemberList } from './listed-member';
import { inTurn, type Counts } from './progress.fields';
import { asksForMandate, enterRow, planRows, type CommonRowDetails, type Row } from './row';

const input = Type.Object({
  members: described(membersSchema, 'The list, 2,000 members at most.'),
  clusterId: optional(clusterIdSchema, 'The cluster to which they belong. Absent for the association’s first one.'),
  sector: optional(nameSchema, 'What they do. Absent for the sector of their cluster.'),
  evidence: optional(
    evidenceSchema,
    'The signed list, which only mandates need. Without it, the members are entered, but no person is added or appointed. Only officers can look at it, since it shows the telephone numbers of all members.',
  ),
});

type List = Static<typeof input>;

/** The number of rows that are entered together and share their writes to disk. Other requests run between groups. */
const rowsAtOnce = 100;

/** Rows that are entered together. */
interface Group {
  readonly rows: readonly Row[];
  /** The enterprises and people that these rows register. Each needs a key for its sealed names. */
  readonly newIds: string[];
}

/**
 * Imports a list after the association's earlier imports, and reports its progress. A list with only one member, as a
 * form sends it, is entered at once.
 */
const importMembers: MutationHandler = (work, data) => {
  const list = data as unknown as List;
  return list.members.length > 1 ? inTurn(work, (report) => importList(work, list, report)) : importList(work, list);
};

/**
 * Plans, tries and enters all rows. Members that are in the register already are corrected, so a list can be sent
 * again.
 */
async function importList(work: MutationContext, list: List, report?: (counts: Counts) => void) {
  const rows = await planRows(work, list.members);
  const groups = chunk(rows, rowsAtOnce).map((group) => ({ rows: group, newIds: [] }));
  await tryAll(work.rehearsed(), list, groups);
  return enterAll(work, list, groups, report);
}

/**
 * Tries all rows in a rehearsal, which records nothing, and fills the `newIds` of each group.
 * @throws MalformedCommand with the refusals of all rows
 */
async function tryAll(rehearsal: MutationContext, list: List, groups: readonly Group[]): Promise<void> {
  const details = await loadCommonDetails(rehearsal, list);
  const refusals: Refusal[] = [];
  for (const { rows, newIds } of groups) {
    const send: SendCommand = async (definition, data, part) => {
      const outcome = await rehearsal.send(definition, data, part);
      if (definition === RegisterEnterprise || definition === RegisterPerson)
        newIds.push(parseStreamId(outcome.stream).id);
      return outcome;
    };
    refusals.push(...(await enterRows({ ...rehearsal, send }, rows, details, list)));
    // A rehearsal never waits for the disk. Without this pause, the server would answer no other request meanwhile.
    await letOthersGo();
  }
  if (refusals.length > 0) throw new MalformedCommand(refusals);
}

/**
 * Enters all rows, group by group, and reports the progress. A row is refused here only if something has changed since
 * it was tried. The other rows are still entered.
 */
async function enterAll(
  work: MutationContext,
  list: List,
  groups: readonly Group[],
  report?: (counts: Counts) => void,
) {
  const counts = { total: list.members.length, done: 0, entered: 0, updated: 0 };
  report?.(counts);
  const { send, written } = trackWrites(work);
  const details = await loadCommonDetails({ ...work, send }, list);
  const refusals: Refusal[] = [];
  for (const { rows, newIds } of groups) {
    work.keys.store.createKeys(work.association, newIds);
    const groupRefusals = await enterRows({ ...work, send }, rows, details, list);
    refusals.push(...groupRefusals);
    counts.done += rows.length - groupRefusals.length;
    const writtenRows = rows.filter(({ part }) => written.parts.has(part));
    for (const { plan } of writtenRows) {
      if (plan.is === 'KNOWN') counts.updated++;
      else counts.entered++;
    }
    report?.({ ...counts, written: written.last?.position });
  }
  if (refusals.length > 0) throw new MalformedCommand(refusals);
  const unappointed = list.evidence ? 0 : groups.flatMap(({ rows }) => rows).filter(asksForMandate).length;
  // The payload's field `listed` returns this state.
  return written.last && { ...written.last, state: { ...counts, unappointed } };
}

/**
 * Wraps `send`, so that `written` collects the latest outcome and the `part` of each row that sent a command. A row's
 * `part` is a key that identifies the row.
 */
function trackWrites(work: MutationContext) {
  const written: { last?: Outcome; parts: Set<string | undefined> } = { parts: new Set() };
  const send: SendCommand = async (definition, data, part) => {
    const outcome = await work.send(definition, data, part);
    if (!written.last || outcome.position > written.last.position) written.last = outcome;
    // A row sends its commands with the name "<part> <step>", so the first word identifies the row.
    written.parts.add(part?.split(' ')[0]);
    return outcome;
  };
  return { send, written };
}

const loadCommonDetails = async (
  work: MutationContext,
  { members: _, evidence, ...cluster }: List,
): Promise<CommonRowDetails> => ({
  ...(await firstCluster(work, cluster)),
  ...cluster,
  evidence: evidence && asSignedList(evidence),
});

/** Enters the rows at the same time, and returns the refusals. */
async function enterRows(
  work: MutationContext,
  rows: readonly Row[],
  details: CommonRowDetails,
  list: List,
): Promise<Refusal[]> {
  const refusals = rows.map(async (row) => {
    const rowRefusal = findPlanRefusal(row, list) ?? (await enterRow(work, row, details).catch(catchRefusal));
    return rowRefusal ? [{ ...rowRefusal, field: `members.${row.index}` }] : [];
  });
  // If one row throws, the other rows finish before the error is passed on. So a second attempt can't overlap with
  // them.
  await Promise.allSettled(refusals);
  return (await Promise.all(refusals)).flat();
}

/**
 * Returns the refusal that follows from a row's plan. An unclear row is always refused. A former member is refused only
 * if it is the list's only row, so that the sender learns why nothing happens. In a longer list it is skipped.
 */
function findPlanRefusal(row: Row, { members, evidence }: List): Refusal | undefined {
  const { plan, member } = row;
  if (plan.is === 'UNCLEAR') return refusal(plan.why);
  // A row with an `id` is sent to add its person, so it must not look as if that had been done.
  if (member.id && !evidence && asksForMandate(row)) return refusal('EVIDENCE_NEEDED');
  // The row says that its person is an officer. If the plan has a new person's name, that officer was not found.
  const lacksOfficer = member.officerId && plan.is !== 'LEFT' && 'name' in plan.differences.person;
  if (lacksOfficer) return refusal('NOT_FOUND', { thing: 'officer' });
  return plan.is === 'LEFT' && members.length === 1 ? refusal('FORMER_MEMBER') : undefined;
}

function catchRefusal(error: unknown): Refusal {
  if (error instanceof CommandRefused) return orThrow(error.outcome.refusal, 'the refusal of a refused command');
  throw error;
}

const listedMembersShape = defineDocument('ListedMembers', 'What a list of members changed in the register.', {
  entered: described(Type.Integer(), 'The number of new members.'),
  updated: described(Type.Integer(), 'The number of members in the register whose details were changed.'),
  unappointed: described(
    Type.Integer(),
    'The number of rows whose person was left out, since the list came without `evidence`. Send it again with the paper to appoint them.',
  ),
});

const listedMembers: PayloadField = {
  field: 'listed',
  type: listedMembersShape,
  read: ({ refusal, state }) => (refusal ? null : (state as object)),
};

export const RegisterEnterprises = mutation(
  {
    type: 'RegisterEnterprises',
    description:
      'A coordinator enters the members of the association from its own list, with the people who act for them. If the list is sent again, new members are added and changed details are corrected; `memberListChanges` shows that beforehand. Former members are left out. If a member can’t be entered or is unclear, nothing is entered, and `userErrors` names each such member. The mandates are valid once another person has confirmed them.',
    input,
  },
  { normalize: tidyMemberList, handle: importMembers, returns: [listedMembers] },
);
