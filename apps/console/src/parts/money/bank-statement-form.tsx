import { Field } from '../../components';
import { useVisit } from '../../visit';

/** Uploads a bank statement to the page that shows its preview. */
export function BankStatementForm({ action }: { readonly action: string }) {
  const { t } = useVisit();
  return (
    <form method="post" action={action} encType="multipart/form-data" class="inline upload">
      <Field type="file" name="file" label={t('money.bank.file')} required />
      <button>{t('common.preview')}</button>
    </form>
  );
}
