import { maySend } from '../../api/mutations';
import { Card, FoldedForm, Form, Input, Notice, showsNextRow, SignedPaperInput } from '../../components';
import type { Holder, Mark } from './query';
import { useMemberVisit, useVisit } from '../../visit';
import type { Named } from '../../parts/pickers/parties';

interface OfMark {
  readonly mark: Mark;
}

/** Versions are numbered from 1, so the number of versions is the latest one. */
const valuesOf = ({ id, criteria }: Mark) => ({ markId: id, criteriaVersion: criteria.length });

function ProductFields({ products = [] }: { readonly products?: readonly string[] | undefined }) {
  const { t } = useVisit();
  return [...products, ...Array<undefined>(10)].map((product, place) => (
    <fieldset>
      <Input
        name={`products.${place}`}
        label={t('qualityMark.product', { number: place + 1 })}
        value={product}
        placeholder={showsNextRow}
        required={place === 0}
      />
    </fieldset>
  ));
}

/** The forms by which a member applies for the mark, renews it, answers findings, or gives it up. */
export function Apply({ mark }: OfMark) {
  const { t, format, firm } = useMemberVisit();
  if (!firm || !maySend(mark, 'applyForMark')) return null;
  const holder = mark.holders.find(({ enterprise }) => enterprise?.id === firm.id);
  const application = holder?.application;
  const values = { ...valuesOf(mark), enterpriseId: firm.id };
  const isHeld = holder?.standing === 'VALID' || holder?.standing === 'SUSPENDED';
  const notice = holder && openNotice(holder, format.now);
  const applying = isHeld ? 'qualityMark.apply.renew' : 'qualityMark.apply.title';
  const ending = t(application ? 'qualityMark.apply.withdraw' : 'qualityMark.apply.giveUp');
  return (
    <>
      {application && (
        <Notice tone="wait">
          {t(application.isChecked ? 'qualityMark.waitsForDecision' : 'qualityMark.waitsForCheck')}
        </Notice>
      )}
      {notice && maySend(mark, 'answerMarkNotice') && (
        <Card title={t('qualityMark.answer.title', { day: format.day(notice.decidableAt!) })}>
          <p>{notice.findings}</p>
          <Form
            mutation="answerMarkNotice"
            values={values}
            submit={t(notice.reply ? 'qualityMark.answer.edit' : 'qualityMark.answer.submit')}
          >
            <Input name="reply" type="textarea" label={t('qualityMark.answer.reply')} value={notice.reply} />
          </Form>
        </Card>
      )}
      <FoldedForm
        title={t(application ? 'qualityMark.apply.edit' : applying)}
        isOpen={!holder}
        mutation="applyForMark"
        values={values}
        submit={t('qualityMark.apply.submit')}
        done={application ? t('qualityMark.apply.edited') : undefined}
      >
        <small>{t('qualityMark.apply.help')}</small>
        {isHeld && <small>{t('qualityMark.editLicence.askOfficer')}</small>}
        <ProductFields products={(application ?? holder?.licences.at(-1))?.products} />
      </FoldedForm>
      {/* Without products, the mutation withdraws the application or gives the licence up. */}
      {(isHeld || application) && (
        <FoldedForm
          title={ending}
          mutation="applyForMark"
          values={values}
          submit={ending}
          done={t(application ? 'qualityMark.apply.withdrawn' : 'qualityMark.apply.givenUp')}
          look="danger"
        />
      )}
    </>
  );
}

/** @param members those for which the viewer can apply, with their signed paper */
export function ApplyOnPaper({ mark, members }: OfMark & { readonly members: readonly Named[] }) {
  const { t } = useVisit();
  if (members.length === 0) return null;
  return (
    <FoldedForm
      title={t('qualityMark.apply.onPaper')}
      mutation="applyForMark"
      values={{ ...valuesOf(mark), form: 'paper' }}
      submit={t('qualityMark.apply.submit')}
    >
      <small>{t('qualityMark.apply.help')}</small>
      <Input name="enterpriseId" options={members} />
      <ProductFields />
      <SignedPaperInput />
    </FoldedForm>
  );
}

interface EditProps extends OfMark {
  readonly enterpriseId: string;
  readonly products: readonly string[];
}

export function EditOnPaper({ mark, enterpriseId, products }: EditProps) {
  const { t } = useVisit();
  return (
    <FoldedForm
      title={t('mend.edit')}
      mutation="applyForMark"
      values={{ ...valuesOf(mark), enterpriseId, form: 'edit' }}
      submit={t('mend.saveCorrection')}
      done={t('qualityMark.apply.edited')}
      look="plain"
    >
      <ProductFields products={products} />
      <SignedPaperInput />
    </FoldedForm>
  );
}

/** Findings against the member whose answer it can still give or edit, which is possible until `decidableAt`. */
const openNotice = ({ audits }: Holder, now: string) =>
  audits?.find(
    ({ decision, decidableAt, isOpen }) => isAgainst(decision) && isOpen && decidableAt && decidableAt > now,
  );

const isAgainst = (decision: string | null): boolean => decision === 'SUSPEND' || decision === 'REVOKE';
