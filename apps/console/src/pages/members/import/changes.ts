// Asks the API what the members of a list would change, with the person's answers to "Is this the same?".
import { rowText, type Remark } from '@jointly/tables';
import { graphql, type ResultRow } from '../../../api/graphql';
import { takenRows, type TakenRow } from '../../../parts/lists/list-preview';
import type { LoadedList } from '../../../parts/lists/load-list';
import type { MemberVisit } from '../../../visit';
import type { ListedMember } from './member-list';

const document = graphql(`
  query MemberListChanges($members: [ListedMemberInput!]!) {
    memberListChanges(members: $members) {
      outcome
      officer
      keptEmail
      enterprises {
        id
        name
        village
        memberNumber
      }
      differences {
        field
        before
        after
      }
    }
  }
`);

type Change = ResultRow<typeof document, 'memberListChanges'>;

export interface Compared extends Change {
  /** The row as the API takes it. */
  readonly input: ListedMember;
  /** The members that it may be, if that was unclear. */
  readonly like?: Change['enterprises'] | undefined;
  /** The id of the member that the person said it is, or "new". */
  readonly answer: string | undefined;
  /** The officer whose name or contact the row has, also if the person said that it is somebody else. */
  readonly likeOfficer: string | null;
}

/** Asks the API once for the rows as they are, and again if the person has answered a question about an unclear one. */
export async function compareMembers(
  { query }: MemberVisit,
  list: LoadedList<ListedMember>,
): Promise<TakenRow<Compared>[]> {
  const rows = takenRows(list);
  if (rows.length === 0) return [];
  const ask = async (inputs: readonly object[]) =>
    (await query(document, { members: inputs as never })).memberListChanges!;
  const unanswered = await ask(rows.map(({ value }) => value));
  const answered = rows.map(({ value, place, original }, index) => {
    const like = unanswered[index]!.outcome === 'UNCLEAR' ? unanswered[index]!.enterprises : undefined;
    // After a cell was corrected, an earlier answer may not fit any more.
    const answer = like && ['new', ...like.map(({ id }) => id)].find((one) => one === list.said[`match.${place}`]);
    const input = {
      ...value,
      ...(answer && (answer === 'new' ? { isNew: true } : { id: answer })),
      ...(original && { listedAs: rowText(original).slice(0, 1_000) || '–' }),
    };
    return { like, answer, input };
  });
  const placed = answered.some(({ answer }) => answer) ? await ask(answered.map(({ input }) => input)) : unanswered;
  const decided = rows.map(({ place }, index) => {
    const row = answered[index]!;
    const likeOfficer = placed[index]!.officer;
    const isNewPerson = likeOfficer !== null && list.said[`person.${place}`] === 'new';
    return { ...row, likeOfficer, input: { ...row.input, ...(isNewPerson && { isNewPerson }) } };
  });
  const changes = decided.some(({ input }) => input.isNewPerson)
    ? await ask(decided.map(({ input }) => input))
    : placed;
  return rows.map((row, index) => {
    const value = { ...decided[index]!, ...changes[index]! };
    return { ...row, remarks: [...remarksOn(value), ...row.remarks], value };
  });
}

const remarksOn = ({ like, officer, keptEmail }: Compared): Remark[] => [
  ...(like ? [{ code: 'LIKE_ANOTHER', values: {} }] : []),
  ...(officer ? [{ code: 'IS_OFFICER', values: { name: officer } }] : []),
  ...(keptEmail ? [{ code: 'EMAIL_KEPT', values: { text: keptEmail } }] : []),
];
