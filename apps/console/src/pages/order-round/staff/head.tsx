// The frame that the officers' tabs of a round share: the title, the buttons, the steps and the main figures.
import type { ComponentChildren } from 'preact';
import { maySend, type Mutation } from '../../../api/mutations';
import { LinkButton, Menu, present, Stat, Stats } from '../../../components';
import { ShareRequest } from '../../../parts/notifications/share';
import type { PageContent } from '../../../frame';
import { isCalledOff, Progress } from '../progress';
import { joinWithDots } from '../../../texts/join';
import type { StaffProps, StaffRound } from './query';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { printPage, withHeader, type Header } from '../../../parts/page-content';
import type { Page } from '../../../page';
import { roundFigures } from '../figures';
import { ActionSavings } from '../../../parts/results/action-savings';
import { unlessWithheld } from '../../../api/withheld';
import { RoundMenu } from './round-menu';
import { RoundTabs } from './tabs';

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

/** The buttons for what is needed in the round's phase, and a list of its other documents. */
function Actions({ round }: StaffProps) {
  const { t, linkTo } = useMemberVisit();
  const { id, phase, orderedAt, agreement, deliveryNote, order } = round;
  const link = (part: string, text: string) => <a href={linkTo('rounds', id, part)}>{text}</a>;
  const button = (part: string, text: string, icon?: 'people' | 'print') => (
    <LinkButton href={linkTo('rounds', id, part)} {...(icon && { icon })}>
      {text}
    </LinkButton>
  );
  const isOrdered = orderedAt && !isCalledOff(round) && !round.orderSkippedAt;
  const documents = present([
    isOrdered && order && phase !== 'ORDERED' && link('order', t('round.purchaseOrder.title')),
    isOrdered && phase !== 'RECEIVED' && link('sheet', t('round.sheet.title')),
    isOrdered && phase !== 'RECEIVED' && link('slips', t('round.slips.title')),
    deliveryNote?.path && <a href={deliveryNote.path}>{t('round.receipt.note')}</a>,
    agreement && <a href={linkTo('rounds', agreement.id)}>{t('round.agreement.title')}</a>,
  ]);
  return (
    <>
      {documents.length > 0 && <Menu label={t('round.documents')}>{documents}</Menu>}
      {phase === 'OPEN' &&
        maySend(round, 'changeRoundDeadline') &&
        button('meeting', t('round.meeting.title'), 'people')}
      {phase === 'OPEN' && <ShareRound round={round} />}
      {phase === 'ORDERED' && order && button('order', t('round.purchaseOrder.title'), 'print')}
      {isOrdered && phase === 'RECEIVED' && button('sheet', t('round.sheet.title'))}
      {isOrdered && phase === 'RECEIVED' && button('slips', t('round.slips.title'), 'print')}
    </>
  );
}

function ShareRound({ round: { id, title, closesAt } }: StaffProps) {
  const { linkAs } = useMemberVisit();
  return <ShareRequest command="setBasket" title={title} dueAt={closesAt} path={linkAs(undefined, 'rounds', id)} />;
}

/** A page of a round for officers. `part` is the next part of the path. */
export type RoundPage = (visit: MemberVisit, round: StaffRound, part?: string) => ReturnType<Page>;

/** Builds a page that shows `content` below the round's header, steps, figures and tabs. */
export function tabPage(
  { t, format, linkTo }: MemberVisit,
  round: StaffRound,
  content: ComponentChildren,
): PageContent {
  const { title, reference } = round;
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
      <RoundTabs round={round} />
      <RoundMenu round={round} />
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
