// People sometimes send a form again to correct an entry that still waits for approval, such as a cost with a wrong
// amount. If the new entry does not replace the first, both could be approved and would count. So before it is saved,
// the person is shown their waiting entry and asked to confirm.
import { graphql, type ResultRow } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import type { MemberVisit } from '../../visit';
import { changeFields } from '../approvals/change-words';
import { isCorrection } from './repeated';
import { describeChanges } from './waiting-correction';

const document = graphql(
  `
    query OwnWaitingEntries($about: ID) {
      proposals(mine: true, statuses: [OPEN], about: $about, first: 20) {
        id
        mutation
        evidence {
          sha256
        }
        ...ChangeFields
        fields: changes {
          field
          after {
            text
            subject {
              id
            }
          }
        }
      }
    }
  `,
  [changeFields],
);
export type WaitingEntry = ResultRow<typeof document, 'proposals'>;

/** @param idField the form's field with the id of the joint action */
export async function loadOwnWaiting(form: FormData, visit: MemberVisit, idField: string): Promise<WaitingEntry[]> {
  const about = readText(form, idField);
  if (!about || isCorrection(form)) return [];
  const { proposals } = await visit.query(document, { about });
  // The form's field `do` has the name of its mutation.
  return proposals?.filter(({ mutation }) => mutation === readText(form, 'do')) ?? [];
}

/** Returns a field of the entry as a form sends it: a text or an id, and empty if it is absent. */
export function readWaitingField({ fields }: WaitingEntry, name: string): string {
  const value = fields?.find(({ field }) => field === name)?.after[0];
  return value?.subject?.id ?? value?.text ?? '';
}

/** Asks about a waiting entry of the person that has the same value in all of `sameFields`. */
export const askAboutOwnWaiting =
  (idField: string, ...sameFields: string[]): Ask =>
  async (form, visit) => {
    const entries = await loadOwnWaiting(form, visit, idField);
    const waiting = entries.find((entry) =>
      sameFields.every((name) => readWaitingField(entry, name) === readText(form, name)),
    );
    if (!waiting) return [];
    return [question('REPEATED_WAITING', waiting.id, { changes: describeChanges(visit, waiting.changes ?? []) })];
  };
