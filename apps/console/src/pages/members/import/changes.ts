// Asks the API what an imported list would change in the register of members. A row may resemble an existing member, or
// name an officer. The preview then asks "Is this the same?". The answers are in `list.said`, under keys that end in
// the row's number (`place`). Each answer changes the row's input, so the API is asked again.
import { orThrow } from '@jointly/kernel';
import { memberNumberFinder, rowText, type Remark } from '@jointly/tables';
import { graphql, type ResultRow } from '../../../api/graphql';
import { takenRows, type TakenRow } from '../../../parts/lists/load-list';
import type { LoadedList } from '../../../parts/lists/load-list';
import type { MemberVisit } from '../../../visit';
import type { ListedMember } from './member-list';

const document = graphql(`
  query MemberListChanges($members: [ListedMemberInput!]!) {
    memberListChanges(members: $members) {
      outcome
      officer
      similarOfficers {
        id
        name
        phone
        email
      }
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
  /** The existing members that the row resembles, if the API could not tell which one it is. */
  readonly like?: Change['enterprises'] | undefined;
  /** The answer to "Which member is this?": the id of an existing member, or "new". */
  readonly answer: string | undefined;
  /** The officers whom the row resembles. They stay listed after the answer. */
  readonly likeOfficers: Change['similarOfficers'];
  /** The answer to "Is the contact person this officer?": the id of an officer, or "new". */
  readonly officerAnswer: string | undefined;
}

/** A row with the answer to the question which member it is. */
type Matched = Pick<Compared, 'input' | 'like' | 'answer'>;

const maxRowTextLength = 1_000;

/** Cuts the text of a row to its maximum length. An empty row is shown as a dash. */
const shortenRowText = (text: string): string => text.slice(0, maxRowTextLength) || '–';

/** The API returns one change for each row, in the order of the rows. */
const getChange = (changes: readonly Change[], index: number): Change => orThrow(changes[index], 'the change of a row');

/** Returns each readable row of the list, with the change that importing it would make. */
export async function compareMembers(
  { query }: MemberVisit,
  list: LoadedList<ListedMember>,
): Promise<TakenRow<Compared>[]> {
  const rows = takenRows(list);
  if (rows.length === 0) return [];
  const loadChanges = async (inputs: readonly object[]) => {
    const { memberListChanges } = await query(document, { members: inputs as never });
    return orThrow(memberListChanges, 'the changes of the list');
  };
  let changes = await loadChanges(rows.map(({ value }) => value));

  // Apply the answers to the first question: which existing member is this row?
  const matchedRows = rows.map((row, index) => {
    const sentAnswer = list.said[`match.${row.place}`];
    return { row, ...applyMemberAnswer(row, getChange(changes, index), sentAnswer) };
  });
  const hasAnswer = matchedRows.some(({ answer }) => answer);
  if (hasAnswer) changes = await loadChanges(matchedRows.map(({ input }) => input));

  // Apply the answers to the second question: is the row's person the officer with the same name or contact?
  const decidedRows = matchedRows.map((matched, index) => {
    const sentAnswer = list.said[`person.${matched.row.place}`];
    return { ...matched, ...applyOfficerAnswer(matched.input, getChange(changes, index), sentAnswer) };
  });
  const hasOfficerAnswer = decidedRows.some(({ officerAnswer }) => officerAnswer);
  if (hasOfficerAnswer) changes = await loadChanges(decidedRows.map(({ input }) => input));

  return decidedRows.map(({ row, ...decision }, index) => {
    const value = { ...decision, ...getChange(changes, index) };
    return { ...row, remarks: [...listRemarks(value), ...row.remarks], value };
  });
}

/** Adds the answer to the row's input, as the `id` of an existing member or as `isNew`. */
function applyMemberAnswer(row: TakenRow<ListedMember>, change: Change, sentAnswer: string | undefined): Matched {
  const like = change.outcome === 'UNCLEAR' ? change.enterprises : undefined;
  const possibleAnswers = like ? ['new', ...like.map(({ id }) => id)] : [];
  // After a cell was corrected, an earlier answer may not fit any more.
  const answer = possibleAnswers.find((possibleAnswer) => possibleAnswer === sentAnswer);
  const identity = answer === 'new' ? { isNew: true } : { id: answer };
  // If a cell was corrected in the preview, `listedAs` has the row as it is in the file, for the approver to see.
  const originalText = row.original && { listedAs: shortenRowText(rowText(row.original)) };
  const input = { ...row.value, ...(answer && identity), ...originalText };
  return { like, answer, input };
}

/** Adds the answer to the row's input, as an `officerId` or as `isNewPerson`. */
function applyOfficerAnswer(input: ListedMember, { similarOfficers }: Change, sentAnswer: string | undefined) {
  const possibleAnswers = similarOfficers.length > 0 ? ['new', ...similarOfficers.map(({ id }) => id)] : [];
  const officerAnswer = possibleAnswers.find((possibleAnswer) => possibleAnswer === sentAnswer);
  const identity = officerAnswer === 'new' ? { isNewPerson: true } : { officerId: officerAnswer };
  return { likeOfficers: similarOfficers, officerAnswer, input: { ...input, ...(officerAnswer && identity) } };
}

/** Lists the remarks that the preview shows beside a row. */
function listRemarks({ input, like, likeOfficers, officer, keptEmail }: Compared): Remark[] {
  const remarks: Remark[] = [];
  const [holder] = memberNumberFinder(like ?? [])(input.memberNumber ?? '');
  if (holder) remarks.push({ code: 'NUMBER_TAKEN', values: { name: holder.name ?? '–' } });
  else if (like) remarks.push({ code: 'LIKE_ANOTHER', values: {} });
  if (officer) remarks.push({ code: 'IS_OFFICER', values: { name: officer } });
  else if (likeOfficers.length > 0) remarks.push({ code: 'LIKE_OFFICER', values: {} });
  if (keptEmail) remarks.push({ code: 'EMAIL_KEPT', values: { text: keptEmail } });
  return remarks;
}
