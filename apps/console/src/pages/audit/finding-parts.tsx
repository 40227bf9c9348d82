// A finding is a pattern in the log that an auditor should look at. Officers answer it with notes.
// The list of findings, the page of one finding and the report share these parts.
import { Badge } from '../../components';
import { useVisit } from '../../visit';
import type { Finding } from '../../parts/approvals/findings';

export function Status({ of: { isAnswered, isStillFound } }: { readonly of: Finding }) {
  const { t } = useVisit();
  const tone = isAnswered ? 'good' : 'wait';
  if (!isStillFound) return <Badge tone={tone}>{t('findings.past')}</Badge>;
  return <Badge tone={tone}>{t(isAnswered ? 'findings.answered' : 'findings.unanswered')}</Badge>;
}

/** The officers' notes, each with its author and day. */
export function Notes({ of: { notes } }: { readonly of: Finding }) {
  const { t, format } = useVisit();
  return notes.map(({ text, writtenAt, writtenBy }) => (
    <p>
      <q>{text ?? t('findings.erasedNote')}</q>{' '}
      <small>
        {format.name(writtenBy)}, {format.dayAndYear(writtenAt)}
      </small>
    </p>
  ));
}
