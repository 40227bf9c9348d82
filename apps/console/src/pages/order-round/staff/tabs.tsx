// The tabs of a round for officers. Once the goods have arrived, the pages about handing them out share one tab.
import { present, Tabs } from '../../../components';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { isPositive } from '../words';
import type { StaffProps, StaffRound } from './query';

/** Lists the order's lines that have leftovers, which are goods that arrived and that no member takes. */
export const listLeftoverLines = ({ order }: StaffRound) => order?.lines.filter(({ left }) => isPositive(left)) ?? [];

function listHandOutPages({ t, linkTo, address }: MemberVisit, round: StaffRound) {
  if (!round.receivedAt) return [];
  const isShown = (part: string) => address.pathname.endsWith(`/${part}`);
  const page = (part: string, label: string) => ({
    href: linkTo('rounds', round.id, part),
    label,
    isCurrent: isShown(part),
  });
  return present([
    (listLeftoverLines(round).length > 0 || isShown('leftovers')) && page('leftovers', t('round.leftovers.title')),
    page('extras', t('round.extras.title')),
    page('empties', t('round.empties.title')),
    round.places.length > 0 && page('places', t('round.places.title')),
  ]);
}

export function RoundTabs({ round }: StaffProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { id, title, phase, order, places, receivedAt, billing } = round;
  const tab = (part: string, label: string, count?: number) => ({ href: linkTo('rounds', id, part), label, count });
  const handOutPages = listHandOutPages(visit, round);
  const isAtHandOut = handOutPages.some(({ isCurrent }) => isCurrent);
  const tabs = [
    { href: linkTo('rounds', id), label: t('common.overview') },
    tab('baskets', t('round.baskets'), order?.basketCount),
    phase === 'OPEN' && tab('no-answer', t('round.answer.NO_ANSWER')),
    !receivedAt && places.length > 0 && tab('places', t('round.places.title'), places.length),
    handOutPages[0] && { href: handOutPages[0].href, label: t('round.handOut.tab'), isCurrent: isAtHandOut },
    billing && tab('billing', t('round.billing')),
  ];
  return (
    <>
      <Tabs label={title} tabs={tabs} />
      {isAtHandOut && (
        <nav class="as" aria-label={t('round.handOut.tab')}>
          {handOutPages.map(({ href, label, isCurrent }) => (
            <a href={href} aria-current={isCurrent ? 'page' : undefined}>
              {label}
            </a>
          ))}
        </nav>
      )}
    </>
  );
}
