import { maySend } from '../../api/mutations';
import { Card, FoldedForm, Form, Input, Notice, showsNextRow, SignedPaperInput } from '../../components';
import type { Holder, Mark } from './query';
import { useMemberVisit } from '../../visit';
import type { Named } from '../../parts/pickers/parties';

interface ApplyProps {
  readonly mark: Mark;
  /** The members for which a coordinator can apply, with their signed paper. */
  readonly members: readonly Named[];
}

/** The forms by which a member applies for the mark, renews it, answers findings, or gives it up. */
export function Apply({ mark, members }: ApplyProps) {
  // The member that the viewer acts for. Undefined for people with a role, who apply for one of `members`.
  const { t, format, firm } = useMemberVisit();
  const holder = firm && mark.holders.find(({ enterprise }) => enterprise?.id === firm.id);
  // Versions are numbered from 1, so the number of versions is the latest one.
  const values = { markId: mark.id, enterpriseId: firm?.id, criteriaVersion: mark.criteria.length };
  const isHeld = holder?.standing === 'VALID' || holder?.standing === 'SUSPENDED';
  if (firm ? !maySend(mark, 'applyForMark') : members.length === 0) return null;
  const products = [...((holder?.application ?? holder?.licences.at(-1))?.products ?? []), ...Array<undefined>(10)];
  const notice = holder && openNotice(holder, format.now);
  const applying = isHeld ? 'qualityMark.apply.renew' : firm ? 'qualityMark.apply.title' : 'qualityMark.apply.onPaper';
  const ending = t(holder?.application ? 'qualityMark.apply.withdraw' : 'qualityMark.apply.giveUp');
  return (
    <>
      {holder?.application && (
        <Notice tone="wait">
          {t(holder.application.isChecked ? 'qualityMark.waitsForDecision' : 'qualityMark.waitsForCheck')}
        </Notice>
      )}
      {notice && maySend(mark, 'answerMarkNotice') && (
        <Card title={t('qualityMark.answer.title', { day: format.day(notice.decidableAt!) })}>
          <p>{notice.findings}</p>
          <Form mutation="answerMarkNotice" values={values} submit={t('qualityMark.answer.submit')}>
            <Input name="reply" type="textarea" label={t('qualityMark.answer.reply')} />
          </Form>
        </Card>
      )}
      <FoldedForm
        title={t(holder?.application ? 'qualityMark.apply.edit' : applying)}
        isOpen={firm !== undefined && !holder}
        mutation="applyForMark"
        values={values}
        submit={t('qualityMark.apply.submit')}
      >
        <small>{t('qualityMark.apply.help')}</small>
        {!firm && <Input name="enterpriseId" options={members} />}
        {products.map((product, place) => (
          <fieldset>
            <Input
              name={`products.${place}`}
              label={t('qualityMark.product', { number: place + 1 })}
              value={product}
              placeholder={showsNextRow}
              required={place === 0}
            />
          </fieldset>
        ))}
        {!firm && <SignedPaperInput />}
      </FoldedForm>
      {/* Without products, the mutation withdraws the application or gives the licence up. */}
      {firm && (isHeld || holder?.application) && (
        <FoldedForm title={ending} mutation="applyForMark" values={values} submit={ending} look="danger" />
      )}
    </>
  );
}

/** Findings against the member that it can still answer, which is possible until `decidableAt`. */
const openNotice = ({ audits }: Holder, now: string) =>
  audits?.find(({ decision, decidableAt, reply }) => isAgainst(decision) && !reply && decidableAt && decidableAt > now);

const isAgainst = (decision: string | null): boolean => decision === 'SUSPEND' || decision === 'REVOKE';
