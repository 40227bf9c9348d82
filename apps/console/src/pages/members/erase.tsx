import { Checkbox, Input, MenuForm, Notice } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { useVisit } from '../../visit';

const erasureReasons = ['NO_LONGER_NEEDED', 'CONSENT_WITHDRAWN', 'OBJECTION', 'LEGAL_OBLIGATION', 'UNLAWFUL'] as const;

/** Erases the personal data of a former member, a former contact person or an inactive supplier. */
export function Erase({ of: entries, then }: { readonly of: readonly Named[]; readonly then?: string }) {
  const { t } = useVisit();
  // An entry that was erased already has no name.
  const unerasedEntries = entries.filter(({ name }) => name);
  if (unerasedEntries.length === 0) return null;
  return (
    <MenuForm
      title={t('people.erase.title')}
      mutation="eraseEntry"
      submit={t('people.erase.submit')}
      then={then}
      isDangerous
    >
      <Notice tone="bad">{t('people.erase.warning')}</Notice>
      <Input name="id" label={t('common.name')} options={unerasedEntries} blank="–" required />
      <Input name="reason" label={t('common.reason')} options={t.labels('people.erase.reasons', erasureReasons)} />
      {unerasedEntries.some(({ id }) => id.startsWith('enterprise_')) && (
        <Checkbox name="waivesDebts">{t('people.erase.waivesDebts')}</Checkbox>
      )}
    </MenuForm>
  );
}
