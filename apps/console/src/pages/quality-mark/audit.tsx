import { maySend } from '../../api/mutations';
import { SelectField, Field, MutationForm, SelectByName, EvidenceField, Checkbox } from '../../forms';
import { useVisit } from '../../visit';
import type { Mark } from './query';

/** Records whether a member's products meet the criteria. Another person then gives, renews or withdraws the mark. */
export function Audit({ mark }: { readonly mark: Mark }) {
  const { t } = useVisit();
  // Members that wait for a decision on their application come first in the list.
  const applied = mark.holders.nodes.filter(({ application }) => application);
  const holders = [...new Set([...applied, ...mark.holders.nodes])].flatMap(({ enterprise }) => enterprise ?? []);
  if (holders.length === 0 || !maySend(mark, 'recordMarkAudit')) return null;
  return (
    <details open={applied.length > 0}>
      <summary>{t('qualityMark.audit.title')}</summary>
      <MutationForm mutation="recordMarkAudit" values={{ markId: mark.id }} class="line">
        <SelectByName name="enterpriseId" label={t('purchase.fields.member')} of={holders} />
        <SelectField
          name="subject"
          label={t('qualityMark.audit.subject')}
          options={t.labels('qualityMark.audit.subjects', ['APPLICATION', 'LICENCE'])}
        />
        <SelectField
          name="passed"
          label={t('qualityMark.audit.result')}
          options={{ true: t('qualityMark.audit.results.passed'), false: t('qualityMark.audit.results.failed') }}
        />
        <Field name="findings" label={t('qualityMark.audit.findings')} size={32} required />
        <EvidenceField label={t('qualityMark.audit.report')} required />
        <span class="wide">
          <Checkbox name="endangers">{t('qualityMark.audit.endangers')}</Checkbox>
        </span>
        <button class="do">{t('common.save')}</button>
        <p class="small wide">{t('qualityMark.audit.help')}</p>
      </MutationForm>
    </details>
  );
}
