// What the list of findings, the page of one and the report share.
import { Badge } from '../../components';
import { useVisit } from '../../visit';
import type { Finding } from '../../parts/approvals/findings';

export const Status = ({ of: { isAnswered, isStillFound } }: { readonly of: Finding }) => (
  <Badge tone={isAnswered ? 'good' : 'wait'}>
    {useVisit().t(!isStillFound ? 'findings.past' : isAnswered ? 'findings.answered' : 'findings.unanswered')}
  </Badge>
);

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
