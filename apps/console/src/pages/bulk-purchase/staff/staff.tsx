import { maySend } from '../../../api/mutations';
import { LinkButton, Notice } from '../../../components';
import type { PageContent } from '../../../frame';
import { isCoordinator, useMemberVisit, type MemberVisit } from '../../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../../parts/approvals/decisions';
import { FindSupplier } from '../../../parts/pickers/find-supplier';
import { Waiting } from '../../../parts/tasks/due';
import { GroupMessage } from './group-message';
import { RejectedPapers } from '../../../parts/approvals/rejected-papers';
import { Invited } from '../tender/invited';
import { Answers } from './answers';
import { Conflicts } from './conflicts';
import { Ended } from '../ended';
import { AfterOrder, BeforeOrder } from './figures';
import { HeldBack } from './held-back';
import { Offers } from './offers';
import { Order } from './order';
import { loadOutcome } from '../outcome.query';
import { PurchaseRecord } from './record';
import { comparesOffers, isOver, membersCanAnswer, PurchaseStages, ExpectedDelivery } from '../stage';
import { loadStaffData, waitingAnswers, type OfPurchase, isHandOutWaiting } from './data';
import { Steps } from './steps';
import { listSpecialTerms } from '../terms-to-note';
import { withHeader } from '../../../parts/page-content';
import { MoveDates } from '../mending/terms';

/** The page of a purchase for officers. It shows the current stage, the next step, and each member's answer. */
export async function staffPurchase(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const data = await loadStaffData(visit, id);
  if (!data) return undefined;
  const { t, linkTo } = visit;
  const { purchase } = data;
  const { title, item, phase } = purchase;
  const { saving, invoices } = await loadOutcome(visit, purchase);
  const waitingAnswerCount = membersCanAnswer(purchase) ? waitingAnswers(purchase).length : 0;
  const specialTerms = isOver(phase) ? [] : listSpecialTerms(visit, purchase);
  const isCollectingOffers = phase === 'POOLED' || phase === 'TENDERING';
  return withHeader(
    {
      back: [linkTo('purchases'), t('navigation.to.purchases')],
      title,
      note: [item.name, ...specialTerms].join(' · '),
      actions: <Actions purchase={purchase} />,
    },
    <>
      <PurchaseStages of={purchase} />
      <ExpectedDelivery purchase={purchase} />
      <MoveDates purchase={purchase} />
      <Ended purchase={purchase} />
      <HeldBack purchase={purchase} />
      {waitingAnswerCount > 0 && (
        <Notice tone="wait">{t('purchase.onPaper.waiting', { count: waitingAnswerCount })}</Notice>
      )}
      {isHandOutWaiting(purchase) && <Notice tone="wait">{t('purchase.handOut.waiting')}</Notice>}
      <Waiting of={purchase} />
      {purchase.confirmation ? <AfterOrder purchase={purchase} saving={saving} /> : <BeforeOrder purchase={purchase} />}
      <Conflicts purchase={purchase} />
      {comparesOffers(phase) && <Offers purchase={purchase} />}
      <ProposalsToDecide all={proposalsAbout(id, data.proposals)} />
      <RejectedPapers of={purchase} />
      <Invited purchase={purchase} />
      {isCollectingOffers && <FindSupplier of={data.foundSuppliers} />}
      <Order purchase={purchase} />
      <Steps data={data} />
      <GroupMessage purchase={purchase} />
      <Answers purchase={purchase} invoices={invoices} />
      {!comparesOffers(phase) && <Offers purchase={purchase} />}
      <PurchaseRecord purchase={purchase} />
      <Steps data={data} areRare />
    </>,
  );
}

/** The buttons in the header. They lead to the actions that have a page of their own. */
function Actions({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const linkToSubpage = (subpage: string): string => linkTo('purchases', purchase.id, subpage);
  const canBeRepeated = isOver(purchase.phase) || purchase.phase === 'SETTLING';
  return (
    <>
      {membersCanAnswer(purchase) && isCoordinator(visit) && (
        <LinkButton href={linkToSubpage('answers')} icon="paper">
          {t('purchase.onPaper.title')}
        </LinkButton>
      )}
      {maySend(purchase, 'recordHandOut') && (
        <LinkButton href={linkToSubpage('hand-out')}>{t('purchase.handOut.title')}</LinkButton>
      )}
      {canBeRepeated && isCoordinator(visit) && (
        <LinkButton href={linkToSubpage('again')} icon="add">
          {t('purchase.again.title')}
        </LinkButton>
      )}
      {maySend(purchase, 'changeTerms') && (
        <LinkButton href={linkToSubpage('terms')}>{t('purchase.editTerms.title')}</LinkButton>
      )}
    </>
  );
}
