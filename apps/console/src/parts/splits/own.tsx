// A split is an expense that one member paid and shares with others. Home and Money list the member's own splits that
// wait for approval, and its recent ones that were turned down, are objected to, or lack confirmations.
import { daysAfter, type Instant } from '@jointly/kernel';
import { Task, TaskCard } from '../../components';
import { loadLatestSplits, type LatestSplit } from './latest';
import { type MemberVisit, type Visit } from '../../visit';

const mostOwnSplits = 3;
const daysOnHome = 14;

export async function loadOwnSplits(visit: MemberVisit) {
  const { t, firm, linkAs } = visit;
  if (!firm) return null;
  const { own } = await loadLatestSplits(visit, firm);
  const lines = own.flatMap((split) => {
    const note = describeOwnSplit(visit, split);
    return note ? [<Task title={split.title} href={linkAs(firm.id, 'recorded', split.id)} note={note} />] : [];
  });
  if (lines.length === 0) return null;
  return (
    <TaskCard
      title={t('split.home.own')}
      action={<a href={linkAs(firm.id, 'recorded')}>{t('navigation.to.recorded')}</a>}
    >
      {lines.slice(0, mostOwnSplits)}
    </TaskCard>
  );
}

/** Returns undefined if the split needs no line on Home. */
function describeOwnSplit({ t, format }: Visit, { phase, parts, enteredAt }: LatestSplit): string | undefined {
  const isRecent = (at: string) => daysAfter(at as Instant, daysOnHome) >= format.now;
  const objector = parts.find((part) => part.answer === 'OBJECTED' && isRecent(part.objectedToPayerAt ?? enteredAt));
  if (phase === 'RECORDED' && objector) return t('split.objects', { name: format.name(objector.enterprise) });
  if (phase !== 'WAITING' && !isRecent(enteredAt)) return undefined;
  if (phase !== 'RECORDED') return t(`recorded.status.${phase}`);
  const count = parts.filter(({ answer }) => answer !== 'CONFIRMED').length;
  return count > 0 ? t('split.home.unconfirmed', { count }) : undefined;
}
