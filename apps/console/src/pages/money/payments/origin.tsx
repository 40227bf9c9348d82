// Who recorded a waiting payment, and with which paper. What all rows have in common is said once, above them.
import { useVisit, type Visit } from '../../../visit';

interface Entry {
  readonly paidAt: string | null;
  readonly proposedBy: { readonly name: string | null } | null;
  readonly evidence: { readonly path: string | null } | null;
}

const describeRecorder = ({ t, format }: Visit, { proposedBy }: Entry): string =>
  proposedBy ? t('money.confirm.enteredBy', { name: format.name(proposedBy) }) : t('money.confirm.fromOtherBook');

export function findSharedOrigin(visit: Visit, entries: readonly Entry[]) {
  const findShared = (read: (entry: Entry) => string | null | undefined) => {
    const [first, ...later] = entries.map(read);
    return later.length > 0 && later.every((value) => value === first) ? first : undefined;
  };
  return {
    recorder: findShared((entry) => describeRecorder(visit, entry)),
    paper: findShared(({ evidence }) => evidence?.path),
    day: findShared(({ paidAt }) => paidAt && visit.format.day(paidAt)),
  };
}

export type SharedOrigin = ReturnType<typeof findSharedOrigin>;

export function OriginOfAll({ shared: { recorder, paper, day } }: { readonly shared: SharedOrigin }) {
  const { t } = useVisit();
  if (!recorder && !paper && !day) return null;
  return (
    <div>
      {recorder && <div>{recorder}</div>}
      {day && <div>{t('money.confirm.allPaidOn', { day })}</div>}
      {paper && <a href={paper}>{t('common.viewPaper')}</a>}
    </div>
  );
}

export function OriginOfRow({ entry, shared }: { readonly entry: Entry; readonly shared: SharedOrigin }) {
  const visit = useVisit();
  return (
    <>
      {!shared.recorder && <div>{describeRecorder(visit, entry)}</div>}
      {!shared.paper && entry.evidence?.path && <a href={entry.evidence.path}>{visit.t('common.viewPaper')}</a>}
    </>
  );
}
