// What auditors choose from: joint actions, members and people.
import { graphql, type ResultField } from '../../api/graphql';
import { Field } from '../../components';
import { useVisit, type Visit } from '../../visit';
import type { AuditVisit } from './frame';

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

/** An id in the address. Undefined if there is none, or if it can't be one. */
export const readId = ({ address }: Visit, name: string): string | undefined =>
  /^[\w-]{1,80}$/.exec(address.searchParams.get(name) ?? '')?.[0];

export async function loadSubjects(visit: AuditVisit, chosenId?: string): Promise<Subjects> {
  const search = visit.address.searchParams.get('name')?.slice(0, 100) || null;
  return (await visit.query(document, { search, chosenId: chosenId ?? null })).auditSubjects!;
}

/** Narrows the lists of a form where they are too long to show whole. */
export function NameSearch({ of }: { readonly of: Subjects }) {
  const { t, address } = useVisit();
  const value = address.searchParams.get('name') ?? '';
  return of.isComplete && !value ? null : <Field name="name" label={t('audit.history.findName')} value={value} />;
}

/** The moment at which a day in the address starts or ends. `error` says why the day can't be read. */
export function readDay({ address, format, t }: Visit, name: string, edge: 'start' | 'end') {
  const typed = address.searchParams.get(name)?.trim() ?? '';
  const read = typed ? format.moment(typed, edge) : null;
  return typeof read === 'object' && read ? { typed, at: null, error: t.refusal(read) } : { typed, at: read };
}
