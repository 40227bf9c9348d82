// Asks the API what the members of a list would change, with the person's answers to "Is this the same?".
import { graphql, type ResultRow } from '../../../api/graphql';
import { readText } from '../../../forms/form-text';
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
  readonly member: ListedMember;
  /** The row as the API takes it. */
  readonly input: object;
  /** The members that it may be, if that was unclear. */
  readonly like?: Change['enterprises'] | undefined;
  /** The id of the member that the person said it is, or "new". Empty if they have not answered. */
  readonly answer: string;
}

export const answerField = ({ row }: ListedMember): string => `answer.${row}`;

/** Asks the API once for the rows as they are, and again if the person has answered a question about an unclear one. */
export async function compareMembers(
  { query, form }: MemberVisit,
  members: readonly ListedMember[],
): Promise<Compared[]> {
  if (members.length === 0) return [];
  const ask = async (inputs: readonly object[]) =>
    (await query(document, { members: inputs as never })).memberListChanges!;
  const given = members.map(({ row: _, ...input }) => input);
  const unanswered = await ask(given);
  const rows = members.map((member, index) => {
    const like = unanswered[index]!.outcome === 'UNCLEAR' ? unanswered[index]!.enterprises : undefined;
    // After a cell was corrected, an earlier answer may not fit any more.
    const answer =
      like && ['new', ...like.map(({ id }) => id)].find((one) => one === readText(form!, answerField(member)));
    const input = { ...given[index], ...(answer && (answer === 'new' ? { isNew: true } : { id: answer })) };
    return { member, like, answer: answer ?? '', input };
  });
  const changes = rows.some(({ answer }) => answer) ? await ask(rows.map(({ input }) => input)) : unanswered;
  return rows.map((row, index) => ({ ...row, ...changes[index]! }));
}
