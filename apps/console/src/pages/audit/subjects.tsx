// What auditors choose from: joint actions, members and people.
import { orThrow } from '@jointly/kernel';
import { graphql, type ResultField } from '../../api/graphql';
import { Field } from '../../components';
import { useVisit, type Visit } from '../../visit';
import type { AuditVisit } from './frame';
import { readParameter, wrongValue } from '../../address/parameters';

const document = graphql(`
  query AuditSubjects($search: String, $chosenId: ID) {
    auditSubjects(search: $search, chosenId: $chosenId) {
      isComplete
      actions {
        id
        name
      }
      members {
        id
        name
      }
      people {
        id
        name
      }
    }
  }
`);

export type Subjects = ResultField<typeof document, 'auditSubjects'>;

/** An id has up to 80 letters, digits, underscores and hyphens. */
export const couldBeId = (text: string): boolean => /^[\w-]{1,80}$/.test(text);

/** Reads an id from a parameter of the address. @throws WrongValue if it is malformed */
export function readId(visit: Visit, name: string): string | undefined {
  const text = readParameter(visit, name);
  if (text && !couldBeId(text)) throw wrongValue(visit, name);
  return text || undefined;
}

export async function loadSubjects(visit: AuditVisit, chosenId?: string): Promise<Subjects> {
  const search = visit.address.searchParams.get('name')?.slice(0, 100) || null;
  const { auditSubjects } = await visit.query(document, { search, chosenId: chosenId ?? null });
  return orThrow(auditSubjects, 'the subjects of the audit');
}

/** A field to search the subjects by name. It is shown if they are too many to list, or if a search is active. */
export function NameSearch({ of: subjects }: { readonly of: Subjects }) {
  const { t, address } = useVisit();
  const value = address.searchParams.get('name') ?? '';
  if (subjects.isComplete && !value) return null;
  return <Field name="name" label={t('audit.history.findName')} value={value} />;
}
