// Asks the API what the members of a list would change, with the person's answers to "Is this the same?".
import { graphql, type ResultRow } from '../../../api/graphql';
import { takenRows, type TakenRow } from '../../../parts/lists/list-preview';
import type { LoadedList } from '../../../parts/lists/load-list';
import type { MemberVisit } from '../../../visit';
import type { ListedMember } from './member-list';

const document = graphql(`
  query MemberListChanges($members: [ListedMemberInput!]!) {
    memberListChanges(members: $members) {
      outcome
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
  const answered = rows.map(({ value, place }, index) => {
    const like = unanswered[index]!.outcome === 'UNCLEAR' ? unanswered[index]!.enterprises : undefined;
    // After a cell was corrected, an earlier answer may not fit any more.
    const answer = like && ['new', ...like.map(({ id }) => id)].find((one) => one === list.said[`match.${place}`]);
    return { like, answer, input: { ...value, ...(answer && (answer === 'new' ? { isNew: true } : { id: answer })) } };
  });
  const changes = answered.some(({ answer }) => answer) ? await ask(answered.map(({ input }) => input)) : unanswered;
  return rows.map((row, index) => ({
    ...row,
    remarks: answered[index]!.like ? [{ code: 'LIKE_ANOTHER', values: {} }, ...row.remarks] : row.remarks,
    value: { ...answered[index]!, ...changes[index]! },
  }));
}
