// What the list of findings, the page of one and the report share.
import { Badge, Facts, Meter, Stack } from '../../components';
import { useVisit } from '../../visit';
import type { Finding } from '../../parts/approvals/findings';

export const Status = ({ of: { isAnswered } }: { readonly of: Finding }) => (
  <Badge tone={isAnswered ? 'good' : 'wait'}>
    {useVisit().t(isAnswered ? 'findings.answered' : 'findings.unanswered')}
  </Badge>
);

/** Each purchase and their sum as a bar, with a line at the limit. */
export function SplitBars({ of: { parts, amount, limit } }: { readonly of: Finding }) {
  const { t, format } = useVisit();
  if (!amount || !limit) return null;
  const scale = { of: Number(amount.amount), limit: Number(limit.amount) };
  const bars = [
    ...parts.map((part) => [`${format.shortDay(part.recordedAt)} · ${part.title}`, part.amount!] as const),
    [t('findings.together'), amount] as const,
  ];
  return (
    <Stack isTight>
      {bars.map(([label, value]) => (
        <div>
          <Facts of={[[label, format.money(value)]]} />
          <Meter value={Number(value.amount)} tone={value === amount ? 'bad' : undefined} {...scale} />
        </div>
      ))}
      <small>{t('findings.limitLine', { limit: format.money(limit) })}</small>
    </Stack>
  );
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
