import { uniq } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Checkbox, FoldedForm, Input } from '../../components';
import { useMemberVisit } from '../../visit';
import type { Mark } from './query';

/** Records whether a member's products meet the criteria. Another person then gives, renews or withdraws the mark. */
export function Audit({ mark }: { readonly mark: Mark }) {
  const { t, who } = useMemberVisit();
  // Nobody checks a member for which they act. Applications that wait for a check come first in the list.
  const others = mark.holders.filter(({ enterprise }) => !who.me?.enterprises.some(({ id }) => id === enterprise?.id));
  const applied = others.filter(({ application }) => application?.isChecked === false);
  const licensed = others.filter(({ standing }) => ['VALID', 'SUSPENDED', 'REVOKED'].includes(standing!));
  const holders = uniq([...applied, ...licensed]).flatMap(({ enterprise }) => enterprise ?? []);
  if (holders.length === 0 || !maySend(mark, 'recordMarkAudit')) return null;
  return (
    <FoldedForm
      title={t('step.recordMarkAudit.title')}
      isOpen={applied.length > 0}
      mutation="recordMarkAudit"
      values={{ markId: mark.id }}
      submit={t('qualityMark.audit.submit')}
    >
      <small>{t('qualityMark.audit.help')}</small>
      <Input name="enterpriseId" options={holders} />
      <Input
        name="subject"
        value={applied.length > 0 ? 'APPLICATION' : 'LICENCE'}
        label={t('qualityMark.audit.subject')}
        options={t.labels('qualityMark.audit.subjects', ['APPLICATION', 'LICENCE'])}
      />
      <Input
        name="passed"
        label={t('qualityMark.audit.result')}
        options={{ true: t('qualityMark.audit.results.passed'), false: t('qualityMark.audit.results.failed') }}
      />
      <Input name="findings" label={t('qualityMark.audit.findings')} />
      <Input name="evidence" label={t('qualityMark.audit.report')} />
      <Checkbox name="endangers">{t('qualityMark.audit.endangers')}</Checkbox>
    </FoldedForm>
  );
}
