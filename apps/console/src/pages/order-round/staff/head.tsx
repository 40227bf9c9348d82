// The frame that the officers' tabs of a round share: the title, the buttons, the steps and the main figures.
import type { ComponentChildren } from 'preact';
import { maySend, type Mutation } from '../../../api/mutations';
import { LinkButton, Menu, present, Stat, Stats, Tabs } from '../../../components';
import type { PageContent } from '../../../frame';
import { isCalledOff, Progress } from '../progress';
import { joinWithDots } from '../../../texts/join';
import { isPositive } from '../words';
import type { StaffProps, StaffRound } from './query';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { printPage, withHeader, type Header } from '../../../parts/page-content';
import type { Page } from '../../../page';
import { roundFigures } from '../figures';
import { ActionSavings } from '../../../parts/results/action-savings';
import { unlessWithheld } from '../../../api/withheld';
import { actsAsCoordinator } from '../list';

function Figures({ round }: StaffProps) {
  const visit = useVisit();
  if (!round.order) return null;
  return (
    <Stats>
      {(round.billedAt !== null || round.phase === 'CANCELLED') && (
        <ActionSavings of={unlessWithheld(() => round.results)} label={visit.t('saving.membersSaved')} />
      )}
      {roundFigures(visit, round).map((figure) => (
        <Stat {...figure} />
      ))}
    </Stats>
  );
}

/**
 * Whether the viewer is the person to take this step, even if the step is refused until something is corrected. A
 * refusal with the remedy `ASK_SOMEBODY` means that another person has to act.
 */
export const isViewersStep = ({ viewerActions }: StaffRound, mutation: Mutation): boolean =>
  viewerActions.some(({ command, refusal }) => command === mutation && refusal?.remedy !== 'ASK_SOMEBODY');

/** The buttons for what is needed in the round's phase, and a menu with its other pages. */
function Actions({ round }: StaffProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { id, phase, orderedAt, receivedAt, agreement, priceList, deliveryNote, order } = round;
  const link = (part: string, text: string) => <a href={linkTo('rounds', id, part)}>{text}</a>;
  const button = (part: string, text: string, icon?: 'people' | 'print') => (
    <LinkButton href={linkTo('rounds', id, part)} {...(icon && { icon })}>
      {text}
    </LinkButton>
  );
  const isOrdered = orderedAt && !isCalledOff(round) && !round.orderSkippedAt;
  const menuLinks = present([
    isOrdered && order && phase !== 'ORDERED' && link('order', t('round.purchaseOrder.title')),
    isOrdered && phase !== 'RECEIVED' && link('sheet', t('round.sheet.title')),
    isOrdered && phase !== 'RECEIVED' && link('slips', t('round.slips.title')),
    receivedAt && maySend(round, 'recordRoundReceipt') && link('receipt', t('round.receipt.correct')),
    deliveryNote?.path && <a href={deliveryNote.path}>{t('round.receipt.note')}</a>,
    agreement && <a href={linkTo('rounds', agreement.id)}>{t('round.agreement.title')}</a>,
    priceList?.hasPricesAlone && actsAsCoordinator(visit) && (
      <a href={linkTo('rounds', priceList.id)}>{t('code.CorrectPriceAlone')}</a>
    ),
  ]);
  return (
    <>
      {menuLinks.length > 0 && <Menu label={t('common.more')}>{menuLinks}</Menu>}
      {phase === 'OPEN' &&
        maySend(round, 'changeRoundDeadline') &&
        button('meeting', t('round.meeting.title'), 'people')}
      {phase === 'ORDERED' && order && button('order', t('round.purchaseOrder.title'), 'print')}
      {isOrdered && phase === 'RECEIVED' && button('sheet', t('round.sheet.title'))}
      {isOrdered && phase === 'RECEIVED' && button('slips', t('round.slips.title'), 'print')}
    </>
  );
}

/** Lists the order's lines that have leftovers, which are goods that arrived and that no member takes. */
export const listLeftoverLines = ({ order }: StaffRound) => order?.lines.filter(({ left }) => isPositive(left)) ?? [];

/** A page of a round for officers. `part` is the next part of the path. */
export type RoundPage = (visit: MemberVisit, round: StaffRound, part?: string) => ReturnType<Page>;

/** Builds a page that shows `content` below the round's header, steps, figures and tabs. */
export function tabPage(
  { t, format, linkTo }: MemberVisit,
  round: StaffRound,
  content: ComponentChildren,
): PageContent {
  const { id, title, reference, phase, order, billing } = round;
  const leftoverCount = listLeftoverLines(round).length;
  const tab = (part: string, label: string, count?: number) => ({ href: linkTo('rounds', id, part), label, count });
  const tabs = [
    { href: linkTo('rounds', id), label: t('common.overview') },
    tab('baskets', t('round.baskets'), order?.basketCount),
    phase === 'OPEN' && tab('no-answer', t('round.answer.NO_ANSWER')),
    round.places.length > 0 && tab('places', t('round.places.title'), round.places.length),
    leftoverCount > 0 && tab('leftovers', t('round.leftovers.title'), leftoverCount),
    round.receivedAt && tab('extras', t('round.extras.title')),
    round.receivedAt && round.depositArticles.length > 0 && tab('empties', t('round.empties.title')),
    billing && tab('billing', t('round.billing')),
  ];
  return withHeader(
    {
      title,
      note: joinWithDots(title !== reference && reference, format.name(round.supplier), round.pickUp),
      back: [linkTo('rounds'), t('navigation.to.rounds')],
      actions: <Actions round={round} />,
    },
    <>
      <Progress round={round} />
      {!isCalledOff(round) && <Figures round={round} />}
      <Tabs label={title} tabs={tabs} />
      {content}
    </>,
  );
}

/** Builds a page without the tabs, and with a link back to the round. A printed sheet has a heading of its own. */
export function subpage(
  visit: MemberVisit,
  round: Pick<StaffRound, 'id' | 'title'>,
  header: Header,
  content: ComponentChildren,
): PageContent {
  const page = printPage({ back: [visit.linkTo('rounds', round.id), round.title], ...header }, content);
  return { ...page, title: `${header.title} · ${round.title}` };
}
