// The forms by which a coordinator changes a mark, calls it off, or withdraws an application from paper.
import { maySend } from '../../api/mutations';
import { Card, FoldedForm, Input, ReasonField, SignedPaperInput } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { useMemberVisit, useVisit } from '../../visit';
import type { Mark } from './query';

interface OfMark {
  readonly mark: Mark;
}

export function Criteria({ mark }: OfMark) {
  const { t } = useVisit();
  const latest = mark.criteria.at(-1);
  if (!latest || !maySend(mark, 'changeMarkCriteria')) return null;
  return (
    <Card title={t('field.requirements')} note={t('qualityMark.criteria.lasts', { years: latest.years })}>
      <FoldedForm
        title={t('mend.edit')}
        mutation="changeMarkCriteria"
        values={{ markId: mark.id }}
        submit={t('qualityMark.criteria.submit')}
        look="plain"
      >
        <small>{t('qualityMark.criteria.help')}</small>
        <Input name="requirements" type="textarea" value={latest.requirements} />
        <Input name="years" label={t('qualityMark.create.years')} inputMode="numeric" value={latest.years} />
        <EarlierPaper of={latest.evidence} label={t('qualityMark.create.paper')} />
      </FoldedForm>
    </Card>
  );
}

export function CallOff({ mark }: OfMark) {
  const { t, linkTo } = useMemberVisit();
  if (!maySend(mark, 'callOffQualityMark')) return null;
  return (
    <FoldedForm
      title={t('mend.callOff')}
      mutation="callOffQualityMark"
      values={{ markId: mark.id }}
      then={linkTo('marks')}
      submit={t('qualityMark.callOff.submit')}
      look="danger"
    >
      <small>{t('qualityMark.callOff.help')}</small>
      <ReasonField />
    </FoldedForm>
  );
}

/** Without products, the mutation withdraws the application. */
export function WithdrawOnPaper({ mark, enterpriseId }: OfMark & { readonly enterpriseId: string }) {
  const { t } = useVisit();
  const values = { markId: mark.id, enterpriseId, criteriaVersion: mark.criteria.length, form: 'withdraw' };
  return (
    <FoldedForm
      title={t('mend.withdraw')}
      mutation="applyForMark"
      values={values}
      submit={t('qualityMark.apply.withdraw')}
      done={t('qualityMark.apply.withdrawn')}
      look="plain"
    >
      <SignedPaperInput />
    </FoldedForm>
  );
}
