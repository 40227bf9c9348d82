// What one person entered about people, for the second person to check.
import { partition } from 'es-toolkit';
import { unlessWithheld } from '../../api/withheld';
import { Form, Hidden } from '../../components';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { ApprovalCard } from '../../parts/approvals/approval-card';
import { ApproveTogether, enteredTogether, type Proposal } from '../../parts/approvals/decisions';
import type { Sheet } from '../../parts/approvals/approve-codes';
import type { Named } from '../../parts/pickers/parties';

type Waiting = Proposal & {
  readonly person: Named | null;
  readonly samePaper: { readonly total: number; readonly open: number } | null;
};

const kinds = ['MANDATE', 'ROLE', 'LOGIN', 'CONTACT', 'CORRECTION'] as const;

export const isAboutPerson = ({ kind }: Pick<Proposal, 'kind'>): boolean => kinds.some((one) => one === kind);

interface PeopleProps {
  readonly all: readonly Waiting[];
  /** The codes that people got or will get. */
  readonly sheets: readonly Sheet[];
}

/** New delegates, roles, logins, names and contacts. Those that were entered together are approved together. */
export function ApprovePeople({ all, sheets }: PeopleProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  return enteredTogether(all).map((group) => {
    const first = group[0]!;
    const kind = first.kind as (typeof kinds)[number];
    const codes = kind === 'ROLE' && keepsBooks(visit) && <CodesFirst all={group} sheets={sheets} />;
    return group.length === 1 ? (
      <ApprovalCard proposal={first} aside={codes} />
    ) : (
      <ApproveTogether
        all={ownHandoverLast(visit, group)}
        title={t(`people.confirm.kinds.${kind}`, { count: group.length })}
        progress={unlessWithheld(() => first.samePaper)}
        nameOf={(one) => (one.person ?? one.supplier ?? one.enterprise)?.name}
      >
        {codes}
      </ApproveTogether>
    );
  });
}

/** Rows are approved in order, and an officer who has handed over their own role may not approve the rest. */
function ownHandoverLast({ who }: MemberVisit, all: readonly Waiting[]): Waiting[] {
  const replacesViewer = ({ changes }: Waiting): boolean =>
    changes?.find(({ field }) => field === 'predecessorId')?.after[0]?.text === who.me?.person?.name;
  return partition(all, (one) => !replacesViewer(one)).flat();
}

/**
 * Asks for sign-in codes for new officers before their roles are confirmed. Two officers each send one half of a code.
 * An officer whose role passes to the new one can't do this any more after the confirmation.
 */
function CodesFirst({ all, sheets }: PeopleProps) {
  const { t, format, linkTo } = useMemberVisit();
  const peopleWithCode = new Set(sheets.flatMap(({ persons }) => persons.map(({ id }) => id)));
  const people = all.flatMap(({ person }) => (person && !peopleWithCode.has(person.id) ? [person] : []));
  if (people.length === 0) return null;
  const isHandover = all.some(({ changes }) => changes?.some(({ field }) => field === 'predecessorId'));
  const names = format.list(people.map(format.name));
  return (
    <Form mutation="prepareSignInSheet" then={linkTo('people', 'codes')} submit={t('people.codes.submit')} look="plain">
      {people.map(({ id }) => (
        <Hidden values={{ personIds: id }} />
      ))}
      <small>{t(isHandover ? 'people.confirm.codeFirst' : 'people.confirm.codeNeeded', { names })}</small>
    </Form>
  );
}
