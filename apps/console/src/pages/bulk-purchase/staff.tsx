import { PageHeader, type PageContent } from '../../frame';
import { StageBar } from '../../pictures/stage-bar';
import { Vessel } from '../../pictures/vessel';
import type { MemberVisit } from '../../visit';
import { proposalsAbout, ProposalsToDecide } from '../decisions';
import { RejectedPapers } from '../rejected-papers';
import { Invited } from '../tender/invited';
import { FindSupplier } from '../parties/find-supplier';
import { GroupMessage } from '../parties/group-message';
import { Answers, askedNotOrdered } from './answers';
import { Conflicts } from './conflicts';
import { doneSection } from './done';
import { Ended } from './ended';
import { HeldBack } from './held-back';
import { membersCanAnswer } from './on-paper';
import { Order } from './order';
import { PurchaseRecord } from './record';
import { OfferCosts } from './offer-costs';
import { purchaseProgress } from './stage';
import { staffDataOf, type StaffPurchase } from './staff.query';
import { CancelForm, Steps } from './steps';
import { TermsToNote } from './terms-to-note';

/** The demand is closed, and officers collect offers and choose one. */
const choosesSuppliers = (phase: StaffPurchase['phase']): boolean => phase === 'POOLED' || phase === 'TENDERING';

interface Parts {
  readonly visit: MemberVisit;
  readonly purchase: StaffPurchase;
}

/** A purchase for officers: what is missing, the next step, and whom to call. */
export async function staffPurchase(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const data = await staffDataOf(visit, id);
  if (!data) return undefined;
  const { purchase } = data;
  return {
    title: purchase.title,
    body: (
      <>
        <PageHeader back={[visit.linkTo('purchases'), visit.t('frame.tabs.purchases')]} title={purchase.title}>
          <p>{purchase.item.name}</p>
          <TermsToNote purchase={purchase} />
        </PageHeader>
        <StageBar {...purchaseProgress(purchase, visit)} />
        <Ended purchase={purchase} />
        <HeldBack purchase={purchase} />
        {purchase.phase === 'CLOSED' && (await doneSection(visit, id))}
        <div class="side">
          <div>
            <Filling visit={visit} purchase={purchase} />
            <PurchaseRecord visit={visit} purchase={purchase} />
          </div>
          <div>
            <Invited visit={visit} purchase={purchase} />
            <OfferCosts visit={visit} purchase={purchase} />
            <Conflicts visit={visit} purchase={purchase} />
            <ProposalsToDecide visit={visit} all={proposalsAbout(id, data.proposals)} />
            <RejectedPapers visit={visit} of={purchase} />
            {choosesSuppliers(purchase.phase) && <FindSupplier visit={visit} of={data.foundSuppliers} />}
            <Order visit={visit} purchase={purchase} />
            <Steps visit={visit} data={data} />
            {membersCanAnswer(purchase) && visit.who.me?.roles.includes('COORDINATOR') && (
              <section>
                <a class="button" href={visit.linkTo('purchases', id, 'answers')}>
                  {visit.t('purchase.onPaper.title')}
                </a>
                <AnswersWaiting visit={visit} purchase={purchase} />
              </section>
            )}
            <Answers visit={visit} purchase={purchase} />
            <ForGroup visit={visit} purchase={purchase} />
            <CancelForm visit={visit} data={data} />
          </div>
        </div>
      </>
    ),
  };
}

/** Answers from a paper count only once a second person has confirmed them. They are proposals of the kind WORD. */
function AnswersWaiting({ visit: { t }, purchase: { waiting } }: Parts) {
  const count = waiting.filter(({ kind }) => kind === 'WORD').length;
  return count > 0 ? <p class="small">{t('purchase.onPaper.waiting', { count })}</p> : null;
}

/** A message for the members' group while they can answer, with a link to this page. */
function ForGroup({ visit, purchase }: Parts) {
  const { t, format, address } = visit;
  const { title, phase, demandClosesAt, commitmentsCloseAt } = purchase;
  const link = `${address.origin}${address.pathname}`;
  if (phase === 'OPEN')
    return (
      <GroupMessage
        visit={visit}
        text={t('people.groupMessage.askForDemand', { title, day: format.lastDay(demandClosesAt), link })}
      />
    );
  if (phase !== 'COMMITTING') return null;
  return (
    <GroupMessage
      visit={visit}
      text={t('people.groupMessage.askForOrders', { title, day: format.lastDay(commitmentsCloseAt), link })}
    />
  );
}

/**
 * The quantity that is still missing, what members are committed to, and what would be added if everybody kept to their
 * demand.
 */
function Filling({ visit: { t, format }, purchase }: Parts) {
  const { threshold, committed, demanded, gap, item, phase } = purchase;
  if (demanded && choosesSuppliers(phase))
    return (
      <section>
        <h2>{t('purchase.participants.asked', { count: demanded.members })}</h2>
        <p class="big">
          <b>{format.number(demanded.quantity.value)}</b> {item.unit}
        </p>
      </section>
    );
  if (!committed || !demanded || !gap || (phase !== 'OPEN' && phase !== 'COMMITTING')) return null;
  const goal = Number(threshold.quantity.value);
  const committedQuantity = Number(committed.quantity.value);
  const uncommittedDemand = askedNotOrdered(purchase);
  // The picture is a tenth higher than its highest mark, to leave room above it.
  const whole = Math.max(goal, committedQuantity + uncommittedDemand) * 1.1;
  // As long as members state their demand, nobody is committed, so the demand counts.
  const missing =
    phase === 'OPEN' ? { value: `${Math.max(0, goal - uncommittedDemand)}`, unit: item.unit } : gap.quantity;
  return (
    <section>
      <h2>{t('purchase.progress.missingQuantity')}</h2>
      <p class="big">
        <b>{format.number(missing.value)}</b> {item.unit}
      </p>
      {gap.members > 0 && phase === 'COMMITTING' && (
        <p class="small">{t('purchase.progress.missingMembers', { count: gap.members })}</p>
      )}
      <Vessel
        label={t('purchase.progress.description', {
          committed: format.quantity(committed.quantity),
          asked: format.quantity({ value: `${uncommittedDemand}`, unit: item.unit }),
          goal: format.quantity(threshold.quantity),
        })}
        sure={committedQuantity / whole}
        maybe={uncommittedDemand / whole}
        marks={[
          {
            at: goal / whole,
            quantity: format.quantity(threshold.quantity),
            says: t('purchase.progress.threshold'),
            goal: true,
          },
          ...(committedQuantity > 0
            ? [
                {
                  at: committedQuantity / whole,
                  quantity: format.quantity(committed.quantity),
                  says: t('purchase.progress.orderedBy', { count: committed.members }),
                },
              ]
            : []),
        ]}
      />
      {uncommittedDemand > 0 && (
        <p class="small">
          {/* The colour of this part in the picture above. */}
          <i class="k maybe" />
          {t('purchase.progress.notOrderedYet', {
            amount: format.quantity({ value: `${uncommittedDemand}`, unit: item.unit }),
          })}
        </p>
      )}
    </section>
  );
}
