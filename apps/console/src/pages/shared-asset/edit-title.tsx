import { Input, MenuForm } from '../../components';
import { useVisit } from '../../visit';
import type { AssetProps } from './asset.query';

interface TitleProps extends AssetProps {
  /** A joint run, or scheduled maintenance. */
  readonly of: { readonly id: string; readonly title: string | null };
}

/** The entry of a row's menu that edits the row's title. */
export function EditTitle({ asset, of: { id, title } }: TitleProps) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('mend.edit')}
      mutation="correctEntry"
      row={id}
      values={{ id: asset.id, partId: id }}
      submit={t('common.save')}
    >
      <Input name="name" label={t('edit.labels.TITLE')} value={title} required />
    </MenuForm>
  );
}
