import { maySend } from '../../api/mutations';
import { Field, MutationForm, SelectByName, EvidenceField } from '../../forms';
import type { MemberVisit } from '../../visit';
import { TextRows } from '../programme/text-rows';
import type { Holder, Mark } from './query';

interface ApplyProps {
  readonly visit: MemberVisit;
  readonly mark: Mark;
  /** The members for which a coordinator can apply, with their signed paper. */
  readonly members: readonly { readonly id: string; readonly name: string | null }[];
}

/** The forms by which a member applies for the mark, renews it, answers findings, or gives it up. */
export function Apply({ visit, mark, members }: ApplyProps) {
  // The member that the viewer acts for. Undefined for people with a role, who apply for one of `members`.
  const { t, firm } = visit;
  const own = mark.holders.nodes.find(({ enterprise }) => enterprise?.id === firm?.id);
  // Versions are numbered from 1, so the number of versions is the latest one.
  const values = { markId: mark.id, enterpriseId: firm?.id, criteriaVersion: mark.criteria.length };
  const isHeld = own?.standing === 'VALID' || own?.standing === 'SUSPENDED';
  if (firm ? !maySend(mark, 'applyForMark') : members.length === 0) return null;
  return (
    <section>
      {firm && own && maySend(mark, 'answerMarkNotice') && isToAnswer(own, visit.format.now) && (
        <Answer mark={mark} firm={firm.id} own={own} visit={visit} />
      )}
      <details open={firm && !own}>
        <summary>{isHeld ? t('qualityMark.apply.renew') : t('qualityMark.apply.title')}</summary>
        <MutationForm mutation="applyForMark" values={values} class="line">
          {!firm && <SelectByName name="enterpriseId" label={t('purchase.fields.member')} of={members} />}
          <TextRows name="products" title={t('qualityMark.products')} texts={own?.licences.at(-1)?.products} />
          {!firm && <EvidenceField required />}
          <button class="do">{t('qualityMark.apply.submit')}</button>
          <p class="small wide">{t('qualityMark.apply.help')}</p>
        </MutationForm>
      </details>
      {firm && (isHeld || own?.application) && (
        <details>
          <summary>{own?.application ? t('qualityMark.apply.withdraw') : t('qualityMark.apply.giveUp')}</summary>
          <MutationForm mutation="applyForMark" values={values}>
            {/* Without products, the mutation withdraws the application or gives the licence up. */}
            <button>{own?.application ? t('qualityMark.apply.withdraw') : t('qualityMark.apply.giveUp')}</button>
          </MutationForm>
        </details>
      )}
    </section>
  );
}

/** Findings against the member that it can still answer, which is possible until `decidableAt`. */
const openNotice = ({ audits }: Holder, now: string) =>
  audits?.find(({ decision, decidableAt, reply }) => isAgainst(decision) && !reply && decidableAt && decidableAt > now);

const isAgainst = (decision: string | null): boolean => decision === 'SUSPEND' || decision === 'REVOKE';

const isToAnswer = (own: Holder, now: string): boolean => openNotice(own, now) !== undefined;

interface AnswerProps {
  readonly visit: MemberVisit;
  readonly mark: Mark;
  readonly firm: string;
  readonly own: Holder;
}

/** What was found wrong with the member's products, and its answer. */
function Answer({ visit: { t, format }, mark, firm, own }: AnswerProps) {
  const { findings, decidableAt } = openNotice(own, format.now)!;
  return (
    <>
      <h2>{t('qualityMark.answer.title', { day: format.day(decidableAt!) })}</h2>
      <p>{findings}</p>
      <MutationForm mutation="answerMarkNotice" values={{ markId: mark.id, enterpriseId: firm }} class="line">
        <Field name="reply" label={t('qualityMark.answer.reply')} size={32} required />
        <button class="do">{t('qualityMark.answer.submit')}</button>
      </MutationForm>
    </>
  );
}
